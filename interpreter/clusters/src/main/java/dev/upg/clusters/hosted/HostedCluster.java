package dev.upg.clusters.hosted;

import dev.upg.clusters.host.OpenParts;
import dev.upg.clusters.host.SshHosts;
import dev.upg.clusters.host.WorkFolder;
import dev.upg.clusters.script.ScriptFiles;
import dev.upg.clusters.script.ScriptServer;
import dev.upg.clusters.script.Spool;
import dev.upg.practice.ClusterControl;
import dev.upg.practice.CommandWatcher;
import dev.upg.practice.PracticeCluster;
import dev.upg.practice.PracticeState;
import dev.upg.practice.SshHost;
import dev.upg.run.clock.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A practice cluster on SSH hosts of this machine. Should this process die without closing it, a small process of its own ends the
 * servers and removes the folder; closing must not be done in a shutdown hook, as a run may still have settings to restore then.
 */
public abstract class HostedCluster implements PracticeCluster {
  /**
   * Where a server is, and its node in the inventory. Several servers may share a node.
   *
   * @param home where its package is unpacked
   * @param variables more of the node's, as {@code name=value}
   */
  public record Placement(String server, String node, String group, SshHost host, Path home, List<String> variables) {}

  protected final Clock clock;
  protected final ActiveFaults active;
  private final OpenParts parts = new OpenParts();
  private final Layout layout;
  private final Map<String, Placement> placements = new LinkedHashMap<>();
  private SshHosts hosts;
  private Spool spool;
  private ScriptServer processes;
  private Path work;
  private Path archive;

  protected HostedCluster(Layout layout, Clock clock, ActiveFaults active) {
    this.layout = layout;
    this.clock = clock;
    this.active = active;
  }

  /** Starts a server's process in the background. */
  protected abstract void launch(String server) throws IOException;

  /** The server that leads now, if others could take over. The caller holds the model's monitor. */
  protected abstract Optional<String> leader();

  /** The database's fault for {@link ClusterControl#SLOW}, if it applies to this server. */
  protected abstract Optional<FaultKind> slowFault(String server);

  /** Undoes what a fault has left in the model. The caller holds its monitor. */
  protected void healed(String server) {}

  /** As {@link ClusterControl#repairData}. */
  protected void repairData() throws IOException {}

  /** Closes this part with the cluster, before those that were kept earlier. */
  protected final <T extends AutoCloseable> T keep(T part) {
    return parts.keep(part);
  }

  /** Makes this the server of the hosts' scripts, and closes it with the cluster. */
  protected final <P extends ScriptServer> P serveWith(P server) {
    processes = server;
    return keep(server);
  }

  final ScriptServer processes() {
    return processes;
  }

  /** Starts the hosts; nothing of the database is on them yet. */
  protected final SshHosts bringUpHosts(CommandWatcher watcher, boolean direct) throws IOException {
    work = keep(new WorkFolder(direct)).path();
    keep(ScriptFiles.reaper(work));
    // A model runs thousands of tiny programs, and each would load the caller's locale.
    var specs = layout.hosts().stream().map(name -> new SshHosts.Spec(name, "127.0.0.1", Map.of("LANG", "C"))).toList();
    hosts = keep(new SshHosts(specs, work, watcher, direct));
    spool = new Spool(work.resolve("spool"));
    return hosts;
  }

  public final SshHosts sshHosts() {
    return hosts;
  }

  /** Where the scripts of the hosts leave their requests. */
  protected final Spool spool() {
    return spool;
  }

  /** Lets the tools on a host find the model. {@code words} tell them who they are, on one line. */
  protected final void identify(String host, String words) throws IOException {
    var practice = Files.createDirectories(hosts.host(host).folder().resolve(".practice"));
    Files.writeString(practice.resolve("ask.sh"), ScriptFiles.resource("script/ask.sh"));
    Files.writeString(practice.resolve("name"), words + "\n");
    Files.writeString(practice.resolve("spool"), spool.folder() + "\n");
    Files.writeString(practice.resolve("model"), ProcessHandle.current().pid() + "\n");
  }

  /**
   * Writes the inventory, in Ansible's INI format.
   *
   * @param servers in the order in which they can be started, group by group
   */
  protected final void place(List<Placement> servers) throws IOException {
    var lines = new LinkedHashSet<>(List.of("# " + description()));
    for (var server : servers) {
      placements.put(server.server(), server);
      var words = new ArrayList<>(List.of(server.node(), "ansible_host=127.0.0.1",
          "ansible_port=" + server.host().port(), "home=\"" + server.home() + "\""));
      words.addAll(server.variables());
      lines.add("\n[" + server.group() + "]");
      lines.add(String.join(" ", words));
    }
    Files.write(inventory(), lines);
  }

  /** By server. */
  protected final Map<String, Placement> placements() {
    return placements;
  }

  /** The folder for packages, on no host. */
  protected final Path packages() throws IOException {
    return Files.createDirectories(work.resolve("packages"));
  }

  /** Makes this the package to upgrade to, and truncates it if that fault was asked for. */
  protected final void offer(Path file) throws IOException {
    archive = file;
    if (active.has(active.named("corrupt-package"))) {
      ScriptFiles.halve(file);
    }
  }

  protected final Path archive() {
    return archive;
  }

  /** The state of the model as it is; the caller holds its monitor. */
  protected final PracticeState state(Map<String, String> settings, boolean healthy) {
    var model = processes.model();
    var servers = model.servers().stream()
        .map(one -> new PracticeState.Server(one.name(), one.versionNumber(), one.serves(), one.starts())).toList();
    return new PracticeState(servers, settings, healthy, model.mostDown());
  }

  @Override
  public List<String> remarks() {
    synchronized (processes.model()) {
      return Stream.concat(processes.model().harms().stream(), active.idle().stream()).toList();
    }
  }

  /** Returns what requests have done to the servers or their data. A test that causes harm on purpose calls this before {@link #close}. */
  public final List<String> takeHarms() {
    return processes.read(processes.model()::takeHarms);
  }

  @Override
  public final ClusterControl control() throws IOException {
    return new SimulationControl(this);
  }

  @Override
  public final String description() {
    return layout.description();
  }

  @Override
  public final Path sshConfig() {
    return hosts.config();
  }

  @Override
  public final Map<String, Path> homes() {
    return hosts.homes();
  }

  /** With assertions enabled, as in every test, fails if a request has done harm that {@link #takeHarms} hasn't returned. */
  @Override
  public final void close() {
    parts.close();
    assert processes == null || processes.model().harms().isEmpty()
        : "a request has harmed the cluster: " + processes.model().harms();
  }
}
