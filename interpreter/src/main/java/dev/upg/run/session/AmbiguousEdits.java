package dev.upg.run.session;

import dev.upg.run.execute.Confirmation;
import dev.upg.run.history.History;
import dev.upg.run.journal.Entry;
import dev.upg.run.revision.Ambiguity;
import dev.upg.run.revision.Revision;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;

/** Has the operator say which statement is the edited form of one that has run. upg never guesses that from the text. */
final class AmbiguousEdits {
  private final FrontEnd front;
  /** By question. A stored run compares its sources again once it has the rest of its journal from the nodes. */
  private final Map<String, Boolean> answers = new HashMap<>();

  AmbiguousEdits(FrontEnd front) {
    this.front = front;
  }

  /** @throws Refused if a completed command might be repeated, and nobody can be asked */
  void resolve(Revision revision, Continuation run) throws Refused, InterruptedException {
    var history = History.of(run.contents().entries());
    var asked = new HashSet<String>();
    while (!run.aborting()) {
      var next = revision.ambiguities(history).stream().filter(edit -> !asked.contains(edit.before())).findFirst();
      if (next.isEmpty()) {
        return;
      }
      asked.add(next.get().before());
      if (run.instructions().edited() == Entry.Edited.Choice.RERUN) {
        // Then all candidates run, whichever is chosen.
        next.get().choose(0);
      } else {
        ask(next.get());
      }
    }
  }

  private void ask(Ambiguity edit) throws Refused, InterruptedException {
    var candidates = edit.candidates();
    try {
      for (int i = 0; i < candidates.size(); i++) {
        if (confirm("A statement that has already run is gone, and a new one is in its place:\n  was: "
            + edit.before() + "\n  now: " + candidates.get(i) + "\nIs the new one its edited form?")) {
          edit.choose(i);
          return;
        }
      }
    } catch (Confirmation.CannotAsk e) {
      if (edit.isPending()) {
        throw new Refused("Can't tell whether an edit replaces a statement that has already run:\n  was: "
            + edit.before() + "\n  now: " + String.join("\n  now: ", edit.candidates())
            + "\nupg: Run `upg resume` in a terminal to choose. Or add `--edited rerun` to run the new statements on all nodes, finished ones too.");
      }
    }
  }

  private boolean confirm(String question) throws Confirmation.CannotAsk, InterruptedException {
    var earlier = answers.get(question);
    boolean yes = earlier == null ? front.person().confirm(question) : earlier;
    answers.put(question, yes);
    return yes;
  }
}
