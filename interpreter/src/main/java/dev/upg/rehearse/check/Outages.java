package dev.upg.rehearse.check;

import dev.upg.language.source.Span;
import dev.upg.language.value.Value;
import dev.upg.rehearse.Outage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Keeps the peak of servers down at once, in the cluster and in each group. */
final class Outages {
  private final Map<String, String> nodes;
  /** The key of the whole cluster is empty. */
  private final Map<Optional<String>, List<String>> groups = new LinkedHashMap<>();
  private final Map<Optional<String>, Outage.Majority> majorities = new LinkedHashMap<>();
  private List<String> peak = List.of();

  /** @param nodes the node of each server */
  Outages(Map<String, String> nodes, Map<String, List<Value.NodeRef>> groups) {
    this.nodes = nodes;
    groups.forEach((name, members) -> this.groups.put(Optional.of(name),
        members.stream().map(Value.NodeRef::name).filter(nodes::containsValue).toList()));
    this.groups.put(Optional.empty(), nodes.values().stream().distinct().sorted().toList());
  }

  void record(Set<String> down, Optional<Span> at) {
    if (down.size() > peak.size()) {
      peak = down.stream().sorted().toList();
    }
    var affected = down.stream().map(nodes::get).toList();
    groups.forEach((group, members) -> {
      var missing = members.stream().filter(affected::contains).toList();
      if (missing.size() > 1 && missing.size() * 2 > members.size()) {
        majorities.merge(group, new Outage.Majority(group, missing, members.size(), at),
            (old, now) -> now.nodes().size() > old.nodes().size() ? now : old);
      }
    });
  }

  /** The whole cluster's majority is listed only if no group had one. */
  Outage peak(boolean isExact) {
    var ofGroups = majorities.values().stream().filter(one -> one.group().isPresent()).toList();
    return new Outage(peak, nodes.size(), isExact, List.copyOf(ofGroups.isEmpty() ? majorities.values() : ofGroups));
  }
}
