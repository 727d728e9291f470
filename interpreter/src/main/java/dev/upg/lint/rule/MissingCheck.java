package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.meaning.Bodies;
import dev.upg.language.meaning.LoopActions;
import dev.upg.language.meaning.Term;
import dev.upg.language.meaning.Vocabulary;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.Statement;
import dev.upg.language.type.Type;
import dev.upg.lint.Place;
import dev.upg.lint.flow.Trace;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/** A step that runs without the check that its {@code @needs} mark names, or after a check that nothing enforces. */
final class MissingCheck {
  private MissingCheck() {}

  static void playbook(SourceUnit.Playbook playbook, Place at) {
    unenforced(playbook, at).forEach(name -> at.report("Nothing enforces the result of this check", name.span(),
        "never read, so the changes run anyway", "Add a `require` on `" + name.text() + "` before the next change."));
    var reported = new HashSet<String>();
    at.trace().events().forEach(event -> at.trace().marks(event, Mark.Kind.NEEDS)
        .filter(mark -> !mark.rest().equals(Mark.Step.HAND_OVER.word()) && !isMet(mark, event, at.trace())
            && reported.add(mark.rest()))
        .forEach(mark -> report(mark, event, at)));
  }

  private static void report(Mark mark, Trace.Event event, Place at) {
    var name = mark.words().getFirst();
    var elsewhere = at.trace().before(event).filter(other -> at.trace().refersTo(event, name, other.term()))
        .findFirst();
    var label = elsewhere.filter(Trace.Event::isScope).isPresent()
        ? "`" + name + "` isn't in effect here"
        : "no `" + name + "`" + (elsewhere.filter(other -> !event.fits(other)).isPresent() ? " for this node" : "")
            + (elsewhere.filter(event::fits).isPresent() ? " comes between the start and this" : " comes before it");
    var found = at.report(event.name() + " runs without a step that it needs", event.site(), label,
        "Call `" + name + "` first.");
    if (elsewhere.isEmpty()) {
      at.trace().before(event).filter(other -> other.term().calledName().equals(name)).findFirst()
          .ifPresent(namesake -> found.related(namesake.site(), "calls another function of that name"));
    }
  }

  /** A scope must be around the step. A health check says nothing about a process that starts after it. */
  private static boolean isMet(Mark mark, Trace.Event event, Trace trace) {
    return trace.before(event)
        .filter(other -> mark.words().stream().anyMatch(name -> trace.refersTo(event, name, other.term())
            || Mark.Step.named(name).filter(step -> trace.mayBe(other, step)).isPresent()))
        .filter(other -> !other.term().marks().checksHealth() || other.is(Mark.Step.PREFLIGHT)
            || trace.after(other).limit(event.index() - other.index() - 1)
                .noneMatch(between -> between.is(Mark.Step.START) || between.term().marks().has(Mark.Kind.DISRUPTS)))
        .anyMatch(other -> other.isScope()
            ? event.inside(Statement.With.class).stream()
                .anyMatch(with -> with.node().span().contains(other.term().node().span()))
                && (other.step().isEmpty() || event.fits(other))
            : event.fits(other));
  }

  /** The names that hold the result of a check and are never read, although a change follows. */
  static List<Name> unenforced(SourceUnit.Playbook playbook, Place at) {
    var actions = playbook.declarations().stream()
        .filter(one -> LoopActions.callOf(one.span(), at.module()).isPresent());
    return Stream.concat(Stream.of(playbook), actions).flatMap(body -> unenforcedIn(body, at)).toList();
  }

  private static Stream<Name> unenforcedIn(Node body, Place at) {
    var statements = Bodies.statements(body);
    return statements.stream().flatMap(statement -> Children.all(statement, Statement.Let.class).stream())
        .filter(let -> !let.name().text().startsWith("_") && Children.any(let.value(), part -> isCheck(at.term(part))))
        .filter(let -> !Children.any(body, part -> part instanceof Expression.NameUse use
            && use.name().equals(let.name().text()) && at.term(use).declaration().span().equals(let.span())))
        .filter(let -> statements.stream().anyMatch(
            later -> Children.any(later, part -> part.span().start() >= let.span().end() && at.term(part).isChange())))
        .map(Statement.Let::name);
  }

  private static boolean isCheck(Term call) {
    return !call.isChange() && call.calls(probe -> probe.marks().has(Mark.Kind.GATE)
        || Vocabulary.FINDINGS.names(call.calledName())
        || (probe.signature().result() instanceof Type.ListOf(Type.RecordOf item) && item.name().equals("Finding")));
  }
}
