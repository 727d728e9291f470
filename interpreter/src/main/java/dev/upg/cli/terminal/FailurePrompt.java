package dev.upg.cli.terminal;

import dev.upg.language.diagnostic.Cells;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.value.Value;
import dev.upg.run.builtin.LocalFiles;
import dev.upg.run.event.Cause;
import dev.upg.run.event.ClusterStatus.Command;
import dev.upg.run.execute.FailurePolicy;
import dev.upg.run.execute.StoppedServer;
import dev.upg.run.history.WayBack;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks the person at the terminal what becomes of a statement that failed: retry, accept, skip, shell, rollback or stop. Asked about is the innermost statement of the playbook
 * itself, not a line of the library. Retry is a resume of that statement. A {@code let} can't be skipped, as later statements need its value, nor can
 * {@code require}, {@code guard}, {@code if}, {@code with} and loops, which are what makes the playbook safe.
 *
 * @param tell shows a line
 * @param row shows a text that is wrapped beside its label
 * @param rollBack has the run rolled back once it has stopped
 */
public record FailurePrompt(TypedLine person, Consumer<String> tell, BiConsumer<String, String> row, NodeShell shell,
    Runnable rollBack) implements FailurePolicy {
  /** What only a command line takes, in a failure's advice. */
  private static final Pattern FOR_THE_SHELL = Pattern.compile("`(upg |--[a-z])");

  @Override
  public Decision decide(Matter matter) throws InterruptedException {
    if (!Terminal.isForeground()) {
      tell.accept("Can't prompt while running in the background.");
      return Decision.STOP;
    }
    var menu = menu(matter);
    var words = menu.keySet();
    var choices = Suggestion.oneOf(words);
    explain(matter, menu);
    boolean hasWarned = false;
    while (true) {
      var answer = person.ask(choices + "? ").map(text -> text.strip().toLowerCase(Locale.ROOT));
      if (answer.isEmpty()) {
        return Decision.STOP;
      }
      var named = shellNodes(matter).filter(node -> answer.get().equalsIgnoreCase("shell " + node.name())).findFirst();
      if (named.isPresent()) {
        shell.open(named.get());
        continue;
      }
      var meant = words.stream().filter(word -> !answer.get().isEmpty() && word.startsWith(answer.get())).toList();
      if (meant.size() != 1) {
        tell.accept(meant.isEmpty()
            ? "Type " + choices + "."
            : "Did you mean " + Suggestion.oneOf(meant) + "? Type the whole word.");
        continue;
      }
      switch (meant.getFirst()) {
        case "retry" -> {
          var changed = LocalFiles.OF_PROCESS.changed(matter.files()).keySet();
          if (changed.isEmpty() || hasWarned) {
            return Decision.RETRY;
          }
          warnAboutFiles(changed, matter);
          hasWarned = true;
        }
        case "skip", "give-up" -> {
          boolean skips = meant.getFirst().equals("skip");
          var reason = reason(skips ? "skipping" : "giving up " + matter.node().orElseThrow().name());
          if (reason.isPresent()) {
            return new Decision(skips ? Choice.SKIP : Choice.GIVE_UP, reason.get());
          }
        }
        case "accept" -> {
          var reason = reason("accepting " + String.join(", ", matter.acceptable()));
          if (reason.isPresent()) {
            return new Decision(Choice.ACCEPT, reason.get());
          }
        }
        case "rollback" -> {
          rollBack.run();
          return Decision.STOP;
        }
        case "shell" -> shell.open(shellNodes(matter).findFirst().orElseThrow());
        default -> {
          return Decision.STOP;
        }
      }
    }
  }

  private void warnAboutFiles(Set<String> changed, Matter matter) {
    changed.forEach(file -> tell.accept("`" + Cells.oneLine(file) + "` changed after the run used it."));
    tell.accept("A retry doesn't use the new content. To use it, type stop, then run "
        + (shell.practice() ? "the same command again." : "`upg resume" + matter.resumeOptions() + "`."));
  }

  /** The words that can be typed, and what each does. */
  private Map<String, String> menu(Matter matter) {
    var menu = new LinkedHashMap<String, String>();
    menu.put("retry", "try again; completed commands are not repeated");
    if (!matter.acceptable().isEmpty()) {
      menu.put("accept", "continue despite " + String.join(", ", matter.acceptable()) + " (asks for a reason)");
    }
    if (matter.canSkip()) {
      menu.put("skip", "continue without what has failed (asks for a reason)");
    }
    var names = shellNodes(matter).map(Value.NodeRef::name).distinct().toList();
    if (!names.isEmpty()) {
      var others = names.stream().skip(1).map(name -> "`shell " + name + "`").collect(Collectors.joining(" or "));
      menu.put("shell", "open a shell on " + names.getFirst() + ", then return here"
          + (others.isEmpty() ? "" : "; or type " + others));
    }
    matter.node().filter(node -> matter.canGiveUp()).ifPresent(node -> menu.put("give-up",
        "continue without " + node.name() + "; only if it will never return (asks for a reason)"));
    matter.wayBack().filter(way -> way.obstacle().isEmpty()).ifPresent(
        way -> menu.put("rollback", "return " + Cells.oneLine(way.text()) + " (asks first)"));
    menu.put("stop", stop(matter));
    return menu;
  }

  private String stop(Matter matter) {
    if (shell.practice()) {
      return "end the practice run";
    }
    var down = matter.staysDown() ? matter.status().mayBeDown() : List.<String>of();
    var first = resumes(matter).getFirst();
    return (down.isEmpty() ? "stop the run" : "stop the run without starting " + Cells.oneLine(Names.of(down))) + "; `"
        + first.text() + "` continues it" + (first.remark().isEmpty() ? "" : " (" + first.remark() + ")");
  }

  /** What continues the run after a stop, the best first. */
  private static List<Command> resumes(Matter matter) {
    return Command.toResume("upg resume" + matter.resumeOptions(), "", matter.options());
  }

  /** Where a shell can be opened. The first is the default. */
  private static Stream<Value.NodeRef> shellNodes(Matter matter) {
    return Stream.concat(matter.node().stream(), matter.stopped().stream().map(StoppedServer::node));
  }

  private void explain(Matter matter, Map<String, String> menu) {
    matter.stopped().forEach(server -> server.message().lines().map(Cells::visible).forEach(tell));
    tell.accept("");
    int column = menu.keySet().stream().mapToInt(String::length).max().orElse(0) + 2;
    menu.forEach((word, effect) -> row.accept("  " + Cells.pad(word, column), effect));
    var indent = " ".repeat(column + 2);
    // A resume without an option does no more than a retry, and the message may have a command already.
    var advice = Cause.of(matter.failure()).advice().collect(Collectors.joining("\n"));
    resumes(matter).stream().skip(1).filter(other -> !advice.contains(other.text()))
        .filter(other -> !shell.practice() && !other.text().equals("upg resume" + matter.resumeOptions()))
        .forEach(other -> row.accept(indent, "or `" + other.text() + "`: " + other.remark()));
    if (hasAdviceForTheShell(matter.failure())) {
      row.accept(indent, "to use a command or an option of the message above, stop first");
    }
    matter.wayBack().flatMap(WayBack::obstacle)
        .ifPresent(why -> row.accept("  ", "A rollback is not possible: " + Cells.oneLine(why)));
  }

  private static boolean hasAdviceForTheShell(Diagnostic failure) {
    return Cause.of(failure).advice().anyMatch(FOR_THE_SHELL.asPredicate());
  }

  /** Empty if the operator cancels. */
  private Optional<String> reason(String action) throws InterruptedException {
    return person.ask("Reason for " + action + " (empty cancels): ").map(String::strip).filter(text -> !text.isEmpty());
  }
}
