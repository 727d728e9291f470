package dev.upg.show.evidence;

import dev.upg.run.event.RunEvent;
import dev.upg.show.evidence.Evidence.Time;
import dev.upg.transport.host.OutputListener;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** What has a beginning and an end. What another process begins doesn't end what this one left. */
final class Intervals {
  final Spans<Evidence.Visit> visits = new Spans<>();
  final Spans<Evidence.Step> steps = new Spans<>();
  final Spans<Evidence.Command> commands = new Spans<>();
  final Spans<Evidence.Wait> waits = new Spans<>();
  final Spans<Evidence.Scope> scopes = new Spans<>();
  final Spans<Evidence.Guard> guards = new Spans<>();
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
    for (var spans : List.of(visits, steps, commands, waits, scopes, guards)) {
      spans.open.clear();
    }
  }

  /** @param line a {@link RunEvent} or an {@link EvidenceLine} */
  void on(Object line, Instant at) {
    var now = new Time(process, at, Optional.empty());
    switch (line) {
      case RunEvent.NodeStarted e -> visits.begin(e.node(), new Evidence.Visit(now, e.node(), Optional.empty(), false));
      case RunEvent.NodeEnded e -> visits.end(e.node(), visit -> new Evidence.Visit(ended(visit.time(), at), e.node(),
          e.stopped() ? Optional.empty() : Optional.of(e.succeeded()), e.waiting()));
      case RunEvent.StepStarted e ->
        steps.begin(List.of(e.node(), e.title()), new Evidence.Step(now, e.node(), e.title(), Optional.empty(), false));
      case RunEvent.StepEnded e -> steps.end(List.of(e.node(), e.title()),
          step -> new Evidence.Step(ended(step.time(), at), e.node(), e.title(), Optional.of(e.succeeded()),
              e.waiting()));
      case RunEvent.CommandStarted e -> commands.begin(e.id(), new Evidence.Command(now, e.id(), e.node(), e.changes(),
          e.text(), e.input(), Optional.empty(), new ArrayList<>(), 0, 0));
      case EvidenceLine.CommandOutput e -> commands.change(e.id(), command -> printed(command, e));
      case EvidenceLine.OutputLeftOut e -> commands.change(e.id(),
          command -> new Evidence.Command(command.time(), e.id(), command.node(),
              command.changes(), command.text(), command.input(), command.code(), command.output(), e.lines(),
              e.characters()));
      case RunEvent.CommandEnded e -> commands.end(e.id(),
          command -> new Evidence.Command(ended(command.time(), at), e.id(), command.node(),
              command.changes(), command.text(), command.input(), e.code(), command.output(), command.leftOutLines(),
              command.leftOutCharacters()));
      case RunEvent.WaitStarted e -> waits.begin(e.id(),
          new Evidence.Wait(now, e.node(), e.condition(), e.timeout(), Optional.empty(), 0, new ArrayList<>()));
      case RunEvent.WaitPolled e -> waits.change(e.id(), wait -> polled(wait, e));
      case RunEvent.WaitEnded e -> waits.end(e.id(), wait -> ended(wait, e));
      case RunEvent.ScopeEntered e ->
        scopes.begin(List.of(e.node(), e.scope()), new Evidence.Scope(now, e.node(), e.scope(), Optional.empty()));
      case RunEvent.ScopeLeft e -> scopes.end(List.of(e.node(), e.scope()),
          scope -> new Evidence.Scope(ended(scope.time(), at), e.node(), e.scope(), Optional.of(e.succeeded())));
      case RunEvent.GuardEntered e ->
        guards.begin(e.id(), new Evidence.Guard(now, e.node(), e.condition(), e.every(), Optional.empty()));
      case RunEvent.GuardBroken e -> guards.end(e.id(), guard -> left(guard, at, Optional.of(e.why())));
      case RunEvent.GuardLeft e -> guards.end(e.id(), guard -> left(guard, at, Optional.empty()));
      default -> {
        // It neither begins nor ends anything.
      }
    }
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

  private static Evidence.Wait polled(Evidence.Wait wait, RunEvent.WaitPolled poll) {
    if (!poll.values().isEmpty()) {
      wait.polls().add(new Evidence.Poll(poll.at(), poll.values()));
    }
    return new Evidence.Wait(wait.time(), wait.node(), wait.condition(), wait.timeout(), wait.held(), wait.looks() + 1,
        wait.polls());
  }

  /** The look at which the condition held isn't reported as a poll. */
  private static Evidence.Wait ended(Evidence.Wait wait, RunEvent.WaitEnded end) {
    if (!end.values().isEmpty() && wait.polls().size() != end.polls()) {
      wait.polls().add(new Evidence.Poll(end.at(), end.values()));
    }
    return new Evidence.Wait(ended(wait.time(), end.at()), wait.node(), wait.condition(), wait.timeout(),
        Optional.of(end.held()), end.polls(), wait.polls());
  }

  private static Evidence.Guard left(Evidence.Guard guard, Instant at, Optional<String> broken) {
    return new Evidence.Guard(ended(guard.time(), at), guard.node(), guard.condition(), guard.every(), broken);
  }

  private static Time ended(Time time, Instant at) {
    return new Time(time.process(), time.start(), Optional.of(at));
  }

}
