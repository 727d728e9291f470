package dev.upg.tests.endtoend;

import dev.upg.Edit;
import dev.upg.cases.ListJournal;
import dev.upg.clusters.dolphindb.DolphindbLayout;
import dev.upg.clusters.dolphindb.DolphindbPractice;
import dev.upg.clusters.dolphindb.DolphindbSnapshot;
import dev.upg.practice.ClusterControl;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeShape;
import dev.upg.run.clock.Clock;
import dev.upg.run.event.RunEvent;
import dev.upg.run.state.Recording;
import dev.upg.transport.dolphindb.DolphindbConnection;
import dev.upg.transport.dolphindb.Login;
import dev.upg.transport.local.LocalHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** A practice DolphinDB cluster, and runs of playbooks on it as `upg run --practice` does them. */
final class DolphindbUpgrade implements AutoCloseable {
  private static final Path PLAYBOOKS = Path.of(System.getProperty("upg.root"), "playbooks/dolphindb");

  private final Clock clock = Clock.leaping();
  private final DolphindbPractice cluster;

  /** Of three hosts, with high availability. */
  DolphindbUpgrade(String... faults) throws IOException {
    this(3, faults);
  }

  DolphindbUpgrade(int hosts, String... faults) throws IOException {
    this(Optional.empty(), hosts, faults);
  }

  /** From 3.00.4 to 3.00.5, instead of the tutorial's 2.00.7.4 to 2.00.8.12. */
  static DolphindbUpgrade recent(int hosts, String... faults) throws IOException {
    return new DolphindbUpgrade(Optional.of("3.00.4"), hosts, faults);
  }

  DolphindbUpgrade(Optional<String> from, int hosts, String... faults) throws IOException {
    var shape = new PracticeShape(from, Optional.empty(), Optional.empty(), Optional.of(hosts));
    cluster = new DolphindbPractice(DolphindbLayout.of(shape),
        new PracticeOptions(clock, List.of(faults), PracticeShape.USUAL));
  }

  Upgrade.Result run(String playbook, Map<String, Object> settings, String... limit) throws IOException {
    return run(playbook, settings, event -> false, limit);
  }

  /** @param stopAt the event at which a person asks to stop */
  Upgrade.Result run(String playbook, Map<String, Object> settings, Predicate<RunEvent> stopAt, String... limit)
      throws IOException {
    return Upgrade.run(cluster, clock, PLAYBOOKS.resolve(playbook), settings, stopAt, limit);
  }

  /** Runs rollback.upg, from the backups if the archive is empty, and confirms its question. */
  Upgrade.Result rollBack(String version, String archive) throws IOException {
    return Upgrade.run(cluster, clock, PLAYBOOKS.resolve("rollback.upg"),
        Map.of("version", version, "archive", archive),
        event -> false, question -> true);
  }

  Upgrade.Result rollBackOffline(String version) throws IOException {
    return rollBackOffline(version, Map.of());
  }

  Upgrade.Result rollBackOffline(String version, Map<String, Object> others) throws IOException {
    var settings = new HashMap<>(others);
    settings.put("version", version);
    return Upgrade.run(cluster, clock, PLAYBOOKS.resolve("offline-rollback.upg"), settings, event -> false,
        question -> true);
  }

  /** A copy of upgrade.upg without the step of this title. */
  String without(String step) throws IOException {
    var text = Edit.first(Files.readString(PLAYBOOKS.resolve("upgrade.upg")),
        "(?m)^( *)step .*\"" + step + "\"\\)? \\{(.*\\}|(?s:.*?)^\\1\\})\n", "");
    return Files.writeString(home("host-1").resolve("without.upg"), text).toString();
  }

  /** A playbook of these statements, which have {@code cluster}. */
  Path statements(String statements) throws IOException {
    return Files.writeString(home(cluster.homes().keySet().iterator().next()).resolve("statements.upg"),
        """
            playbook "Statements"
            use dolphindb
            use dolphindb_upgrade as upgrade
            param password: secret
            inventory { group server { nodes 3..; home: path } }
            let cluster = dolphindb.cluster(server, dolphindb.Access(user: "admin", password: password, way: "tunnel", tls: false))
            """
            + statements + "\n");
  }

  /** @param recording what earlier processes left, and where this one writes */
  Upgrade.Result run(Path playbook, Recording recording, Predicate<RunEvent> seen) throws IOException {
    return Upgrade.run(cluster, clock, playbook, Map.of(), seen, question -> false, recording);
  }

  /** Starts a recorded run, or resumes the one in the journal. {@code seen} gets each event, and returns true to stop the run. */
  Upgrade.Result run(String playbook, Map<String, Object> settings, ListJournal journal, Predicate<RunEvent> seen,
      String... limit) throws IOException {
    var recording = new Recording(journal, journal.history(), "process-" + journal.entries().size(), false);
    return Upgrade.run(cluster, clock, PLAYBOOKS.resolve(playbook), settings, seen, question -> false, recording,
        limit);
  }

  /** Runs a script on a node, as an operator would. */
  void script(String alias, String script) throws Exception {
    var nodes = Files.readString(home("host-1").resolve("dolphindb/server/clusterDemo/config/cluster.nodes"));
    var port = Pattern.compile(":(\\d+):" + alias + ",").matcher(nodes).results().findFirst().orElseThrow().group(1);
    DolphindbConnection.evaluate(new LocalHost().way("127.0.0.1", Integer.parseInt(port)),
        new Login("admin", cluster.parameters().get("password"), false), script, Duration.ofSeconds(30));
  }

  /** A power loss: the host's nodes die, and it neither accepts nor refuses a connection. Returns what powers it on. */
  Runnable powerOff(String host) throws IOException {
    var powerOn = cluster.sshHosts().hang(host);
    var control = control();
    for (var alias : aliasesOn(host)) {
      control.crash(alias);
    }
    return powerOn;
  }

  List<String> aliasesOn(String host) {
    return now().nodes().stream().filter(node -> node.host().equals(host)).map(node -> node.alias()).toList();
  }

  /** Restarts the standalone node, and returns as soon as it has a process. */
  void restartSingle() throws IOException, InterruptedException {
    control().crash("local8848");
    new ProcessBuilder("sh", "startSingle.sh").directory(home("single-1").resolve("dolphindb/server").toFile())
        .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor();
    while (now().node("local8848").starts() < 2) {
      clock.sleepAtWork(Duration.ofMillis(100));
    }
  }

  /** The plugins of the new version. */
  Path plugins() {
    return Path.of(cluster.parameters().get("plugin_archive"));
  }

  StandInMachine machine(String node) throws IOException, InterruptedException {
    return new StandInMachine(cluster, node);
  }

  StandInSystemd systemd() throws IOException {
    return new StandInSystemd(cluster);
  }

  ClusterControl control() throws IOException {
    return cluster.control();
  }

  Clock clock() {
    return clock;
  }

  /** The package of the new version. */
  Path archive() {
    return Path.of(cluster.parameters().get("archive"));
  }

  /** A host's home folder. */
  Path home(String host) {
    return cluster.homes().get(host);
  }

  List<String> remarks() {
    return cluster.remarks();
  }

  /** For a test that causes harm on purpose. Any other harm fails {@link #close}. */
  List<String> takeHarms() {
    return cluster.takeHarms();
  }

  DolphindbSnapshot now() {
    return cluster.snapshot();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
