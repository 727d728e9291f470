package dev.upg.run.execute;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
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
import dev.upg.run.history.Outage;
import dev.upg.run.journal.ServerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Collects, for each node, the probes that can show at the end of a run that its server is down. Only its {@link #status} can show it up. Thread-safe. */
final class DownProbes {
  /** By node, one for each of its servers. */
  private final Map<String, List<Marked>> marked = new ConcurrentHashMap<>();
  private final Map<String, HealthCheck> stopped = new ConcurrentHashMap<>();
  private final Map<String, Turn> turns = new ConcurrentHashMap<>();
  private final Map<CheckedFunction, BoundProbe> stoppedProbes = new ConcurrentHashMap<>();

  private record Turn(Foreach loop, Frame inside) {}

  /**
   * A probe that is marked {@code @down}. Its answer is certain.
   *
   * @param status the {@code @status} probe of its module, if that is the library's
   * @param isShared whether its node has other servers
   */
  record Marked(String node, ServerId server, BoundProbe probe, Optional<StatusProbe> status,
      boolean isShared) implements HealthCheck {
    private boolean replaces(Marked earlier) {
      return !server.isNamed() || !earlier.server.isNamed()
          || (server.name().equals(earlier.server.name()) && probe.function().equals(earlier.probe.function()));
    }

    private Marked shared() {
      return new Marked(node, server, probe, status, true);
    }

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
      var name = isShared ? server.name() : "the server";
      return new Finding(isDown ? Optional.of(name + " is not running") : Optional.empty(), Set.of());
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
          var status = StatusProbe.of(function.module(), function.signature().parameters(), arguments, frame)
              .filter(any -> LibrarySource.contains(probe.function().declaration().span()));
          var added = new Marked(node, frame.about(function, arguments).memberServer(node).orElse(ServerId.ANY), probe,
              status, false);
          marked.merge(node, List.of(added), (earlier, any) -> Stream
              .concat(earlier.stream().filter(other -> !added.replaces(other)), Stream.of(added)).toList());
        });
  }

  /** The {@code @status} probe of the library's module that has the server's {@code @down} probe. For an unnamed server, that of the node's last. */
  Optional<StatusProbe> status(Outage outage) {
    return marked.getOrDefault(outage.node(), List.of()).reversed().stream()
        .filter(one -> one.server.overlaps(outage.server()) || one.server.name().equals(outage.server().name()))
        .findFirst().flatMap(Marked::status);
  }

  /** A new call of the {@code @status} probe of each module of the library whose servers have had a turn. */
  List<StatusProbe> statuses() {
    var byModule = new LinkedHashMap<CheckedModule, StatusProbe>();
    marked.values().stream().flatMap(List::stream).flatMap(one -> one.status().stream())
        .forEach(status -> byModule.putIfAbsent(status.module(), status.anew()));
    return List.copyOf(byModule.values());
  }

  /** The {@code @down} probes of a node's servers. */
  List<Marked> certain(String node) {
    return marked.getOrDefault(node, List.of());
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

  /** The {@code @down} probe of each of the node's servers. Without one, and if it may be down: the health checks that end its turn, and its wait for the stop. */
  List<HealthCheck> of(String node, boolean mayBeDown) {
    var certain = marked.get(node);
    if (certain != null) {
      return certain.stream().<HealthCheck>map(one -> certain.size() > 1 ? one.shared() : one).toList();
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
    return List.copyOf(checks);
  }
}
