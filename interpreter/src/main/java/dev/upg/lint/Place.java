package dev.upg.lint;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Label;
import dev.upg.language.meaning.Bodies;
import dev.upg.language.meaning.Term;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.lint.flow.Commands;
import dev.upg.lint.flow.Functions;
import dev.upg.lint.flow.Hazard;
import dev.upg.lint.flow.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Where the walk is, and where findings go. Valid while a listener runs. */
public final class Place {
  private final Subject subject;
  private final AllowedCauses causes;
  private final List<Report> reports = new ArrayList<>();
  private final List<Node> around = new ArrayList<>();

  private Rule rule;
  private Trace trace;

  Place(Subject subject, AllowedCauses causes) {
    this.subject = subject;
    this.causes = causes;
  }

  public CheckedModule module() {
    return subject.module();
  }

  /** Empty in a module. */
  public Optional<CheckedProgram> program() {
    return subject.program();
  }

  public Functions functions() {
    return causes.functions();
  }

  public Commands commands() {
    return functions().commands();
  }

  public Term term(Node node) {
    return Term.of(node, module());
  }

  /** What the playbook does, in order. Empty in a module. */
  public Trace trace() {
    if (trace == null) {
      trace = trace(term(module().unit()));
    }
    return trace;
  }

  public Trace trace(Term part) {
    return new Trace(commands(), part);
  }

  /** The host of each node of a group. Empty without an inventory. */
  public Optional<List<String>> hostsOf(String group) {
    return Optional.ofNullable(subject.hosts().get(group));
  }

  /** The declaration that the walk is in; empty among the statements of a playbook. */
  public Optional<Declaration> declaration() {
    return innermost(Declaration.class);
  }

  /** The declaration or, among the statements of a playbook, the playbook. */
  public Node body() {
    return declaration().map(Node.class::cast).orElse(module().unit());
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
    return around.reversed().stream().filter(kind::isInstance).map(kind::cast).findFirst();
  }

  /** The statements after the one that this is part of, in the innermost block. */
  public Stream<Statement> following(Node node) {
    return Bodies.statements(innermost(Block.class).map(Node.class::cast).orElse(module().unit())).stream()
        .filter(later -> later.span().start() >= node.span().end());
  }

  /** The calls and commands that count for a rule: all but the calls of functions that allow it at the hazard's cause. */
  public Predicate<Expression> counts(Code code, Hazard hazard) {
    return change -> !causes.allows(code, hazard, change, module());
  }

  public Predicate<Expression> counts(Hazard hazard) {
    return counts(rule.code(), hazard);
  }

  public boolean isAllowedInScope(CheckedFunction scope) {
    return causes.allowsInScope(rule.code(), scope);
  }

  /** Reports a finding of the rule that is listening, with its severity. */
  public Report report(String title, Span at, String label) {
    reports.add(new Report(new Finding(
        new Diagnostic(rule.severity(), rule.code(), title, Optional.of(new Label(at, label)), List.of(), List.of()))));
    return reports.getLast();
  }

  public Report report(String title, Span at, String label, String help) {
    return report(title, at, label).help(help);
  }

  /** Goes through the file once, and shows each node to the rules that asked for it. */
  Stream<Finding> walk(Listeners listeners) {
    visit(module().unit(), listeners);
    return reports.stream().map(Report::finding);
  }

  private void visit(Node node, Listeners listeners) {
    for (var listener : listeners.of(node.getClass())) {
      rule = listener.rule();
      listener.action().accept(node, this);
    }
    around.add(node);
    Children.each(node, child -> visit(child, listeners));
    around.removeLast();
  }
}
