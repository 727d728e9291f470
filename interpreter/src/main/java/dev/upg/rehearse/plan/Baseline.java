package dev.upg.rehearse.plan;

import dev.upg.practice.PracticeState;
import dev.upg.run.journal.Entry;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the undisturbed run did.
 *
 * @param restarted the servers that it stopped or restarted
 * @param restarts how often each server's process was replaced, for those that had one on a port
 * @param maxDown how many nodes of a group the playbook may have down at once
 * @param polls the most checks that a wait needed, by its condition
 * @param files the names in each host's home directory at the end
 */
public record Baseline(PracticeState before, PracticeState after, List<Entry> entries, List<Point> points,
    List<Takedown> takedowns,
    Set<String> restarted, Map<String, Integer> restarts, int maxDown, Map<String, Integer> polls,
    Map<String, Set<String>> files,
    List<Trace.Change> changes) {
  /** Whether it takes nodes down, and may have only one down at once. */
  public boolean isOneAtATime() {
    return maxDown == 1 && !takedowns.isEmpty();
  }

  /** Whether processes show the server's restarts. One that has outlived the server's stop is another program, such as a proxy. */
  public boolean knowsProcessOf(String server) {
    return restarts.containsKey(server) && (restarts.get(server) > 0 || Takedown.knownStops(takedowns, server) == 0);
  }
}
