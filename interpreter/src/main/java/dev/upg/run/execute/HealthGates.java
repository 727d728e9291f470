package dev.upg.run.execute;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.machines.clock.Clock;
import dev.upg.run.effect.RunServices;
import dev.upg.run.effect.Stopping;
import dev.upg.run.eval.Elements;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.LookingParts;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The conditions of this run that say whether the cluster is well, so that one can be asked again at its end: the last about the whole
 * cluster; where there was none, the last about a node. Thread-safe.
 */
final class HealthGates {
  private static final String MARK = "@gate";
  private static final String NODE_MARK = "@gate node";

  private final Clock clock;
  private final Stopping stopping;
  private Optional<Gate> last = Optional.empty();
  private final Set<String> changed = new HashSet<>();
  /** By node, the last one that held there. */
  private final Map<String, Gate> held = new LinkedHashMap<>();

  /** @param frame where it was asked */
  record Gate(Expression condition, Frame frame, Scale scale, boolean held, Instant at) {}

  enum Scale { NONE, NODE, CLUSTER }

  HealthGates(RunServices run) {
    this.clock = run.clock();
    this.stopping = run.stopping();
  }

  synchronized Optional<Gate> last() {
    return last;
  }

  /** What a {@code wait until}, {@code require}, {@code ensure} or {@code guard} has come to. */
  void asked(Expression condition, boolean holds, Frame frame) {
    if (frame.shielded() || !LookingParts.looks(condition, frame.module())) {
      return;
    }
    var scale = scale(condition, frame);
    var asked = new Gate(condition, frame, scale, holds, clock.now());
    synchronized (this) {

      if (holds && saysHowTheNodeIs(asked)) {
        // Whoever is told of it is told the node, too.
        held.put(frame.node().orElseThrow(), new Gate(condition, frame, Scale.NONE, true, asked.at()));
      }
      if (scale != Scale.NONE && last.filter(gate -> tellsMore(gate, scale, frame)).isEmpty()) {
        last = Optional.of(asked);
      }
    }
  }

  /** What was asked before a change says nothing of the node behind it, such as of a server that is stopped for good. */
  synchronized void changes(String node) {
    changed.add(node);
    if (!stopping.isUndisturbed()) {
      held.remove(node);
    }
  }

  /** Those of nodes that this run has changed, if they were asked before that moment. */
  synchronized List<Gate> heldBefore(Instant moment) {
    return held.entrySet().stream().filter(gate -> changed.contains(gate.getKey()) && gate.getValue().at().isBefore(
        moment)).map(Map.Entry::getValue).toList();
  }

  /** One of the playbook's own, or of the library where it waits for a server to be up. */
  private static boolean saysHowTheNodeIs(Gate gate) {
    var module = gate.frame().module();
    return gate.frame().node().isPresent() && (gate.scale() == Scale.NODE
        || !Children.any(gate.condition(), HealthGates::isNegated) && Children.any(gate.condition(),
            node -> node instanceof Expression.Call call && isMarked(call, module, NODE_MARK)));
  }

  /** That the next node is well says nothing of the one that failed. */
  private static boolean tellsMore(Gate gate, Scale scale, Frame frame) {
    return gate.scale.compareTo(scale) > 0
        || scale == Scale.NODE && !gate.held && !gate.frame.node().equals(frame.node());
  }

  /** Many conditions of the library are about a step on the way: there only those count that ask what is marked as a gate. */
  private Scale scale(Expression condition, Frame frame) {
    var module = frame.module();
    if (Children.any(condition, node -> node instanceof Expression.Call call && isMarked(call, module, MARK))) {
      return Scale.CLUSTER;
    }
    boolean isOwn = frame.isInPlaybook();
    return !isOwn || isNegated(condition)
        ? Scale.NONE
        : frame.node().isEmpty() || asksElements(condition, module) ? Scale.CLUSTER : Scale.NODE;
  }

  /** A wait for a server to be down isn't one for health. */
  private static boolean isNegated(Object condition) {
    return condition instanceof Expression.Unary unary && unary.operator() == Expression.UnaryOperator.NOT;
  }

  private static boolean isMarked(Expression.Call call, CheckedModule module, String mark) {
    return module.resolution(call).function().map(CheckedFunction::declaration).map(Declaration::doc)
        .filter(doc -> doc.lines().anyMatch(mark::equals)).isPresent();
  }

  private static boolean asksElements(Expression condition, CheckedModule module) {
    return Children.any(condition, node -> node instanceof Expression.Call call && module.resolution(call).function()
        .filter(function -> Elements.areAskedBy(function.qualifiedName())).isPresent());
  }
}
