package dev.upg.cli.running;

import dev.upg.cli.options.RunTarget;
import dev.upg.cli.terminal.StopSignals;
import dev.upg.inventory.HostServers;
import dev.upg.language.diagnostic.Names;
import dev.upg.run.bind.Bound;
import dev.upg.run.builtin.Natives;
import dev.upg.run.eval.ListedPorts;
import dev.upg.run.eval.Program;
import dev.upg.run.journal.FolderStore;
import dev.upg.run.journal.RunStore;
import dev.upg.run.plan.Planning;
import dev.upg.run.session.Continuation;
import dev.upg.run.session.EarlierNotes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the servers of the bare hosts before a run has its nodes. Limits, locks and the journal then treat them like lines of the inventory.
 *
 * @param continued a run keeps the nodes that it began with, whichever of them are down now
 */
public record ServerSearch(RunStore store, Optional<Continuation> continued) {
  List<HostServers> find(Bound hosts, Preparation preparation, RunTarget target, StopSignals signals) {
    if (continued.isPresent()) {
      return recorded(hosts, continued.get());
    }
    var stores = target.practice().isPresent()
        ? List.<RunStore>of()
        : List.of(store, new FolderStore(preparation.environment().directory()));
    var earlier = new EarlierNotes(hosts, stores, Optional.empty(), Optional.empty());
    return probe(hosts, preparation, target, signals).stream()
        .map(listed -> servers(listed, earlier, preparation.display())).toList();
  }

  private static List<HostServers> recorded(Bound hosts, Continuation run) {
    var servers = new ArrayList<HostServers>();
    for (var group : hosts.program().groups().values()) {
      for (var host : hosts.bareHosts(group)) {
        servers.add(HostServers.among(run.nodes(group.name()), group.declaration().inventoryName(), host.name()));
      }
    }
    return servers;
  }

  private List<ListedPorts> probe(Bound hosts, Preparation preparation, RunTarget target, StopSignals signals) {
    preparation.environment().activity().show("Listing the servers of each host");
    try (var connector = preparation.connector(target, preparation.environment().directory())) {
      var planning = new Planning(new Program(hosts, Natives.all()), connector, preparation.clock(), event -> {});
      preparation.options().givenUp().forEach(planning::giveUp);
      Credentials.toMask(preparation.environment(), preparation.options(), hosts).forEach(planning::mask);
      store.secrets().forEach(planning::mask);
      return signals.attach(planning) ? planning.listServers() : List.of();
    }
  }

  private static HostServers servers(ListedPorts listed, EarlierNotes earlier, RunDisplay display) {
    var group = listed.group().declaration().inventoryName();
    var host = listed.host().name();
    if (!listed.ports().isEmpty()) {
      return new HostServers(group, host, listed.ports().size() == 1 ? List.of() : listed.ports());
    }
    listed.failure().ifPresent(cause -> display.hint("warning: can't list the servers of `" + host + "`: " + cause));
    var last = HostServers.among(earlier.nodesAt(host, group), group, host);
    if (!last.ports().isEmpty()) {
      display.hint("Using the last run's servers for `" + host + "`: " + Names.of(last.names()) + ".");
    }
    return last;
  }
}
