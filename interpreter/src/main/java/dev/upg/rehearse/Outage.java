package dev.upg.rehearse;

import dev.upg.language.source.Span;
import java.util.List;
import java.util.Optional;

/**
 * The most servers that one run was seen to have down at once, on purpose or not.
 *
 * @param total how many servers the cluster has
 * @param isExact whether every server was checked after each change. If not, more may have been down
 * @param majorities the peak of each group that had several nodes down, and more than half
 */
public record Outage(List<String> servers, int total, boolean isExact, List<Majority> majorities) {
  /**
   * More than half of a group's nodes were down.
   *
   * @param group empty for the whole cluster
   * @param size how many nodes it has
   * @param at the statement that took down the last of these nodes
   */
  public record Majority(Optional<String> group, List<String> nodes, int size, Optional<Span> at) {}
}
