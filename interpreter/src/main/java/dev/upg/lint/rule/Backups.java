package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.command.CommandText;
import dev.upg.language.command.FileChange;
import dev.upg.language.command.ShellCommand;
import dev.upg.language.meaning.Vocabulary;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.lint.Place;
import dev.upg.lint.flow.Trace;
import dev.upg.lint.flow.Wording;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Changes that leave no way back. */
final class Backups {
  private static final String OVERWRITTEN = "Files are overwritten without a backup";
  private static final Pattern BACKUP = Pattern.compile("(?i).*(\\.(bak|old|orig|before|prev)|backup).*");
  /** Programs that read the files among their operands. */
  private static final Set<String> FILTERS = Set.of("cat", "sed", "awk", "grep", "jq", "yq", "sort", "head", "tail");

  private Backups() {}

  /** Something is overwritten, and the way back is lost. */
  static void overwrites(CommandText text, Place at) {
    if (!text.command().changes()) {
      return;
    }
    var read = new HashSet<String>();
    for (var one : text.commands()) {
      if (one.before() != ShellCommand.Joint.PIPE) {
        read.clear();
      }
      if (FILTERS.contains(one.program())) {
        one.operands().forEach(word -> read.add(word.raw()));
      }
      if (one.redirects().stream().anyMatch(to -> to.operator().equals(">") && read.contains(to.target().raw()))) {
        at.report("This empties the file that it reads", text.span(one), "the shell truncates its output first",
            "Write to another file, and then rename it.").harmful(true);
      } else if (one.runs("sed") && one.invocation().has("-[nErz]*i") && !isCopiedFirst(text, at)) {
        at.report(OVERWRITTEN, text.span(one), "`sed -i` edits the file in place", "Keep a backup: `sed -i.before …`.");
      } else if (unpacksOver(one, text)) {
        at.report(OVERWRITTEN, text.span(one), "unpacks over the existing files",
            "Unpack into a new directory and swap, or use `package.replace`, which keeps old versions.");
      }
    }
  }

  /** Whether the command, or an earlier one of the playbook, copies each file that it edits. */
  private static boolean isCopiedFirst(CommandText text, Place at) {
    var commands = at.commands();
    var own = commands.files(at.term(text.command()));
    var earlier = Stream.concat(at.trace().events().stream().map(Trace.Event::term)
        .takeWhile(term -> !term.node().span().equals(text.command().span()))
        .flatMap(term -> commands.files(term).stream()),
        own.stream().takeWhile(file -> file.kind() != FileChange.Kind.EDITS))
        .filter(file -> file.kind() == FileChange.Kind.COPIES).map(FileChange::source).toList();
    return own.stream().filter(file -> file.kind() == FileChange.Kind.EDITS)
        .allMatch(file -> earlier.contains(file.target()));
  }

  /** Into a folder that the same text doesn't make. */
  private static boolean unpacksOver(ShellCommand one, CommandText text) {
    boolean unpacks = (one.runs("tar") && !one.arguments().isEmpty()
        && one.arguments().getFirst().text().matches("-?[a-zA-Z]*x[a-zA-Z]*|--extract"))
        || (one.runs("unzip") && one.invocation().has("-[a-z]*o[a-z]*"));
    return unpacks && text.commands().stream().noneMatch(other -> other.runs("mkdir", "cp", "mv"));
  }

  static void keepsNothing(Expression.Call call, Place at) {
    var term = at.term(call);
    term.marks().get(Mark.Kind.KEEPS).ifPresent(mark -> term.argument(mark.rest())
        .filter(value -> value.number().filter(kept -> kept < 1).isPresent())
        .ifPresent(value -> at.report("The old version isn't kept", value.node().span(), "makes a rollback impossible",
            "Keep at least one: `" + mark.rest() + ": 1`.")));
  }

  /** The first backup comes after the change that it should protect against. */
  static void lateForData(Place at) {
    var commands = at.commands();
    var table = commands.table();
    Trace.Event change = null;
    for (var event : at.trace().events()) {
      var term = event.term();
      boolean asks = term.node() instanceof Statement.Require || term.node() instanceof Statement.Confirm;
      if (event.is(Mark.Step.BACKUP)
          || (asks && change == null && Vocabulary.BACKUP.names(Wording.of(term)))) {
        return;
      }
      var before = commands.of(term).stream().takeWhile(one -> !table.is(Trait.BACKS_UP, one)).toList();
      boolean copies = commands.files(term).stream().anyMatch(file -> FileChange.isData(file.source(), table)
          && (file.kind() == FileChange.Kind.COPIES || file.kind() == FileChange.Kind.MOVES));
      // A stop changes nothing yet, so a cold backup may follow it.
      if (change == null && !copies
          && (event.is(Mark.Step.INSTALL) || event.is(Mark.Step.START) || commands.finalizes(term)
              || before.stream().anyMatch(one -> table.is(Trait.MIGRATES, one) || commands.restarts(one)))) {
        change = event;
      }
      if (copies || before.size() < commands.of(term).size()) {
        if (change != null) {
          reportLate(event, change, at);
        }
        return;
      }
    }
  }

  static void lateForFiles(Place at) {
    var written = new HashMap<String, Trace.Event>();
    var saved = new HashSet<String>();
    for (var event : at.trace().events()) {
      for (var file : at.commands().files(event.term())) {
        if (saved.add(file.source()) && file.kind() == FileChange.Kind.COPIES && written.containsKey(file.source())
            && BACKUP.matcher(file.target()).matches()) {
          reportLate(event, written.get(file.source()), at);
        }
        var copy = written.get(file.source());
        if (copy != null && file.kind().name().startsWith("DELETES") && BACKUP.matcher(file.source()).matches()
            && isStillNeeded(copy, event, at.trace())) {
          at.report("The backup is deleted before the server is healthy", event.site(), "leaves no way back",
              "Delete it after the health check.");
        }
        if (!file.target().isEmpty()) {
          written.putIfAbsent(file.target(), event);
        }
      }
    }
  }

  private static boolean isStillNeeded(Trace.Event copy, Trace.Event deletion, Trace trace) {
    Predicate<Trace.Event> waits = event -> event.term().node() instanceof WaitUntil;
    return copy.around().equals(deletion.around())
        && trace.after(deletion).anyMatch(waits.and(event -> event.around().equals(copy.around())))
        && trace.after(copy).limit((long) deletion.index() - copy.index()).noneMatch(waits);
  }

  private static void reportLate(Trace.Event backup, Trace.Event change, Place at) {
    var found = at.report("The backup is taken only after the change", backup.site(),
        "can't restore what was there before", "Take a backup before the change.");
    if (!backup.site().equals(change.site())) {
      found.related(change.site(), "the change");
    }
  }
}
