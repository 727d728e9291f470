package dev.upg.run.execute;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.Span;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.Stopped;

/** Refuses a change once another run holds the cluster or the node. Thread-safe. */
final class ChangePermit {
  private final Permission permission;
  private final HealthGates gates;
  private volatile boolean clusterLost;
  private volatile boolean wasAsked;

  ChangePermit(Permission permission, HealthGates gates) {
    this.permission = permission;
    this.gates = gates;
  }

  /** @throws Failure when no change may be made any more, or on this node, not even one that puts something back */
  void mayChange(Value.NodeRef node, Span at) {
    wasAsked = true;
    try {
      requireCluster(at);
      gates.changes(node.name());
      var held = permission.refusal(node);
      if (held.isPresent()) {
        // Whoever has the node may just have taken all of the cluster.
        requireCluster(at);
        var told = Diagnostic.failed(held.get().code(), held.get().title(), at, "this change was not made");
        throw Failure.of(told.withNotes(held.get().notes()));
      }
    } catch (InterruptedException e) {
      throw new Stopped();
    }
  }

  private void requireCluster(Span at) throws InterruptedException {
    var refusal = permission.refusal();
    if (refusal.isPresent()) {
      clusterLost = true;
      throw Failure.of(Diagnostic.failed(Code.CLUSTER_LOST, "This run can't continue: " + refusal.get(),
          at, "this change was not made"));
    }
  }

  /** Whether this process has come to a change, even one that was never sent. */
  boolean wasAsked() {
    return wasAsked;
  }

  /** A change was refused since the cluster may belong to another run. */
  boolean clusterLost() {
    return clusterLost;
  }
}
