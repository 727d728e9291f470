package dev.upg.run.execute;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Mark;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.type.Signature;
import dev.upg.language.type.Type;
import dev.upg.language.value.Value;
import dev.upg.run.eval.CheckNames;
import dev.upg.run.eval.Frame;
import dev.upg.run.event.Serving;
import dev.upg.run.history.Outage;
import dev.upg.run.journal.ServerId;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** A probe that is marked {@code @status}, with its arguments. */
final class StatusProbe implements HealthCheck {
  private final BoundProbe probe;
  private volatile Map<String, String> versions = Map.of();
  private volatile Optional<List<String>> otherProblems = Optional.empty();

  private StatusProbe(BoundProbe probe) {
    this.probe = probe;
  }

  /** The playbook's own, which takes no arguments. */
  static Optional<StatusProbe> ofPlaybook(Frame top) {
    return of(top.module(), List.of(), List.of(), top);
  }

  static Optional<StatusProbe> of(CheckedModule module, List<Signature.Parameter> parameters, List<Value> values,
      Frame frame) {
    return BoundProbe.of(Mark.Kind.STATUS, module, parameters, values, frame).map(StatusProbe::new);
  }

  /** The module whose servers it asks. */
  CheckedModule module() {
    return probe.function().module().host();
  }

  /** Whether it has asked a server that may be down. Only one that is known to be another module's, or the playbook's own, is left out. */
  boolean covers(Outage outage) {
    var services = frame().context().program().services();
    return module().isPlaybook() || !services.knows(outage.node(), outage.server())
        || !Collections.disjoint(module().reachableModules(), services.modules(outage.node(), outage.server()));
  }

  /** Its server on a node, if it is known to have just one. */
  Optional<ServerId> server(String node) {
    var members = frame().context().program().services().members(node, probe.function().module());
    return members.size() == 1 ? Optional.of(members.getFirst()) : Optional.empty();
  }

  boolean takes(Type type) {
    return probe.function().signature().parameters().stream().anyMatch(parameter -> parameter.type().equals(type));
  }

  @Override
  public Frame frame() {
    return probe.frame();
  }

  @Override
  public String title() {
    return LibrarySource.contains(probe.function().declaration().span())
        ? "the cluster's status"
        : CheckNames.of(probe.function());
  }

  @Override
  public Finding ask(Frame readOnly) {
    var status = ((Value.Fields) probe.call(readOnly)).values();
    var found = new LinkedHashMap<String, String>();
    for (var item : ((Value.Items) field(status, "servers")).values()) {
      var server = ((Value.Fields) item).values();
      found.put(field(server, "name").show(),
          field(server, "version") instanceof Value.None ? "" : field(server, "version").show());
    }
    // The library of an older run has no such field.
    otherProblems = status.get(found.containsValue("") ? "other_problems" : "problems") instanceof Value.Items problems
        ? Optional.of(problems.values().stream().map(Value::show).toList())
        : Optional.empty();
    versions = found;
    return new Finding(Gate.problem(field(status, "problems")), Set.of());
  }

  private static Value field(Map<String, Value> record, String name) {
    return Objects.requireNonNull(record.get(name));
  }

  /** A copy that hasn't been asked. */
  StatusProbe anew() {
    return new StatusProbe(probe);
  }

  /** Empty until it has answered. */
  Optional<Serving> serving(Instant now) {
    var found = versions;
    var responding = found.keySet().stream().filter(server -> !found.getOrDefault(server, "").isEmpty()).toList();
    var silent = found.keySet().stream().filter(server -> !responding.contains(server)).toList();
    return found.isEmpty() ? Optional.empty() : Optional.of(new Serving(now, responding, silent, otherProblems));
  }

  /** Whether its servers on a node have responded. Where they have names of their own, all of its servers must have. */
  boolean foundResponding(String node) {
    var found = versions;
    return !found.getOrDefault(node, "").isEmpty() || (!found.isEmpty() && !found.containsValue(""));
  }

  /** By server, once it has been asked; empty for one that doesn't respond. */
  Map<String, String> versions() {
    return versions;
  }
}
