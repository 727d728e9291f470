package dev.upg.run.session;

import dev.upg.run.bind.Bound;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.FolderStore;
import dev.upg.run.journal.RunStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What is to be run, and where its records go.
 *
 * @param directory holds {@code .upg}; relative paths count from here
 * @param facts the options, stored for whoever resumes the run; no secrets
 * @param practice the description of a practice cluster; empty for a real one
 * @param lockFolder where nodes on this machine keep their lock, instead of the usual place
 * @param takeOver the runs that the cluster may be taken from
 * @param continuation the run that is resumed or aborted; empty for a new one
 * @param plan the saved plan that the run must match
 * @param store where the run is kept; the caller closes it
 * @param rollsBack the run that this one undoes
 */
public record RunRequest(Bound bound, Path directory, Path playbook, List<Path> inventories, Map<String, String> facts,
    Optional<String> practice, Optional<String> lockFolder, List<String> takeOver, Optional<Continuation> continuation,
    Optional<PlanFile> plan, RunStore store, Optional<RolledBack> rollsBack) {
  /** The fact of a run that takes no lock and is never resumed. Its playbook must be read-only, and its store the directory. */
  public static final String READ_ONLY = "read-only";

  /** Begins the fact of a node that is dead from the start. Its value is the reason. */
  public static final String GIVEN_UP = "given-up ";

  /** The reason for each node that is dead from the start. */
  public static Map<String, String> givenUp(Map<String, String> facts) {
    return Entry.Opened.under(GIVEN_UP, facts);
  }

  /** The nodes that are given up, now or earlier. */
  Set<String> givenUp() {
    return continuation.map(Continuation::givenUp).orElseGet(() -> givenUp(facts).keySet());
  }

  /**
   * Where a server that is down may be on record. A practice cluster has no past.
   *
   * @param own this run's name, once it has one
   */
  EarlierNotes earlierNotes(Optional<String> own) {
    return new EarlierNotes(bound, practice.isPresent() ? List.of() : List.of(store, new FolderStore(directory)), own,
        rollsBack.map(earlier -> earlier.run().folder()));
  }

  public WorkingDirectory workingDirectory() {
    return new WorkingDirectory(continuation.or(() -> rollsBack.map(RolledBack::run)).map(Continuation::record),
        directory);
  }

  /** The run that is rolled back, or else the one that is continued. */
  Optional<RunRecord> subject() {
    return rollsBack.map(RolledBack::run).or(() -> continuation).map(Continuation::record);
  }

  /** The run of another machine that the {@link #subject} is a copy of. */
  Optional<String> original() {
    return subject().flatMap(CopiedRun::origin);
  }

  /** The runs whose settings pass to this one: the one that it rolls back, and an {@link #original}. */
  List<String> undone() {
    return Stream.concat(rollsBack.map(RolledBack::name).stream(), original().stream()).toList();
  }

  LockAdvice lockAdvice() {
    return new LockAdvice(store, LockAdvice.access(facts), true);
  }

  boolean isReadOnly() {
    return facts.containsKey(READ_ONLY);
  }

  Path absolute(Path file) {
    return directory.resolve(file).toAbsolutePath().normalize();
  }
}
