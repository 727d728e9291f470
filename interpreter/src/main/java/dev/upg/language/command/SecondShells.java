package dev.upg.language.command;

import dev.upg.language.command.ShellCommand.Joint;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the texts that the commands of a script hand to another shell. */
record SecondShells(List<ShellCommand> all) {
  private static final Pattern SHELL_FILE = Pattern
      .compile(".*(\\.sh|\\.bashrc|[._]profile)(\\.\\w+)?|/etc/(default|sysconfig)/.+");
  private static final String INPUT = ".*<.*";

  /** The arguments that a second shell parses. */
  static List<ShellWord> arguments(ShellCommand command) {
    return command.program().equals("trap")
        ? command.operands().stream().limit(1).toList()
        : Wrappers.layers(command, 0).map(Wrappers::wrapped).filter(Wrappers.Wrapped::isScript).findFirst()
            .map(Wrappers.Wrapped::words).orElse(List.of());
  }

  /** Whether a shell parses what the command reads: at once, after a pipe, or from the file that the command writes. */
  boolean parsesInput(ShellCommand command) {
    return Wrappers.layers(command, 0).anyMatch(one -> readsScript(one) || files(one).anyMatch(this::isScript)
        || (one.runs("cat", "tee") && parsesOutput(command)));
  }

  boolean parsesOutput(ShellCommand command) {
    return command.after() == Joint.PIPE
        ? all.stream().filter(next -> next.before() == Joint.PIPE && next.start() > command.start()).findFirst()
            .filter(this::parsesInput).isPresent()
        : files(command).findAny().isEmpty()
            && (hasShellWithoutInput() || all.stream().flatMap(one -> arguments(one).stream())
                .anyMatch(word -> word.start() < command.start() && command.end() < word.end()));
  }

  /** Such a shell reads what a function or a group of commands around it is given, or what a group before it prints. */
  boolean hasShellWithoutInput() {
    return IntStream.range(0, all.size())
        .anyMatch(i -> !all.get(i).hasRedirect(INPUT)
            && (i == 0 || all.get(i).before() != Joint.PIPE || all.get(i - 1).after() != Joint.PIPE)
            && Wrappers.layers(all.get(i), 0).anyMatch(one -> readsScript(one) && !one.hasRedirect(INPUT)
                && (one.before() != Joint.PIPE || all.get(i).before() == Joint.PIPE)));
  }

  /** The files into which the command copies its input. */
  private static Stream<ShellWord> files(ShellCommand command) {
    return switch (command.program()) {
      case "cat" -> command.redirects().stream().filter(redirect -> redirect.operator().matches("1?>[>|]?"))
          .map(ShellCommand.Redirect::target);
      case "tee" -> command.operands().stream();
      case "install", "cp" -> Stream.of(command.words().getLast());
      default -> Stream.empty();
    };
  }

  private boolean isScript(ShellWord file) {
    return SHELL_FILE.matcher(file.text()).matches() || all.stream().flatMap(one -> Wrappers.layers(one, 0))
        .filter(one -> one.runs(".", "source") || Wrappers.SHELLS.contains(one.program()))
        .flatMap(one -> one.operands().stream().limit(1)).anyMatch(run -> run.base().equals(file.base()));
  }

  private static boolean readsScript(ShellCommand command) {
    var wrapped = Wrappers.wrapped(command);
    boolean namesInput = command.hasArgument("/dev/stdin");
    return switch (command.program()) {
      case "ssh", "su", "runuser", "chroot" -> wrapped.words().isEmpty();
      case "sudo", "doas" -> wrapped.words().isEmpty() && (command.hasFlag('i') || command.hasFlag('s')
          || command.hasArgument("--login", "--shell"));
      case "at", "batch" -> true;
      case ".", "source" -> namesInput;
      default -> Wrappers.SHELLS.contains(command.program()) && !wrapped.isScript()
          && (wrapped.words().isEmpty() || namesInput
              || command.with(command.words().subList(0, command.words().size() - wrapped.words().size()))
                  .hasFlag('s'));
    };
  }
}
