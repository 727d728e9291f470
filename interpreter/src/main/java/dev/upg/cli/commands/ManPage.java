package dev.upg.cli.commands;

import dev.upg.run.session.ThisProcess;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** A command's help as a page of {@code man}, in the macros of man(7). */
final class ManPage {
  private final StringBuilder page = new StringBuilder();

  static String of(CommandSpec command) {
    return new ManPage(command).page.toString();
  }

  private ManPage(CommandSpec command) {
    boolean isRoot = command.parent() == null;
    var name = isRoot ? "upg" : "upg-" + command.name();
    var usage = command.usageMessage();
    var about = Arrays.stream(usage.description()).filter(line -> !line.isBlank()).toList();
    line(".TH " + text(name.toUpperCase(Locale.ROOT)) + " 1 \"\" \"" + text(ThisProcess.upg())
        + "\" \"upg\"");
    line(".SH NAME");
    line(text(name) + " \\- " + text(about.getFirst().replaceFirst("\\.$", "")));
    line(".SH SYNOPSIS");
    line(".B " + text(String.join(" ", usage.customSynopsis())));
    line(".SH DESCRIPTION");
    about.forEach(each -> line(text(each)));
    if (isRoot) {
      line(".SH COMMANDS");
      for (var section : Headings.commands(command)) {
        line(".SS " + text(section.heading()));
        section.entries()
            .forEach(each -> entry("\\fBupg\\-" + text(each.name()) + "\\fR(1)", each.usageMessage().description()));
      }
    }
    if (!command.positionalParameters().isEmpty()) {
      line(".SH ARGUMENTS");
      command.positionalParameters()
          .forEach(each -> entry("\\fI" + text(each.paramLabel()) + "\\fR", each.description()));
    }
    line(".SH OPTIONS");
    for (var section : Headings.options(command)) {
      if (!section.heading().equals(Headings.OPTIONS)) {
        line(".SS " + text(section.heading()));
      }
      section.entries().forEach(option -> entry(names(option), option.description()));
    }
    footer(usage.footer());
    if (!isRoot) {
      line(".SH SEE ALSO");
      line("\\fBupg\\fR(1)");
    }
  }

  private static String names(OptionSpec option) {
    var names = Arrays.stream(option.names()).map(name -> "\\fB" + text(name) + "\\fR")
        .collect(Collectors.joining(", "));
    var value = "\\fI" + text(option.paramLabel()) + "\\fR";
    return option.arity().max() == 0 ? names : names + " " + (option.arity().min() == 0 ? "[" + value + "]" : value);
  }

  private void entry(String head, String[] description) {
    line(".TP");
    line(head);
    line(text(String.join(" ", description).strip()));
  }

  /** What help shows at its end, in its lines; it begins with the examples. */
  private void footer(String[] lines) {
    boolean isOpen = false;
    for (var each : lines) {
      if (each.equals("Examples:")) {
        line(".SH EXAMPLES");
        line(".nf");
        isOpen = true;
      } else if (!each.isBlank() && isOpen && !each.startsWith(" ")) {
        line(".fi");
        line(".SH NOTES");
        line(".nf");
        line(text(each));
        isOpen = false;
      } else if (!each.isBlank()) {
        line(text(each));
      }
    }
    line(".fi");
  }

  /** A backslash begins a command of roff, a hyphen isn't a minus, and a line's first dot or quote is one, too. */
  private static String text(String plain) {
    var text = plain.replace("%n", " ").replace("%%", "%").replace("\\", "\\e").replace("-", "\\-")
        .replace("\"", "\\(dq");
    return text.startsWith(".") || text.startsWith("'") ? "\\&" + text : text;
  }

  private void line(String line) {
    page.append(line).append('\n');
  }
}
