package dev.upg.lint.flow;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Mark;
import dev.upg.language.command.Invocation;
import dev.upg.language.meaning.Checks;
import dev.upg.language.meaning.Gate;
import dev.upg.language.meaning.Term;
import dev.upg.language.meaning.Vocabulary;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Whether the cluster was looked at before anything goes down. */
public final class Looking implements Paths<Boolean> {
  /** These steps check only their own result. */
  private static final Set<Mark.Step> UNRELATED = Set.of(Mark.Step.BACKUP, Mark.Step.HAND_OVER);

  private final Functions functions;
  private final CheckedModule module;
  private final List<Expression> unlooked = new ArrayList<>();

  public Looking(Functions functions, CheckedModule module) {
    this.functions = functions;
    this.module = module;
  }

  /** What takes something down before. */
  public List<Expression> unlooked() {
    return unlooked;
  }

  @Override
  public Boolean after(Node step, Boolean before) {
    boolean looked = before || isLook(step);
    for (var change : functions.changes(step, module)) {
      looked = effect(Term.of(change, module), looked);
    }
    return looked;
  }

  @Override
  public Boolean join(Boolean one, Boolean other) {
    return one && other;
  }

  private boolean isLook(Node step) {
    return switch (step) {
      case WaitUntil wait -> looks(wait.condition());
      case Statement.Ensure ensure -> looks(ensure.condition());
      case Statement.Require require -> looks(require.condition());
      case Statement.If branch when !module.isLibrary() ->
        looks(branch.condition()) && Children.any(branch, Statement.Fail.class::isInstance);
      case Statement.Evaluate probe when !module.isLibrary() ->
        functions.effect(probe.expression(), module) == Effect.PROBE;
      case Statement.Confirm ignored -> true;
      case Node ignored -> false;
    };
  }

  private boolean looks(Expression condition) {
    var term = Term.of(condition, module);
    if (!module.isLibrary() && (toleratesDown(term) || isOnlyAboutHosts(term, Term::calledName)
        || isOnlyAboutHosts(term, Wording::libraryName))) {
      return false;
    }
    return functions.effect(condition, module) != Effect.PURE || Children.any(condition,
        part -> term.at(part).declaration() instanceof Statement.Let let
            && functions.effect(let.value(), module) != Effect.PURE);
  }

  /** Whether one healthy node or a bare majority is enough, or one may be down. */
  private boolean toleratesDown(Term test) {
    var text = test.node().span().text();
    if (test.calls("any")) {
      return Nodes.of(test.arguments().getFirst()).isPresent() && Stream.of(Vocabulary.UP, Vocabulary.LEADER)
          .anyMatch(words -> words.names(test.arguments().getLast().lambdaBody().calledName()));
    }
    return !text.contains("!=") && Nodes.groups(test.parts()).stream()
        .anyMatch(group -> Coverage.leastCount(test)
            .filter(least -> Vocabulary.UP.names(text) && least <= group.min() / 2 + 1).isPresent()
            || (text.matches(".*\\) (<= 1|< 2)")
                && (text.contains("not ") ? Vocabulary.UP : Vocabulary.DOWN).names(text)));
  }

  /** Disk space, files and versions say nothing about health, unless every server must tell its version. */
  private boolean isOnlyAboutHosts(Term test, Function<Term, String> name) {
    Predicate<Term> isAboutHost = part -> {
      var text = name.apply(part) + functions.commands().of(part).stream().map(Invocation::text).toList();
      return (Vocabulary.HOST.names(text) || Checks.isAboutFiles(part))
          && !Vocabulary.UP.names(text.replace("running_", ""))
          && !part.marks().checksHealth()
          && !part.calls("version") && !(test.calls("all") && text.contains("version"));
    };
    return test.parts(isAboutHost.negate()
        .and(part -> !(part.node() instanceof Expression.NameUse) || !(part.declaration() instanceof Foreach)))
        .stream().filter(Conditions::isRequest).allMatch(isAboutHost) && test.parts().stream().anyMatch(isAboutHost)
        && test.parts().stream().noneMatch(part -> part.marks().checksHealth()
            || Vocabulary.UP.names(name.apply(part).replace("running_", "")));
  }

  private boolean effect(Term change, boolean looked) {
    var summary = change.called().map(functions::summary);
    if (!looked && summary.map(Summary::disruptsUnlooked).orElse(true)
        && !functions.commands().disruptions(change).isEmpty()) {
      unlooked.add((Expression) change.node());
    }
    var step = change.marks().step().filter(any -> !module.isLibrary());
    return looked || step.equals(Optional.of(Mark.Step.PREFLIGHT)) || (summary.filter(Summary::looks).isPresent()
        && !change.calls(this::checksOnlyItsSetting) && !Checks.isAboutFiles(change)
        && step.filter(UNRELATED::contains).isEmpty());
  }

  /** A library scope can't check the cluster's health if its module has no gate for it, as with a load balancer. */
  private boolean checksOnlyItsSetting(CheckedFunction function) {
    return !module.isLibrary() && function.module().isLibrary() && function.declaration() instanceof Declaration.Scope
        && functions.summary(function).gate() == Gate.NONE
        && function.module().functions().values().stream().noneMatch(other -> other.marks().isClusterGate());
  }
}
