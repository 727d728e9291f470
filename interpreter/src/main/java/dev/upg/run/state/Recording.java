package dev.upg.run.state;

import dev.upg.run.journal.History;
import dev.upg.run.journal.Journal;

import java.util.List;
import java.util.regex.Matcher;

/**
 * The journal of a run.
 *
 * @param history what earlier processes did
 * @param name unique for each process that works on any run: part of the names of its job folders
 * @param aborting true when nothing new is to be done, and only what was entered is to be left
 * @param rerun where a gate still fails, repeat all that was done on its node, without asking
 * @param edits changes of the playbook that the operator accepted; they are reported before anything is done
 * @param selector the run's name and store, with a leading space; empty if a plain {@code upg resume} finds it
 * @param secretOptions how to pass its secrets again, with a leading space; may be empty
 */
public record Recording(Journal journal, History history, String name, boolean aborting, boolean rerun,
    List<String> edits, String selector, String secretOptions) {
  public Recording(Journal journal, History history, String name, boolean aborting) {
    this(journal, history, name, aborting, false, List.of(), "", "");
  }

  /** Of a run that nobody will go on with. */
  public static Recording none() {
    return new Recording(Journal.none(), History.none(), "", false);
  }

  /** What follows {@code upg resume} and {@code upg abort}. */
  public String resumeOptions() {
    return selector + secretOptions;
  }

  /** Adds the selector to the commands in a hint that name no run. */
  public String naming(String hint) {
    return hint.replaceAll("`upg (resume|abort)(?=`| --)", "$0" + Matcher.quoteReplacement(selector));
  }
}
