package dev.upg.lint;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.check.Resolution;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.meaning.Bodies;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.lint.flow.Hazard;
import dev.upg.lint.flow.Trace;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Where the walk is, and where findings go. Valid while a listener runs. */
public final class Place {
  private final CheckedModule module;
  private final Optional<CheckedProgram> program;
  private final Functions functions;
  private final AllowedCauses causes;
  private final Fleet fleet;
  private final List<Finding> findings;
  private final List<Node> around = new ArrayList<>();
  private final Map<Node, Map<String, Expression>> lets = new IdentityHashMap<>();
  private Declaration declaration;
  private Trace trace;

  Place(CheckedModule module, Optional<CheckedProgram> program, Functions functions, AllowedCauses causes, Fleet fleet,
      List<Finding> findings) {
    this.module = module;
    this.program = program;
    this.functions = functions;
    this.causes = causes;
    this.fleet = fleet;
    this.findings = findings;
  }

  public CheckedModule module() {
    return module;
  }

  /** Empty in a module. */
  public Optional<CheckedProgram> program() {
    return program;
  }

  public Functions functions() {
    return functions;
  }

  public Term term(Node node) {
    return Term.of(node, module);
  }

  /** What the playbook does, in order. Empty in a module. */
  public Trace trace() {
    if (trace == null) {
      trace = new Trace(functions.commands(), term(module.unit()));
    }
    return trace;
  }

  public Fleet fleet() {
    return fleet;
  }

  /** The declaration that the walk is in; empty among the statements of a playbook. */
  public Optional<Declaration> declaration() {
    return Optional.ofNullable(declaration);
  }

  /** The declaration or, among the statements of a playbook, the playbook. */
  public Node body() {
    return declaration == null ? module.unit() : declaration;
  }

  /** What the names of the body stand for, by {@code let}. */
  public Map<String, Expression> lets() {
    return lets.computeIfAbsent(body(), Bodies::lets);
  }

  /** What the node stands in, the innermost last. */
  public List<Node> around() {
    return around;
  }

  public boolean isInside(Predicate<Node> like) {
    return around.stream().anyMatch(like);
  }

  /** The innermost of this kind that the node stands in. */
  public <N extends Node> Optional<N> innermost(Class<N> kind) {
    for (int i = around.size() - 1; i >= 0; i--) {
      if (kind.isInstance(around.get(i))) {
        return Optional.of(kind.cast(around.get(i)));
      }
    }
    return Optional.empty();
  }

  /** What a call calls; empty for a lambda's. */
  public Optional<CheckedFunction> called(Expression.Call call) {
    return resolution(call).function();
  }

  public Resolution resolution(Expression.Call call) {
    return module.resolution(call);
  }

  /** The calls and commands that count for a rule: all but the calls of functions that allow it at the hazard's cause. */
  public Predicate<Expression> counts(Code rule, Hazard hazard) {
    return change -> !causes.allows(rule, hazard, change, module);
  }

  public boolean isAllowedInScope(Code rule, CheckedFunction scope) {
    return causes.allowsInScope(rule, scope);
  }

  public void report(Diagnostic diagnostic) {
    findings.add(new Finding(diagnostic));
  }

  /** @param fix may change what the playbook does, so a person must choose it */
  public void suggest(Diagnostic diagnostic, List<Edit> fix) {
    findings.add(new Finding(diagnostic, fix, false));
  }

  /** @param fix doesn't change what the playbook does */
  public void report(Diagnostic diagnostic, List<Edit> fix) {
    findings.add(new Finding(diagnostic, fix));
  }

  void enter(Node node) {
    around.add(node);
    if (node instanceof Declaration entered) {
      declaration = entered;
    }
  }

  void leave() {
    if (around.removeLast() instanceof Declaration) {
      declaration = null;
    }
  }
}
