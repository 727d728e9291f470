package dev.upg.cli.options;

import dev.upg.cli.files.ReadyMade;
import dev.upg.cli.options.RunOptions.Practice;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.InvalidArguments;
import dev.upg.practice.PracticeFolders;
import dev.upg.practice.PracticeShape;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code --practice} and the options that go with it. */
public final class PracticeArguments {
  public static final String ON = "true";
  private static final String OFF = "false";

  @Option(names = "--practice", arity = "0..1", paramLabel = "DIR", fallbackValue = ON, preprocessor = PlaybookFollows.class, description = "Run on a temporary cluster on this machine: the one described in DIR or in one of its .yml files, or in practice/ next to the playbook, or a built-in simulation.")
  private String practice = OFF;

  @Option(names = "--fault", paramLabel = "FAULT", description = "With --practice: inject a fault, such as never-starts=replica-3; `--fault list` lists them.")
  private List<String> faults = List.of();

  @Option(names = "--practice-from", paramLabel = "VERSION", description = "With --practice: the version to start with, or a vendor's archive file. Archives start real Pegasus and OpenMLDB servers.")
  private Optional<String> from = Optional.empty();

  @Option(names = "--practice-to", paramLabel = "VERSION", description = "With --practice: the version to upgrade to, or a vendor's archive file.")
  private Optional<String> to = Optional.empty();

  @Option(names = "--practice-tools", paramLabel = "VERSION", description = "For Pegasus: the version or the archive of the admin tools (default: that of --practice-from).")
  private Optional<String> tools = Optional.empty();

  @Option(names = "--practice-nodes", paramLabel = "N", description = "In a simulation: the number of data servers.")
  private Optional<Integer> nodes = Optional.empty();

  @Option(names = "--practice-local", paramLabel = "DIR", description = "With --practice: really run the commands for this machine, in DIR. They can reach real systems.")
  private Optional<Path> local = Optional.empty();

  /** In {@code upg run --practice PLAYBOOK}, the playbook is not the option's value. */
  static final class PlaybookFollows implements IParameterPreprocessor {
    @Override
    public boolean preprocess(Stack<String> rest, CommandSpec command, ArgSpec option, Map<String, Object> info) {
      if (" ".equals(info.get("separator")) && command.positionalParameters().getFirst().getValue() == null
          && !rest.isEmpty() && !isDirectory(rest)) {
        rest.push(ON);
      }
      return false;
    }

    /** A misspelled directory is recognized by the playbook after it. */
    private static boolean isDirectory(Stack<String> rest) {
      return new File(rest.peek()).isDirectory() || rest.peek().matches(".*\\.ya?ml")
          || rest.size() > 1 && rest.get(rest.size() - 2).matches("[^-].*\\.upg");
    }
  }

  /** For a command that always uses a practice cluster. */
  public Practice required(Path playbook, Environment environment) {
    if (practice.equalsIgnoreCase(OFF)) {
      practice = ON;
    }
    return practice(playbook, Optional.empty(), environment).orElseThrow();
  }

  Optional<Practice> practice(Path playbook, Optional<Double> speed, Environment environment) {
    var simulationOption = speed.map(value -> "--speed").or(() -> nodes.map(value -> "--practice-nodes"));
    if (practice.equalsIgnoreCase(OFF)) {
      var option = simulationOption.or(() -> tools.map(value -> "--practice-tools"))
          .or(() -> faults.stream().findFirst().map(value -> "--fault"))
          .or(() -> from.map(value -> "--practice-from")).or(() -> to.map(value -> "--practice-to"))
          .or(() -> local.map(value -> "--practice-local"));
      if (option.isPresent()) {
        throw new InvalidArguments("`" + option.get() + "` requires `--practice`");
      }
      return Optional.empty();
    }
    var folder = practice.equalsIgnoreCase(ON)
        ? Optional
            .of(ReadyMade.of(playbook, environment).map(ReadyMade::file).orElse(playbook).resolveSibling("practice"))
            .filter(beside -> Files.exists(environment.resolve(beside).resolve(PracticeFolders.FILE)))
            .map(beside -> ownShape(beside, playbook, environment))
        : Optional.of(Path.of(practice));
    if (folder.isPresent() && simulationOption.isPresent()) {
      throw new InvalidArguments(
          "`" + simulationOption.get() + "` only applies to simulations; `" + folder.get() + "` runs real servers");
    }
    var shape = new PracticeShape(from, to, tools, nodes);
    if (shape.namesArchive() && simulationOption.isPresent()) {
      throw new InvalidArguments(
          "`" + simulationOption.get() + "` only applies to simulations; archives are for real servers");
    }
    if (!(speed.orElse(1.0) > 0 && speed.orElse(1.0) <= 1000)) {
      throw new InvalidArguments("`--speed` must be greater than 0 and at most 1000");
    }
    if (local.isPresent() && !Files.isDirectory(environment.resolve(local.get()))) {
      throw new InvalidArguments("`--practice-local` needs a directory, and `" + local.get() + "` isn't one");
    }
    return Optional.of(new Practice(folder, speed, faults, shape, local.map(environment::resolve)));
  }

  /** {@code rollback.yml} takes the place of {@code cluster.yml} for {@code rollback.upg}. */
  private static Path ownShape(Path directory, Path playbook, Environment environment) {
    var own = directory.resolve(String.valueOf(playbook.getFileName()).replaceFirst("(\\.upg)?$", ".yml"));
    return Files.isRegularFile(environment.resolve(own)) ? own : directory;
  }
}
