package dev.upg.rehearse.engine;

import dev.upg.practice.ClusterControl;
import dev.upg.practice.DirectHost;
import dev.upg.practice.PracticeState;
import dev.upg.rehearse.check.Monitor;
import dev.upg.rehearse.check.Stops;
import dev.upg.rehearse.inject.Injector;
import dev.upg.rehearse.plan.Opening;
import dev.upg.rehearse.plan.Openings;
import dev.upg.rehearse.plan.Scenario;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Entry;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Does to the servers of a trial what the disaster and the operator do. Thread-safe. */
final class Servers implements Injector.Observer {
  private final ClusterControl cluster;
  private final Monitor monitor;
  private final Story story;
  private final Scenario.ServerEvent event;
  private final Stops stops;
  private final Openings openings = new Openings();
  private final Optional<Interference> interference;
  private boolean pending;
  private boolean struck;
  private boolean healed;
  private volatile Optional<DirectHost> dead = Optional.empty();
  /** A problem of the practice cluster itself. The run must not take it for one of its journal. */
  private Optional<IOException> failure = Optional.empty();

  Servers(ClusterControl cluster, Monitor monitor, Stops stops, Story story, Optional<Scenario.ServerEvent> event)
      throws IOException {
    this.cluster = cluster;
    this.monitor = monitor;
    this.story = story;
    this.event = event.orElse(null);
    this.stops = stops;
    this.interference = this.event instanceof Scenario.BeforeStop planned
        ? Optional.of(new Interference(cluster, monitor, story, planned))
        : Optional.empty();
    this.pending = event.isPresent();
    if (this.event instanceof Scenario.Fault(var name, var server)) {
      cluster.inject(name, server);
      if (!Set.of(ClusterControl.SLOW, ClusterControl.NEVER_STARTS).contains(name)) {
        monitor.changedExternally(List.of(server));
        happened(server + " gets the fault `" + name + "`");
      }
    }
  }

  /** False if the disaster includes something that never happened to its server. */
  synchronized boolean isTriggered(PracticeState state) {
    if (interference.isPresent()) {
      return interference.get().hasStruck();
    }
    // A server that came up although nobody fixed it never had the fault.
    boolean harmless = event instanceof Scenario.Fault fault && fault.name().equals(ClusterControl.NEVER_STARTS)
        && !healed && state.server(fault.server()).running();
    return event == null || struck && !harmless;
  }

  private void happened(String what) {
    pending = false;
    struck = true;
    story.struck(what);
  }

  @Override
  public void struck(String what) {
    story.struck(what);
  }

  @Override
  public synchronized void recorded(Entry entry) {
    try {
      monitor.on(entry);
      if (entry instanceof Entry.Intent intent && intent.meaning().takesDown()) {
        stops.before(intent);
        endHang();
      }
      interfere(openings.on(entry));
      noticeFault();
      if (pending && event instanceof Scenario.Crash(var server, var other)
          && monitor.takedowns().stream().anyMatch(one -> one.node().equals(other))) {
        pending = false;
        // The playbook may have this one down too. If not, it can still be unhealthy, like a replica during a switchover.
        if ((!monitor.isDown(server) || cluster.server(server).running()) && crash(server)) {
          happened(server + " crashes while " + other + " is down");
        }
      }
    } catch (IOException e) {
      failure = failure.or(() -> Optional.of(e));
    }
  }

  void on(RunEvent reported) {
    interfere(openings.on(reported));
  }

  private void interfere(Optional<Openings.Moment> moment) {
    if (moment.isEmpty() || interference.isEmpty()) {
      return;
    }
    synchronized (this) {
      try {
        interference.get().at(moment.get());
      } catch (IOException e) {
        failure = failure.or(() -> Optional.of(e));
      }
    }
  }

  List<Opening> openings() {
    return openings.found();
  }

  @Override
  public boolean hasHungServer() {
    return cluster.frozen().isPresent();
  }

  synchronized void endHang() throws IOException {
    if (interference.isPresent()) {
      interference.get().end();
    }
  }

  synchronized void noticeFault() {
    if (pending && event instanceof Scenario.Fault(var name, var server) && monitor.stops().containsKey(server)
        && cluster.hasStruck(name)) {
      happened(server + (name.equals(ClusterControl.SLOW) ? " is slow to recover" : " doesn't start"));
    }
  }

  private boolean crash(String server) throws IOException {
    cluster.crash(server);
    monitor.changedExternally(List.of(server));
    return monitor.isDown(server);
  }

  @Override
  public synchronized void reboot(DirectHost host) {
    try {
      host.powerOff();
      restart(serversOn(host));
    } catch (IOException e) {
      failure = failure.or(() -> Optional.of(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public synchronized void destroy(DirectHost host) {
    dead = Optional.of(host);
    try {
      host.powerOff();
      for (var server : serversOn(host)) {
        crash(server);
      }
    } catch (IOException e) {
      failure = failure.or(() -> Optional.of(e));
    }
  }

  @Override
  public boolean isDead(DirectHost host) {
    return dead.equals(Optional.of(host));
  }

  /** The servers of the host that is dead for good. */
  List<String> dead() {
    return dead.map(this::serversOn).orElse(List.of());
  }

  private List<String> serversOn(DirectHost host) {
    return cluster.nodes().keySet().stream().filter(server -> cluster.host(server).equals(host)).toList();
  }

  private void restart(List<String> servers) throws IOException, InterruptedException {
    for (var server : servers) {
      cluster.crash(server);
    }
    start(servers);
  }

  synchronized void start(Collection<String> servers) throws IOException, InterruptedException {
    cluster.start(servers);
    monitor.changedExternally(servers);
  }

  /** Changes the cluster while no upg is running. */
  synchronized void drift() throws IOException, InterruptedException {
    if (interference.isPresent()) {
      interference.get().beforeResume();
    }
    if (pending && event instanceof Scenario.LeaderMoves) {
      pending = false;
      if (cluster.moveLeader()) {
        happened("the leader moves");
      }
      // A simulation has restarted its leader, and would count that against the playbook.
      monitor.changedExternally(
          cluster.features().contains(ClusterControl.Feature.SIMULATION) ? cluster.nodes().keySet() : List.of());
    }
    if (!pending || !(event instanceof Scenario.Drift drift)) {
      return;
    }
    pending = false;
    var server = drift.server();
    boolean changed = true;
    switch (drift.change()) {
      case CRASH -> {
        boolean wasRunning = cluster.server(server).running();
        changed = crash(server) && wasRunning;
        if (!wasRunning) {
          story.add(server + " is already down or unhealthy, and any remaining process is killed");
        }
      }
      case START -> {
        changed = !cluster.server(server).running();
        start(List.of(server));
      }
      case RESTART -> restart(serversOn(cluster.host(server)));
      case UPGRADE -> {
        cluster.install(server, true);
        var nodes = cluster.nodes();
        restart(nodes.keySet().stream().filter(other -> nodes.get(other).equals(nodes.get(server))).toList());
      }
      case DOWNGRADE -> cluster.install(server, false);
    }
    if (changed) {
      happened(drift.text());
    }
  }

  /** The operator fixes what the disaster broke, and leaves the rest to the playbook. */
  synchronized void heal() throws IOException, InterruptedException {
    if (healed || event == null) {
      return;
    }
    healed = true;
    pending &= !(event instanceof Scenario.Fault);
    if (event instanceof Scenario.Fault(var name, var server)) {
      cluster.heal(name, server);
      story.add("the operator fixes the cause on " + server);
    } else if (event instanceof Scenario.Freeze && interference.orElseThrow().hasStruck()) {
      story.add(event.server() + " no longer hangs");
    } else if (struck && !(event instanceof Scenario.LeaderMoves) && monitor.isDown(event.server())) {
      start(List.of(event.server()));
      story.add("the operator starts " + event.server());
    }
  }

  synchronized void throwFailure() throws IOException {
    if (failure.isPresent()) {
      throw failure.get();
    }
  }
}
