package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.run.event.RunEvent;
import dev.upg.show.view.LiveLoop.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** What a run is at right now, kept up by its events. */
final class LiveRun {
  private final Map<Long, Work.Waiting> waits = new LinkedHashMap<>();
  private final Map<Long, Work.Commanding> commands = new LinkedHashMap<>();
  private final List<Work.Stepping> steps = new ArrayList<>();
  private final List<RunEvent.ScopeEntered> scopes = new ArrayList<>();
  /** The innermost loop first. */
  private final Deque<LiveLoop> loops = new ArrayDeque<>();
  private Optional<Instant> started = Optional.empty();
  private final Set<String> paused = new LinkedHashSet<>();
  private Set<String> begunBefore = Set.of();
  private Optional<String> restoring = Optional.empty();

  void on(RunEvent event) {
    switch (event) {
      case RunEvent.RunStarted e -> started = Optional.of(e.at());
      case RunEvent.RunEnded e -> started = Optional.empty();
      case RunEvent.RunResumed e -> begunBefore = Set.copyOf(e.begun());
      case RunEvent.LoopStarted e -> {
        // One inside of a node's work lies on top of it; any other comes after the last one.
        if (loops.stream().noneMatch(LiveLoop::isAtWork)) {
          loops.clear();
        }
        if (!e.nodes().isEmpty()) {
          loops.push(new LiveLoop(e, begunBefore));
        }
      }
      case RunEvent.NodeStarted e -> loops.stream().filter(loop -> loop.has(e.node(), State.TO_DO)).findFirst()
          .ifPresent(loop -> loop.begin(e));
      case RunEvent.NodeEnded e -> ended(e);
      case RunEvent.VersionSeen e -> loops.forEach(loop -> loop.seen(e));
      case RunEvent.StepStarted e -> steps.add(new Work.Stepping(e));
      case RunEvent.StepEnded e ->
        steps.removeIf(s -> s.started().node().equals(e.node()) && s.started().title().equals(e.title()));
      case RunEvent.CommandStarted e ->
        commands.put(e.id(), new Work.Commanding(e, Optional.empty(), new ArrayDeque<>()));
      case RunEvent.CommandOutput e -> Optional.ofNullable(commands.get(e.id())).ifPresent(its -> its.printed(e));
      case RunEvent.Uploaded e -> commands.computeIfPresent(e.id(),
          (id, its) -> new Work.Commanding(its.started(), Optional.of(e).filter(any -> !e.complete()), its.tail()));
      case RunEvent.CommandEnded e -> commands.remove(e.id());
      case RunEvent.WaitStarted e -> waits.put(e.id(), new Work.Waiting(e, Optional.empty(), Map.of(), e.at()));
      case RunEvent.WaitPolled e -> waits.computeIfPresent(e.id(), (id, wait) -> wait.polled(e));
      case RunEvent.WaitEnded e -> waits.remove(e.id());
      case RunEvent.ScopeEntered e -> scopes.add(e);
      case RunEvent.ScopeLeft e ->
        scopes.reversed().stream().filter(scope -> scope.scope().equals(e.scope()) && scope.node().equals(e.node()))
            .findFirst().ifPresent(scopes::remove);
      case RunEvent.Restoring e -> restoring = e.reason().lines().findFirst().map(Cells::oneLine);
      case RunEvent.Asked _ -> restoring = Optional.empty();
      case RunEvent.Paused e -> paused.add(e.node());
      case RunEvent.WentOn e -> paused.remove(e.node());
      default -> {
      }
    }
  }

  /** The failure after which something is being restored. */
  Optional<String> restoring() {
    return restoring;
  }

  private void ended(RunEvent.NodeEnded e) {
    restoring = restoring.filter(_ -> e.helper() || !e.succeeded());
    var loop = loops.stream().filter(each -> each.has(e.node(), State.AT_WORK)).findFirst();
    loop.ifPresent(its -> {
      its.end(e);
      // Loops inside of this node's work are over, also those that a failure cut short.
      while (loops.peek() != its && !loops.peek().isAtWork()) {
        loops.pop();
      }
      if (its.isOver() && loops.size() > 1 && loops.peek() == its) {
        loops.pop();
      }
    });
  }

  Collection<Work.Commanding> commands() {
    return commands.values();
  }

  /** Empty if its start wasn't seen. */
  Optional<RunEvent.CommandStarted> startOf(RunEvent.CommandEnded end) {
    return Optional.ofNullable(commands.get(end.id())).map(Work.Commanding::started);
  }

  Optional<RunEvent.WaitStarted> startOf(RunEvent.WaitEnded end) {
    return Optional.ofNullable(waits.get(end.id())).map(Work.Waiting::started);
  }

  boolean isRunning() {
    return started.isPresent();
  }

  Duration elapsed(Instant now) {
    return Duration.between(started.orElse(now), now);
  }

  /** The loop whose nodes are shown: the outermost. */
  Optional<LiveLoop> loop() {
    return Optional.ofNullable(loops.peekLast());
  }

  /** Which settings are in force, the latest first. */
  List<String> scopes() {
    return scopes.reversed().stream().map(scope -> Words.textOr(scope.text(), scope.scope())).toList();
  }

  /** The nodes before which it waits for the person to go on. */
  List<String> paused() {
    return List.copyOf(paused);
  }

  /** What goes on for a node at work; a look on another machine belongs to it when no other is at work. */
  Optional<Work> work(String node) {
    boolean isAlone = loop().map(its -> its.count(State.AT_WORK) == 1).orElse(true);
    return isAlone ? work() : latest(Optional.of(node)::equals);
  }

  /** What goes on anywhere. */
  Optional<Work> work() {
    return latest(anywhere -> true);
  }

  /** A wait, else a command, else a step. Of the steps within each other, the innermost; of commands side by side, the last one begun. */
  private Optional<Work> latest(Predicate<Optional<String>> where) {
    var all = new ArrayList<Work>();
    steps.stream().filter(step -> where.test(step.started().node())).forEach(all::add);
    boolean hasStep = !all.isEmpty();
    // The library's probes say less than the step that they serve.
    commands.values().stream().filter(command -> where.test(Optional.of(command.started().node())))
        .filter(command -> !hasStep || command.started().changes() || !command.started().detail()).forEach(all::add);
    waits.values().stream().filter(wait -> where.test(wait.started().node())).forEach(all::add);
    return all.reversed().stream().findFirst();
  }
}
