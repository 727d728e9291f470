package dev.upg.clusters.folder;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.practice.ClusterControl;
import dev.upg.practice.DirectHost;
import dev.upg.practice.FrozenProcesses;
import dev.upg.practice.HostProcesses;
import dev.upg.practice.Listeners;
import dev.upg.practice.PracticeFault;
import dev.upg.practice.PracticeState;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.ShellQuote;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** Controls the cluster of a practice directory through its scripts. */
final class FolderControl implements ClusterControl {
  private static final Duration MIN_STARTUP = Duration.ofSeconds(30);
  /** A real server can fail a single check, for example during an election. */
  private static final Duration GRACE = Duration.ofSeconds(5);
  private static final int SETTINGS_ATTEMPTS = 3;

  private final ScriptedCluster cluster;
  private final FolderDatabase folder;
  private final Workspace workspace;
  private final List<String> names;
  private final List<DirectHost> direct;
  private final Duration startup;
  private final Optional<FileSnapshot> initial;
  private volatile Optional<Hang> hang = Optional.empty();

  private record Hang(String server, FrozenProcesses processes) {}

  /** @param startup how long the cluster took to become healthy */
  FolderControl(ScriptedCluster cluster, FolderDatabase folder, Workspace workspace, List<DirectHost> direct,
      Duration startup) throws IOException {
    this.cluster = cluster;
    this.folder = folder;
    this.workspace = workspace;
    this.names = folder.file().hosts();
    this.direct = direct;
    this.startup = MIN_STARTUP.plus(startup.multipliedBy(2));
    if (folder.isModel()) {
      for (var host : direct) {
        host.shareProbeShell(workspace.path());
        // As on a node that upg has worked on before. This saves each trial two processes per host.
        Files.createDirectories(host.home().resolve(".upg/jobs"));
        Files.createDirectories(host.home().resolve("upg-lock"));
      }
    }
    this.initial = folder.isModel()
        ? Optional.of(new FileSnapshot(List.of(workspace.directory("hosts"), workspace.directory("shared"), scratch())))
        : Optional.empty();
  }

  @Override
  public Set<Feature> features() {
    var features = EnumSet.noneOf(Feature.class);
    if (folder.has("settings")) {
      features.add(Feature.SETTINGS);
    }
    if (folder.has("write") && !folder.isModel()) {
      features.add(Feature.WRITES);
    }
    if (HostProcesses.isSupported() && (folder.has("stop") || !folder.isModel())) {
      features.add(Feature.CRASHES);
    }
    if (folder.has("move-leader")) {
      features.add(Feature.LEADERS);
    }
    if (folder.has("move-leader") && folder.has("leads") && names.size() > 1) {
      features.add(Feature.ELECTIONS);
    }
    if (HostProcesses.isSupported() && !folder.isModel()) {
      features.add(Feature.FREEZES);
    }
    return features;
  }

  @Override
  public Path scratch() throws IOException {
    return workspace.directory("scratch");
  }

  @Override
  public List<DirectHost> hosts() {
    return direct;
  }

  @Override
  public DirectHost host(String server) {
    return direct.get(names.indexOf(server));
  }

  @Override
  public Map<String, String> nodes() {
    var nodes = new LinkedHashMap<String, String>();
    names.forEach(name -> nodes.put(name, name));
    return nodes;
  }

  @Override
  public PracticeState.Server server(String name) throws IOException {
    // Its `check` could hang too.
    if (frozen().equals(Optional.of(name))) {
      return new PracticeState.Server(name, "", false, 1);
    }
    var result = script(name, "check");
    return new PracticeState.Server(name, result.succeeded() ? result.lastLine() : "", result.succeeded(), 1);
  }

  @Override
  public Map<Integer, ProcessHandle> processes(String server) {
    return folder.isModel() ? Map.of() : Listeners.in(cluster.host(server).home());
  }

  private Workspace.Result script(String host, String name) throws IOException {
    return shell(host, ShellQuote.word(workspace.script(name).toString()));
  }

  private Workspace.Result shell(String host, String text) throws IOException {
    if (!folder.isModel()) {
      return cluster.host(host).shell(text);
    }
    try {
      var result = host(host).console().probe(Command.of(text, folder.file().timeout()), OutputListener.NONE);
      return new Workspace.Result(
          result.succeeded() ? Optional.empty() : Optional.of("failed with exit status " + result.code()),
          result.stdout(), result.stderr());
    } catch (HostFailure e) {
      return new Workspace.Result(Optional.of("failed: " + e.getMessage()), "", "");
    } catch (InterruptedException e) {
      throw Workspace.interrupted();
    }
  }

  private PracticeState.Server await(String name, Duration limit) throws IOException {
    long deadline = System.nanoTime() + limit.toNanos();
    var server = server(name);
    while (!server.running() && !folder.isModel() && System.nanoTime() < deadline) {
      ScriptHost.pause();
      server = server(name);
    }
    return server;
  }

  @Override
  public PracticeState state() throws IOException {
    var servers = new ArrayList<PracticeState.Server>();
    var settings = new HashMap<String, String>();
    for (var name : names) {
      servers.add(folder.has("settings") ? withSettings(name, settings) : await(name, GRACE));
    }
    return new PracticeState(servers, settings, true, 0);
  }

  /** Checks the server and adds its settings. One that is shutting down, as after an abort, can exit between the two scripts. */
  private PracticeState.Server withSettings(String name, Map<String, String> settings) throws IOException {
    for (int attempt = 1;; attempt++) {
      var server = await(name, GRACE);
      var result = script(name, "settings");
      if (result.succeeded()) {
        result.out().lines().filter(line -> !line.isBlank()).map(line -> line.split("=", 2))
            .forEach(pair -> settings.put(pair[0].strip() + " on " + name, pair.length == 2 ? pair[1].strip() : "set"));
      }
      if (result.succeeded() || !server.running()) {
        return server;
      }
      if (folder.isModel() || attempt == SETTINGS_ATTEMPTS) {
        result.require("`settings` on " + name, "It must succeed whenever `check` does.");
      }
      ScriptHost.pause();
    }
  }

  @Override
  public OptionalInt maxDown() {
    return folder.file().rehearsal().maxDown();
  }

  @Override
  public Map<String, String> brokenInvariants() throws IOException {
    return broken(folder.file().rehearsal().invariants());
  }

  @Override
  public Map<String, String> brokenPostconditions() throws IOException {
    return broken(folder.file().rehearsal().postconditions());
  }

  private Map<String, String> broken(Map<String, String> conditions) throws IOException {
    var broken = new LinkedHashMap<String, String>();
    for (var condition : conditions.entrySet()) {
      for (var name : names) {
        var result = shell(name, "sh -c " + ShellQuote.word(condition.getValue()));
        if (!result.succeeded()) {
          var output = Workspace.tail(result.out() + result.err());
          broken.put(condition.getKey(), "\"" + condition.getKey() + "\" doesn't hold on " + name
              + (output.isEmpty() ? "" : ": " + output));
          break;
        }
      }
    }
    return broken;
  }

  @Override
  public Optional<String> lostWrites() {
    return cluster.writes().flatMap(WriteLedger.Report::failure).map(Diagnostic::title);
  }

  @Override
  public List<String> faults(String server) {
    return folder.faults().stream().map(PracticeFault::name).toList();
  }

  @Override
  public void inject(String fault, String server) throws IOException {
    cluster.host(server).require("faults/" + fault);
  }

  @Override
  public void heal(String fault, String server) throws IOException {
    cluster.host(server).require("faults/" + fault, "undo");
  }

  @Override
  public void crash(String server) throws IOException {
    if (!folder.isModel()) {
      HostProcesses.killDetached(cluster.host(server).home());
    }
    if (folder.has("stop")) {
      script(server, "stop");
    }
  }

  /** All are started before any is awaited, because a server may need a quorum. */
  @Override
  public void start(Collection<String> servers) throws IOException {
    var started = new ArrayList<String>();
    for (var name : servers) {
      if (!server(name).running()) {
        // An unhealthy process may still hold the ports.
        crash(name);
        script(name, "start");
        started.add(name);
      }
    }
    for (var name : started) {
      await(name, startup);
    }
  }

  @Override
  public boolean moveLeader() throws IOException {
    return moveLeader("");
  }

  /** @param variables assignments for the script, each followed by a space */
  private boolean moveLeader(String variables) throws IOException {
    for (var name : names) {
      if (shell(name, variables + ShellQuote.word(workspace.script("move-leader").toString())).succeeded()) {
        await(name, startup);
        return true;
      }
    }
    return false;
  }

  @Override
  public boolean leads(String server) throws IOException {
    return script(server, "leads").succeeded();
  }

  /** A {@code move-leader} that ignores the successor may still get there. */
  @Override
  public boolean elect(String server) throws IOException {
    if (leads(server)) {
      return false;
    }
    var successor = "SUCCESSOR=" + ShellQuote.word(server) + " SUCCESSOR_ADDRESS="
        + ShellQuote.word(cluster.host(server).variables().get("ADDRESS")) + " ";
    for (int move = 1; move < names.size() && moveLeader(successor); move++) {
      awaitHealthy();
      if (leads(server)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public boolean freeze(String server) throws IOException {
    var processes = FrozenProcesses.in(cluster.host(server).home());
    if (processes.isEmpty()) {
      return false;
    }
    hang = Optional.of(new Hang(server, processes));
    return true;
  }

  @Override
  public Optional<String> frozen() {
    return hang.map(Hang::server);
  }

  @Override
  public void thaw() throws IOException {
    if (hang.isPresent()) {
      hang.get().processes().thaw();
      hang = Optional.empty();
    }
  }

  @Override
  public void awaitHealthy() throws IOException {
    for (var name : names) {
      await(name, startup);
    }
  }

  @Override
  public boolean reset() throws IOException {
    if (initial.isPresent()) {
      // Only an unfinished job can have a process here, and searching for those is slow.
      direct.stream().filter(DirectHost::hasJobs).forEach(DirectHost::powerOff);
      initial.get().restore();
    }
    return initial.isPresent();
  }
}
