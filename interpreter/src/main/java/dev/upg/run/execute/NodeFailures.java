package dev.upg.run.execute;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.diagnostic.Severity;
import dev.upg.run.effect.Failure;
import dev.upg.run.event.ClusterStatus.Option;
import dev.upg.run.journal.Place;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The nodes that failed while loops went on: {@code stop after N failures} counts them over the whole run. Thread-safe. */
final class NodeFailures {
  /** The failed nodes that may be down, each with the loop in which it failed last. */
  private final Map<String, Place> down = new HashMap<>();

  record NodeFailure(String node, Failure failure) {}

  private final List<NodeFailure> tolerated = new ArrayList<>();
  /** All that a {@code stop after} counted: also those that ended a loop, which the playbook may have rescued. */
  private final List<NodeFailure> counted = new ArrayList<>();

  /** Whether the loop goes on: this node is kept as failed, and fewer than {@code limit} are. */
  synchronized boolean tolerate(NodeFailure failure, Place loop, long limit) {
    if (limit == 1) {
      return false;
    }
    counted.add(failure);
    down.put(failure.node(), loop);
    if (names(counted).count() >= limit) {
      return false;
    }
    tolerated.add(failure);
    return true;
  }

  /**
   * Call this when a turn begins, and the result if the turn succeeds. Only a later loop recovers a node: the turn of a loop inside or around the
   * one where it failed belongs to other work.
   */
  synchronized Runnable recovery(String node, Place turn) {
    var failedIn = down.get(node);
    return failedIn == null || turn.isUnder(failedIn) ? () -> {} : () -> recovered(node, failedIn);
  }

  private synchronized void recovered(String node, Place failedIn) {
    down.remove(node, failedIn);
  }

  /** Those of these nodes that failed, and that no later loop has found well: they may be down. */
  synchronized List<NodeFailure> down(Set<String> nodes) {
    return counted.stream().filter(failure -> nodes.contains(failure.node()) && down.containsKey(failure.node()))
        .toList();
  }

  synchronized boolean isAnyDown() {
    return !down.isEmpty();
  }

  /** What failed before a loop that stops after so many failures, when that is too much for it to begin. */
  synchronized List<NodeFailure> usedUp(long limit) {
    return names(counted).count() >= limit ? List.copyOf(counted) : List.of();
  }

  /** These, and then those of other nodes that loops went on after. */
  synchronized List<NodeFailure> and(List<NodeFailure> last) {
    var named = names(last).toList();
    return Stream.concat(last.stream(), tolerated.stream().filter(older -> !named.contains(older.node()))).toList();
  }

  /** Keeps an option that leads past one of the failures, a needed one first. */
  static Failure failure(List<NodeFailure> failures) {
    var all = Failure.ofAll(together(failures), failures.stream().map(NodeFailure::failure).toList())
        .withRemedies(failures.getFirst().failure().remedies());
    return failures.stream().flatMap(one -> one.failure().resumeOption().stream())
        .max(Comparator.comparing(Option::isNeeded))
        .map(all::resumable).orElse(all);
  }

  /** The same for the nodes that loops continued after. */
  synchronized List<Option> options() {
    return tolerated.isEmpty() ? List.of() : failure(tolerated).options();
  }

  /** One failure for several nodes: the first in full, of the others what failed. */
  static Diagnostic together(List<NodeFailure> failures) {
    var first = failures.getFirst().failure().diagnostic();
    var notes = new ArrayList<>(List.of(note(failures.getFirst())));
    first.notes().stream().filter(note -> !note.name().equals("node")).forEach(notes::add);
    failures.stream().skip(1).map(NodeFailures::withError).forEach(notes::add);
    var names = names(failures).toList();
    return new Diagnostic(Severity.FAILED, Code.NODES_FAILED,
        names.size() + (names.size() == 1 ? " node" : " nodes") + " failed: " + Names.of(names), first.at(),
        first.related(), notes);
  }

  /** @param diagnostic what ends the run, beside what the loops went on after */
  synchronized Diagnostic beside(Diagnostic diagnostic) {
    return diagnostic.code() == Code.NODES_FAILED
        ? diagnostic
        : diagnostic.withNotes(tolerated.stream().map(NodeFailures::withError).toList());
  }

  static Note note(NodeFailure failure) {
    return new Note(failure.node(), failure.failure().text().lines().limit(1).collect(Collectors.joining()));
  }

  /** For a failure whose facts aren't listed: adds the last line of its command's error output. */
  private static Note withError(NodeFailure failure) {
    var error = failure.failure().bare().notes().stream().filter(note -> note.name().equals("stderr"))
        .flatMap(note -> note.text().lines()).reduce((first, last) -> last);
    return new Note(failure.node(), note(failure).text() + error.map(line -> ": " + line.strip()).orElse(""));
  }

  static Stream<String> names(List<NodeFailure> failures) {
    return failures.stream().map(NodeFailure::node).distinct();
  }
}
