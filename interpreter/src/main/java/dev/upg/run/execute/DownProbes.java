package dev.upg.run.execute;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.Mark;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.meaning.CheckMeaning;
import dev.upg.language.source.Lines;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.value.Value;
import dev.upg.run.eval.ClosingChecks;
import dev.upg.run.eval.Evaluator;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.LookingParts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Collects, for each node, the probes that can show at the end of a run that its server is down. Only its {@link #status} can show it up. Thread-safe. */
final class DownProbes {
  private final Map<String, Marked> marked = new ConcurrentHashMap<>();
  private final Map<String, HealthCheck> stopped = new ConcurrentHashMap<>();
  private final Map<String, StatusProbe> statuses = new ConcurrentHashMap<>();
  private final Map<String, Turn> turns = new ConcurrentHashMap<>();
  private final Map<CheckedFunction, BoundProbe> stoppedProbes = new ConcurrentHashMap<>();

  private record Turn(Foreach loop, Frame inside) {}

  /** A probe that is marked {@code @down}. Its answer is certain. */
  record Marked(String node, BoundProbe probe) implements HealthCheck {
    @Override
    public Frame frame() {
      return probe.frame();
    }

    @Override
    public String title() {
      return node;
    }

    @Override
    public Finding ask(Frame readOnly) {
      boolean isDown = probe.call(readOnly).equals(Value.bool(true));
      return new Finding(isDown ? Optional.of("the server is not running") : Optional.empty(), Set.of());
    }
  }

  /** A condition with which the playbook has waited for a stop. */
  private record StillStopped(String title, Expression condition, Frame frame) implements HealthCheck {
    @Override
    public Finding ask(Frame readOnly) {
      var problem = LibrarySource.contains(condition.span())
          ? "the server still appears to be stopped"
          : "`" + Lines.oneLine(condition.span().text()) + "` still holds";
      return new Finding(Evaluator.holds(condition, readOnly) ? Optional.of(problem) : Optional.empty(), Set.of());
    }
  }

  /** A function is called. In a node's turn, a call for that node supplies the arguments of its module's {@code @down} probe, and any call those of {@code @stopped}. */
  void called(CheckedFunction function, List<Value> arguments, Frame frame) {
    if (frame.looks() || frame.node().isEmpty()) {
      return;
    }
    BoundProbe.of(Mark.Kind.STOPPED, function.module(), function.signature().parameters(), arguments, frame)
        .ifPresent(probe -> stoppedProbes.put(probe.function(), probe));
    var node = frame.node().get();
    BoundProbe.of(Mark.Kind.DOWN, function.module(), function.signature().parameters(), arguments, frame)
        .filter(probe -> probe.arguments().values().stream()
            .anyMatch(argument -> argument instanceof Value.NodeRef given && given.name().equals(node)))
        .ifPresent(probe -> {
          marked.put(node, new Marked(node, probe));
          if (LibrarySource.contains(probe.function().declaration().span())) {
            StatusProbe.of(function.module(), function.signature().parameters(), arguments, frame)
                .ifPresent(status -> statuses.put(node, status));
          }
        });
  }

  /** The {@code @status} probe of the library's module that has the node's {@code @down} probe. */
  Optional<StatusProbe> status(String node) {
    return Optional.ofNullable(statuses.get(node));
  }

  /** A new call of each module's {@code @stopped} probe. */
  List<StoppedProbe> stoppedProbes() {
    return stoppedProbes.values().stream().map(StoppedProbe::new).toList();
  }

  void turn(Foreach loop, Frame inside) {
    if (!inside.isInLibrary() && !inside.looks() && !inside.place().isOfScope()) {
      inside.node().ifPresent(node -> turns.put(node, new Turn(loop, inside)));
    }
  }

  /** A condition has held. */
  void held(Expression condition, Frame frame) {
    if (!frame.looks() && !frame.place().isOfScope() && frame.meaning(condition, true) == CheckMeaning.STOPPED
        && !LookingParts.usesLambdas(condition, frame.environment())) {
      frame.node().filter(node -> HealthCheck.probed(frame).equals(Set.of(node)))
          .ifPresent(node -> stopped.put(node, new StillStopped(node, condition, frame)));
    }
  }

  /** The node's {@code @down} probe. Without one, and if it may be down: the health checks that end its turn, and its wait for the stop. */
  List<HealthCheck> of(String node, boolean mayBeDown) {
    var certain = marked.get(node);
    if (certain != null) {
      return List.of(certain);
    }
    var checks = new ArrayList<HealthCheck>();
    var turn = turns.get(node);
    if (mayBeDown && turn != null) {
      ClosingChecks.ofHealth(turn.loop, turn.inside)
          .filter(condition -> !LookingParts.usesLambdas(condition, turn.inside.environment()))
          .forEach(condition -> checks.add(new HealthCheck.Condition(condition, turn.inside, true)));
    }
    var wait = stopped.get(node);
    if (mayBeDown && wait != null) {
      checks.add(wait);
    }
    return checks;
  }
}
