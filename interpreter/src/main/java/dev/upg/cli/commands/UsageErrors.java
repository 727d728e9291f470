package dev.upg.cli.commands;

import dev.upg.cli.files.ReadyMade;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.Suggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Says in upg's words what is wrong with a command line, in two lines on stderr. */
final class UsageErrors implements IParameterExceptionHandler {
  @Override
  public int handleParseException(ParameterException problem, String[] arguments) {
    var command = problem.getCommandLine();
    var name = command.getCommandSpec().qualifiedName();
    var err = command.getErr();
    err.println(name + ": " + withoutUrls(words(problem, command)));
    err.println("Try `" + name + " --help`.");
    err.flush();
    return Exit.REFUSED;
  }

  /** A misplaced URL of a store or a webhook may contain a password or a token. */
  private static String withoutUrls(String message) {
    return message.replaceAll("://[^\\s`][^`]*", "://…");
  }

  private static String words(ParameterException problem, CommandLine command) {
    return switch (problem) {
      case UnmatchedArgumentException unmatched -> unmatched(unmatched.getUnmatched().getFirst(), command);
      case MissingParameterException missing -> missing(missing.getMissing(), problem);
      default -> value(problem);
    };
  }

  private static String unmatched(String argument, CommandLine command) {
    if (argument.startsWith("-")) {
      return "Unknown option `" + argument + "`" + otherOption(argument, command);
    }
    var commands = new ArrayList<>(command.getSubcommands().keySet());
    if (!commands.isEmpty()) {
      return argument.endsWith(".upg") || ReadyMade.named(argument).isPresent()
          ? "`" + argument + "` isn't a command; did you mean `upg run " + argument + "`?"
          : "Unknown command `" + argument + "`"
              + ForeignOptions.command(argument).map(own -> "; did you mean `" + own + "`?")
                  .orElseGet(() -> Suggestion.of(argument, commands));
    }
    return argument.indexOf('=') > 0 && takesParameters(command)
        ? "`" + argument + "` isn't an option; did you mean `--set " + argument + "`?"
        : "Unexpected argument `" + argument + "`";
  }

  private static String otherOption(String argument, CommandLine command) {
    if (command.getCommandName().equals("rehearse") && argument.matches("(-i|--inventory)(=.*)?")) {
      return "; a rehearsal only runs on a practice cluster, see `--practice DIR`";
    }
    var foreign = takesParameters(command) ? ForeignOptions.option(argument) : Optional.<String>empty();
    return foreign.map(words -> "; " + words).orElseGet(() -> Suggestion.of(argument, command.getCommandSpec().options()
        .stream().flatMap(option -> List.of(option.names()).stream()).filter(option -> option.startsWith("--"))
        .toList()));
  }

  /** Whether it runs, or plans, a playbook. */
  private static boolean takesParameters(CommandLine command) {
    return command.getCommandSpec().findOption("--inventory") != null
        && command.getCommandSpec().findOption("--set") != null
        && !(command.getCommandSpec().userObject() instanceof ContinueCommand);
  }

  private static String missing(List<ArgSpec> missing, ParameterException problem) {
    if (missing.isEmpty()) {
      return problem.getMessage();
    }
    var names = missing.stream().map(UsageErrors::name).collect(Collectors.joining(" and "));
    // The same exception stands for an option that isn't there and for one without its value.
    return missing.getFirst().isOption() && !problem.getMessage().startsWith("Missing required option")
        ? names + " requires a value (" + missing.getFirst().paramLabel() + ")"
        : names + " is missing";
  }

  private static String value(ParameterException problem) {
    var argument = problem.getArgSpec();
    if (argument == null || problem.getValue() == null) {
      return problem.getMessage();
    }
    var candidates = argument.completionCandidates();
    var types = List.of(argument.auxiliaryTypes());
    var wanted = candidates != null
        ? Suggestion.oneOf(candidates)
        : types.contains(Double.class)
            ? "a number"
            : types.contains(Integer.class) || types.contains(Long.class) ? "an integer" : argument.paramLabel();
    return "Invalid value for " + name(argument) + ": expected " + wanted + ", found `" + problem.getValue() + "`";
  }

  private static String name(ArgSpec argument) {
    return argument instanceof OptionSpec option ? "`" + option.longestName() + "`" : argument.paramLabel();
  }
}
