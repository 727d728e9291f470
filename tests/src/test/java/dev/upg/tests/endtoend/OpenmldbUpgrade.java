package dev.upg.tests.endtoend;

import dev.upg.Edit;
import dev.upg.clusters.openmldb.OpenmldbLayout;
import dev.upg.clusters.openmldb.OpenmldbPractice;
import dev.upg.clusters.openmldb.OpenmldbSnapshot;
import dev.upg.practice.ClusterControl;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeShape;
import dev.upg.practice.PracticeState;
import dev.upg.run.clock.Clock;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.Confirmation;
import dev.upg.run.state.Recording;
import dev.upg.run.execute.FailurePolicy;
import dev.upg.run.execute.Operator;
import dev.upg.run.history.History;
import dev.upg.cases.ListJournal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** A practice OpenMLDB cluster, and runs of playbooks on it as `upg run --practice` does them. */
final class OpenmldbUpgrade implements AutoCloseable {
  static final Map<String, Object> SECOND_TABLET = Map.of("names", List.of("tablet-2"));

  static final Path PLAYBOOKS = Path.of(System.getProperty("upg.root"), "playbooks/openmldb");

  private final Clock clock;
  private final OpenmldbPractice cluster;
  private final ClusterControl control;

  OpenmldbUpgrade(String... faults) throws IOException {
    this(Clock.leaping(), faults);
  }

  OpenmldbUpgrade(Clock clock, String... faults) throws IOException {
    this.clock = clock;
    cluster = new OpenmldbPractice(OpenmldbLayout.of(PracticeShape.USUAL),
        new PracticeOptions(clock, List.of(faults), PracticeShape.USUAL));
    control = cluster.control();
  }

  /** Only the superseded playbook has {@code by} and {@code roll_back}. */
  static String playbookFor(Map<String, Object> settings) {
    return settings.containsKey("by") || settings.containsKey("roll_back") ? "tablets.upg" : "upgrade.upg";
  }

  /** Adds what keeps the preflight of that playbook to the tablets. */
  static Map<String, Object> forTablets(Map<String, Object> settings) {
    var all = new HashMap<>(settings);
    all.putAll(playbookFor(settings).equals("tablets.upg") ? SECOND_TABLET : Map.of("components", List.of("tablet")));
    return all;
  }

  Upgrade.Result run(String playbook, Map<String, Object> settings) throws IOException {
    return run(playbook, settings, event -> false);
  }

  /** @param stopAt the event at which a person asks to stop */
  Upgrade.Result run(String playbook, Map<String, Object> settings, Predicate<RunEvent> stopAt, String... limit)
      throws IOException {
    return Upgrade.run(cluster, clock, PLAYBOOKS.resolve(playbook), settings, stopAt, limit);
  }

  /** @param confirmation what a person answers */
  Upgrade.Result runAttended(String playbook, Map<String, Object> settings, Confirmation confirmation)
      throws IOException {
    return Upgrade.run(cluster, clock, PLAYBOOKS.resolve(playbook), settings, event -> false, confirmation);
  }

  /** The upgrade of tablet-2, with a person at the failure prompt. */
  Upgrade.Result runAttended(Map<String, Object> settings, Predicate<RunEvent> stopAt, FailurePolicy person)
      throws IOException {
    var operator = new Operator("", question -> false, false, question -> false, Optional.of(person));
    return Upgrade.run(cluster, clock, PLAYBOOKS.resolve("upgrade.upg"), forTablets(settings), stopAt, operator,
        new Recording(new ListJournal(), History.none(), "attended", false), "tablet-2");
  }

  /** @param recording what earlier processes left, and where this one writes */
  Upgrade.Result run(String playbook, Map<String, Object> settings, Predicate<RunEvent> stopAt, Recording recording,
      String... limit)
      throws IOException {
    return Upgrade.run(cluster, clock, PLAYBOOKS.resolve(playbook), settings, stopAt, question -> false, recording,
        limit);
  }

  void inject(String fault, String component) throws IOException {
    control.inject(fault, component);
  }

  void crash(String component) {
    try {
      control.crash(component);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A power loss: the host's components die, and it neither accepts nor refuses a connection. Returns what powers it on. */
  Runnable powerOff(String host, String... components) {
    var powerOn = cluster.sshHosts().hang(host);
    List.of(components).forEach(this::crash);
    return powerOn;
  }

  /** First waits for the old ZooKeeper session to expire. */
  void start(String component) throws IOException, InterruptedException {
    clock.sleep(Duration.ofSeconds(11));
    control.start(List.of(component));
  }

  void sleep(Duration duration) throws InterruptedException {
    clock.sleep(duration);
  }

  /** Like {@link #sleep}, from a listener of the run. */
  void delayRun(Duration duration) throws InterruptedException {
    clock.sleepAtWork(duration);
  }

  Path file(String host, String ending) throws IOException {
    try (var files = Files.walk(cluster.homes().get(host))) {
      return files.filter(file -> file.endsWith(ending)).findFirst().orElseThrow();
    }
  }

  StandInMachine machine(String node) throws IOException, InterruptedException {
    return new StandInMachine(cluster, node);
  }

  /** Removes a component from the inventory. */
  void omit(String component) throws IOException {
    editInventory("(?m)^" + component + " .*\n", "");
  }

  void editInventory(String regex, String replacement) throws IOException {
    Files.writeString(cluster.inventory(), Edit.all(Files.readString(cluster.inventory()), regex, replacement));
  }

  Path archive() {
    return Path.of(cluster.parameters().get("archive"));
  }

  StandInSystemd systemd() throws IOException {
    return new StandInSystemd(cluster);
  }

  Duration withoutLeader() {
    return cluster.measurements().stream().filter(one -> one.name().equals("without-leader")).findFirst().orElseThrow()
        .total();
  }

  OpenmldbSnapshot now() {
    return cluster.snapshot();
  }

  PracticeState state() {
    return cluster.state();
  }

  PracticeState.Server component(String name) {
    return state().servers().stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
