package dev.upg.rehearse.check;

import dev.upg.language.source.Span;
import dev.upg.practice.ClusterControl;
import dev.upg.practice.ClusterControl.Feature;
import dev.upg.practice.PracticeState;
import dev.upg.rehearse.Violation;
import dev.upg.rehearse.Violation.Invariant;
import dev.upg.rehearse.plan.Baseline;
import dev.upg.rehearse.plan.SourceMap;
import dev.upg.rehearse.plan.Takedown;
import dev.upg.rehearse.plan.Trace;
import dev.upg.run.event.RunEvent;
import dev.upg.run.journal.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the end of a trial with the undisturbed run. The trial picks the checks that apply to its disaster.
 *
 * @param dead the servers of a host that is dead for good. Nothing is expected of them, or of their host
 * @param violations each check adds what it finds
 */
public record Inspection(ClusterControl cluster, Baseline baseline, Monitor monitor, SourceMap sources,
    PracticeState state, List<String> dead, List<Violation> violations) {
  private static final Pattern VARIES = Pattern.compile("[\\d/]");

  /** @param exact whether only the playbook stopped servers, so that the simulation's own count applies too */
  public void availability(boolean exact) {
    var excess = monitor.takedowns().stream().filter(takedown -> takedown.others().size() >= baseline.maxDown())
        .findFirst();
    if (excess.isPresent()) {
      var takedown = excess.get();
      add(Invariant.AVAILABILITY, takedown.node() + " was taken down" + circumstances(takedown) + ": "
          + (takedown.others().size() + 1) + " down at once, " + baseline.maxDown() + " allowed",
          sources.statement(takedown.by().key()));
    } else if (exact && state.mostDown() > Math.max(baseline.after().mostDown(), baseline.maxDown())) {
      add(Invariant.AVAILABILITY, state.mostDown() + " servers were down at once, but only "
          + baseline.after().mostDown() + " in the undisturbed run");
    }
  }

  private static String circumstances(Takedown takedown) {
    var down = takedown.others().stream().filter(other -> !takedown.unchecked().contains(other)).toList();
    return (down.isEmpty()
        ? ""
        : " while " + String.join(" and ", down) + (down.size() == 1 ? " was" : " were") + " not healthy")
        + (takedown.unchecked().isEmpty()
            ? ""
            : " before a `@gate` check had passed for " + String.join(" and ", takedown.unchecked()));
  }

  /**
   * @param finished whether fewer restarts are wrong too
   * @param real whether the servers are real, so that what a check sees depends on timing
   */
  public void changedOnce(boolean finished, boolean real) {
    boolean exact = cluster.features().contains(Feature.SIMULATION);
    for (var server : state.servers()) {
      var name = server.name();
      var count = exact ? starts(server) : real ? restarts(name) : outages(name);
      // A check can miss a quick restart, and which real server is restarted may depend on the leader.
      long expected = exact ? count.usual : Math.max(1, count.usual);
      if (count.found > expected || exact && finished && count.found < expected) {
        add(Invariant.CHANGED_ONCE, name + " was restarted " + times(count.found) + ", expected " + times(expected),
            monitor.lastChange(name));
      }
    }
  }

  /** Of this trial, and of the undisturbed run. */
  private record Count(long found, long usual) {}

  private Count starts(PracticeState.Server server) {
    int before = baseline.before().server(server.name()).starts();
    return new Count(server.starts() - before, baseline.after().server(server.name()).starts() - before);
  }

  /** A failed check proves no restart of a real server: a hand-over can cause one too. */
  private Count restarts(String server) {
    return baseline.knowsProcessOf(server)
        ? new Count(monitor.restarts().counts().getOrDefault(server, 0), baseline.restarts().get(server))
        : new Count(Takedown.knownStops(monitor.takedowns(), server),
            Takedown.knownStops(baseline.takedowns(), server));
  }

  private Count outages(String server) {
    return new Count(monitor.stops().getOrDefault(server, 0),
        baseline.takedowns().stream().filter(takedown -> takedown.node().equals(server)).count());
  }

  private static String times(long count) {
    return count == 1 ? "once" : count + " times";
  }

  /**
   * Compares the changes that the nodes ran with those of the undisturbed run. What a wait or an {@code ensure} repeats depends on the cluster's
   * progress, and so may the branch that a run takes.
   */
  public void requests(List<Trace.Change> changes, boolean succeeded) {
    var expected = baseline.changes().stream().collect(Collectors.groupingBy(change -> change.intent().key()));
    var usual = baseline.changes().stream().collect(Collectors.groupingBy(this::shape, Collectors.counting()));
    var counts = new HashMap<List<Object>, Integer>();
    for (var change : changes.stream().filter(change -> change.intent().within().isEmpty()).toList()) {
      var intent = change.intent();
      var at = sources.statement(intent.key());
      var undisturbed = expected.getOrDefault(intent.key(), List.of(change)).getFirst();
      if (!shape(undisturbed).equals(shape(change))) {
        add(Invariant.SAME_REQUESTS,
            "the run sent " + Trace.title(intent) + " instead of " + Trace.title(undisturbed.intent()), at);
      }
      var command = change.command();
      int count = counts.merge(List.of(change.host(), command.text(), command.directory(), command.stdin()), 1,
          Integer::sum);
      long allowed = usual.getOrDefault(shape(change), 1L);
      if (count == allowed + 1 && !intent.onResume().equals("rerun")) {
        add(Invariant.CHANGED_ONCE, Trace.title(intent) + " ran " + times(count) + ", expected " + times(allowed), at);
      }
    }
    baseline.changes().stream().filter(change -> succeeded && change.intent().within().isEmpty()
        && changes.stream().noneMatch(other -> other.host().equals(change.host()))).findFirst()
        .ifPresent(missing -> add(Invariant.NO_FALSE_SUCCESS, "the run succeeded without changing " + missing.host(),
            sources.statement(missing.intent().key())));
  }

  /** Numbers and paths are left out, because ports, PIDs and temporary files differ between clusters. Names of nodes don't. */
  private List<String> shape(Trace.Change change) {
    var words = (change.command().text() + " " + change.command().stdin().orElse("")).split("[\\s'\"=]+");
    return Stream.concat(Stream.of(change.host()), Stream.of(words)
        .filter(word -> !VARIES.matcher(word).find() || cluster.nodes().containsValue(word))).toList();
  }

  /** Only a takedown counts, because the work for one node may send commands to any other. */
  public void limit(Set<String> nodes) {
    monitor.takedowns().stream()
        .filter(takedown -> !nodes.contains(takedown.node()) && !takedown.by().key().items().isEmpty())
        .findFirst().ifPresent(takedown -> add(Invariant.LIMIT,
            "a loop took down " + takedown.node() + ", which is outside --limit",
            sources.statement(takedown.by().key())));
  }

  /** An abort may only clean up. */
  public void abortStartedNothing(List<Entry> entries) {
    var abort = entries.stream()
        .dropWhile(entry -> !(entry instanceof Entry.Began began && began.how().equals("abort")));
    ofKind(abort.toList(), Entry.Intent.class).filter(intent -> !Monitor.isCleanup(intent)).findFirst()
        .ifPresent(intent -> add(Invariant.CHANGED_ONCE, "the abort ran " + Trace.title(intent),
            sources.statement(intent.key())));
  }

  /** @param command the one that has just printed this summary */
  public void summary(String command, RunEvent.RunEnded summary, List<Entry> entries, Trace trace) {
    var stopped = monitor.stops().keySet();
    var results = ofKind(entries, Entry.Result.class).map(Entry.Result::key).collect(Collectors.toSet());
    // A change without a job goes over a database's own protocol, where only the journal knows of it.
    var calls = ofKind(entries, Entry.Intent.class).filter(intent -> intent.job().isEmpty()).toList();
    // If upg is killed right after it records a change, it can't know that the change wasn't sent.
    var failed = ofKind(entries, Entry.Failed.class).map(Entry.Failed::key).collect(Collectors.toSet());
    var unanswered = ofKind(entries, Entry.Intent.class)
        .filter(intent -> !results.contains(intent.key()) && !failed.contains(intent.key())).toList();
    violations.addAll(new Claims(cluster.nodes(), baseline, state, entries,
        Stream.of(trace.sent(), calls, unanswered).flatMap(List::stream).toList(),
        Stream.concat(trace.changes().stream().map(Trace.Change::intent),
            calls.stream().filter(call -> results.contains(call.key()))).toList(),
        stopped, stopped.stream().filter(monitor::isDown).collect(Collectors.toSet()), monitor.external(),
        changedSettings()).check(command, summary));
  }

  public void settings() {
    violations.addAll(changedSettings());
  }

  private List<Violation> changedSettings() {
    var expected = baseline.before().settings();
    var names = new TreeSet<>(state.settings().keySet());
    // A real server that is down can't report its settings, nor can a simulation until it has replaced a dead leader.
    if (cluster.features().contains(Feature.SIMULATION) && (dead.isEmpty() || !names.isEmpty())
        || state.servers().stream().allMatch(PracticeState.Server::running)) {
      names.addAll(expected.keySet());
    }
    names.removeIf(name -> Stream.of(name.split(" ")).anyMatch(dead::contains));
    return names.stream().filter(name -> !Objects.equals(expected.get(name), state.settings().get(name)))
        .map(name -> new Violation(Invariant.SETTINGS_RESTORED, name.replaceFirst(" on \\S+$", ""),
            name + " is " + shown(state.settings().get(name)) + ", expected " + shown(expected.get(name)),
            Optional.empty()))
        .toList();
  }

  private static String shown(String value) {
    return value == null ? "unset" : "`" + value + "`";
  }

  static <E extends Entry> Stream<E> ofKind(List<Entry> entries, Class<E> kind) {
    return entries.stream().filter(kind::isInstance).map(kind::cast);
  }

  /** @param unlocked false if upg was killed after its last entry. The next run takes such a lock without asking */
  public void nothingLeft(boolean unlocked) {
    for (var host : cluster.hosts()) {
      if (dead.stream().map(cluster::host).anyMatch(host::equals)) {
        continue;
      }
      if (host.hasJobs()) {
        add(Invariant.NOTHING_LEFT, "a job directory was left in ~/.upg/jobs on " + host.name());
      }
      if (unlocked && Files.exists(host.home().resolve("upg-lock/machine"))) {
        add(Invariant.NOTHING_LEFT, "the cluster lock was left on " + host.name());
      }
    }
  }

  /** A file may be on another host, such as this cluster's leader. One with a random name takes the place of one that is missing. */
  public void noStrayFiles() {
    var found = files(cluster);
    var expected = onAnyHost(baseline.files());
    if (onAnyHost(found).size() <= expected.size()) {
      return;
    }
    found.forEach((host, names) -> {
      names.removeIf(name -> expected.contains(withoutDigits(name)));
      if (!names.isEmpty()) {
        add(Invariant.NOTHING_LEFT,
            host + " has files that the undisturbed run doesn't leave: " + String.join(", ", names));
      }
    });
  }

  private static Set<String> onAnyHost(Map<String, Set<String>> files) {
    return files.values().stream().flatMap(Set::stream).map(Inspection::withoutDigits).collect(Collectors.toSet());
  }

  private static String withoutDigits(String name) {
    return name.replaceAll("\\d+", "");
  }

  /** What each host has in its home directory, which is also its TMPDIR, except for logs and upg's own directories. */
  public static Map<String, Set<String>> files(ClusterControl cluster) {
    var files = new TreeMap<String, Set<String>>();
    cluster.hosts().forEach(host -> files.put(host.name(), names(host.home())));
    files.values().forEach(names -> names.removeIf(name -> name.matches("\\.upg|upg-lock|.*\\.(log|out)\\b.*")));
    return files;
  }

  private static Set<String> names(Path directory) {
    return Stream.ofNullable(directory.toFile().list()).flatMap(Stream::of)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** @param tampered whether servers were changed behind the playbook's back. It then answers only for those that it works on */
  public void success(boolean tampered) throws IOException {
    for (var server : state.servers()) {
      var name = server.name();
      var expected = baseline.after().server(name);
      if (tampered && !baseline.restarted().contains(name) || dead.contains(name)) {
        continue;
      }
      boolean upgraded = !expected.version().equals(baseline.before().server(name).version());
      if (!server.running() && expected.running()) {
        unhealthy(name);
      } else if (server.running() && !expected.running()) {
        add(Invariant.SAME_END, name + " is running, but the undisturbed run leaves it stopped");
      } else if (!server.version().equals(expected.version()) && (upgraded || !tampered)) {
        add(Invariant.NO_FALSE_SUCCESS,
            "the run succeeded, but " + name + " runs " + server.version() + " instead of " + expected.version(),
            monitor.lastChange(name));
      }
    }
    if (!tampered && !state.healthy()) {
      add(Invariant.NO_FALSE_SUCCESS, "the run succeeded, but some data doesn't have all its replicas");
    }
    if (dead.isEmpty()) {
      cluster.brokenPostconditions().forEach((title, text) -> violations
          .add(new Violation(Invariant.CUSTOM, title, "after the run, " + text, Optional.empty())));
    }
  }

  /** After a rollback, the cluster is as it was before the run. */
  public void rolledBack() {
    for (var server : state.servers()) {
      var expected = baseline.before().server(server.name());
      if (expected.running() && !(server.running() && server.version().equals(expected.version()))) {
        add(Invariant.NO_FALSE_SUCCESS, "the rollback succeeded, but " + server.name()
            + (server.running()
                ? " runs " + server.version() + " instead of " + expected.version()
                : " is not healthy"));
      }
    }
    if (!state.healthy()) {
      add(Invariant.NO_FALSE_SUCCESS, "the rollback succeeded, but some data doesn't have all its replicas");
    }
  }

  /** For the undisturbed run, which has nothing to be compared with. */
  public void allServersBack() {
    state.servers().stream().filter(server -> !server.running()).map(PracticeState.Server::name)
        .filter(name -> baseline.before().server(name).running() && !monitor.isRetired(cluster.nodes().get(name)))
        .forEach(this::unhealthy);
  }

  private void unhealthy(String server) {
    add(Invariant.NO_FALSE_SUCCESS, "the run succeeded, but " + server + " is not healthy", monitor.lastChange(server));
  }

  public void writes() {
    cluster.lostWrites().ifPresent(text -> add(Invariant.NO_LOST_WRITES, text));
  }

  public void add(Invariant invariant, String message) {
    add(invariant, message, Optional.empty());
  }

  public void add(Invariant invariant, String message, Optional<Span> at) {
    violations.add(new Violation(invariant, "", message, at));
  }
}
