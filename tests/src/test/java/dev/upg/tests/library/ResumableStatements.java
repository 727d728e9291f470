package dev.upg.tests.library;

import dev.upg.cases.ListJournal;
import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.run.eval.Program;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.Cluster;
import dev.upg.run.execute.Operator;
import dev.upg.run.execute.Run;
import dev.upg.run.state.Recording;
import dev.upg.transport.ssh.MachineConnector;
import dev.upg.transport.ssh.SshOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/** A run on this machine that each further call resumes. Programs in {@code home} come first on the PATH, and waits take no time. */
final class ResumableStatements {
  private final Path home;
  private final Program program;
  private final ListJournal journal = new ListJournal();
  private final List<String> output = new CopyOnWriteArrayList<>();

  ResumableStatements(Path home, String module, String statements) throws IOException {
    var inventory = Files.writeString(home.resolve("hosts.ini"),
        "[host]\nhost-1 ansible_connection=local home='" + home + "'\n");
    var compiled = new LibraryCase(inventory, """
        playbook "Resumable"
        use %s
        inventory { group host { nodes 1..; home: path } }
        let node = host[0]
        %%s
        """.formatted(module)).program(statements, statements);
    this.home = home;
    this.program = new Program(LibraryCase.bind(compiled, inventory, Map.of()), Natives.all());
  }

  /** Returns the questions and failures; empty if it succeeds without any. The prelude runs before each command. */
  String run(String prelude) {
    var shown = new CopyOnWriteArrayList<String>();
    var operator = new Operator("", question -> false, false, question -> {
      shown.add(question);
      return false;
    }, Optional.empty());
    try (var connector = new PreludeConnector(new MachineConnector(SshOptions.ofUser()),
        "PATH='" + home + "':$PATH\n" + prelude + "\n", "")) {
      new Run(program, Cluster.of(connector), Clock.leaping(), event -> {
        if (event instanceof RunEvent.Failed failed) {
          shown.add(failed.diagnostic().title());
          failed.diagnostic().notes().stream().limit(1).forEach(note -> shown.add(note.text()));
        } else if (event instanceof RunEvent.CommandOutput printed) {
          output.add(printed.line());
        }
      }, operator, new Recording(journal, journal.history(), UUID.randomUUID().toString(), false)).execute();
    }
    return String.join("\n", shown);
  }

  /** The commands' output, as {@code run.log} gets it. */
  List<String> output() {
    return List.copyOf(output);
  }
}
