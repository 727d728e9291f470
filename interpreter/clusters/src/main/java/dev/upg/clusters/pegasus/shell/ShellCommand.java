package dev.upg.clusters.pegasus.shell;

import java.util.List;

/** A command of the shell. */
abstract class ShellCommand {
  final String name;
  /** What follows the name in the help, one element a line. */
  final List<String> usage;
  private final String letters;

  /** @param letters its options, as {@link Options#parse} takes them */
  ShellCommand(String name, String letters, String... usage) {
    this.name = name;
    this.letters = letters;
    this.usage = List.of(usage);
  }

  Options parse(List<String> arguments) throws Options.Invalid {
    return Options.parse(arguments, letters, String.join(" ", usage));
  }

  /** Runs it with options that could be parsed. Returns false when they are wrong: the shell then shows the usage. */
  abstract boolean run(Options options, MetaLink metas, Console console) throws InterruptedException;
}
