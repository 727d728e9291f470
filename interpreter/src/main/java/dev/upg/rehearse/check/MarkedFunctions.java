package dev.upg.rehearse.check;

import dev.upg.language.check.CheckedProgram;
import dev.upg.language.check.Mark;
import dev.upg.language.meaning.CheckMeaning;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The marked functions of a program, for the two things that a rehearsal needs and the journal doesn't say. */
public final class MarkedFunctions {
  /** As {@code file:line}, each change that is the only one in a function marked {@code @disrupts}. */
  private final Set<String> soleChanges = new HashSet<>();
  /** By name, the gates, and whether each passes by completing. */
  private final Map<String, Boolean> gates = new HashMap<>();

  public MarkedFunctions(CheckedProgram program) {
    program.module().reachableFunctions().forEach(function -> {
      if (function.marks().has(Mark.Kind.DISRUPTS)) {
        var changes = Children.all(function.declaration(), Expression.class).stream()
            .filter(part -> Term.of(part, function.module()).isChange()).map(Expression::span).toList();
        if (changes.size() == 1) {
          soleChanges.add(changes.getFirst().file().name() + ":" + changes.getFirst().line());
        }
      }
      if (function.marks().has(Mark.Kind.GATE) && function.declaration() instanceof Declaration.Function declared) {
        gates.merge(function.signature().name(), declared.result().isEmpty(), Boolean::logicalOr);
      }
    });
  }

  /** Whether this very change takes its node out of service, and not another one of its function. */
  boolean disrupts(Entry.Intent intent) {
    return soleChanges.contains(intent.where());
  }

  /** Whether the playbook has just found its servers healthy. */
  boolean confirmsHealth(Entry entry) {
    return switch (entry) {
      case Entry.Gate gate when gate.verdict() == Entry.Gate.Verdict.HELD -> isInCompletingGate(gate.place())
          || (gate.meaning().suggestsUp()
              && (gate.meaning() != CheckMeaning.RESPONDS
                  || gate.place().calls().stream().anyMatch(gates::containsKey)));
      case Entry.Look look -> isInCompletingGate(look.key());
      case Entry.Result result -> isInCompletingGate(result.key());
      default -> false;
    };
  }

  private boolean isInCompletingGate(Place place) {
    return place.calls().stream().anyMatch(name -> gates.getOrDefault(name, false));
  }
}
