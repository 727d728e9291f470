package dev.upg.run.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.upg.language.check.CheckedProgram;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.run.bind.Acceptances;
import dev.upg.run.bind.Bound;
import dev.upg.run.clock.Clock;
import dev.upg.run.execute.RollbackRefusal;
import dev.upg.run.execute.RolledBackRun;
import dev.upg.run.execute.Run;
import dev.upg.run.history.RunRecord;
import dev.upg.run.history.WayBack;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunStore;
import dev.upg.run.lock.ClusterLock;
import dev.upg.run.lock.Holder;
import dev.upg.run.state.Recording;
import dev.upg.run.store.StoreJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The run that a rollback undoes. The rollback is a run of its own: it takes this one's lock, and in the end aborts it.
 *
 * @param run as an abort would continue it
 * @param bound its own playbook, which restores its settings
 * @param playbook where that lies
 * @param options those that it is bound with, as {@link RunRequest#facts}
 * @param reverted see {@link LaterRuns#reverted}
 * @param goal that of {@code --to}, for a new rollback
 * @param refusal empty if a rollback that fails before its first change is to be resumed
 */
public record RolledBack(Continuation run, Bound bound, Path playbook, Map<String, String> options,
    Map<String, Set<String>> reverted, Optional<RollbackGoal> goal, Optional<RollbackRefusal> refusal) {
  /** In the run's folder: a line for each node that a rollback has returned, with that rollback's name before it. */
  private static final String FILE = "rolled-back";
  /** It holds the new release, whatever the playbook. */
  private static final String ARCHIVE = "archive";
  /** A server that needed a skip may be healthy at its rollback. */
  private static final String SKIP_HOOKS = "skip_hooks";

  /** With the options of the run's latest process. */
  public RolledBack(Continuation run, Bound bound, Path playbook) {
    this(run, bound, playbook, run.record().inputs().getLast().facts(), Map.of(), Optional.empty(), Optional.empty());
  }

  /** Those of a run's parameters that its rollback gets, unless they are replaced. */
  public static Map<String, Object> inherited(Map<String, Object> parameters, CheckedProgram rollback) {
    var kept = new LinkedHashMap<>(parameters);
    kept.keySet()
        .removeIf(name -> !rollback.declaredParameters().containsKey(name) && !name.startsWith(Acceptances.PREFIX));
    kept.keySet().removeAll(Set.of(WayBack.VERSION, ARCHIVE, SKIP_HOOKS));
    return kept;
  }

  /** Whether commands may still be running, or settings are in place that a failure would have restored. */
  public static boolean isUnsettled(RunRecord record) {
    return record.state() == RunRecord.State.DIED || (record.state().canGoOn()
        && (!record.cut().isEmpty() || record.scopes().stream().anyMatch(scope -> !scope.failure().isEmpty())));
  }

  /** By node, the rollback that has returned it. */
  public static Map<String, String> returned(RunFiles run) throws IOException {
    var nodes = new LinkedHashMap<String, String>();
    if (run.exists(FILE)) {
      try (var in = run.open(FILE)) {
        new String(in.readAllBytes(), UTF_8).lines().map(line -> line.split(" ", 2)).filter(words -> words.length == 2)
            .forEach(words -> nodes.put(words[1], words[0]));
      }
    }
    return nodes;
  }

  /** The nodes that a run has changed, and that no rollback has returned. */
  public static List<String> left(RunRecord run) throws IOException {
    var returned = returned(run.folder());
    return run.wayBack().stream().flatMap(way -> way.nodes().keySet().stream())
        .filter(node -> !returned.containsKey(node)).toList();
  }

  String name() {
    return run.folder().name();
  }

  /** What a rollback records of it. */
  Map<String, String> facts() {
    var facts = new LinkedHashMap<String, String>();
    run.record().secrets().forEach(secret -> facts.put(RunRecord.SECRET + secret, "given"));
    facts.put(WayBack.ROLLS_BACK, name());
    goal.map(RollbackGoal::facts).ifPresent(facts::putAll);
    var settings = run.record().scopes().stream().filter(scope -> !scope.restoresNothing()).toList();
    for (int i = 0; i < settings.size(); i++) {
      facts.put(WayBack.INHERITED + i, settings.get(i).brief() + ", from run " + name());
    }
    return facts;
  }

  /** Whether the other run's change of the node needs no review: it is {@link #reverted}, or part of a rollback of this run. */
  boolean expects(Holder other, String node, RunStore store) {
    return reverted.getOrDefault(node, Set.of()).contains(other.run())
        || name().equals(LockHolderState.facts(other, store).get(WayBack.ROLLS_BACK));
  }

  /** See {@link RolledBackRun#close}. */
  Optional<Diagnostic> close(BiFunction<Bound, Recording, Run> abort, Clock clock, AmbiguousEdits ambiguous,
      LockNodes nodes)
      throws IOException, InterruptedException {
    var now = run.readAgain();
    if (!now.record().state().canGoOn()) {
      return Optional.empty();
    }
    try (var journal = RunJournal.resume(now, now.folder().resume(now.contents()), options,
        AcceptedChanges.of(now, bound, options, playbook, clock.now(), ambiguous), Function.identity())) {
      journal.began(clock.now());
      var execution = abort.apply(now.inOrder(bound), journal.recording());
      journal.recording().journal().keep(execution.ended(execution.execute()));
      if (journal.file() instanceof StoreJournal stored && stored.flush() != StoreJournal.Saved.IN_STORE) {
        throw new IOException("the store is unavailable");
      }
      if (execution.failure().isEmpty()) {
        // The rollback may have other groups and another limit, so it hasn't taken over every lock.
        var last = ClusterHold.holder(bound.program().title(), journal, clock.now())
            .fenced(journal.file() instanceof StoreJournal stored ? stored.fence() : 0, 0);
        ClusterLock.release(last, nodes.targets(),
            nodes.of(journal.record().reached(), now.contents().opened().identity()), nodes.hasSameTargets());
      }
      return execution.failure();
    } catch (Refused e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Records that a rollback has succeeded for these nodes. */
  void returned(String rollback, Set<String> nodes, RunStore store) throws IOException {
    // In a store, this process has closed the handle with which it wrote the journal.
    var files = store.list(name()).getFirst();
    var all = returned(files);
    new TreeSet<>(nodes).forEach(node -> all.put(node, rollback));
    files.write(FILE, all.entrySet().stream().map(node -> node.getValue() + " " + node.getKey() + "\n")
        .collect(Collectors.joining()).getBytes(UTF_8));
  }
}
