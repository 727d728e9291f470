package dev.upg.rehearse.check;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.Mark;
import dev.upg.language.meaning.CheckMeaning;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.rehearse.plan.SourceMap;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;

/** The marked functions of a program, for the two things that a rehearsal needs and the journal doesn't say. */
record MarkedFunctions(SourceMap sources) {
  /** Whether this very change takes its node out of service: it is the only one in a function marked {@code @disrupts}. */
  boolean disrupts(Entry.Intent intent) {
    var calls = sources.calls(intent.key()).stream()
        .filter(function -> !(function.declaration() instanceof Declaration.Function declared && declared.isNative()))
        .toList();
    return !calls.isEmpty() && calls.getLast().marks().has(Mark.Kind.DISRUPTS) && changes(calls.getLast()) == 1;
  }

  private static long changes(CheckedFunction function) {
    return Children.all(function.declaration(), Expression.class).stream()
        .filter(part -> Term.of(part, function.module()).isChange()).count();
  }

  /** Whether the playbook has just found its servers healthy. */
  boolean confirmsHealth(Entry entry) {
    return switch (entry) {
      case Entry.Gate gate when gate.verdict() == Entry.Gate.Verdict.HELD -> isInCompletingGate(gate.place())
          || (gate.meaning().suggestsUp()
              && (gate.meaning() != CheckMeaning.RESPONDS
                  || sources.calls(gate.place()).stream().anyMatch(MarkedFunctions::isGate)));
      case Entry.Look look -> isInCompletingGate(look.key());
      case Entry.Result result -> isInCompletingGate(result.key());
      default -> false;
    };
  }

  /** A gate that returns nothing passes by completing. */
  private boolean isInCompletingGate(Place place) {
    return sources.calls(place).stream().anyMatch(function -> isGate(function)
        && function.declaration() instanceof Declaration.Function declared && declared.result().isEmpty());
  }

  private static boolean isGate(CheckedFunction function) {
    return function.marks().has(Mark.Kind.GATE);
  }
}
