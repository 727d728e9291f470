package dev.upg.tests.library;

import dev.upg.inventory.InventoryReader;
import dev.upg.language.compile.Compiler;
import dev.upg.language.diagnostic.Diagnostic;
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
import dev.upg.run.execute.Operator;
import dev.upg.run.execute.Run;
import dev.upg.run.state.Recording;
import dev.upg.transport.ssh.MachineConnector;
import dev.upg.transport.ssh.SshOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Statements run on this machine without SSH, as the node {@code here}; {@code archive} and {@code into} are their parameters. */
public final class LocalRun {
  private static final String PLAYBOOK = """
      playbook "Package"

      use package
      use pegasus_server as server

      param archive: path
      param into: path

      inventory { group web { nodes 1..1 } }

      let here = web[0]
      %s
      """;

  private static final Library LIBRARY = Library.standard();

  private final Path folder;
  private final String prelude;

  public LocalRun(Path folder) throws IOException {
    this(folder, "");
  }

  /** @param prelude shell code that runs before each command that begins with a comment, in the same shell */
  public LocalRun(Path folder, String prelude) throws IOException {
    this.folder = folder;
    this.prelude = prelude;
    Files.writeString(folder.resolve("hosts.ini"), "[web]\nhere ansible_connection=local\n");
  }

  public record Result(Outcome outcome, List<String> said, List<Diagnostic> failures, List<String> changes,
      List<RunEvent.Uploaded> uploads) {
    boolean succeeded() {
      return outcome == Outcome.SUCCEEDED;
    }
  }

  public Result run(Path archive, Path into, String statements) {
    var diagnostics = new Diagnostics();
    var compilation = new Compiler(LIBRARY)
        .compile(new SourceFile("package.upg", PLAYBOOK.formatted(statements)), folder.resolve("package.upg"));
    var program = compilation.program().orElseThrow(() -> new AssertionError(compilation.diagnostics().toString()));
    var inventory = InventoryReader.read(folder.resolve("hosts.ini"), diagnostics);
    var bound = Binder
        .bind(program, inventory, Map.of("archive", archive.toString(), "into", into.toString()), List.of(),
            diagnostics)
        .orElseThrow(() -> new AssertionError(diagnostics.sorted().toString()));
    var said = new ArrayList<String>();
    var failures = new ArrayList<Diagnostic>();
    var changes = new ArrayList<String>();
    var uploads = new ArrayList<RunEvent.Uploaded>();
    try (var connector = new PreludeConnector(new MachineConnector(SshOptions.ofUser()), prelude)) {
      var outcome = new Run(new Program(bound, Natives.all()), Cluster.of(connector), Clock.system(), event -> {
        switch (event) {
          case RunEvent.Said(var at, var node, var text, _) -> said.add(text);
          case RunEvent.Failed(var at, var node, var diagnostic, var facts, var waiting) -> failures.add(diagnostic);
          case RunEvent.CommandStarted(var at, var id, var node, var changing, var text, var input, var detail) when changing ->
            changes.add(text);
          case RunEvent.Uploaded upload -> uploads.add(upload);
          default -> {
            // Not looked at.
          }
        }
      }, Operator.answering(question -> false), Recording.none()).execute();
      return new Result(outcome, List.copyOf(said), List.copyOf(failures), List.copyOf(changes), List.copyOf(uploads));
    }
  }
}
