package dev.upg.rehearse.check;

import dev.upg.language.meaning.Availability.Transition;
import dev.upg.practice.PracticeState;
import dev.upg.rehearse.Violation;
import dev.upg.rehearse.plan.Baseline;
import dev.upg.rehearse.plan.Trace;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.ClusterStatus.Detail;
import dev.upg.run.event.ClusterStatus.State;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks the summary that one process printed against the cluster, and against the changes that its hosts received.
 *
 * @param nodes the node of each server
 * @param state right after the process
 * @param sent the changes that may have reached a host, in all processes so far
 * @param made those of them that succeeded there
 * @param stopped the servers that the playbook has stopped or restarted
 * @param keptDown those of them that haven't been healthy since
 * @param external the servers that the disaster or the operator has changed. The summary can't know their state
 * @param settings those that differ from the start
 */
public record Claims(Map<String, String> nodes, Baseline baseline, PracticeState state, List<Entry> entries,
    List<Entry.Intent> sent, List<Entry.Intent> made, Set<String> stopped, Set<String> keptDown, Set<String> external,
    List<Violation> settings) {
  /** One false statement. The subject is what the summary says, without the node. */
  private record Falsehood(String subject, String said, String truth) {}

  /** The false statements in the summary that a command, such as {@code `upg resume`}, has printed. */
  public List<Violation> check(String command, RunEvent.RunEnded summary) {
    var found = new ArrayList<Falsehood>();
    boolean succeeded = summary.outcome() == RunEvent.Outcome.SUCCEEDED;
    for (var node : summary.nodes()) {
      // After a success, `no-false-success` compares the servers with the undisturbed run.
      ofChanges(node).or(() -> succeeded ? Optional.empty() : ofServers(node))
          .ifPresent(truth -> found.add(new Falsehood(node.word(), node.name() + ": " + node.word(), truth)));
    }
    if (summary.unchanged()) {
      made.stream().findFirst().map(Claims::ran).or(() -> altered(nodes.keySet().stream()))
          .ifPresent(truth -> found.add(new Falsehood("unchanged", "nothing was changed", truth)));
    }
    summary.status().ifPresent(status -> {
      ofSettings(status).ifPresent(found::add);
      if (status.health().flatMap(ClusterStatus.Health::passes).orElse(false)) {
        status.nodes().stream().flatMap(node -> servers(node.name())).filter(this::isMissing).findFirst().ifPresent(
            server -> found.add(new Falsehood("health", "health check passes", server + " is not healthy")));
      }
    });
    return found.stream().map(one -> new Violation(Violation.Invariant.TRUE_SUMMARY, one.subject,
        command + " reported \"" + one.said + "\", but " + one.truth, Optional.empty())).toList();
  }

  private Optional<String> ofChanges(ClusterStatus.Node node) {
    var name = node.name();
    if (node.state() == State.NOT_TOUCHED || node.unchanged()) {
      // A scope is reported as a setting, and not as work on the node that runs its commands.
      return altered(servers(name)).or(() -> made.stream()
          .filter(change -> isFor(name, change) && !change.key().isOfScope())
          .filter(change -> !node.detail().equals(Optional.of(Detail.PREPARED_ONLY))
              || !change.meaning().onlyPrepares())
          .findFirst().map(Claims::ran));
    }
    if (node.state() == State.DONE
        && made.stream().noneMatch(change -> change.key().itemNames().anyMatch(name::equals))) {
      return Optional.of("none of its changes succeeded");
    }
    boolean isFoundDown = Inspection.ofKind(entries, Moment.FoundDown.class)
        .anyMatch(found -> found.node().equals(name));
    if (node.state() == State.MAY_BE_DOWN && !isFoundDown && sent.stream().noneMatch(
        change -> isFor(name, change) && change.meaning().transition() != Transition.NONE)) {
      return Optional.of("nothing disruptive was sent to it");
    }
    return Optional.empty();
  }

  private Optional<String> ofServers(ClusterStatus.Node node) {
    if (node.state() == State.MAY_BE_DOWN || node.state() == State.GIVEN_UP) {
      return Optional.empty();
    }
    var own = servers(node.name()).filter(server -> !external.contains(server)).toList();
    return own.stream().filter(server -> keptDown.contains(server) && isMissing(server)).findFirst()
        .map(server -> "the run took " + server + " down, and it is not healthy")
        .or(() -> own.stream().filter(server -> node.state() == State.DONE && !node.unchanged())
            .flatMap(server -> undone(server).stream()).findFirst());
  }

  private Optional<String> undone(String server) {
    var before = baseline.before().server(server);
    var expected = baseline.after().server(server);
    var now = state.server(server);
    if (now.running() && expected.running() && !now.version().equals(expected.version())) {
      return Optional.of(server + " runs " + now.version() + " instead of " + expected.version());
    }
    return expected.starts() > before.starts() && now.starts() == before.starts()
        ? Optional.of(server + " was not restarted")
        : Optional.empty();
  }

  private Optional<String> altered(Stream<String> servers) {
    return servers.filter(server -> !external.contains(server))
        .filter(server -> stopped.contains(server)
            || state.server(server).starts() > baseline.before().server(server).starts())
        .findFirst().map(server -> "the run stopped or restarted " + server);
  }

  /** The cluster doesn't say which scope a setting belongs to, so only "nothing" and "something" can be compared. */
  private Optional<Falsehood> ofSettings(ClusterStatus status) {
    if (status.settings().isEmpty()) {
      return settings.stream().findFirst()
          .map(setting -> new Falsehood(setting.subject(), "still set: nothing", setting.message()));
    }
    // The settings of a dead host can't be read.
    boolean isAbandoned = Inspection.ofKind(entries, Entry.GivenUp.class)
        .anyMatch(dead -> !dead.notRestored().isEmpty());
    return settings.isEmpty() && !isAbandoned && unrestored().noneMatch(this::wasSet)
        ? Optional.of(new Falsehood("still set", "still set: " + status.settings().getFirst(),
            "it was never set, or has been restored"))
        : Optional.empty();
  }

  private Stream<Place> unrestored() {
    var open = new HashSet<Place>();
    for (var entry : entries) {
      if (entry instanceof Entry.ScopeEntered entered) {
        open.add(entered.place());
      } else if (entry instanceof Entry.ScopeLeft left && left.succeeded()) {
        open.remove(left.place());
      }
    }
    return open.stream();
  }

  /** A scope that makes no change when it is entered only cleans up, and has to be left all the same. */
  private boolean wasSet(Place scope) {
    Predicate<Entry.Intent> sets = change -> change.key().isUnder(scope.then(Step.Part.ENTER));
    return sent.stream().anyMatch(sets) || Inspection.ofKind(baseline.entries(), Entry.Intent.class).noneMatch(sets);
  }

  /** A server that the undisturbed run leaves stopped isn't missed. */
  private boolean isMissing(String server) {
    return !state.server(server).running() && baseline.after().server(server).running();
  }

  /** A change belongs to its target, and to the node of its innermost loop or else the node that runs it. */
  private boolean isFor(String node, Entry.Intent change) {
    return change.target().equals(Optional.of(node))
        || change.key().itemNames().filter(name -> name.equals(node) || nodes.containsValue(name)).findFirst()
            .or(change::node).filter(node::equals).isPresent();
  }

  private Stream<String> servers(String node) {
    return nodes.keySet().stream().filter(server -> node.equals(nodes.get(server))).sorted();
  }

  private static String ran(Entry.Intent change) {
    return Trace.title(change) + " ran";
  }
}
