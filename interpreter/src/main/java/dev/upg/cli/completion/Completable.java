package dev.upg.cli.completion;

import dev.upg.cli.files.ReadyMade;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * What a shell can complete of one command.
 *
 * @param about one line
 * @param argument what stands without an option's name
 */
public record Completable(String name, String about, List<Named> options, Value argument) {
  enum Kind { none, text, file, choice }

  /** @param choices of the kind choice: all there are; of the kind file: names that may stand for a file */
  record Value(Kind kind, String label, List<String> choices) {}

  /** @param names as {@code -i} and {@code --inventory} */
  record Named(List<String> names, String about, Value value) {}

  private static final String PLAYBOOK = "PLAYBOOK";
  private static final Value NOTHING = new Value(Kind.none, "", List.of());

  public static List<Completable> commands(CommandSpec root) {
    var readyMade = ReadyMade.names();
    return root.subcommands().values().stream().map(line -> line.getCommandSpec())
        .filter(spec -> !spec.usageMessage().hidden()).map(spec -> of(spec, readyMade)).toList();
  }

  private static Completable of(CommandSpec command, List<String> readyMade) {
    var options = new ArrayList<Named>();
    for (OptionSpec option : command.options()) {
      if (!option.hidden()) {
        options.add(new Named(List.of(option.names()), String.join(" ", option.description()),
            option.arity().min() == 0
                ? NOTHING
                : value(option, option.paramLabel().equals(PLAYBOOK) ? readyMade : List.of())));
      }
    }
    var arguments = command.positionalParameters();
    return new Completable(command.name(), String.join(" ", command.usageMessage().description()).strip(), options,
        arguments.isEmpty()
            ? NOTHING
            : value(arguments.getFirst(),
                arguments.getFirst().paramLabel().equals(PLAYBOOK) || command.name().equals("lint")
                    ? readyMade
                    : List.of()));
  }

  private static Value value(ArgSpec argument, List<String> names) {
    var type = argument.typeInfo().isMultiValue() || argument.typeInfo().isOptional()
        ? argument.typeInfo().getAuxiliaryTypeInfos().getFirst()
        : argument.typeInfo();
    if (type.isEnum()) {
      return new Value(Kind.choice, argument.paramLabel(), type.getEnumConstantNames());
    }
    if (argument.completionCandidates() != null) {
      var choices = new ArrayList<String>();
      argument.completionCandidates().forEach(choices::add);
      return new Value(Kind.choice, argument.paramLabel(), choices);
    }
    return new Value(Path.class.equals(type.getType()) ? Kind.file : Kind.text, argument.paramLabel(), names);
  }
}
