package dev.upg.tests.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.inventory.InventoryReader;
import dev.upg.language.compile.Compiler;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.library.Library;
import dev.upg.language.source.SourceFile;
import dev.upg.run.bind.Binder;
import dev.upg.run.bind.Bound;
import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.run.eval.Program;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.execute.Cluster;
import dev.upg.run.execute.Operator;
import dev.upg.run.execute.Run;
import dev.upg.run.history.History;
import dev.upg.run.history.NodeState;
import dev.upg.run.history.RunState;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Journal;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.state.Instructions;
import dev.upg.run.state.Recording;
import dev.upg.transport.host.Connector;
import dev.upg.transport.ssh.MachineConnector;
import dev.upg.transport.ssh.SshOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A run inside of this process, over nodes that are folders of this machine, and its journal. */
final class FolderRun {
  private final Path folder;
  private final Path journal;
  private final Bound bound;

  /** @param nodes have their folders below {@code folder} */
  FolderRun(Path folder, Path playbook, List<String> nodes) throws IOException {
    this.folder = folder;
    this.journal = folder.resolve("journal");
    var inventory = new StringBuilder("[web]\n");
    nodes.forEach(name -> inventory.append(name).append(" ansible_connection=local home=").append(folder.resolve(name))
        .append('\n'));
    Files.writeString(folder.resolve("hosts.ini"), inventory);
    var diagnostics = new Diagnostics();
    var compilation = new Compiler(Library.standard()).compile(new SourceFile("cut.upg", Files.readString(playbook)),
        playbook);
    var program = compilation.program().orElseThrow(() -> new AssertionError(compilation.diagnostics()));
    bound = Binder.bind(program, InventoryReader.read(folder.resolve("hosts.ini"), diagnostics), Map.of(), List.of(),
        diagnostics).orElseThrow(() -> new AssertionError(diagnostics.sorted()));
  }

  static MachineConnector machines() {
    return new MachineConnector(SshOptions.ofUser());
  }

  Path journal() {
    return journal;
  }

  JournalFile begin() throws IOException {
    Files.write(journal, new byte[0]);
    return JournalFile.create(journal, new Entry.Opened(Instant.EPOCH, JournalFile.FORMAT, "test", Map.of(), Map.of(),
        Optional.empty()));
  }

  Outcome run(Journal written, Connector machines, History history, int process, boolean aborting) {
    return prepared(written, machines, history, process, aborting).execute();
  }

  Run prepared(Journal written, Connector machines, History history, int process, boolean aborting) {
    return prepared(machines, new Recording(written, history, jobs() + process, aborting));
  }

  private Run prepared(Connector machines, Recording recording) {
    return new Run(new Program(bound, Natives.all()), Cluster.of(machines), Clock.leaping(), event -> {},
        Operator.answering(question -> true), recording);
  }

  private String jobs() {
    return "crashtest" + Integer.toHexString(folder.hashCode()) + "-";
  }

  /** What {@code upg resume} does, or {@code upg resume --rerun}. */
  Outcome goOn(int process, boolean rerun) throws IOException {
    var contents = JournalFile.read(journal);
    try (var appended = JournalFile.append(journal, contents); var machines = machines()) {
      var recording = new Recording(appended, History.of(contents.entries(), rerun), jobs() + process,
          Instructions.of(false, rerun), List.of(),
          "",
          "");
      return prepared(machines, recording).execute();
    }
  }

  /** @return what came of it, if it didn't get as far as that entry */
  Optional<Outcome> runAndDie(int at, boolean written) throws IOException {
    var dying = new Dying(at - 1, written);
    try (var begun = begin(); var machines = machines()) {
      return Optional.of(run(dying.journal(begun), dying.connector(machines), History.none(), 1, false));
    } catch (Dying.Death death) {
      assertTrue(dying.isDead());
      return Optional.empty();
    }
  }

  /** What the journal says of them. */
  Map<String, Entry.Node.State> nodes() throws IOException {
    return new RunState(JournalFile.read(journal).entries()).nodes(false).stream()
        .filter(node -> node.lastTurn().isPresent())
        .collect(Collectors.toMap(NodeState::name, node -> node.lastTurn().orElseThrow()));
  }

  void assertNoJobs() throws IOException {
    var all = Path.of(System.getProperty("user.home"), ".upg", "jobs");
    if (Files.isDirectory(all)) {
      try (var left = Files.list(all)) {
        assertEquals(List.of(), left.filter(job -> job.getFileName().toString().startsWith(jobs())).toList());
      }
    }
  }
}
