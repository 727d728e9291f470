package dev.upg.tests.endtoend;

import dev.upg.cases.ListJournal;
import dev.upg.cli.ScreenRule;
import dev.upg.cli.Session;
import dev.upg.clusters.pegasus.PegasusLayout;
import dev.upg.clusters.pegasus.PegasusPractice;
import dev.upg.clusters.pegasus.model.PegasusSnapshot;
import dev.upg.inventory.InventoryReader;
import dev.upg.language.compile.Compiler;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.library.Library;
import dev.upg.language.source.SourceFile;
import dev.upg.practice.ClusterControl;
import dev.upg.practice.FastConnector;
import dev.upg.practice.Measurement;
import dev.upg.practice.PracticeCluster;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeShape;
import dev.upg.run.bind.Binder;
import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.run.eval.Program;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.execute.Cluster;
import dev.upg.run.execute.Confirmation;
import dev.upg.run.execute.Operator;
import dev.upg.run.execute.Run;
import dev.upg.run.state.Recording;
import dev.upg.tests.check.Programs;
import dev.upg.transport.ssh.MachineConnector;
import dev.upg.transport.ssh.SshOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A practice Pegasus cluster and runs of a playbook on it, the high-availability one if no other is named, as `upg run --practice` does them. */
final class Upgrade implements AutoCloseable {
  static final Path HIGH_AVAILABILITY = playbook("high-availability.upg");
  static final Path UPGRADE = playbook("upgrade.upg");

  private final Clock clock = Clock.leaping();
  private final Path playbook;
  private final PegasusPractice cluster;
  private final PegasusSnapshot before;
  private ClusterControl control;

  Upgrade(String... faults) throws IOException {
    this(HIGH_AVAILABILITY, PracticeShape.USUAL, faults);
  }

  Upgrade(Path playbook, PracticeShape shape, String... faults) throws IOException {
    this.playbook = playbook;
    cluster = new PegasusPractice(PegasusLayout.of(shape),
        new PracticeOptions(clock, List.of(faults), PracticeShape.USUAL));
    before = cluster.snapshot();
  }

  /** A cluster whose playbook is {@code upgrade.upg}. */
  static Upgrade ofJob(String... faults) throws IOException {
    return new Upgrade(UPGRADE, PracticeShape.USUAL, faults);
  }

  static Path playbook(String name) {
    return Path.of(System.getProperty("upg.root"), "playbooks/pegasus", name);
  }

  /**
   * What came of a run.
   *
   * @param waited how long the last work on each node waited: the cluster's time without that of this machine, which may be slow
   */
  record Result(Outcome outcome, List<RunEvent> events, Map<String, Duration> waited) {
    /** The failures come first: a log that is cut still has them. */
    @Override
    public String toString() {
      var failures = events.stream().filter(RunEvent.Failed.class::isInstance).toList();
      return outcome + "\n" + failures + "\n" + events;
    }

    /** The failure that ended the run. */
    Diagnostic failure() {
      return events.stream().filter(RunEvent.Failed.class::isInstance).map(RunEvent.Failed.class::cast)
          .map(RunEvent.Failed::diagnostic).reduce((first, last) -> last)
          .orElseThrow(() -> new AssertionError("nothing failed: " + this));
    }

    /** The failure's message, with all its lines. */
    String message() {
      return (failure().title() + "\n" + note("more")).strip();
    }

    /** The failure's note of that name, `done` say; empty when it has none. */
    String note(String name) {
      return failure().notes().stream().filter(note -> note.name().equals(name)).map(Note::text).findFirst()
          .orElse("");
    }

    /** The nodes in the order in which work on them began; of several times, the last. */
    List<String> nodes() {
      var order = new LinkedHashSet<String>();
      events.stream().filter(RunEvent.NodeStarted.class::isInstance).map(event -> ((RunEvent.NodeStarted) event).node())
          .forEach(order::addLast);
      return List.copyOf(order);
    }

    /** The scopes that were left, in order. */
    List<String> putBack() {
      return events.stream().filter(RunEvent.ScopeLeft.class::isInstance).map(RunEvent.ScopeLeft.class::cast)
          .filter(RunEvent.ScopeLeft::succeeded).map(RunEvent.ScopeLeft::scope).toList();
    }

    /** What the playbook said. */
    List<String> said() {
      return events.stream().filter(RunEvent.Said.class::isInstance).map(event -> ((RunEvent.Said) event).text())
          .toList();
    }

    /** The texts of the commands that changed something. */
    List<String> changes() {
      return events.stream().filter(RunEvent.CommandStarted.class::isInstance).map(RunEvent.CommandStarted.class::cast)
          .filter(RunEvent.CommandStarted::changes).map(command -> command.node() + " $ " + command.text())
          .toList();
    }
  }

  Result run(Map<String, Object> settings, String... limit) throws IOException {
    return run(settings, event -> false, limit);
  }

  /** @param stopAt the event at which a person asks to stop */
  Result run(Map<String, Object> settings, Predicate<RunEvent> stopAt, String... limit) throws IOException {
    return run(cluster, clock, playbook, settings, stopAt, limit);
  }

  /** A playbook of these statements, which have {@code cluster} and the groups {@code meta} and {@code replica}. */
  Path leave(String statements) throws IOException {
    return Files.writeString(home("meta-1").resolve("statements.upg"), """
        playbook "Statements"
        use pegasus
        use pegasus_server as server
        use pegasus_upgrade as upgrade
        param tools: path
        inventory {
          group meta    { nodes 1..; home: path; port: int = 34601; address: string? }
          group replica { nodes 1..; home: path; port: int = 34801; address: string? }
        }
        let cluster = pegasus.cluster(metas: meta, replicas: replica, tools: tools)
        """ + statements + "\n");
  }

  /** The folder of a node's server. */
  Path home(String node) {
    return cluster.homes().get(node).resolve("pegasus");
  }

  /** Another playbook on this cluster. */
  Result run(Path playbook, Map<String, Object> settings) throws IOException {
    return run(cluster, clock, playbook, settings, event -> false);
  }

  /** Runs a playbook on any practice cluster whose clock is this one. */
  static Result run(PracticeCluster cluster, Clock clock, Path playbook, Map<String, Object> settings,
      Predicate<RunEvent> stopAt, String... limit) throws IOException {
    return run(cluster, clock, playbook, settings, stopAt, question -> false, limit);
  }

  /** @param confirmation what a person answers */
  static Result run(PracticeCluster cluster, Clock clock, Path playbook, Map<String, Object> settings,
      Predicate<RunEvent> stopAt, Confirmation confirmation, String... limit) throws IOException {
    return run(cluster, clock, playbook, settings, stopAt, confirmation, Recording.none(), limit);
  }

  /** @param recording what earlier processes left, and where this one writes */
  Result run(Path other, Recording recording, Predicate<RunEvent> seen) throws IOException {
    return run(cluster, clock, other, Map.of(), seen, question -> false, recording);
  }

  static Result run(PracticeCluster cluster, Clock clock, Path playbook, Map<String, Object> settings,
      Predicate<RunEvent> stopAt, Confirmation confirmation, Recording recording, String... limit)
      throws IOException {
    return run(cluster, clock, playbook, settings, stopAt, Operator.answering(confirmation), recording, limit);
  }

  static Result run(PracticeCluster cluster, Clock clock, Path playbook, Map<String, Object> settings,
      Predicate<RunEvent> stopAt, Operator operator, Recording recording, String... limit) throws IOException {
    var diagnostics = new Diagnostics();
    var source = new SourceFile(playbook.getFileName().toString(), Files.readString(playbook));
    var program = new Compiler(Library.standard()).compile(source, playbook).program().orElseThrow();
    var parameters = new LinkedHashMap<String, Object>(cluster.parameters());
    parameters.keySet().retainAll(program.declaredParameters().keySet());
    parameters.putAll(settings);
    var bound = Binder.bind(program, InventoryReader.read(cluster.inventory(), diagnostics), parameters,
        List.of(limit), diagnostics).orElseThrow(() -> new AssertionError(diagnostics.sorted().toString()));
    var events = new CopyOnWriteArrayList<RunEvent>();
    var waited = new ConcurrentHashMap<String, Duration>();
    var begun = new ConcurrentHashMap<String, Long>();
    var ssh = new MachineConnector(SshOptions.ofUser().withConfigFiles(List.of(cluster.sshConfig())));
    try (var connector = new FastConnector(StandInSystemd.around(StandInMachine.around(ssh, cluster), cluster),
        FastConnector.USUAL)) {
      var journal = AuditedJournal.of(recording);
      var running = new AtomicReference<Run>();
      var run = new Run(new Program(bound, Natives.all()),
          new Cluster(connector, Optional::empty, Optional.of(cluster.description()), Optional.empty()), clock,
          event -> {
            events.add(event);
            if (event instanceof RunEvent.NodeStarted start) {
              begun.put(start.node(), System.nanoTime());
            } else if (event instanceof RunEvent.NodeEnded end) {
              waited.put(end.node(), end.took().minusNanos(System.nanoTime() - begun.get(end.node())));
            }
            if (stopAt.test(event)) {
              running.get().stop("a person");
            }
          }, operator, journal.in(recording));
      running.set(run);
      var outcome = run.execute();
      LastCheckRule.assertOn(playbook, journal.copy());
      ScreenRule.assertOn(events, playbook);
      return new Result(outcome, List.copyOf(events), Map.copyOf(waited));
    }
  }

  /** This cluster's playbook as one process of a run that is recorded. */
  Result run(Recording recording, Predicate<RunEvent> seen, String... limit) throws IOException {
    return run(cluster, clock, playbook, Map.of(), seen, question -> false, recording, limit);
  }

  /** The command line on this cluster's clock, with its runs in {@code folder}. */
  Session session(Path folder) {
    return AuditedJournal.session(folder).on(clock);
  }

  /** The arguments of `upg run` for a playbook on this cluster. Each parameter that the options don't set gets the cluster's value. */
  String[] command(Path other, String... options) {
    var words = new ArrayList<>(List.of("run", other.toString(), "-i", cluster.inventory().toString(), "--ssh-config",
        cluster.sshConfig().toString()));
    Programs.compile(other).program().orElseThrow().declaredParameters().keySet().stream()
        .filter(name -> cluster.parameters().containsKey(name)
            && Stream.of(options).noneMatch(option -> option.startsWith(name + "=")))
        .forEach(name -> words.addAll(List.of("--set", name + "=" + cluster.parameters().get(name))));
    words.addAll(List.of(options));
    return words.toArray(String[]::new);
  }

  /** Stand-ins for systemd's programs, which later runs use. */
  StandInSystemd systemd() throws IOException {
    return new StandInSystemd(cluster);
  }

  StandInMachine machine(String node) throws IOException, InterruptedException {
    return new StandInMachine(cluster, node);
  }

  /** Starts a recorded run, or resumes the one in the journal. */
  Result run(Map<String, Object> settings, ListJournal journal, String... limit) throws IOException {
    return run(settings, journal, event -> false, limit);
  }

  Result run(Map<String, Object> settings, ListJournal journal, Predicate<RunEvent> seen, String... limit)
      throws IOException {
    return run(cluster, clock, playbook, settings, seen, question -> false,
        new Recording(journal, journal.history(), "process-" + journal.entries().size(), false), limit);
  }

  String parameter(String name) {
    return cluster.parameters().get(name);
  }

  /** Starts a server as its operator would; for use while a run reports an event. */
  void start(String server) {
    try {
      control().start(List.of(server));
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Kills a server; for use while a run reports an event. */
  void crash(String server) {
    try {
      control().crash(server);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Like {@link #crash}, but calls to the server time out. */
  void losePower(String server) {
    cluster.losePower(server);
    crash(server);
  }

  /** The node no longer responds over SSH, and its server dies. Returns what lets SSH respond again. */
  Runnable loseNode(String node) {
    var powerOn = cluster.sshHosts().hang(node);
    losePower(node);
    return powerOn;
  }

  ClusterControl control() throws IOException {
    if (control == null) {
      control = cluster.control();
    }
    return control;
  }

  /** The cluster before the first run. */
  PegasusSnapshot before() {
    return before;
  }

  PegasusSnapshot now() {
    return cluster.snapshot();
  }

  /** Advances the cluster's time. */
  void idle(Duration time) throws InterruptedException {
    clock.sleep(time);
  }

  /** Its time passes only while somebody waits for it. */
  void awaitHealthy() throws InterruptedException {
    for (int second = 0; second < 3600 && !now().healthy(); second++) {
      clock.sleep(Duration.ofSeconds(1));
    }
  }

  /** Heals a slow server, and returns how many secondaries it has a second later; for use while a run reports an event. */
  int finishLearning(String server) {
    try {
      control().heal(ClusterControl.SLOW, server);
      clock.sleepAtWork(Duration.ofSeconds(1));
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
    var state = now().node(server);
    return state.replicas() - state.primaries();
  }

  /** What the cluster says at the end. */
  List<String> remarks() {
    return cluster.remarks();
  }

  /** For a test that causes harm on purpose. Any other harm fails {@link #close}. */
  List<String> takeHarms() {
    return cluster.takeHarms();
  }

  /** Leaves only the names in the inventory, which the SSH configuration resolves, and gives each host a second address. */
  void useHostNamesWithTwoAddresses() throws IOException {
    Files.writeString(cluster.inventory(),
        Files.readString(cluster.inventory()).replace("ansible_host=127.0.0.1 ", ""));
    systemd().program("ip", """
        echo '1: lo    inet 127.0.0.1/8 scope host lo'
        echo '2: docker0    inet 172.17.0.1/16 scope global docker0'""");
    for (var node : cluster.homes().keySet()) {
      Files.writeString(home(node).resolve("bin/config.ini"), "\n[network]\nprimary_interface = lo\n",
          StandardOpenOption.APPEND);
    }
  }

  /** The measurement of that name, up to now. */
  Measurement measured(String name) {
    return cluster.measurements().stream().filter(measurement -> measurement.name().equals(name)).findFirst()
        .orElseThrow(() -> new AssertionError("nothing measures " + name));
  }

  @Override
  public void close() {
    cluster.close();
  }
}
