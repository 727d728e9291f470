package dev.upg.run.history;

import dev.upg.language.diagnostic.Names;
import dev.upg.run.event.Cause;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.ClusterStatus.Command;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.journal.Moment.GivenAnswer;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunSummary;
import dev.upg.run.journal.Step;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * What a journal tells a person about its run.
 *
 * @param processes that worked on it, in order; never empty
 * @param last when something was last written
 * @param why the title of the failure; empty when there was none
 * @param nodes in the order of the loops; those of loops that didn't begin are missing
 * @param scopes what was entered and not put back
 * @param cut the changes of which nobody knows whether they were made
 * @param skipped what a person, or {@code on resume skip}, left out
 * @param answers to the playbook's questions
 * @param waits the question whose answer it waits for
 * @param stopping whether its process was asked to stop
 * @param isIncomplete whether it ended well, and the journal doesn't know all that led there
 * @param status how the cluster is, as far as the journal knows
 * @param edited completed changes that were edited and not repeated
 * @param cause the failure that ended its last process, if the journal has it
 * @param waitingFor the {@code confirm} that its last process stopped at, if nothing else went wrong
 * @param options what else leads past its failure
 * @param inherited for a rollback: what the run that it undoes still has set
 * @param files the SHA-256 of each local file that it has read, by name
 * @param reached the nodes that its changes may have reached
 * @param inputs those that it started with, then those of later processes
 * @param allNodes in the order of the inventory
 */
public record RunRecord(RunFiles folder, Entry.Opened opened, List<Entry.Began> processes, State state, Instant last,
    String why, List<NodeState> nodes, List<OpenScope> scopes, List<Entry.Intent> cut, List<Entry.Skipped> skipped,
    List<GivenAnswer> answers, Optional<String> waits, boolean stopping, boolean isIncomplete, ClusterStatus status,
    List<Entry.GivenUp> givenUp, List<Entry.Edited> edited, Optional<Cause> cause, Optional<String> waitingFor,
    List<ClusterStatus.Option> options, Optional<WayBack> wayBack, Optional<String> finalized, List<String> inherited,
    List<RunEvent.Accepted> accepted, List<RunEvent.Remarked> remarks, Map<String, String> files, Set<String> reached,
    List<RunInputs> inputs, List<NodeState> allNodes, List<Absence> absences) {

  /** Before the name of a secret parameter among the facts of a run. */
  public static final String SECRET = "secret ";
  /** The fact that names the cluster of a run in a shared store. */
  public static final String CLUSTER = "cluster";
  public static final String ROLLOUT = "rollout";

  public enum State {
    RUNNING, SUCCEEDED, FAILED, STOPPED, ABORTED, DIED;

    /** Whether there is something to go on with. */
    public boolean canGoOn() {
      return this == FAILED || this == STOPPED || this == DIED;
    }
  }

  /** A journal, and what it says. */
  public record Reading(JournalFile.Contents contents, RunRecord record) {}

  /** @throws DamagedJournal when the journal can't be relied upon */
  public static RunRecord of(RunFiles folder) throws IOException {
    return read(folder).record();
  }

  public static Reading read(RunFiles folder) throws IOException {
    boolean held = folder.isHeld();
    while (true) {
      var contents = folder.contents();
      boolean isStillHeld = folder.isHeld();
      if (isStillHeld == held) {
        return new Reading(contents, of(folder, contents.entries(), held));
      }
      // Its process came or ended meanwhile: what was read isn't all that it wrote.
      held = isStillHeld;
    }
  }

  /** @param held whether a process works on the run */
  public static RunRecord of(RunFiles folder, List<Entry> entries, boolean held) {
    var run = new RunState(entries);
    var processes = run.processes();
    var ended = processes.ended;
    var nodes = run.loopNodes(held);
    // Those of a batch are entered in any order.
    var order = nodes.stream().map(NodeState::name).toList();
    var scopes = run.scopes().stream()
        .sorted(Comparator.comparing(scope -> scope.node().map(order::indexOf).orElse(-1))).toList();
    var state = held
        ? State.RUNNING
        : ended.map(end -> State.valueOf(end.outcome().toUpperCase(Locale.ROOT))).orElse(State.DIED);
    // Such a run has restored everything, or it would have failed: what says so is missing, as on a full disk.
    boolean endedWell = state == State.SUCCEEDED || state == State.ABORTED;
    boolean isIncomplete = state == State.SUCCEEDED && !scopes.isEmpty();
    var cut = run.open(Place.ROOT).stream().filter(intent -> !isIncomplete || !intent.key().isIn(Step.Part.LEAVE))
        .toList();
    return new RunRecord(folder, (Entry.Opened) entries.getFirst(), processes.all, state, entries.getLast().at(),
        ended.map(Entry.Ended::why).orElse(""), nodes, endedWell ? List.of() : scopes, cut, processes.skipped,
        processes.answers, processes.questions.stream().findFirst().filter(question -> held),
        processes.isStopping && held, isIncomplete, run.status(held), run.givenUp(), run.edited(),
        ended.flatMap(Entry.Ended::cause).filter(any -> !held),
        ended.flatMap(Entry.Ended::waitingFor).filter(any -> !held), ended.map(Entry.Ended::options).orElse(List.of()),
        run.wayBack(), run.finalized(), run.inherited(), run.accepted(), run.remarks(), run.files(),
        run.changedNodes(Place.ROOT), processes.inputs, run.nodes(held), run.absences());
  }

  public RunSummary summary() {
    return new RunSummary(word(), last,
        nodes.isEmpty() ? "" : nodes.stream().filter(NodeState::isFinished).count() + "/" + nodes.size(),
        cluster().orElse(""), rollout().orElse(""), opened.facts().getOrDefault("title", ""));
  }

  /** What was entered and not put back: each with its node and its old values, as far as they are known. */
  public List<String> openScopes() {
    return openScopes(OpenScope::text);
  }

  public List<String> openScopes(Function<OpenScope, String> shown) {
    return RunState.stillSet(inherited, scopes, shown, givenUp);
  }

  /** One line that names the harmful scopes that no process is in charge of, the innermost first. */
  public Optional<String> harm() {
    var harmful = scopes.reversed().stream().filter(OpenScope::isHarmful).map(OpenScope::title).distinct().toList();
    if (harmful.isEmpty() || !isResumable()) {
      return Optional.empty();
    }
    return Optional
        .of((isEndUnknown() ? "Harmful, and may still be set: " : "Harmful, and still set: ") + Names.of(harmful));
  }

  /** Whether its process died inside a harmful scope. Any other has tried to restore it. */
  public boolean diedInHarmfulScope() {
    return state == State.DIED && harm().isPresent();
  }

  /** Whether its journal in a store has no end. The process may have died, or have lost the store and ended in order. */
  public boolean isEndUnknown() {
    return state == State.DIED && cluster().isPresent();
  }

  /** Its state, for people. */
  public String word() {
    if (isEndUnknown()) {
      return RunSummary.END_UNKNOWN;
    }
    return waits.isPresent() || waitingFor.isPresent() ? RunSummary.WAITING : state.name().toLowerCase(Locale.ROOT);
  }

  /** What the operator can type to continue it or to end it. */
  public List<Command> commands() {
    return commands(true);
  }

  /** @param namesRun false if the commands would choose this run anyway */
  public List<Command> commands(boolean namesRun) {
    UnaryOperator<String> typed = name -> namesRun ? command(name) : "upg " + name + secretOptions();
    return Command.toContinue(typed.apply("resume"), state == State.FAILED ? Command.FIX_FIRST : "",
        wayBack.map(way -> way.command(typed.apply("rollback") + ClusterStatus.Option.neededBy("rollback", options),
            List.of())),
        typed.apply("abort"),
        ClusterStatus.Option.of(waitingFor, options), status);
  }

  /** The state of each node in words, by name. */
  public Map<String, String> words() {
    var words = new LinkedHashMap<String, String>();
    status.nodes().forEach(node -> words.put(node.name(), node.word()));
    return words;
  }

  public List<NodeState> unfinished() {
    return nodes.stream().filter(NodeState::isUnfinished).toList();
  }

  /** The secret parameters that were given on the command line: who goes on has to give them again. */
  public List<String> secrets() {
    return inputs.stream().flatMap(given -> Entry.Opened.under(SECRET, given.facts()).keySet().stream()).distinct()
        .toList();
  }

  /** What is typed to go on with it, or to end it. */
  public String resume() {
    return command("resume");
  }

  /** The same to put back what is still set, and no more. */
  public String abort() {
    return command("abort");
  }

  public String command(String name) {
    return "upg " + name + " " + folder.name() + folder.storeOption() + secretOptions();
  }

  /** The playbook that rolls it back, as it would be typed. */
  public Optional<String> rollbackPlaybook() {
    return Optional.ofNullable(inputs.getLast().facts().get(WayBack.PLAYBOOK));
  }

  /** The parameters of which the run would have needed one to have a rollback. */
  public Optional<String> rollbackNeeds() {
    return Optional.ofNullable(inputs.getLast().facts().get(WayBack.ONLY_FOR));
  }

  /** For a rollback, the run that it undoes. */
  public Optional<String> rollsBack() {
    return Optional.ofNullable(opened.facts().get(WayBack.ROLLS_BACK));
  }

  /** For a rollback, the version of its {@code --to}. */
  public Optional<String> rollbackGoal() {
    return Optional.ofNullable(opened.facts().get(WayBack.GOAL));
  }

  /** Whether it is a rollback that was refused or abandoned before its first change. */
  public boolean isVoidRollback() {
    return rollsBack().isPresent() && state == State.ABORTED && reached.isEmpty();
  }

  public boolean isPractice() {
    return opened.facts().containsKey("practice");
  }

  /** The version that it has seen on a node since its last change, or else the one that it has finished installing there. */
  public Optional<String> versionLeftOn(String name) {
    return allNodes.stream().filter(node -> node.name().equals(name)).findFirst().flatMap(node -> {
      if (!node.status().changedSince() || node.status().version().isEmpty()) {
        return node.status().version();
      }
      return node.isDone() ? Optional.ofNullable(inputs.getLast().parameters().get(WayBack.VERSION)) : Optional.empty();
    });
  }

  public boolean hasChangedNodes() {
    return status.nodes().stream()
        .anyMatch(node -> node.state() != ClusterStatus.State.NOT_TOUCHED && !node.unchanged());
  }

  /** Behind {@code resume} and {@code abort}, with a blank before; may be empty. */
  public String secretOptions() {
    return secretOptions(Map.of());
  }

  /** The same once a process with these facts has begun. */
  public String secretOptions(Map<String, String> facts) {
    return secrets().isEmpty() && Entry.Opened.under(SECRET, facts).isEmpty() ? "" : " --set-file FILE";
  }

  /** Whether the cluster isn't as it should be, before or after this run: a node half done, a setting not put back. */
  public boolean isHalfDone() {
    return state.canGoOn()
        && !(unfinished().isEmpty() && scopes.isEmpty() && cut.isEmpty());
  }

  /** A practice cluster is gone after its run, and a read-only playbook is run again instead. */
  public boolean isResumable() {
    return state.canGoOn() && !isPractice() && !folder.isReadOnly();
  }

  public Optional<String> cluster() {
    return Optional.ofNullable(opened.facts().get(CLUSTER));
  }

  public Optional<String> rollout() {
    return Optional.ofNullable(opened.facts().get(ROLLOUT));
  }
}
