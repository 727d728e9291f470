package dev.upg.rehearse.check;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.source.Lines;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Effect;
import dev.upg.rehearse.plan.SourceMap;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What the {@code @disrupts} and {@code @gate} marks of a program say about the entries of its journal. */
public final class Marks {
  /** By {@code file:line}, the changes in functions marked {@code @disrupts}, and whether each is its function's only one. */
  private final Map<String, Boolean> disrupting = new HashMap<>();
  /** The names of the gates that pass by completing. */
  private final Set<String> gateCalls = new HashSet<>();
  /** Whether a condition is a health check, by its text in the journal. */
  private final Map<String, Boolean> conditions = new HashMap<>();
  private final Set<CheckedModule> modules = new HashSet<>();

  public Marks(CheckedProgram program) {
    program.unit().statements().forEach(statement -> collectConditions(statement, program.module(), false));
    collect(program.module());
  }

  private void collect(CheckedModule module) {
    if (!modules.add(module)) {
      return;
    }
    for (var function : module.functions().values()) {
      if (function.declaration().doc().lines().anyMatch("@disrupts"::equals)) {
        var changes = changes(function);
        changes.forEach(change -> disrupting.put(change.span().file().name() + ":" + change.span().line(),
            changes.size() == 1));
      }
      if (isGate(function) && function.declaration() instanceof Declaration.Function declared
          && declared.result().isEmpty()) {
        gateCalls.add(function.signature().name());
      }
      collectConditions(function.declaration(), module, isGate(function));
    }
    module.uses().values().forEach(this::collect);
  }

  private static List<Node> changes(CheckedFunction function) {
    var changes = new ArrayList<Node>();
    Children.walk(function.declaration(), node -> {
      if (SourceMap.isChange(node, function.module())) {
        changes.add(node);
      }
    });
    return changes;
  }

  private void collectConditions(Node root, CheckedModule module, boolean inGate) {
    Children.walk(root, node -> condition(node).ifPresent(condition -> conditions
        .merge(Lines.oneLine(condition.span().text()), inGate || checksHealth(condition, module), Boolean::logicalOr)));
  }

  private static Optional<Expression> condition(Node node) {
    return switch (node) {
      case WaitUntil wait -> Optional.of(wait.condition());
      case Statement.Require require -> Optional.of(require.condition());
      case Statement.Ensure ensure -> Optional.of(ensure.condition());
      case Statement.If branch -> Optional.of(branch.condition());
      default -> Optional.empty();
    };
  }

  /** A module without gates doesn't say which of its probes check health, so all of them count. */
  private static boolean checksHealth(Node node, CheckedModule module) {
    return Children.any(node, part -> part instanceof Expression.RemoteCommand
        || part instanceof Expression.Call call && probe(call, module).filter(probe -> callsGate(probe)
            || probe.module().functions().values().stream().noneMatch(Marks::isGate)).isPresent());
  }

  private static boolean callsGate(CheckedFunction function) {
    return isGate(function) || Children.any(function.declaration(),
        part -> part instanceof Expression.Call call
            && probe(call, function.module()).filter(Marks::callsGate).isPresent());
  }

  private static Optional<CheckedFunction> probe(Expression.Call call, CheckedModule module) {
    return module.resolution(call).function().filter(function -> function.signature().kind().effect() == Effect.PROBE);
  }

  private static boolean isGate(CheckedFunction function) {
    return function.declaration().doc().lines().anyMatch(line -> line.matches("@gate( node)?"));
  }

  /** Whether this change is part of an action that takes its node out of service. */
  boolean isDisruptive(Entry.Intent intent) {
    return disrupting.containsKey(intent.where());
  }

  /** Whether this very change does so. */
  boolean disrupts(Entry.Intent intent) {
    return disrupting.getOrDefault(intent.where(), false);
  }

  /** Whether the playbook has just found its servers healthy. */
  boolean confirmsHealth(Entry entry) {
    return switch (entry) {
      case Entry.Gate gate -> gate.verdict() == Entry.Gate.Verdict.HELD
          && (conditions.getOrDefault(gate.condition(), true) && !isNegated(gate) || isInGateCall(gate.place()));
      case Entry.Look look -> isInGateCall(look.key());
      case Entry.Result result -> isInGateCall(result.key());
      default -> false;
    };
  }

  /** Such a check waits for a server to be down. */
  static boolean isNegated(Entry.Gate gate) {
    return gate.condition().startsWith("not ");
  }

  private boolean isInGateCall(Place place) {
    return place.steps().stream()
        .anyMatch(step -> step instanceof Step.Call call && gateCalls.contains(call.function()));
  }
}
