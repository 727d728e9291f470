package dev.upg.show.report;

import dev.upg.run.clock.TimeText;
import dev.upg.show.evidence.Evidence;
import dev.upg.show.evidence.Evidence.Command;
import dev.upg.show.evidence.Span;
import dev.upg.show.view.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Each command with its output, by the node on which it ran, as far as a page has room that a browser is to open. The same probe with the same
 * answer, again and again, is listed once.
 */
record CommandLists(Evidence evidence, Times times, Html html) {
  /** So many commands are listed. */
  private static final int COMMANDS = 5_000;
  /** So many characters of commands and outputs are shown. */
  private static final long CHARACTERS = 3_000_000;
  /** Of one command. */
  private static final int LONGEST = 40_000;

  /** For each command that is listed, whether its text and output are shown too. */
  private Map<Command, Boolean> listed() {
    var listed = new IdentityHashMap<Command, Boolean>();
    long left = CHARACTERS;
    // First those without exit status 0, then changes, then probes.
    var byWeight = Comparator.comparing(Command::isZero)
        .thenComparing(command -> command.isZero() && !command.changes());
    for (var command : evidence.commands().stream().sorted(byWeight).limit(COMMANDS).toList()) {
      long size = Math.min(LONGEST, command.text().length() + command.input().orElse("").length()
          + command.output().stream().mapToLong(line -> line.text().length() + 1).sum());
      listed.put(command, size <= left);
      left -= size <= left ? size : 0;
    }
    return listed;
  }

  void write() {
    if (evidence.commands().isEmpty()) {
      return;
    }
    var byNode = evidence.commands().stream()
        .collect(Collectors.groupingBy(Command::node, LinkedHashMap::new, Collectors.toList()));
    html.section("commands", "Commands");
    html.text("p", counts(evidence.commands()) + " on " + RunReport.count(byNode.size(), "node")
        + ". A non-zero exit status is not always an error; failures are listed at the top.");
    var listed = listed();
    int unlisted = evidence.commands().size() - listed.size();
    int withoutOutput = Collections.frequency(listed.values(), false);
    if (unlisted > 0 || withoutOutput > 0) {
      html.note("Omitted to keep this page small: "
          + (unlisted > 0 ? RunReport.count(unlisted, "command") + " (probes first) and " : "")
          + "the text and output of " + RunReport.count(withoutOutput, "command")
          + ". Use `upg report --format json` for everything that was recorded.");
    }
    byNode.forEach((node, commands) -> node(node, commands, listed));
    html.close();
  }

  private static String counts(List<Command> commands) {
    long changes = commands.stream().filter(Command::changes).count();
    return RunReport.count(changes, "change") + " and " + RunReport.count(commands.size() - changes, "probe");
  }

  private void node(String node, List<Command> commands, Map<Command, Boolean> listed) {
    long other = commands.stream().filter(command -> !command.isZero()).count();
    html.open("details", "class", "node").open("summary").text("b", node)
        .text("span", counts(commands) + (other > 0 ? ", " + other + " without exit status 0" : ""), "class", "dim")
        .close();
    var repeats = new ArrayList<List<Command>>();
    for (var command : commands.stream().filter(listed::containsKey).toList()) {
      if (repeats.isEmpty() || !isSame(repeats.getLast().getFirst(), command)) {
        repeats.add(new ArrayList<>());
      }
      repeats.getLast().add(command);
    }
    repeats.forEach(same -> command(same, listed.get(same.getFirst())));
    html.close();
  }

  private static boolean isSame(Command a, Command b) {
    return !a.changes() && !b.changes() && a.text().equals(b.text()) && a.input().equals(b.input()) && a.code().equals(b
        .code()) && a.output().equals(b.output()) && a.leftOutLines() == b.leftOutLines() && a.time().end()
            .isPresent() == b.time().end().isPresent();
  }

  /** @param repeats one command, or a probe that was sent several times with one answer */
  private void command(List<Command> repeats, boolean isShown) {
    var command = repeats.getFirst();
    var span = span(command);
    var took = evidence.took(command.time());
    // A tenth of a second is too coarse for most commands.
    var once = took.toMillis() < 100 ? Math.max(0, took.toMillis()) + " ms" : TimeText.of(took);
    var often = repeats.size() + " times until " + times.clock(repeats.getLast().time().start()) + ", same output";
    html.open("details", "class", command.changes() ? "cmd change" : "cmd").open("summary")
        .text("time", times.clock(command.time().start()))
        .text("span", evidence.outcome(span), "class", span.isOk() ? "exit" : "exit other")
        .text("span", command.changes() ? "change" : "probe", "class", "kind").text("code", span.title())
        .text("span", repeats.size() > 1 ? often : once, "class", "dim").close();
    if (isShown) {
      if (!span.title().equals(command.text()) || command.text().length() > 80) {
        html.text("pre", shortened(command.text()), "class", "text");
      }
      command.input().ifPresent(input -> html.text("p", "stdin:", "class", "dim").text("pre", shortened(input),
          "class", "text"));
      output(command);
    } else {
      html.note("Command text and output omitted.");
    }
    html.close();
  }

  private void output(Command command) {
    if (command.output().isEmpty()) {
      html.text("p", "No output.", "class", "dim");
      return;
    }
    html.open("pre", "class", "output", "tabindex", "0");
    int left = LONGEST;
    for (var line : command.output()) {
      left -= line.text().length() + 1;
      if (left < 0) {
        html.text("b", "… truncated; use `--format json` for the rest", "class", "gap").line();
        break;
      }
      if (line.gapBefore()) {
        html.text("b", "… " + RunReport.count(command.leftOutLines(), "line") + " omitted; see `run.log`",
            "class", "gap").line();
      }
      if (line.error()) {
        html.text("span", line.text(), "class", "err").line();
      } else {
        html.write(line.text()).line();
      }
    }
    html.close();
  }

  /** It is {@code FAILED} with any exit status but 0, though the playbook may accept that. */
  static Span span(Command command) {
    var title = Words.command(Plain.uncolored(command.text()), command.input().map(Plain::uncolored));
    var otherwise = command.time().end().isPresent() ? "no status" : "interrupted";
    return new Span(command.time(), Optional.of(command.node()), title, command.text(),
        command.isZero() ? Span.Result.OK : Span.Result.FAILED,
        command.code().map(code -> "exit " + code).orElse(otherwise));
  }

  private static String shortened(String text) {
    return text.length() <= LONGEST ? text : text.substring(0, LONGEST) + "…";
  }
}
