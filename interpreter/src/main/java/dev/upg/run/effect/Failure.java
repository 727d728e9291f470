package dev.upg.run.effect;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Label;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.source.Span;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.Reporter;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Something in a run went wrong: what, where, and through which calls the run came there. */
public final class Failure extends RuntimeException {
  /** Where it was is in the title, or known to who rescues; the rest is for a person. */
  private static final Set<String> NOT_FOR_RESCUE = Set.of("node", "step", "took", "help");

  private static final Set<Code> JUDGEMENTS = Set.of(Code.NOT_MET, Code.WAIT_TIMED_OUT, Code.FAILED_BY_PLAYBOOK,
      Code.BAD_VALUE);
  private final transient Diagnostic diagnostic;
  private final transient List<Span> calls;
  private final transient Kind kind;
  private final boolean decided;
  private final boolean judged;
  /** Shared by all forms of this failure, and by the threads that meet it. */
  private final AtomicBoolean reported;
  /** The failures that its diagnostic names beside its own reason, or instead of one. */
  private final transient List<Failure> parts;
  private final transient List<ClusterStatus.Option> remedies;

  private sealed interface Kind {
    record Ordinary() implements Kind {}

    record Exited() implements Kind {}

    record KilledAtTimeout() implements Kind {}

    record Transport(Optional<String> unreachable) implements Kind {}

    record Reboot(String node) implements Kind {}

    record Guard(Site.Guard guarding) implements Kind {}

    record Refusal() implements Kind {}

    record LastCheck(Place call) implements Kind {}

    record Gone(String node) implements Kind {}

    record Resumable(ClusterStatus.Option option) implements Kind {}

    record Unanswered(String confirm) implements Kind {}
  }

  private Failure(Diagnostic diagnostic, List<Span> calls, Kind kind) {
    // A guard reports its breach when it finds it.
    this(diagnostic, calls, kind, false, false, new AtomicBoolean(kind instanceof Kind.Guard), List.of(), List.of());
  }

  private Failure(Diagnostic diagnostic, List<Span> calls, Kind kind, boolean decided, boolean judged,
      AtomicBoolean reported, List<Failure> parts, List<ClusterStatus.Option> remedies) {
    super(diagnostic.title(), null, false, false);
    this.diagnostic = diagnostic;
    this.calls = calls;
    this.kind = kind;
    this.decided = decided;
    this.judged = judged;
    this.reported = reported;
    this.parts = parts;
    this.remedies = remedies;
  }

  public static Failure of(Diagnostic diagnostic) {
    return new Failure(diagnostic, List.of(), new Kind.Ordinary());
  }

  /** A host or connection that may be back at the next try: a wait keeps on asking, up to its limit. */
  public static Failure ofTransport(Diagnostic diagnostic) {
    return new Failure(diagnostic, List.of(), new Kind.Transport(Optional.empty()));
  }

  /** A transport failure of a node that accepts no connection. */
  public static Failure ofUnreachable(Diagnostic diagnostic, String node) {
    return new Failure(diagnostic, List.of(), new Kind.Transport(Optional.of(node)));
  }

  /** A transport failure after which the statement is safe to retry: a reboot has ended a repeatable command. */
  static Failure ofReboot(Diagnostic diagnostic, String node) {
    return new Failure(diagnostic, List.of(), new Kind.Reboot(node));
  }

  /** A command has ended by itself, with a status that isn't accepted. */
  static Failure ofExit(Diagnostic diagnostic) {
    return new Failure(diagnostic, List.of(), new Kind.Exited());
  }

  /** A transport failure of a command that has timed out, and whose processes are known to be gone. */
  static Failure ofKilled(Diagnostic diagnostic) {
    return new Failure(diagnostic, List.of(), new Kind.KilledAtTimeout());
  }

  /** Whether a command has exited, was killed at its timeout, or never reached its node. */
  boolean isCommandOver() {
    return kind instanceof Kind.Exited || kind instanceof Kind.KilledAtTimeout || unreachableNode().isPresent();
  }

  public Optional<String> rebootedNode() {
    return kind instanceof Kind.Reboot(var node) ? Optional.of(node) : Optional.empty();
  }

  /** A guard's breach: nothing in its block may go on. */
  public static Failure ofGuard(Diagnostic diagnostic, Site.Guard guarding) {
    return new Failure(diagnostic, List.of(), new Kind.Guard(guarding));
  }

  /** upg refuses what the playbook asks for. That ends the run: a playbook that handled it would count work as done that was never begun. */
  public static Failure ofRefusal(Diagnostic diagnostic) {
    return new Failure(diagnostic, List.of(), new Kind.Refusal()).decided();
  }

  public static Failure of(Code code, String title, Span at, String label) {
    return of(Diagnostic.failed(code, title, at, label));
  }

  /** The node was given up, or has left the inventory. */
  public static Failure ofGone(Diagnostic diagnostic, String node) {
    return new Failure(diagnostic, List.of(), new Kind.Gone(node));
  }

  /** Nobody could be asked the {@code confirm} with this name. The run stops there, but nothing went wrong. */
  public static Failure ofUnanswered(Diagnostic diagnostic, String confirm) {
    return new Failure(diagnostic, List.of(), new Kind.Unanswered(confirm)).decided();
  }

  /** The same, with the option of {@code upg resume} that leads past it. */
  public Failure resumable(ClusterStatus.Option option) {
    return new Failure(diagnostic, calls, new Kind.Resumable(option), decided, judged, reported, parts, remedies);
  }

  /** The same, with what a {@code @remedies} probe has returned for it. */
  public Failure withRemedies(List<ClusterStatus.Option> options) {
    return new Failure(diagnostic, calls, kind, decided, judged, reported, parts, options);
  }

  /** The best comes first. */
  public List<ClusterStatus.Option> remedies() {
    return remedies;
  }

  /** All options that lead past it. One that a resume can't do without replaces the remedies. */
  public List<ClusterStatus.Option> options() {
    return resumeOption().filter(ClusterStatus.Option::isNeeded).map(List::of)
        .orElseGet(() -> Stream.concat(remedies.stream(), resumeOption().stream()).toList());
  }

  /** The same, as the result of the interlock that was called at this place. A failure with a handling of its own keeps that. */
  public Failure ofLastCheck(Place call) {
    return kind instanceof Kind.Ordinary || kind instanceof Kind.Exited
        ? new Failure(diagnostic, calls, new Kind.LastCheck(call), decided, judged, reported, parts, remedies)
        : this;
  }

  /** Whether this is the result of an interlock that was called outside the statement at this place. */
  public boolean isOfLastCheckOutside(Place statement) {
    return kind instanceof Kind.LastCheck(var call) && !call.isUnder(statement);
  }

  public Optional<ClusterStatus.Option> resumeOption() {
    return kind instanceof Kind.Resumable(var option) ? Optional.of(option) : Optional.empty();
  }

  public Optional<String> unanswered() {
    return kind instanceof Kind.Unanswered(var confirm) ? Optional.of(confirm) : Optional.empty();
  }

  public Optional<String> goneNode() {
    return kind instanceof Kind.Gone(var node) ? Optional.of(node) : Optional.empty();
  }

  public Optional<String> unreachableNode() {
    return kind instanceof Kind.Transport(var node) ? node : Optional.empty();
  }

  public boolean isTransport() {
    return kind instanceof Kind.Transport || kind instanceof Kind.Reboot || kind instanceof Kind.KilledAtTimeout;
  }

  public boolean isGuard() {
    return kind instanceof Kind.Guard;
  }

  public boolean isRefusal() {
    return kind instanceof Kind.Refusal;
  }

  public boolean isOf(Site.Guard guarding) {
    return kind instanceof Kind.Guard(var broken) && broken == guarding;
  }

  /** The same: a person has said that it ends the run, or has caused it. */
  public Failure decided() {
    return new Failure(diagnostic, calls, kind, true, judged, reported, parts, remedies);
  }

  public boolean isDecided() {
    return decided;
  }

  /** The same: what it says of the changes before it was looked into. */
  public Failure judged(Diagnostic told) {
    return new Failure(told, calls, kind, decided, true, reported, parts, remedies);
  }

  /** Whether a value or a state was found wanting, not a command or a connection. */
  public boolean isJudgement() {
    return !judged && kind instanceof Kind.Ordinary && JUDGEMENTS.contains(diagnostic.code());
  }

  /** The same, told from where it was found: the calls on the way to where it was met say nothing about it. */
  public Failure withoutCalls() {
    return new Failure(diagnostic, List.of(), kind, decided, judged, reported, parts, remedies);
  }

  /** The same, met inside a function called at {@code call}. */
  public Failure calledAt(Span call) {
    var longer = new ArrayList<>(calls);
    longer.add(call);
    return new Failure(diagnostic, longer, kind, decided, judged, reported, parts, remedies);
  }

  public Failure with(Diagnostic better) {
    return new Failure(better, calls, kind, decided, judged, reported, parts, remedies);
  }

  /** The same, with another failure that happened beside it or while it was handled. */
  public Failure beside(Failure other, Note note) {
    return new Failure(diagnostic.with(note), calls, kind, decided, judged, reported,
        Stream.concat(parts.stream(), Stream.of(other)).toList(), remedies);
  }

  /** A failure that only sums up others. */
  public static Failure ofAll(Diagnostic diagnostic, List<Failure> parts) {
    return new Failure(diagnostic, List.of(), new Kind.Ordinary(), false, false, new AtomicBoolean(true), parts,
        List.of());
  }

  /** Call this when an event has shown the whole diagnostic, so that {@link #reportBeforeRestoring} doesn't repeat it. */
  public void markReported() {
    reported.set(true);
    parts.forEach(Failure::markReported);
  }

  /** Reports each reason once, however many restores follow. They can take long, and change the cluster. */
  public void reportBeforeRestoring(Reporter reporter, Optional<String> node) {
    if (!decided && !reported.getAndSet(true)) {
      reporter.report(now -> new RunEvent.Restoring(now, node.or(this::node), reason()));
    }
    parts.stream().filter(part -> !part.reason().equals(reason()) || !part.node().equals(node()))
        .forEach(part -> part.reportBeforeRestoring(reporter, node));
  }

  /** The message, and the last line of a command's error output. */
  String reason() {
    var error = note("stderr").flatMap(text -> text.lines().reduce((first, last) -> last));
    return headline() + error.map(line -> ": " + line.strip()).orElse("")
        + note("more").map(more -> "\n" + more).orElse("");
  }

  /** Where it happened. A command may have run on another node than the loop's; its note names the node, then the host. */
  public Optional<String> node() {
    return note("node").map(text -> text.split(" ")[0]);
  }

  private Optional<String> note(String name) {
    return diagnostic.notes().stream().filter(note -> note.name().equals(name)).findFirst().map(Note::text);
  }

  private String headline() {
    return diagnostic.title() + switch (diagnostic.code()) {
      case FAILED_BY_PLAYBOOK, NOT_MET, GUARD_BROKEN, NODES_FAILED, BAD_VALUE -> "";
      default -> diagnostic.at().map(label -> ": " + label.text()).orElse("");
    };
  }

  public Diagnostic bare() {
    return diagnostic;
  }

  /** For the playbook's {@code rescue}: what failed, and on further lines what came back. */
  public String text() {
    var lines = new ArrayList<String>();
    lines.add(headline());
    for (var note : LibrarySource.visibleNotes(diagnostic)) {
      if (!NOT_FOR_RESCUE.contains(note.name()) && !lines.getFirst().endsWith(": " + note.text())) {
        lines.add(note.label() + ": " + note.text().replace("\n", "\n  "));
      }
    }
    return String.join("\n", lines);
  }

  /** For the reader of the playbook: its own line first, the places in the library below. */
  public Diagnostic diagnostic() {
    if (calls.isEmpty() || diagnostic.at().isEmpty()) {
      return diagnostic;
    }
    var innermost = diagnostic.at().get();
    // A native fails where it is called.
    if (calls.getFirst().equals(innermost.span())) {
      return new Failure(diagnostic, calls.subList(1, calls.size()), kind).diagnostic();
    }
    var related = new ArrayList<Label>();
    related.add(new Label(innermost.span(), innermost.text()));
    for (var call : calls.subList(0, calls.size() - 1)) {
      if (!call.file().equals(calls.getLast().file())) {
        related.add(new Label(call, Label.CALLED_FROM_HERE));
      }
    }
    related.addAll(diagnostic.related());
    return new Diagnostic(diagnostic.severity(), diagnostic.code(), diagnostic.title(),
        Optional.of(new Label(calls.getLast(), Label.IN_THIS_CALL)), related, diagnostic.notes());
  }
}
