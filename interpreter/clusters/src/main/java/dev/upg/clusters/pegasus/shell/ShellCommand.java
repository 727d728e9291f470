package dev.upg.clusters.pegasus.shell;

import dev.upg.clusters.pegasus.shell.MetaLink.NoLeader;
import java.util.List;

/** A command of the shell. */
abstract class ShellCommand {
  final String name;
  /** What follows the name in the help, one element a line. */
  final List<String> usage;
  private final List<String> spec;

  /** @param spec its options, as {@link Options#parse} takes them */
  ShellCommand(String name, List<String> spec, String... usage) {
    this.name = name;
    this.spec = spec;
    this.usage = List.of(usage);
  }

  Options parse(List<String> arguments) {
    return Options.parse(name, arguments, spec);
  }

  /** Runs it with options that could be parsed. Returns false when they are wrong: the shell then shows the usage. */
  abstract boolean run(Options options, MetaLink metas, Console console) throws NoLeader, InterruptedException;
}
