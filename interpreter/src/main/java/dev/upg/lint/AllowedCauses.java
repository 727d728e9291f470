package dev.upg.lint;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Mark;
import dev.upg.language.check.ModuleCache;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.meaning.Term;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.lint.flow.Functions;
import dev.upg.lint.flow.Hazard;
import dev.upg.lint.flow.Undoing;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Applies an {@code # upg: allow} inside a function to the function's callers. Rules leave an allowed call out of their analysis.
 * Dropping the finding afterwards would be unsafe: a rule reports only the first cause, so an allowed one would hide the next.
 * Not thread-safe.
 */
final class AllowedCauses {
  private static final ModuleCache<Code, Boolean> MENTIONS = new ModuleCache<>();

  private final Functions functions;
  private final Set<Code> rules;
  private final LocalDate today;
  private final Map<SourceFile, Allowances> byFile = new IdentityHashMap<>();
  private final Map<Question, Boolean> answers = new HashMap<>();

  private record Question(Code rule, Hazard hazard, CheckedFunction function) {}

  AllowedCauses(Functions functions, Set<Code> rules, LocalDate today) {
    this.functions = functions;
    this.rules = rules;
    this.today = today;
  }

  Functions functions() {
    return functions;
  }

  /** What a function does that this rule may report in its callers. */
  private List<? extends Hazard> hazards(Code rule, CheckedFunction function) {
    return switch (rule) {
      case NO_GATE, WEAK_GATE, NODE_GATE_ONLY, SCOPE_ENDS_EARLY, BACK_WHILE_DOWN -> List.of(new Hazard.LeavesDown());
      case BATCH_TOO_LARGE, GOES_ON_AFTER_FAILURE, MIXED_ROLES, NODES_SHARE_HOST -> List.of(new Hazard.TakesDown());
      case NO_PRECONDITION -> List.of(new Hazard.SkipsPrecondition());
      case MISSED_UNDO -> Undoing.opensOf(function, functions).stream().map(Hazard.LeavesSet::new).toList();
      default -> List.of();
    };
  }

  /** Whether this is a call of a function that allows the rule at every cause of the hazard. */
  boolean allows(Code rule, Hazard hazard, Expression change, CheckedModule caller) {
    return change instanceof Expression.Call call && caller.resolution(call).function()
        .filter(called -> mayAllow(called.module(), caller, rule) && allows(rule, hazard, called)).isPresent();
  }

  /** An interface calls the file that implements it without using it. That file is the caller, or one that the caller uses. */
  private static boolean mayAllow(CheckedModule called, CheckedModule caller, Code rule) {
    return mentions(called, rule) || (isInterface(called) && (isInterface(caller) || mentions(caller, rule)));
  }

  private static boolean isInterface(CheckedModule module) {
    return !module.unit().members().isEmpty();
  }

  private boolean allows(Code rule, Hazard hazard, CheckedFunction function) {
    var question = new Question(rule, hazard, function);
    if (!answers.containsKey(question)) {
      var allowed = allowedIn(function, rule);
      Predicate<Expression> counts = change -> !allowed.test(change.span())
          && !allows(rule, hazard, change, function.module());
      answers.put(question, hazard.of(function, functions) && (allowed.test(function.declaration().span())
          || hazard.inBody(function, functions, any -> true) && !hazard.inBody(function, functions, counts)));
    }
    return answers.get(question);
  }

  /** The cause of {@code back-while-down} is a whole scope, so it may be allowed anywhere in it. */
  boolean allowsInScope(Code rule, CheckedFunction scope) {
    return anywhere(scope, allowedIn(scope, rule));
  }

  /** Whether an exception that covers these places matters to a caller. If so it isn't unused, even with no finding in its file. */
  boolean reachesCallers(Code rule, Predicate<Span> covered, CheckedModule module) {
    // Released playbooks allow that a brief scope ends early, which is no longer reported.
    if (rule == Code.SCOPE_ENDS_EARLY && Children.any(module.unit(),
        node -> covered.test(node.span()) && Term.of(node, module).marks().has(Mark.Kind.BRIEF))) {
      return true;
    }
    return module.functions().values().stream().filter(function -> anywhere(function, covered))
        .anyMatch(function -> rule == Code.BACK_WHILE_DOWN && functions.commands().drains(function)
            || hazards(rule, function).stream().anyMatch(hazard -> causes(hazard, function, covered)));
  }

  private boolean causes(Hazard hazard, CheckedFunction function, Predicate<Span> covered) {
    return hazard.of(function, functions) && (covered.test(function.declaration().span())
        || hazard.inBody(function, functions, change -> covered.test(change.span())));
  }

  private static boolean anywhere(CheckedFunction function, Predicate<Span> covered) {
    return Children.any(function.declaration(), node -> covered.test(node.span()));
  }

  private Predicate<Span> allowedIn(CheckedFunction function, Code rule) {
    var allowances = allowances(function.declaration().span().file(), function.module());
    return span -> allowances.allows(rule, span);
  }

  Allowances allowances(SourceFile file, CheckedModule module) {
    return byFile.computeIfAbsent(file, any -> new Allowances(file, module.unit(), rules, today));
  }

  /** Most modules never allow a given rule, and then their bodies need not be analyzed. */
  private static boolean mentions(CheckedModule module, Code rule) {
    return MENTIONS.get(module, rule, () -> Subject.files(module).stream()
        .anyMatch(file -> Allowances.mention(file, rule))
        || module.uses().values().stream().anyMatch(used -> mentions(used, rule)));
  }
}
