package dev.upg.run.lock;

import java.util.List;
import java.util.stream.Stream;

/**
 * The nodes that a run locks at its start. Another run's lock on any of them refuses it.
 *
 * @param keepers most of these must respond for as long as the run works
 * @param others these are locked if they respond, because another inventory of the cluster may have other keepers
 */
public record LockTargets(List<LockNode> keepers, List<LockNode> others) {
  public List<LockNode> all() {
    return Stream.concat(keepers.stream(), others.stream()).toList();
  }
}
