package dev.upg.run.execute;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.meaning.Term;
import dev.upg.language.value.Value;
import dev.upg.run.eval.Frame;
import dev.upg.run.history.Outage;
import dev.upg.run.journal.ServerId;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Which servers of a node a check is about. In a step of {@code rolling}, that is its member's. Otherwise they are those that it gives to a probe, and
 * those of the other modules that it calls. A check that names none is about all.
 *
 * @param code its condition, or the declaration of its gate
 */
record CheckedServers(Frame frame, Term code) {
  static CheckedServers ofGate(CheckedFunction gate, List<Value> arguments, Frame caller) {
    return new CheckedServers(caller.about(gate, arguments).called(gate.module(), caller.environment()),
        Term.of(gate.declaration(), gate.module()));
  }

  boolean includes(Outage outage) {
    var server = outage.server();
    var node = outage.node();
    if (!server.isNamed()) {
      return true;
    }
    var services = frame.context().program().services();
    var own = services.modules(node, server);
    var member = frame.memberServer(node);
    if (member.isPresent()) {
      // A module may describe its member less exactly for a check than for a stop.
      return member.get().equals(server) || (member.get().name().equals(server.name())
          && !Collections.disjoint(own, services.modules(node, member.get())));
    }
    // A wait that a resume only passes has probed nothing. It has recorded its servers when it held.
    if (HealthCheck.probed(frame).isEmpty()) {
      return false;
    }
    var probed = services.probedBy(frame, node);
    if (probed.contains(server)) {
      return true;
    }
    return calls(own)
        ? probed.stream().allMatch(other -> Collections.disjoint(own, services.modules(node, other)))
        : probed.isEmpty() && !calls(services.modules(node, ServerId.ANY));
  }

  private boolean calls(Set<CheckedModule> modules) {
    return !modules.isEmpty() && (modules.contains(frame.module().host())
        || code.reaches(function -> modules.contains(function.module().host())));
  }
}
