package dev.upg.run.execute;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.library.LibrarySource;
import dev.upg.language.source.Span;
import dev.upg.run.journal.Entry;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A statement whose completed changes are other requests now, as the operator sees it.
 *
 * @param now what the first change has become
 * @param newTitle its title, if it is a script of the library
 * @param isReplaced whether a finished item has run nothing that its loop has now
 */
record EditedCommand(List<Entry.Intent> changes, String now, Optional<String> newTitle, boolean isReplaced) {
  private static final int MOST_TITLES = 6;
  private static final String EFFECT = " Finished nodes then start over, and others repeat the commands after ";

  Entry.Intent first() {
    return changes.getFirst();
  }

  boolean isOfLibrary() {
    return LibrarySource.contains(first().where());
  }

  String question() {
    return "A command that completed on " + nodes(List.of(this)) + " has changed (" + first().where() + "):"
        + "\n  was: " + first().what()
        + "\n  now: " + newTitle.orElse(now) + (first().what().equals(now) ? " (with other input or environment)" : "")
        + "\nRun the new command there?" + EFFECT + "it.";
  }

  /** The library's commands depend on each other, so they get one answer. */
  static String libraryQuestion(List<EditedCommand> commands) {
    var titles = commands.stream().map(EditedCommand::title).distinct().toList();
    return "Commands of the library that completed on " + nodes(commands) + " have changed:\n  "
        + titles.stream().limit(MOST_TITLES).collect(Collectors.joining("\n  "))
        + (titles.size() > MOST_TITLES ? Names.more(titles.size() - MOST_TITLES) : "")
        + "\nRun the new commands there?" + EFFECT + "them.";
  }

  /** Why the run can't continue without a choice about a replaced command. */
  Diagnostic refusal(Span at) {
    var diagnostic = Diagnostic
        .failed(Code.DIVERGED, "A loop no longer has any command that its finished items ran", at,
            "nothing was changed")
        .with(new Note("finished", nodes(List.of(this)))).with(new Note("completed", first().what()))
        .with(new Note("now", now));
    if (isOfLibrary() || newTitle.isPresent()) {
      diagnostic = diagnostic.with(LibrarySource.changedCommands(title()));
    }
    return diagnostic.help(
        "Run `upg resume --edited rerun` to run the new commands there too, or `upg resume --edited skip` to leave them as they are.");
  }

  private String title() {
    var before = first().title();
    var after = newTitle.orElse(now);
    return before.equals(after) ? before : before + " (now: " + after + ")";
  }

  private static String nodes(List<EditedCommand> commands) {
    return Names.of(commands.stream().flatMap(command -> command.changes.stream())
        .map(change -> change.node().orElse("")).distinct().toList());
  }
}
