package dev.upg.tests.benchmark;

import dev.upg.inventory.InventoryReader;
import dev.upg.language.compile.Compiler;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.library.Library;
import dev.upg.language.source.SourceFile;
import dev.upg.run.bind.Binder;
import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.run.eval.Program;
import dev.upg.run.execute.Cluster;
import dev.upg.run.execute.Operator;
import dev.upg.run.execute.Run;
import dev.upg.run.history.History;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Journal;
import dev.upg.run.journal.RunFolder;
import dev.upg.run.state.Recording;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SudoLogin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Leaves a run that has failed after many changes. The real engine writes its journal, on hosts that answer at once. */
final class LongRun {
  private static final String PLAYBOOK = """
      playbook "Long"
      inventory { group store { nodes 1.. } }
      let tables = TABLES
      scope quiet(node: node) {
        enter { remote node timeout 1m "true quiet" }
        leave { remote node timeout 1m "true loud" }
      }
      action compact(node: node, table: int) {
        let owner = (probe node timeout 1m "echo ok").stdout.trim()
        remote node timeout 1m "true compact ${table} ${owner}"
      }
      require (probe store[0] timeout 1m accept [0, 1] "false").code == 0
      foreach node in store {
        with quiet(node) {
          foreach table in tables {
            compact(node, table)
            CHECK
          }
        }
        if node == store[store.size() - 1] { remote node timeout 1m "exit 1" }
      }
      """;
  private static final String CHECK = "wait until (probe node timeout 1m \"echo ok\").lines == [\"ok\"] timeout 1m";

  private LongRun() {}

  /** Each {@code upg resume} in the folder then replays it all, and fails at the same last command. */
  static void leave(List<String> upg, Path folder, int nodes, int changes, boolean isChecked)
      throws IOException, InterruptedException {
    var text = PLAYBOOK.replace("TABLES", IntStream.range(0, changes / nodes - 2).boxed().toList().toString())
        .replace("CHECK", isChecked ? CHECK : "");
    var playbook = Files.writeString(folder.resolve("long.upg"), text);
    var hosts = Files.writeString(folder.resolve("nodes.ini"), IntStream.range(0, nodes)
        .mapToObj(i -> "node-" + i + " ansible_connection=local\n").collect(Collectors.joining("", "[store]\n", "")));
    // This process fails at the first check, and leaves the start of a journal.
    Watched.run(folder, Stream.concat(upg.stream(), Stream.of("run", "long.upg", "-i", "nodes.ini")).toList(), 3);
    var diagnostics = new Diagnostics();
    var program = new Compiler(Library.standard()).compile(new SourceFile("long.upg", text), playbook).program();
    var bound = Binder
        .bind(program.orElseThrow(), InventoryReader.read(hosts, diagnostics), Map.of(), List.of(), diagnostics);
    var stored = RunFolder.all(folder).getFirst();
    var contents = stored.contents();
    try (var journal = stored.resume(contents)) {
      journal.write(new Entry.Began(Instant.now(), "resume", "benchmark", "here", 1));
      var run = new Run(new Program(bound.orElseThrow(), Natives.all()), Cluster.of(new Answering()), Clock.system(),
          event -> {}, Operator.answering(question -> true),
          new Recording(unsynced(journal), History.of(contents.entries()), stored.name() + "-2", false));
      journal.keep(run.ended(run.execute()));
    }
  }

  private static Journal unsynced(Journal file) {
    return new Journal() {
      @Override
      public void write(Entry entry) throws IOException {
        file.write(entry);
      }

      @Override
      public void keep(Entry entry) throws IOException {
        file.write(entry);
      }

      @Override
      public List<Entry> entries() throws IOException {
        return file.entries();
      }
    };
  }

  private static final class Answering implements Connector, Host {
    @Override
    public Host host(HostAddress address) {
      return this;
    }

    @Override
    public CommandResult execute(Command command, OutputListener output) {
      output.begun();
      return new CommandResult(command.text().equals("exit 1") ? 1 : 0, "ok\n", "", false, Duration.ZERO);
    }

    @Override
    public JobAnswer attach(String job, Duration timeout, SudoLogin sudo, OutputListener output) {
      throw new IllegalStateException("no command was interrupted");
    }

    @Override
    public boolean forget(List<String> jobs) {
      return true;
    }

    @Override
    public void close() {}
  }
}
