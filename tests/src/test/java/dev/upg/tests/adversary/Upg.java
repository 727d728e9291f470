package dev.upg.tests.adversary;

import dev.upg.inventory.Inventory;
import dev.upg.inventory.InventoryReader;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.library.Library;
import dev.upg.language.source.SourceFile;
import dev.upg.run.bind.Binder;
import dev.upg.run.bind.Bound;
import dev.upg.run.builtin.Natives;
import dev.upg.run.eval.NativeFunction;
import dev.upg.run.history.WayBack;
import dev.upg.run.session.Continuation;
import dev.upg.run.session.LaterRuns;
import dev.upg.run.session.RolledBack;
import dev.upg.run.session.RunRequest;
import dev.upg.run.session.RunResult;
import dev.upg.run.session.RunSession;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Runs a database's playbooks with one library, through the session that the real commands use. It compiles each once. */
final class Upg {
  private static final Map<String, NativeFunction> NATIVES = Natives.all();
  private static final Path UPGRADE = Path.of("upgrade.upg");
  private static final Path ROLLBACK = Path.of("rollback.upg");
  private static final Path RESTART = Path.of("restart.upg");
  private static final Path INVENTORY = Path.of("hosts.ini");

  private final Library library;
  private final Database database;
  private final Path directory;
  private final Optional<Inventory> inventory;
  private final Map<Path, CheckedProgram> programs = new HashMap<>();

  Upg(Library library, Database database, Path directory) throws IOException {
    this.library = library;
    this.database = database;
    this.directory = directory;
    var hosts = Files.writeString(directory.resolve(INVENTORY), "[servers]\n" + String.join("\n", Cluster.NAMES));
    inventory = InventoryReader.read(hosts, new Diagnostics());
  }

  Database database() {
    return database;
  }

  /** Starts the upgrade, or resumes it. */
  RunResult upgrade(Adversary adversary, MemoryRuns store) throws IOException {
    return execute(adversary, store, UPGRADE, boundUpgrade(), resumed(store, 0), Optional.empty());
  }

  RunResult restart(Adversary adversary, MemoryRuns store) {
    return execute(adversary, store, RESTART, bind(RESTART, Map.of(), List.of()), Optional.empty(), Optional.empty());
  }

  /** Starts the upgrade's rollback, or resumes it. */
  RunResult rollBack(Adversary adversary, MemoryRuns store) throws IOException {
    var upgrade = Continuation.of(store.get(0), true, false, false);
    var own = resumed(store, 1);
    var nodes = List.copyOf(upgrade.record().wayBack().orElseThrow().nodes().keySet());
    var later = LaterRuns.of(upgrade.record(), store, own.map(Continuation::folder));
    var bound = bind(ROLLBACK, installing(Cluster.OLD), nodes)
        .undoing(Bound.Undone.of(nodes, nodes, later.mayBeDown()));
    var undone = new RolledBack(upgrade, boundUpgrade(), directory.resolve(UPGRADE));
    return execute(adversary, store, ROLLBACK, bound, own, Optional.of(undone));
  }

  private static Optional<Continuation> resumed(MemoryRuns store, int index) throws IOException {
    return index < store.runs().size()
        ? Optional.of(Continuation.of(store.get(index), false, false, false))
        : Optional.empty();
  }

  private RunResult execute(Adversary adversary, MemoryRuns store, Path playbook, Bound bound,
      Optional<Continuation> continuation, Optional<RolledBack> undone) {
    var facts = undone.isPresent()
        ? Map.of("title", "Rollback")
        : Map.of("title", "Upgrade", WayBack.PLAYBOOK, ROLLBACK.toString());
    var request = new RunRequest(bound, directory, playbook, List.of(INVENTORY), facts, Optional.empty(),
        Optional.empty(), List.of(), continuation, Optional.empty(), store, undone);
    return new RunSession(request, NATIVES, () -> new Hosts(adversary, store.isAlive()), file -> file, adversary.clock,
        new Terminal(adversary)).execute();
  }

  private Bound boundUpgrade() {
    return bind(UPGRADE, installing(Cluster.NEW), List.of());
  }

  private static Map<String, Object> installing(String version) {
    return Map.of("version", version, "install_command", "kvctl install");
  }

  private Bound bind(Path playbook, Map<String, Object> parameters, List<String> limit) {
    var diagnostics = new Diagnostics();
    return Binder.bind(programs.computeIfAbsent(playbook, this::compile), inventory, parameters, limit, diagnostics)
        .orElseThrow(() -> new AssertionError(diagnostics.sorted()));
  }

  private CheckedProgram compile(Path playbook) {
    var text = database.playbook(Map.of(UPGRADE, "Upgrade", ROLLBACK, "Rollback").getOrDefault(playbook, "Restart"));
    return new Modules(library, database).compile(new SourceFile(playbook.toString(), text));
  }

  private record Hosts(Adversary adversary, BooleanSupplier isAlive) implements Connector {
    @Override
    public Host host(HostAddress address) {
      return new MemberHost(adversary, adversary.cluster.member(address.host()), isAlive);
    }

    @Override
    public void close() {}
  }
}
