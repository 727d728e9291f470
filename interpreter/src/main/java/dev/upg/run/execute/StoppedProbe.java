package dev.upg.run.execute;

import dev.upg.language.value.Value;
import dev.upg.run.effect.RunServices;
import dev.upg.run.eval.Frame;
import dev.upg.run.history.NodeState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One call of a probe that is marked {@code @stopped}. It can only show that the cluster isn't healthy. */
final class StoppedProbe implements HealthCheck {
  private final BoundProbe probe;
  private volatile List<Value> findings = List.of();

  StoppedProbe(BoundProbe probe) {
    this.probe = probe;
  }

  @Override
  public Frame frame() {
    return probe.frame();
  }

  @Override
  public String title() {
    return "the stopped servers";
  }

  @Override
  public Finding ask(Frame readOnly) {
    findings = ((Value.Items) probe.call(readOnly)).values();
    return new Finding(Optional.empty(), Set.of());
  }

  /** Empty unless the probe has answered. Leaves out the nodes that the run is working on: their files may be half replaced. */
  List<StoppedServer> servers(RunServices run) {
    var state = run.ledger().state();
    var inProgress = new HashSet<>(state.mayBeDown());
    state.nodes(false).stream().filter(NodeState::isUnfinished).map(NodeState::name).forEach(inProgress::add);
    var servers = new ArrayList<StoppedServer>();
    for (var finding : findings) {
      var fields = ((Value.Fields) finding).values();
      if (fields.get("node") instanceof Value.NodeRef node && !inProgress.contains(node.name())) {
        var text = fields.getOrDefault("text", Value.text("")).show();
        var advice = fields.getOrDefault("advice", Value.text("")).show();
        servers.add(new StoppedServer(node, run.reporter().hideSecrets(node.name() + ": " + text),
            run.reporter().hideSecrets(advice)));
      }
    }
    return servers;
  }
}
