package dev.upg.run.execute;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.run.bind.Bound;
import dev.upg.run.clock.Clock;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.RunServices;
import dev.upg.run.event.Cause;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.ClusterStatus.Option;
import dev.upg.run.event.Reporter;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.state.Ledger;
import dev.upg.run.state.Recording;
import dev.upg.transport.host.ShellQuote;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Why a run didn't succeed, if it didn't, and what leads past that. */
final class RunFailure {
  private final Bound bound;
  private final Clock clock;
  private final Ledger ledger;
  private final Reporter reporter;
  private final Recording recording;
  private final boolean isReal;
  private final ChangePermit permit;
  private final NodeFailures nodeFailures;
  private volatile Optional<Diagnostic> failure = Optional.empty();
  private volatile Optional<String> waitingFor = Optional.empty();
  private volatile List<Option> options = List.of();
  private volatile List<Option> remedies = List.of();
  private volatile Optional<RollbackRefusal> refusal = Optional.empty();

  RunFailure(Bound bound, RunServices run, Recording recording, boolean isReal, ChangePermit permit,
      NodeFailures nodeFailures) {
    this.bound = bound;
    this.clock = run.clock();
    this.ledger = run.ledger();
    this.reporter = run.reporter();
    this.recording = recording;
    this.isReal = isReal;
    this.permit = permit;
    this.nodeFailures = nodeFailures;
  }

  /** Sets how a failure before the first change ends. If empty, it ends like any other. */
  void refuseWith(Optional<RollbackRefusal> beforeChange) {
    refusal = beforeChange;
  }

  boolean mayBeRefused() {
    return refusal.isPresent() && !permit.wasAsked();
  }

  boolean isRefused() {
    return refusal.isPresent();
  }

  Optional<Diagnostic> diagnostic() {
    return failure;
  }

  /** Those of its options that a {@code @remedies} probe has returned. */
  List<Option> remedies() {
    return remedies;
  }

  /** The {@code confirm} that the run stopped at. */
  Optional<String> waitingFor() {
    return waitingFor;
  }

  Optional<ClusterStatus> status() {
    return failure.map(Diagnostic::code).map(finalReport()::status);
  }

  void report(Failure cause) {
    waitingFor = cause.unanswered().isPresent() && isAllElseWell(cause) ? cause.unanswered() : Optional.empty();
    var lost = unreachable(bound, ledger);
    // Several nodes that are unreachable at once are more likely cut off than dead.
    var dead = Stream.concat(lost.stream().filter(_ -> lost.size() == 1),
        bound.addresses().keySet().stream().filter(node -> ledger.isGivenUp(node) && fallback(node).isPresent()));
    var giveUp = dead.map(node -> Option.givingUp(node, fallback(node)));
    remedies = cause.remedies();
    var own = cause.options().isEmpty() ? nodeFailures.options() : cause.options();
    options = Stream.concat(own.stream(), giveUp).toList();
    report(nodeFailures.beside(explainingDowntime(cause.diagnostic())));
  }

  /** The nodes that accept no connection, without those that were given up. */
  static List<String> unreachable(Bound bound, Ledger ledger) {
    return bound.addresses().entrySet().stream()
        .filter(node -> ledger.jobs().isLost(node.getValue()) && !ledger.isGivenUp(node.getKey()))
        .map(Map.Entry::getKey).toList();
  }

  /** A command that the downtime's limit has ended has no timeout of its own to raise. */
  private Diagnostic explainingDowntime(Diagnostic failed) {
    var notes = failed.notes().stream().filter(note -> !note.name().equals("help")).toList();
    boolean isTimeout = failed.code() == Code.COMMAND_TIMED_OUT || failed.code() == Code.WAIT_TIMED_OUT;
    // The limit ends at the point of no return.
    boolean isLimited = ledger.state().wayBack().filter(way -> way.obstacle().isEmpty()).isPresent();
    return ledger.notes().downtime().advice(clock.now()).filter(_ -> isTimeout && isLimited)
        .map(advice -> new Diagnostic(failed.severity(), failed.code(), failed.title(), failed.at(), failed.related(),
            notes).help(advice))
        .orElse(failed);
  }

  private Optional<String> fallback(String node) {
    return ledger.notes().downtime().fallbackWithout(node)
        .map(playbook -> "upg run " + playbook + inventoryOptions() + recording.secretOptions());
  }

  private String inventoryOptions() {
    var facts = ledger.state().opened().map(Entry.Opened::facts).orElse(Map.of());
    var inventories = Entry.Opened.under("inventory ", facts).values().stream()
        .map(file -> " -i " + ShellQuote.word(file));
    var sshConfig = Optional.ofNullable(facts.get("ssh-config")).stream()
        .map(file -> " --ssh-config " + ShellQuote.word(file));
    return Stream.concat(inventories, sshConfig).collect(Collectors.joining());
  }

  /** Whether a node is lost that a rollback needs. */
  boolean needsFallback() {
    return options.stream().anyMatch(option -> option.fallback().isPresent());
  }

  void report(Diagnostic diagnostic) {
    if (!mayBeRefused() || waitingFor.isPresent() || diagnostic.code() == Code.INTERRUPTED) {
      refusal = Optional.empty();
    }
    failure = refusal.map(rollback -> rollback.reword(diagnostic)).or(() -> Optional.of(forReport(diagnostic)));
    var facts = finalReport().facts(diagnostic.code());
    var told = failure.get().withNotes(facts);
    reporter.report(now -> new RunEvent.Failed(now, Optional.empty(), told, facts, waitingFor.isPresent()));
  }

  /** Drops the unrestored settings, which are among the facts, and completes the commands in the help. */
  private Diagnostic forReport(Diagnostic diagnostic) {
    return recording
        .naming(new Diagnostic(diagnostic.severity(), diagnostic.code(), diagnostic.title(), diagnostic.at(),
            diagnostic.related(),
            diagnostic.notes().stream().filter(note -> !note.name().equals(Scopes.NOT_PUT_BACK)).toList()));
  }

  private FinalReport finalReport() {
    return new FinalReport(bound, ledger, recording, isReal, permit.clusterLost(),
        waitingFor, options, NodeFailures.names(nodeFailures.and(List.of())).toList(), refusal);
  }

  private boolean isAllElseWell(Failure question) {
    return nodeFailures.and(List.of()).isEmpty() && !ledger.state().isAnyNotRestored(Place.ROOT)
        && question.bare().notes().stream().noneMatch(note -> note.name().equals("also"));
  }

  /** The last entry of this process, with secrets masked. */
  Entry.Ended entry(Outcome outcome) {
    var cause = failure.map(diagnostic -> Cause.of(diagnostic).masked(reporter::hideSecrets));
    var state = isRefused() ? Outcome.ABORTED : outcome;
    return new Entry.Ended(clock.now(), state.name().toLowerCase(Locale.ROOT), cause.map(Cause::title).orElse(""),
        cause, waitingFor, options);
  }
}
