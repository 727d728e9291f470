package dev.upg.clusters.folder;

import dev.upg.clusters.host.OpenParts;
import dev.upg.clusters.host.SshHosts;
import dev.upg.clusters.host.WorkFolder;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Names;
import dev.upg.practice.ClusterControl;
import dev.upg.practice.CommandWatcher;
import dev.upg.practice.Measurement;
import dev.upg.practice.PracticeCluster;
import dev.upg.practice.PracticeOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;

/** A running cluster of a practice directory. */
public final class ScriptedCluster implements PracticeCluster {
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  private final OpenParts parts = new OpenParts();
  private final FolderDatabase folder;
  private final List<Release> releases;
  private final List<FolderDatabase.Fault> faults;
  private final Workspace workspace;
  private final SshHosts ssh;
  private final Duration startup;
  private final List<ScriptHost> hosts;
  private final Optional<WriteLedger> ledger;
  private final List<Sampler> samplers = new ArrayList<>();
  private Optional<WriteLedger.Report> writes = Optional.empty();

  ScriptedCluster(FolderDatabase folder, List<Release> releases, Optional<Release.Archive> tools,
      List<FolderDatabase.Fault> faults, PracticeOptions options)
      throws IOException {
    this.folder = folder;
    this.releases = releases;
    this.faults = faults;
    var file = folder.file();
    try {
      workspace = parts.keep(new Workspace(new WorkFolder(options.rehearsal() && folder.isModel()), file.unprivileged(),
          folder.context().variable().apply("PATH").orElse("/usr/local/bin:/usr/bin:/bin")));
      workspace.copyScripts(folder.path());
      var specs = Topology.hosts(file, workspace, new Software(workspace, folder).prepare(releases, tools), parts);
      if (!options.rehearsal()) {
        folder.context().progress().accept("Starting a practice cluster on this machine…");
      }
      ssh = parts.keep(new SshHosts(specs, workspace.path(), CommandWatcher.NONE, options.rehearsal()));
      Files.writeString(inventory(), Topology.inventory(file, specs, ssh));
      hosts = specs.stream().map(spec -> new ScriptHost(spec.name(), ssh.host(spec.name()).folder(), spec.environment(),
          workspace, file.timeout())).toList();
      long start = System.nanoTime();
      startServers();
      startup = Duration.ofNanos(System.nanoTime() - start);
      // A client that writes in real time would make a run in virtual time unrepeatable.
      ledger = folder.has("write") && !(options.rehearsal() && folder.isModel())
          ? Optional.of(new WriteLedger(hosts.getFirst()))
          : Optional.empty();
      runFaults();
      if (!options.rehearsal()) {
        file.measure().forEach((title, command) -> samplers.add(parts.keep(new Sampler(title, command, hosts))));
      }
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  private void startServers() throws IOException {
    handOver();
    onEachHost(host -> host.require("install"));
    handOver();
    if (folder.has("stop")) {
      parts.<AutoCloseable>keep(() -> onEachHost(host -> host.run("stop", STOP_TIMEOUT)));
    }
    onEachHost(host -> host.require("start"));
    awaitHealthy();
    if (folder.has("setup")) {
      hosts.getFirst().require("setup");
    }
  }

  /** Gives the unprivileged user the hosts' directories. The SSH key stays root's. */
  private void handOver() throws IOException {
    if (workspace.dropsRoot()) {
      workspace.directory("software");
      workspace
          .run(
              List.of("sh", "-ec", "chmod 711 . hosts; chmod -R a+rX practice software; chown -hR $0:$0 hosts/* shared",
                  String.valueOf(Workspace.NOBODY)),
              workspace.path(), Map.of(), folder.file().timeout())
          .require("Changing the owner of the hosts' directories", "Run upg as an ordinary user.");
    }
  }

  /** Waits until all servers are healthy, and returns the version of each. */
  public Map<String, String> awaitHealthy() throws IOException {
    var versions = new ConcurrentHashMap<String, String>();
    onEachHost(host -> versions.put(host.name(), host.awaitHealthy()));
    return versions;
  }

  /** Waits until this server is healthy. */
  public void awaitHealthy(String name) throws IOException {
    host(name).awaitHealthy();
  }

  /** Fixes the causes of the faults, as an operator would before resuming. */
  public void undoFaults() throws IOException {
    runFaults("undo");
  }

  private void runFaults(String... arguments) throws IOException {
    for (var fault : faults) {
      host(fault.host()).require(fault.script(), arguments);
    }
  }

  ScriptHost host(String name) {
    return hosts.get(folder.file().hosts().indexOf(name));
  }

  /** The first call stops the writer and verifies its writes. Empty without a writer. */
  public synchronized Optional<WriteLedger.Report> writes() {
    writes = writes.or(() -> ledger.map(WriteLedger::finish));
    return writes;
  }

  @Override
  public ClusterControl control() throws IOException {
    return new FolderControl(this, folder, workspace, ssh.direct(), startup);
  }

  @Override
  public String description() {
    return "practice " + folder.name() + (releases.isEmpty() ? "" : " " + releases.getFirst().name()) + ": "
        + Names.of(folder.file().hosts());
  }

  @Override
  public Path sshConfig() {
    return ssh.config();
  }

  @Override
  public Map<String, String> parameters() {
    return Variables.expand(folder.file().parameters(), hosts.getFirst().variables());
  }

  @Override
  public List<Measurement> measurements() {
    var all = new ArrayList<>(samplers.stream().map(Sampler::measurement).toList());
    writes().ifPresent(report -> all.add(
        new Measurement("longest-write-gap", "longest gap between writes", Map.of("client", report.longestGap()))));
    return all;
  }

  @Override
  public Map<String, Path> homes() {
    return ssh.homes();
  }

  @Override
  public List<String> remarks() {
    return writes().map(WriteLedger.Report::text).stream().toList();
  }

  @Override
  public synchronized Optional<Diagnostic> failure() {
    return writes.flatMap(WriteLedger.Report::failure);
  }

  @Override
  public void close() {
    parts.close();
  }

  /** In parallel, because a server may wait for a quorum. The first failure cancels the others. */
  private void onEachHost(Task task) throws IOException {
    try (var threads = Executors.newCachedThreadPool()) {
      var results = new ExecutorCompletionService<ScriptHost>(threads);
      hosts.forEach(host -> results.submit(() -> {
        task.run(host);
        return host;
      }));
      try {
        for (int i = 0; i < hosts.size(); i++) {
          results.take().get();
        }
      } finally {
        threads.shutdownNow();
      }
    } catch (InterruptedException e) {
      throw Workspace.interrupted();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException cause) {
        throw cause;
      }
      throw new IllegalStateException(e.getCause());
    }
  }

  private interface Task { void run(ScriptHost host) throws IOException; }
}
