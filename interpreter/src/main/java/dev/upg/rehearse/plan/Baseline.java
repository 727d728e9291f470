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
 * @param maxDown how many nodes of a group the playbook may have down at once
 * @param polls the most checks that a wait needed, by its condition
 * @param files the names in each host's home directory at the end
 */
public record Baseline(PracticeState before, PracticeState after, List<Entry> entries, List<Point> points,
    List<Takedown> takedowns,
    Set<String> restarted, int maxDown, Map<String, Integer> polls, Map<String, Set<String>> files,
    List<Trace.Change> changes) {}
