package dev.upg.rehearse.check;

import dev.upg.language.meaning.Availability;
import dev.upg.language.meaning.CheckMeaning;
import dev.upg.language.source.Span;
import dev.upg.language.value.Value;
import dev.upg.practice.ClusterControl;
import dev.upg.practice.PracticeState;
import dev.upg.rehearse.Outage;
import dev.upg.rehearse.Violation;
import dev.upg.rehearse.plan.SourceMap;
import dev.upg.rehearse.plan.Takedown;
import dev.upg.rehearse.plan.Trace;
import dev.upg.run.bind.Bound;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows the journal, and asks the cluster which servers each change took down. Thread-safe. */
public final class Monitor {
  private final ClusterControl cluster;
  private final Bound bound;
  private final SourceMap sources;
  private final MarkedFunctions marks;
  private final boolean simulated;
  private final Map<String, String> nodes;
  private final Map<String, PracticeState.Server> servers = new LinkedHashMap<>();
  private final Map<Place, Entry.Intent> intents = new HashMap<>();
  private final Map<String, Entry.Intent> lastChange = new HashMap<>();
  private final Set<String> batch = new HashSet<>();
  /** Nodes that were in progress when another one crashed. No playbook can notice that in time. */
  private final Set<String> excused = new HashSet<>();
  /** Nodes that are out of service by the playbook's own marks: disrupted, and not shown to be up since. */
  private final Set<String> unchecked = new HashSet<>();
  /** What the changes since a node was last found up have done to it. */
  private final Map<String, Availability> availability = new HashMap<>();
  private final List<Takedown> takedowns = new ArrayList<>();
  private final Map<String, Integer> stops = new HashMap<>();
  /** Nodes that the playbook left down and came back to, as in an offline upgrade. */
  private final Set<String> parked = new HashSet<>();
  /** Nodes that were confirmed as stopped, with their last change at that time. */
  private final Map<String, Entry.Intent> retired = new HashMap<>();
  private final List<Violation> broken = new ArrayList<>();
  private final Set<String> external = new HashSet<>();
  private final Map<Place, String> harmful = new HashMap<>();
  private final Outages outages;
  private final Restarts restarts;
  private final boolean checksAll;
  private boolean disturbed;
  /** Whether a server that was down may be healthy by now. Checking one that is down can take long. */
  private boolean stale;

  /** @param checksAll whether to check every server after each change, to see what it does to other nodes */
  public Monitor(ClusterControl cluster, Bound bound, SourceMap sources, PracticeState before, boolean checksAll) {
    this.cluster = cluster;
    this.bound = bound;
    this.sources = sources;
    this.marks = new MarkedFunctions(sources);
    this.simulated = cluster.features().contains(ClusterControl.Feature.SIMULATION);
    this.nodes = cluster.nodes();
    before.servers().forEach(server -> servers.put(server.name(), server));
    this.checksAll = checksAll && !simulated;
    this.restarts = new Restarts(cluster);
    this.outages = new Outages(nodes, bound.groups());
    outages.record(outOfService(), Optional.empty());
  }

  public synchronized void on(Entry entry) throws IOException {
    switch (entry) {
      case Entry.Began began -> batch.clear();
      case Entry.Node node when node.state() == Entry.Node.State.STARTED -> batch.add(node.node());
      case Entry.Node node -> {
        batch.remove(node.node());
        excused.remove(node.node());
      }
      case Entry.Intent intent -> beforeChange(intent);
      case Entry.Result result -> afterChange(intents.get(result.key()), true);
      case Entry.Failed failed -> afterChange(intents.get(failed.key()), false);
      case Entry.Gate gate -> afterGate(gate);
      case Moment.Up up -> foundUp(up.node());
      case Entry.ScopeEntered scope when scope.harmful() -> harmful.put(scope.place(), scope.shown());
      case Entry.ScopeLeaving scope -> harmful.remove(scope.place());
      case Entry.ScopeLeft scope -> harmful.remove(scope.place());
      default -> {
      }
    }
    if (!unchecked.isEmpty() && marks.confirmsHealth(entry)) {
      unchecked.removeIf(node -> availability(node).isUpAfter(Availability.Proof.GATE));
    }
  }

  private void foundUp(String node) {
    // Only the library's gates notice a start that the playbook didn't send.
    if (availability.remove(node) == Availability.STOPPED) {
      unchecked.remove(node);
    }
  }

  private Availability availability(String node) {
    return availability.getOrDefault(node, Availability.UP);
  }

  /** Those that upg hasn't tried to leave. In a batch, the other nodes may be on their way out. */
  public synchronized List<String> harmfulScopes() {
    return batch.size() > 1 ? List.of() : List.copyOf(harmful.values());
  }

  /** At a {@code confirm}, a person checks the servers. */
  public void on(RunEvent event) {
    if (event instanceof RunEvent.Answered) {
      synchronized (this) {
        unchecked.clear();
      }
    }
  }

  private void beforeChange(Entry.Intent intent) throws IOException {
    var subject = subject(intent);
    var down = down();
    // A stop such as a signal may have taken effect only after the check that followed it.
    boolean stopped = lastChange.containsKey(subject) && lastChange.get(subject).meaning().takesDown();
    observe(node -> down.contains(node) ? stale || !node.equals(subject) : stopped && node.equals(subject));
    stale = false;
    restarts.observe();
    if (down().contains(subject) && !isCleanup(intent)
        && intent.key().itemName().isPresent()
        && !takedowns.isEmpty() && takedowns.getLast().others().contains(subject)) {
      parked.add(subject);
    }
    var transition = intent.meaning().transition();
    availability.put(subject, availability(subject).after(transition));
    if (transition.isStart()) {
      retired.remove(subject);
    }
    intents.put(intent.key(), intent);
    lastChange.put(subject, intent);
    intent.node().ifPresent(node -> lastChange.put(node, intent));
  }

  private void afterChange(Entry.Intent intent, boolean succeeded) throws IOException {
    var subject = subject(intent);
    var down = down();
    if (!simulated && succeeded && marks.disrupts(intent) && servers.containsKey(subject)) {
      // The command may have restarted the server so quickly that no check would notice.
      update(List.of(new PracticeState.Server(subject, "", false, 1)));
    } else {
      observe(node -> !down.contains(node) && (node.equals(subject) || intent.node().equals(Optional.of(node))));
    }
    if (checksAll) {
      var out = outOfService();
      for (var server : nodes.keySet()) {
        if (!out.contains(server) && !nodes.get(server).equals(subject) && !cluster.server(server).running()) {
          out.add(server);
        }
      }
      outages.record(out, sources.statement(intent.key()));
    }
    if (!disturbed && broken.isEmpty()) {
      cluster.brokenInvariants().forEach((title, text) -> broken.add(
          new Violation(Violation.Invariant.CUSTOM, title, "after " + Trace.title(intent) + ", " + text,
              sources.statement(intent.key()))));
    }
  }

  private void afterGate(Entry.Gate gate) throws IOException {
    observe(node -> false);
    var concerned = batch.isEmpty() ? down() : batch;
    if (gate.meaning() == CheckMeaning.STOPPED || gate.meaning() == CheckMeaning.ABSENT) {
      // A server that was started isn't meant to stay down, whatever the check is called.
      concerned.stream().filter(node -> availability(node) != Availability.STARTED)
          .forEach(node -> retired.put(node, lastChange.get(node)));
    } else {
      // Without a change that could have started the node, this check is about the rest of the cluster.
      retired.keySet().removeIf(node -> batch.contains(node) && retired.get(node) != lastChange.get(node));
      stale = true;
    }
  }

  /** The node that a change is for. It may run elsewhere, such as on an admin host. */
  String subject(Entry.Intent intent) {
    return intent.target().or(intent.key()::itemName).filter(nodes::containsValue).or(intent::node).orElse("");
  }

  /** A simulation is always asked about all of its servers. */
  private void observe(Predicate<String> wanted) throws IOException {
    var seen = new ArrayList<PracticeState.Server>(simulated ? cluster.state().servers() : List.of());
    for (var server : nodes.keySet()) {
      if (!simulated && wanted.test(nodes.get(server))) {
        seen.add(cluster.server(server));
      }
    }
    update(seen);
  }

  private void update(List<PracticeState.Server> seen) {
    var taken = new TreeMap<String, String>();
    for (var now : seen) {
      var before = servers.put(now.name(), now);
      var node = nodes.get(now.name());
      if (before.running() && (!now.running() || now.starts() > before.starts()) && lastChange.containsKey(node)) {
        stops.merge(now.name(), 1, Integer::sum);
        taken.put(node, now.name());
      }
    }
    for (var node : taken.keySet()) {
      var others = down();
      others.addAll(unchecked);
      others.removeIf(other -> other.equals(node) || !arePeers(node, other) || excused.contains(node));
      var up = new TreeSet<>(others);
      up.removeAll(down());
      takedowns.add(new Takedown(node, lastChange.get(node), others, up, Set.copyOf(batch)));
      // A simulation knows when a server is back, so it needs no marks.
      if (!simulated && lastChange.get(node).meaning().isDisrupts()) {
        unchecked.add(node);
      }
      // A quick restart is over by now, but it added to the servers that were down.
      var out = outOfService();
      out.add(taken.get(node));
      outages.record(out, sources.statement(lastChange.get(node).key()));
    }
    outages.record(outOfService(), Optional.empty());
  }

  private Set<String> outOfService() {
    return servers.values().stream().filter(server -> !server.running() || unchecked.contains(nodes.get(server.name())))
        .map(PracticeState.Server::name).collect(Collectors.toCollection(HashSet::new));
  }

  public synchronized Outage outage() {
    return outages.peak(simulated || checksAll);
  }

  private Set<String> down() {
    return servers.values().stream().filter(server -> !server.running()).map(server -> nodes.get(server.name()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The disaster or the operator has stopped or started these servers, so the playbook is not to blame. */
  public synchronized void changedExternally(Collection<String> names) throws IOException {
    disturbed = true;
    external.addAll(names);
    excused.addAll(batch);
    for (var name : names) {
      servers.put(name, cluster.server(name));
      unchecked.remove(nodes.get(name));
    }
    outages.record(outOfService(), Optional.empty());
  }

  public boolean arePeers(String node, String other) {
    return bound.groups().values().stream()
        .anyMatch(group -> group.stream().map(Value.NodeRef::name).toList().containsAll(List.of(node, other)));
  }

  public synchronized boolean isDown(String server) {
    return !servers.get(server).running();
  }

  public synchronized List<Takedown> takedowns() {
    return List.copyOf(takedowns);
  }

  public Restarts restarts() {
    return restarts;
  }

  /** How often the playbook stopped or restarted each server. */
  public synchronized Map<String, Integer> stops() {
    return Map.copyOf(stops);
  }

  /** How many nodes this run meant to have down at once: a batch, plus those that it left down on purpose. */
  public synchronized int intendedDown() {
    return takedowns.stream()
        .mapToInt(takedown -> (int) Stream.concat(Stream.concat(Stream.of(takedown.node()), takedown.batch().stream()),
            takedown.others().stream().filter(node -> parked.contains(node) || isRetired(node))).distinct().count())
        .max().orElse(1);
  }

  synchronized boolean isRetired(String node) {
    return retired.containsKey(node) && down().contains(node);
  }

  synchronized Optional<Span> lastChange(String server) {
    return takedowns.reversed().stream().filter(takedown -> takedown.node().equals(nodes.get(server))).findFirst()
        .flatMap(takedown -> sources.statement(takedown.by().key()));
  }

  synchronized Set<String> external() {
    return Set.copyOf(external);
  }

  public synchronized List<Violation> brokenInvariants() {
    return List.copyOf(broken);
  }

  static boolean isCleanup(Entry.Intent intent) {
    return intent.key().isIn(Step.Part.LEAVE) || intent.key().isIn(Step.Part.ALWAYS);
  }
}
