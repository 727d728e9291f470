package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cases.ListJournal;
import dev.upg.clusters.openmldb.OpenmldbSnapshot;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.history.History;
import dev.upg.run.state.Recording;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The upgrade of tablet-2 on a practice cluster that is written to, over several upg processes. */
final class OpenmldbRun implements AutoCloseable {
  private final OpenmldbUpgrade cluster;
  private OpenmldbSnapshot before;
  private final Map<String, String> settingsBefore;
  private final Map<String, Object> parameters = new HashMap<>();
  private String playbook;
  private ListJournal journal = new ListJournal();
  private int processes;
  private Set<String> mayFailOver = Set.of();

  OpenmldbRun(Map<String, Object> settings, String... faults) throws IOException {
    this(new OpenmldbUpgrade(faults), settings);
  }

  OpenmldbRun(OpenmldbUpgrade cluster, Map<String, Object> settings) {
    this.cluster = cluster;
    before = cluster.now();
    settingsBefore = cluster.state().settings();
    playbook = OpenmldbUpgrade.playbookFor(settings);
    parameters.putAll(OpenmldbUpgrade.forTablets(settings));
  }

  /** {@code by} is {@code upg} or {@code tool}. */
  static Map<String, Object> movedBy(String by, boolean allowSingleReplica) {
    return by.equals("tool")
        ? Map.of("by", by, "single", allowSingleReplica ? "accept" : "replicate")
        : Map.of("allow_single_replica", allowSingleReplica);
  }

  OpenmldbUpgrade cluster() {
    return cluster;
  }

  void mayFailOver(Set<String> partitions) {
    mayFailOver = partitions;
  }

  /** Makes the next {@link #resume} a new run, with these settings added, on the cluster as it is now. */
  void startOver(Map<String, Object> settings) {
    parameters.putAll(settings);
    journal = new ListJournal();
    before = cluster.now();
  }

  void startOver(String other, Map<String, Object> settings) {
    playbook = other;
    parameters.clear();
    startOver(settings);
  }

  Upgrade.Result resume() throws IOException {
    return resume(event -> false);
  }

  Upgrade.Result resume(Predicate<RunEvent> stopAt) throws IOException {
    return run(journal.history(), false, stopAt);
  }

  Upgrade.Result abort() throws IOException {
    return run(History.of(journal.entries()), true, event -> false);
  }

  /** Runs until an event and sends nothing more, as after {@code kill -9}: every later request is reported first, and that throws. */
  void killAt(Predicate<RunEvent> point) {
    var left = new AtomicReference<ListJournal>();
    var thrown = assertThrows(Throwable.class, () -> resume(event -> {
      if (left.get() != null || point.test(event)) {
        left.compareAndSet(null, new ListJournal(journal.entries()));
        throw new ThreadKilled();
      }
      return false;
    }));
    // A batch wraps the errors of its threads.
    assertTrue(thrown instanceof ThreadKilled || thrown.getCause() instanceof ThreadKilled, thrown::toString);
    journal = left.get();
  }

  private static final class ThreadKilled extends Error { private static final long serialVersionUID = 1L; }

  private Upgrade.Result run(History history, boolean aborting, Predicate<RunEvent> stopAt) throws IOException {
    var run = cluster.run(playbook, parameters, stopAt,
        new Recording(journal, history, "night-" + ++processes, aborting), "tablet-2");
    assertTrue(run.events().stream().noneMatch(event -> event instanceof RunEvent.WaitPolled poll
        && poll.elapsed().compareTo(Duration.ofMinutes(30)) > 0), () -> "a wait hung: " + run);
    return run;
  }

  /** Starts a tablet with the command in the run's failure, and returns that command. */
  String startAsAdvised(String tablet, Upgrade.Result run) throws IOException, InterruptedException {
    assertEquals(Outcome.FAILED, run.outcome(), run::toString);
    var advice = Pattern.compile(tablet + " is stopped: run `([^`]+)` in (/\\S+)").matcher(run.failure().toString());
    assertTrue(advice.find(), run::toString);
    // All hosts share this machine's process IDs, so on a busy one the tablet's may be in use again. start.sh exits with 0 even if it fails.
    shell("cd " + advice.group(2) + " && if kill -0 \"$(cat bin/tablet.pid)\"; then rm bin/tablet.pid; fi && "
        + advice.group(1) + " | grep 'Start tablet success'");
    return advice.group(1);
  }

  /** Runs the commands in a failure that drop the former leaders' replicas. */
  static void rebuildAsAdvised(String message) throws IOException, InterruptedException {
    var commands = Pattern.compile("(?m)^ *(cd .*recovertable.*)$").matcher(message).results().toList();
    assertFalse(commands.isEmpty(), message);
    for (var command : commands) {
      shell(command.group(1));
    }
  }

  static void shell(String command) throws IOException, InterruptedException {
    assertEquals(0, new ProcessBuilder("sh", "-c", command).redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor(), command);
  }

  static boolean isStep(RunEvent event, String title) {
    return event instanceof RunEvent.StepStarted step && step.title().equals(title);
  }

  static boolean isInstall(RunEvent event) {
    return isStep(event, "install") || isStep(event, "install 0.9.2");
  }

  static boolean sends(RunEvent event, String text) {
    return event instanceof RunEvent.CommandStarted command && command.changes() && command.text().contains(text);
  }

  /** Is true once: when the nameserver has responded to this many leader changes. */
  static Predicate<RunEvent> queued(int count) {
    Set<Object> sent = ConcurrentHashMap.newKeySet();
    var answered = new AtomicInteger();
    return event -> {
      if (event instanceof RunEvent.CommandStarted request && sends(event, "ChangeLeader")) {
        sent.add(request.id());
      }
      return event instanceof RunEvent.CommandEnded ended && sent.remove(ended.id())
          && answered.incrementAndGet() == count;
    };
  }

  void assertRestored(Upgrade.Result run) {
    assertEquals(Outcome.SUCCEEDED, run.outcome(), run::toString);
    assertScopesLeft();
    assertAsBefore();
  }

  void assertScopesLeft() {
    assertEquals(List.of(), journal.history().scopes());
  }

  void assertSettingsRestored() {
    assertEquals(settingsBefore, cluster.state().settings());
  }

  void assertAsBefore() {
    assertTrue(cluster.state().healthy());
    assertSettingsRestored();
    var leaders = new HashMap<>(cluster.now().leaders());
    mayFailOver.forEach(partition -> leaders.replace(partition, before.leaders().get(partition)));
    assertEquals(before.leaders(), leaders);
    assertEquals(before.replicas(), cluster.now().replicas());
  }

  void assertNothingLost() {
    assertEquals(List.of(Map.of(), List.of()), List.of(cluster.now().lost(), cluster.now().diverged()));
    assertTrue(cluster.now().acknowledged() > 0);
  }

  @Override
  public void close() {
    cluster.close();
  }
}
