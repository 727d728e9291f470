package dev.upg.show.evidence;

import dev.upg.run.event.RunEvent;
import dev.upg.show.evidence.Evidence.Time;
import dev.upg.show.evidence.Span.Result;
import dev.upg.show.view.Words;
import dev.upg.transport.host.OutputListener;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** What has a beginning and an end. What another process begins doesn't end what this one left. */
final class Intervals {
  final Spans<Span> visits = new Spans<>();
  final Spans<Span> steps = new Spans<>();
  final Spans<Evidence.Command> commands = new Spans<>();
  final Spans<Evidence.Wait> waits = new Spans<>();
  final Spans<Span> scopes = new Spans<>();
  final Spans<Evidence.Guard> guards = new Spans<>();
  /** By ID, where the commands of this process are among all. */
  private final Map<Long, Integer> commandIndexes = new HashMap<>();
  private int process;

  /** Things of one kind: those that aren't over are found by their key, the one that began last first. */
  static final class Spans<T> {
    final List<T> all = new ArrayList<>();
    private final Map<Object, List<Integer>> open = new LinkedHashMap<>();

    void begin(Object key, T thing) {
      open.computeIfAbsent(key, k -> new ArrayList<>()).add(all.size());
      all.add(thing);
    }

    void change(Object key, UnaryOperator<T> change) {
      var found = open.get(key);
      if (found != null) {
        all.set(found.getLast(), change.apply(all.get(found.getLast())));
      }
    }

    void end(Object key, UnaryOperator<T> change) {
      change(key, change);
      var found = open.get(key);
      if (found != null && found.size() > 1) {
        found.removeLast();
      } else {
        open.remove(key);
      }
    }
  }

  void process(int next) {
    process = next;
    commandIndexes.clear();
    for (var spans : List.of(visits, steps, commands, waits, scopes, guards)) {
      spans.open.clear();
    }
  }

  /** @param line a {@link RunEvent} or an {@link EvidenceLine} */
  void on(Object line, Instant at) {
    switch (line) {
      case RunEvent.NodeStarted e -> visits.begin(e.node(), begun(at, Optional.of(e.node()), e.node(), ""));
      case RunEvent.NodeEnded e -> visits.end(e.node(), visit -> visit.ended(at, e.took(),
          e.stopped() ? Result.INTERRUPTED : result(e.succeeded(), e.waiting()), e.word()));
      case RunEvent.StepStarted e -> steps.begin(List.of(e.node(), e.title()), begun(at, e.node(), e.title(), ""));
      case RunEvent.StepEnded e -> steps.end(List.of(e.node(), e.title()), step -> ended(step, e));
      case RunEvent.CommandStarted e -> {
        commandIndexes.put(e.id(), commands.all.size());
        commands.begin(e.id(), new Evidence.Command(now(at), e.id(), e.node(), e.changes(), e.text(), e.input(),
            Optional.empty(), new ArrayList<>(), 0, 0));
      }
      case EvidenceLine.OutputRepeated e -> commands.change(e.id(), command -> withOutputOf(e.earlier(), command));
      case EvidenceLine.CommandOutput e -> commands.change(e.id(), command -> printed(command, e));
      case EvidenceLine.OutputLeftOut e -> commands.change(e.id(),
          command -> new Evidence.Command(command.time(), e.id(), command.node(),
              command.changes(), command.text(), command.input(), command.code(), command.output(), e.lines(),
              e.characters()));
      case RunEvent.CommandEnded e -> commands.end(e.id(),
          command -> new Evidence.Command(command.time().ended(at, e.took()), e.id(), command.node(),
              command.changes(), command.text(), command.input(), e.code(), command.output(), command.leftOutLines(),
              command.leftOutCharacters()));
      case RunEvent.WaitStarted e -> waits.begin(e.id(),
          new Evidence.Wait(begun(at, e.node(), e.text(), e.condition()), e.timeout(), 0, new ArrayList<>()));
      case RunEvent.WaitPolled e -> waits.change(e.id(), wait -> polled(wait, e));
      case RunEvent.WaitEnded e -> waits.end(e.id(), wait -> ended(wait, e));
      case RunEvent.ScopeEntered e ->
        scopes.begin(List.of(e.node(), e.scope()), begun(at, e.node(), e.text(), e.scope()));
      case RunEvent.ScopeLeft e -> left(e);
      case RunEvent.GuardEntered e -> guards.begin(e.id(), new Evidence.Guard(
          begun(at, e.node(), e.detail() ? "a guard of the library" : "", e.condition()), e.every(), e.detail()));
      case RunEvent.GuardBroken e -> guards.end(e.id(), guard -> ended(guard, at, Result.FAILED, e.why()));
      case RunEvent.GuardLeft e -> guards.end(e.id(), guard -> ended(guard, at, Result.OK, "passed"));
      default -> {
        // It neither begins nor ends anything.
      }
    }
  }

  private Time now(Instant at) {
    return new Time(process, at, Optional.empty(), Optional.empty());
  }

  private Span begun(Instant at, Optional<String> node, String text, String source) {
    var title = source.isEmpty() ? text : Words.textOr(text, source);
    return new Span(now(at), node, title, source, Result.INTERRUPTED, "interrupted");
  }

  private static Result result(boolean succeeded, boolean waiting) {
    if (succeeded) {
      return Result.OK;
    }
    return waiting ? Result.WAITING : Result.FAILED;
  }

  private static Span ended(Span step, RunEvent.StepEnded end) {
    var result = result(end.succeeded(), end.waiting());
    return step.ended(end.at(), end.took(), result, end.succeeded() ? "done" : result.name().toLowerCase(Locale.ROOT));
  }

  private static Evidence.Command printed(Evidence.Command command, EvidenceLine.CommandOutput output) {
    // Behind what was left out.
    boolean gap = command.leftOutLines() > 0 && command.output().stream().noneMatch(Evidence.Line::gapBefore);
    for (var line : output.lines()) {
      command.output().add(new Evidence.Line(output.stream() == OutputListener.Stream.STDERR, gap, line));
      gap = false;
    }
    return command;
  }

  /** @throws IllegalArgumentException if the earlier command was lost */
  private Evidence.Command withOutputOf(long id, Evidence.Command command) {
    var index = commandIndexes.get(id);
    if (index == null) {
      throw new IllegalArgumentException("no command " + id);
    }
    var earlier = commands.all.get(index);
    return new Evidence.Command(command.time(), command.id(), command.node(), command.changes(), command.text(),
        command.input(), command.code(), earlier.output(), earlier.leftOutLines(), earlier.leftOutCharacters());
  }

  private static Evidence.Wait polled(Evidence.Wait wait, RunEvent.WaitPolled poll) {
    if (!poll.values().isEmpty()) {
      // Afterwards, "passed 1 of 2 checks" would read as its result.
      boolean isPassing = poll.values().containsKey(RunEvent.WaitPolled.IN_A_ROW) && !poll.text().isEmpty();
      wait.polls().add(new Evidence.Poll(poll.at(), poll.values(), isPassing ? poll.text() : Words.progress(poll)));
    }
    return new Evidence.Wait(titled(wait.span(), poll.text()), wait.timeout(), wait.checks() + 1, wait.polls());
  }

  /** The check at which the condition held isn't reported as a poll. */
  private static Evidence.Wait ended(Evidence.Wait wait, RunEvent.WaitEnded end) {
    if (!end.values().isEmpty() && wait.polls().size() != end.polls()) {
      wait.polls().add(new Evidence.Poll(end.at(), end.values(), Words.progress(end)));
    }
    var span = titled(wait.span(), end.text());
    if (end.endedBy().isPresent()) {
      span = span.ended(end.at(), end.took(), Result.EARLY, Words.outcome(end));
    } else if (!end.held() && end.took().compareTo(wait.timeout()) < 0) {
      // Up to 0.3.0, the event doesn't say what ended a wait.
      span = span.ended(end.at(), end.took(), Result.EARLY, "ended early");
    } else {
      span = span.ended(end.at(), end.took(), result(end.held(), false), Words.outcome(end));
    }
    return new Evidence.Wait(span, wait.timeout(), end.polls(), wait.polls());
  }

  /** A title may have values, which are unknown before the first check. */
  private static Span titled(Span wait, String text) {
    return wait.titled(Words.textOr(Words.title(text), wait.source()));
  }

  private static Evidence.Guard ended(Evidence.Guard guard, Instant at, Result result, String outcome) {
    return new Evidence.Guard(guard.span().ended(at, result, outcome), guard.every(), guard.isDetail());
  }

  /** An abort restores what an earlier process has set. */
  private void left(RunEvent.ScopeLeft left) {
    var key = List.of(left.node(), left.scope());
    if (!scopes.open.containsKey(key)) {
      scopes.begin(key, begun(left.at(), left.node(), left.text(), left.scope()));
    }
    scopes.end(key, scope -> scope.ended(left.at(), result(left.succeeded(), false),
        Words.restored(left) + Words.textOr(left.text(), left.scope())));
  }
}
