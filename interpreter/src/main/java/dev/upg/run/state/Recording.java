package dev.upg.run.state;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Note;
import dev.upg.run.history.History;
import dev.upg.run.journal.Journal;
import java.util.List;
import java.util.regex.Matcher;

/**
 * The journal of a run.
 *
 * @param history what earlier processes did
 * @param name unique for each process that works on any run: part of the names of its job directories; empty for a run that is never resumed
 * @param edits changes of the playbook that the operator accepted; they are reported before anything is done
 * @param selector the run's name and store, with a leading space; empty if a plain {@code upg resume} finds it
 * @param secretOptions how to pass its secrets again, with a leading space; may be empty
 */
public record Recording(Journal journal, History history, String name, Instructions instructions, List<String> edits,
    String selector, String secretOptions) {
  public Recording(Journal journal, History history, String name, boolean aborting) {
    this(journal, history, name, Instructions.of(aborting, false), List.of(), "", "");
  }

  /** Of a run that nobody will resume. */
  public static Recording none() {
    return new Recording(Journal.none(), History.none(), "", false);
  }

  /** The same, with its entries going through another journal. */
  public Recording through(Journal other) {
    return new Recording(other, history, name, instructions, edits, selector, secretOptions);
  }

  /** The name without the number of the process. */
  public String runName() {
    return name.replaceFirst("-\\d+$", "");
  }

  public boolean aborting() {
    return instructions.aborting();
  }

  /** What follows {@code upg resume} and {@code upg abort}. */
  public String resumeOptions() {
    return selector + secretOptions;
  }

  /** Adds the selector to the commands in a hint that name no run. */
  public Diagnostic naming(Diagnostic failure) {
    var notes = failure.notes().stream()
        .map(note -> note.name().equals("help") ? new Note(note.name(), naming(note.text())) : note);
    return new Diagnostic(failure.severity(), failure.code(), failure.title(), failure.at(), failure.related(),
        notes.toList());
  }

  private String naming(String hint) {
    return hint.replaceAll("`upg (resume|abort)(?=`| --)", "$0" + Matcher.quoteReplacement(selector));
  }
}
