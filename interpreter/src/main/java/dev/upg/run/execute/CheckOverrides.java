package dev.upg.run.execute;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.source.Lines;
import dev.upg.language.tree.Expression;
import dev.upg.run.eval.Frame;
import dev.upg.run.eval.LookingParts;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Entry.Gate.Verdict;
import dev.upg.run.journal.Place;
import dev.upg.run.state.Ledger;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * A command that is repeated has the checks before it repeated too. Its first attempt can make them fail: the server is already stopped. Only the
 * operator can distinguish that from a real fault.
 */
final class CheckOverrides {
  private final Ledger ledger;
  private final Questions questions;
  private final Map<Place, Entry.Intent> declined = new ConcurrentHashMap<>();

  CheckOverrides(Ledger ledger, Questions questions) {
    this.ledger = ledger;
    this.questions = questions;
  }

  /** Whether the run continues although this check fails. An override lasts until the command is repeated once more. */
  boolean isOverridden(Expression condition, Supplier<String> failure, Frame check) {
    var history = ledger.history();
    declined.remove(check.place());
    // In a probe function, a `rescue` turns the failure into a value.
    if (!check.position().recorded() || (check.looks() && !check.attended())
        || !LookingParts.looks(condition, check.module())) {
      return false;
    }
    if (history.verdict(check.place()).equals(Optional.of(Verdict.OVERRIDDEN)) && history.isActedOn(check.place())) {
      return true;
    }
    var change = history.repeatAfter(check.place());
    if (change.isEmpty()) {
      return false;
    }
    var shown = Lines.oneLine(condition.span().text());
    if (!questions.override(failure.get() + "\nPossible cause: " + cause(change.get()),
        "Override the check `" + shown + "`?", check.node())) {
      declined.put(check.place(), change.get());
      return false;
    }
    ledger.verdicts().gate(check.position(), shown, Verdict.OVERRIDDEN);
    return true;
  }

  /** The failure of a check that wasn't overridden, with the possible cause; empty for any other. */
  Optional<Diagnostic> explain(Diagnostic failure, Place statement) {
    return declined.keySet().stream().filter(check -> check.isUnder(statement) || statement.isUnder(check)).findFirst()
        .map(declined::remove)
        .map(change -> failure.with(new Note("possible cause", cause(change))).help(
            "If that command is the cause, undo its effect, or run `upg resume` in a terminal to override the check."));
  }

  private static String cause(Entry.Intent change) {
    return change.node().map(node -> node + ": ").orElse("") + change.title()
        + " (sent earlier, and due to be repeated)";
  }
}
