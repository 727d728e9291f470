package dev.upg.cli.running;

import dev.upg.cli.files.ReadyMade;
import dev.upg.cli.options.RunOptions.Practice;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.Suggestion;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.FileErrors;
import dev.upg.practice.PracticeClusters;
import dev.upg.practice.PracticeDatabase;
import dev.upg.practice.PracticeException;
import dev.upg.practice.PracticeFault;
import dev.upg.practice.PracticeFolders;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticePlan;
import dev.upg.practice.PracticeShape;
import dev.upg.run.clock.Clock;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The practice cluster that a command line asks for. */
public record PracticeChoice(PracticeDatabase database, PracticeShape shape, List<String> faults) {
  public static PracticeChoice of(Practice practice, CheckedProgram program, Environment environment,
      Consumer<String> progress) throws IOException {
    return new PracticeChoice(database(practice, program, environment, progress),
        practice.shape().forGroups(fewestNodes(program)), practice.faults());
  }

  /** Prints the faults if {@code --fault list} was given. */
  public boolean listsFaults(PrintWriter out) {
    if (!faults.contains("list")) {
      return false;
    }
    database.faults().forEach(fault -> out.println(line(fault)));
    if (database.faults().isEmpty()) {
      out.println("This practice cluster has no faults.");
    }
    return true;
  }

  /** Checks the faults and versions. Nothing is started. */
  public PracticePlan plan(Clock clock, String command) throws PracticeException {
    var names = database.faults().stream().map(PracticeFault::name).toList();
    for (var fault : faults) {
      var name = fault.split("=", 2)[0];
      if (!names.contains(name)) {
        throw new PracticeException("Unknown fault `" + name + "`" + Suggestion.of(name, names),
            "`--fault list` lists the faults.");
      }
    }
    try {
      return database.plan(new PracticeOptions(clock, faults, shape));
    } catch (IllegalArgumentException e) {
      throw new PracticeException(e.getMessage(), "See `" + command + " --help` and `--fault list`.");
    }
  }

  /** Why a cluster didn't start. */
  static List<Diagnostic> diagnostics(IOException e) {
    return e instanceof PracticeException known
        ? known.diagnostics()
        : List.of(Diagnostic.error(Code.PRACTICE, "The practice cluster can't start: " + FileErrors.reason(e)
            + (e instanceof AccessDeniedException denied ? " (" + denied.getFile() + ")" : ""))
            .help("It needs a shell, free loopback ports, and free space in " + System.getProperty("java.io.tmpdir")
                + "."));
  }

  private static PracticeDatabase database(Practice practice, CheckedProgram program, Environment environment,
      Consumer<String> progress) throws IOException {
    var context = new PracticeFolders.Context(environment.directory(), environment.variable(), progress);
    if (practice.folder().isPresent()) {
      return PracticeClusters.in(practice.folder().get(), context);
    }
    var model = model(program);
    if (!practice.shape().namesArchive()) {
      return model;
    }
    var real = ReadyMade.directory()
        .map(playbooks -> playbooks.resolve(model.name()).resolve("practice").resolve(PracticeFolders.REAL))
        .filter(Files::exists)
        .orElseThrow(() -> new PracticeException("`" + model.name() + "` has only a model, which can't run an archive",
            "Pass versions to `--practice-from` and `--practice-to`."));
    return PracticeClusters.in(real, context);
  }

  private static PracticeDatabase model(CheckedProgram program) throws PracticeException {
    var simulated = PracticeClusters.databases();
    return simulated.stream().filter(program.libraryModules()::contains).findFirst().map(PracticeClusters::of)
        .orElseThrow(() -> new PracticeException(Diagnostic
            .error(Code.PRACTICE, "This playbook has no practice cluster")
            .note("There is no practice/cluster.yml next to it, and it uses none of the simulated databases: "
                + String.join(", ", simulated) + ".")
            .help(
                "Use `--practice DIR` (see playbooks/docs/practice-clusters.md), or run it on your own cluster with `upg run -i FILE`.")));
  }

  private static Map<String, Long> fewestNodes(CheckedProgram program) {
    return program.groups().values().stream()
        .collect(Collectors.toMap(group -> group.declaration().inventoryName(),
            group -> group.declaration().min(), Math::max));
  }

  private static String line(PracticeFault fault) {
    var name = fault.argument().isEmpty() ? fault.name() : fault.name() + "=" + fault.argument();
    return "%-28s %s".formatted(name, fault.description());
  }
}
