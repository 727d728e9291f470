package dev.upg.cli.commands;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The headings under which the help and the man pages list commands and options, in order. */
final class Headings {
  record Section<T>(String heading, List<T> entries) {}

  /** The heading of a list of options that is too short to be divided. */
  static final String OPTIONS = "Options";
  private static final int SHORT_LIST = 16;

  private static final List<Section<String>> OF_COMMANDS = List.of(
      section("Everyday commands", "plan", "run", "show", "resume", "rollback"),
      section("Manage runs", "abort", "runs", "report"),
      section("Look things up", "playbooks", "inventory", "explain", "doc"),
      section("Write and test playbooks", "new", "lint", "fmt", "test", "rehearse", "fetch"),
      section("Set up upg", "completion", "lsp", "version"));

  private static final List<Section<String>> OF_OPTIONS = List.of(
      section("Disasters", "--for", "--points", "--only", "--list", "--seed", "--skip", "--jobs", "--after"),
      section("What to repeat", "--rerun", "--edited"),
      section("Nodes and parameters", "--inventory", "--limit", "--to", "--group", "--set", "--set-file"),
      section("Prompts and failures", "--yes", "--approve", "--on-failure"),
      section("Overriding safety checks", "--accept-changes", "--accept", "--give-up", "--reason", "--take-over"),
      section("Maintenance window", "--window", "--node-time"),
      section("Output", "--out", "--verbose", "--format", "--color", "--notify", "--detach", "--help"),
      section("SSH, sudo and Ansible", "--ssh-config", "--transport", "--ask-become-pass", "--vault-password-file",
          "--vault-id", "--no-ansible-config"),
      section("Practice clusters", "--practice", "--fault", "--practice-from", "--practice-to", "--practice-local",
          "--practice-tools",
          "--practice-nodes", "--speed"),
      section("Shared stores and fleets", "--store", "--cluster", "--rollout", "--max-failed"));

  private Headings() {}

  private static Section<String> section(String heading, String... names) {
    return new Section<>(heading, List.of(names));
  }

  /** Without hidden ones. */
  static List<Section<CommandSpec>> commands(CommandSpec root) {
    var listed = root.subcommands().values().stream().map(CommandLine::getCommandSpec)
        .filter(command -> !command.usageMessage().hidden()).toList();
    return divide(listed, CommandSpec::name, OF_COMMANDS);
  }

  /** Without hidden ones. */
  static List<Section<OptionSpec>> options(CommandSpec command) {
    var listed = command.options().stream().filter(option -> !option.hidden()).toList();
    return listed.size() <= SHORT_LIST
        ? List.of(new Section<>(OPTIONS, listed))
        : divide(listed, OptionSpec::longestName, OF_OPTIONS);
  }

  /** An entry without a heading is still listed, under "Other". {@code HelpTest} fails then. */
  private static <T> List<Section<T>> divide(List<T> entries, Function<T, String> name, List<Section<String>> table) {
    var sections = new ArrayList<Section<T>>();
    var left = new ArrayList<>(entries);
    for (var section : table) {
      var found = section.entries().stream()
          .flatMap(wanted -> entries.stream().filter(entry -> name.apply(entry).equals(wanted))).toList();
      sections.add(new Section<>(section.heading(), found));
      left.removeAll(found);
    }
    sections.add(new Section<>("Other", left));
    sections.removeIf(section -> section.entries().isEmpty());
    return sections;
  }
}
