package dev.upg.cli.commands;

import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;

/** picocli's help, with commands and options under their {@link Headings}. */
final class GroupedHelp extends Help {
  GroupedHelp(CommandSpec command, ColorScheme colours) {
    super(command, colours);
  }

  /** Commands come first. picocli would put them after the options, and align each section by itself. */
  @Override
  public String optionList() {
    var text = new StringBuilder();
    for (var section : Headings.commands(commandSpec())) {
      text.append("%n%s:%n".formatted(section.heading()));
      for (var command : section.entries()) {
        text.append("  %-10s  %s%n".formatted(command.name(), command.usageMessage().description()[0]));
      }
    }
    for (var section : Headings.options(commandSpec())) {
      text.append("%n%s:%n".formatted(section.heading())).append(optionListExcludingGroups(section.entries()));
    }
    return text.toString();
  }

  @Override
  public String commandList() {
    return "";
  }
}
