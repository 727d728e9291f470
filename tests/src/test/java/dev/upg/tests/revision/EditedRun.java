package dev.upg.tests.revision;

import dev.upg.inventory.InventoryReader;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.compile.Compiler;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.library.Library;
import dev.upg.language.source.SourceFile;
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
import dev.upg.run.history.History;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Journal;
import dev.upg.run.journal.Renumbering;
import dev.upg.run.revision.Revision;
import dev.upg.run.state.Instructions;
import dev.upg.run.state.Recording;
import dev.upg.tests.library.JoblessHost;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A run of several processes, each with sources of its own. Its hosts only note their commands: {@code n1 stop}. */
final class EditedRun {
  private static final Library LIBRARY = Library.standard();

  final List<String> ran = new ArrayList<>();
  final List<String> told = new ArrayList<>();
  /** The commands that upg has reported as the edited form of a completed one. */
  final Set<String> countedAsDone = new HashSet<>();
  /** Whether the last process has stopped to have an edit decided. */
  boolean needsChoice;
  /** Commands that fail. */
  final Set<String> failing = new HashSet<>();
  /** The command right after whose beginning the process is killed. */
  String deadly = "";
  /** As {@code --edited} says. */
  Entry.Edited.Choice edited = Entry.Edited.Choice.DEFAULT;

  private final List<Entry> entries = new ArrayList<>();
  private final Path hosts;
  private final List<CheckedProgram> programs = new ArrayList<>();
  private boolean isDead;

  EditedRun(Path folder) {
    try {
      hosts = Files.writeString(folder.resolve("hosts.ini"), "[kv]\nn1\nn2\n");
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  private static final class Killed extends Error { private static final long serialVersionUID = 1; }

  /** Begins, or goes on. What stands before the statements is the same for all. */
  Outcome run(String statements) {
    return run("", statements);
  }

  Outcome run(String module, String statements) {
    var program = compile(Map.of("lib.upg", "module lib\n\n" + module), statements);
    if (!programs.isEmpty()) {
      revise(program);
    }
    programs.add(program);
    ran.clear();
    told.clear();
    needsChoice = false;
    isDead = false;
    var diagnostics = new Diagnostics();
    var bound = Binder.bind(program, InventoryReader.read(hosts, diagnostics), Map.of(), List.of(), diagnostics)
        .orElseThrow(() -> new AssertionError(diagnostics.sorted()));
    var run = new Run(new Program(bound, Natives.all()), Cluster.of(new Noting()), Clock.leaping(), event -> {
      if (event instanceof RunEvent.Drifted drifted) {
        told.add(drifted.text());
      } else if (event instanceof RunEvent.Edited edit) {
        told.add(edit.text());
        edit.nodes().forEach(node -> countedAsDone.add(node + " " + edit.now()));
      } else if (event instanceof RunEvent.Failed failed) {
        needsChoice = failed.diagnostic().code() == Code.DIVERGED;
      }
    }, new Operator("", question -> true, false, question -> {
      throw new Confirmation.CannotAsk("no terminal");
    }, Optional.empty()),
        new Recording(new Memory(), before(entries), "test",
            new Instructions(false, false, edited, false, Map.of(), Instructions.Extent.ALL),
            List.of(), "", ""));
    try {
      return run.execute();
    } catch (Killed killed) {
      return Outcome.STOPPED;
    }
  }

  private static History before(List<Entry> entries) {
    return entries.isEmpty() ? History.none() : History.of(entries);
  }

  private void revise(CheckedProgram now) {
    int number = programs.size();
    var found = new Revision(programs.getLast(), now, Set.of(), number).renumbering(entries,
        earlier -> Optional.of(new Revision(programs.get(earlier - 1), now, Set.of(), number)));
    var revised = new Entry.Revised(Instant.EPOCH, Map.of(), Optional.empty(), found.written(),
        List.copyOf(found.again()), List.copyOf(found.unsure()), List.of(), Optional.empty());
    var current = Renumbering.revised(entries, revised);
    entries.clear();
    entries.addAll(current);
  }

  private static CheckedProgram compile(Map<String, String> modules, String statements) {
    var text = "playbook \"Edited\"\n\nuse \"lib.upg\" as lib\n\ninventory { group kv { nodes 1.. } }\n\n" + statements;
    var compilation = new Compiler(LIBRARY, modules).compile(new SourceFile("edited.upg", text), Path.of("edited.upg"));
    return compilation.program().orElseThrow(() -> new AssertionError(compilation.diagnostics() + "\n" + text));
  }

  private final class Memory implements Journal {
    @Override
    public void write(Entry entry) {
      keep(entry);
    }

    @Override
    public synchronized void keep(Entry entry) {
      if (isDead) {
        throw new Killed();
      }
      entries.addAll(entry.parts());
      if (entry instanceof Entry.Intent intent && deadly.equals(intent.node().orElse("") + " " + intent.what())) {
        isDead = true;
        throw new Killed();
      }
    }

    @Override
    public List<Entry> entries() {
      return List.copyOf(entries);
    }
  }

  private final class Noting implements Connector {
    @Override
    public Host host(HostAddress address) {
      return new JoblessHost((command, output) -> {
        var line = address.host() + " " + command.text();
        ran.add(line);
        return new CommandResult(failing.contains(line) ? 1 : 0, "", "", false, Duration.ZERO);
      });
    }

    @Override
    public void close() {
      // There is nothing to close.
    }
  }
}
