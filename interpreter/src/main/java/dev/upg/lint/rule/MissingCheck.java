package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.meaning.Term;
import dev.upg.language.meaning.Vocabulary;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.Statement;
import dev.upg.language.type.Type;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import dev.upg.lint.flow.Commands;
import dev.upg.lint.flow.Nodes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** A step that runs without the check that its {@code @needs} mark names, or after a check that nothing enforces. */
final class MissingCheck extends Rule {
  MissingCheck() {
    super(Code.MISSING_CHECK, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.each(SourceUnit.Playbook.class, (playbook, at) -> {
      unenforced(playbook, at).forEach(name -> at.report(
          finding("Nothing enforces the result of this check", name.span(), "never read, so the changes run anyway")
              .help("Add a `require` on `" + name.text() + "` before the next change.")));
      var earlier = new ArrayList<Term>();
      var reported = new HashSet<String>();
      playbook.statements().forEach(statement -> calls(at.term(statement), Optional.empty(), (call, site) -> {
        for (var mark : call.called().orElseThrow().marks().all()) {
          if (mark.kind() == Mark.Kind.NEEDS && applies(mark, call)
              && earlier.stream().noneMatch(check -> mark.words().contains(check.calledName()) && fits(check, call))
              && reported.add(mark.rest())) {
            var name = mark.words().getFirst();
            boolean elsewhere = earlier.stream().anyMatch(check -> check.calledName().equals(name));
            at.report(
                finding("`" + call.called().orElseThrow().qualifiedName() + "` runs without a step that it needs", site,
                    "no `" + name + "`" + (elsewhere ? " for this node" : "") + " comes before it")
                    .help("Call `" + String.join("` or `", mark.words()) + "` first."));
          }
        }
        earlier.add(call);
      }));
    });
  }

  /** The names that hold the result of a check and are never read, although a change follows. */
  static List<Name> unenforced(SourceUnit.Playbook playbook, Place at) {
    var found = new ArrayList<Name>();
    playbook.statements().forEach(statement -> Children.walk(statement, node -> {
      if (node instanceof Statement.Let let && !let.name().text().startsWith("_")
          && Children.any(let.value(), part -> isCheck(at.term(part)))
          && !Children.any(playbook, part -> part instanceof Expression.NameUse use
              && use.name().equals(let.name().text()) && at.term(use).declaration().span().equals(let.span()))
          && playbook.statements().stream().anyMatch(later -> Children.any(later,
              part -> part.span().start() >= let.span().end() && Commands.isChange(at.term(part))))) {
        found.add(let.name());
      }
    }));
    return found;
  }

  private static boolean isCheck(Term call) {
    return call.called().filter(probe -> !Commands.isChange(call)
        && (probe.marks().has(Mark.Kind.GATE) || Vocabulary.FINDINGS.names(call.calledName())
            || (probe.signature().result() instanceof Type.ListOf(Type.RecordOf item)
                && item.name().equals("Finding"))))
        .isPresent();
  }

  private static boolean applies(Mark mark, Term step) {
    return mark.groups().isEmpty() || Commands.node(step)
        .flatMap(node -> node.declaration() instanceof Foreach loop ? Nodes.of(loop, node) : Nodes.around(node))
        .filter(nodes -> mark.groups().contains(nodes.group().name().text())).isPresent();
  }

  /** Passes on each call in the order written, with the playbook's call that leads to it. A message checks nothing. */
  private static void calls(Term term, Optional<Span> outer, BiConsumer<Term, Span> each) {
    if (!(term.node() instanceof Expression.Template || term.node() instanceof Statement.Fail)) {
      Children.each(term.node(), child -> calls(term.at(child), outer, each));
    }
    if (term.called().isPresent()) {
      var site = outer.orElse(term.node().span());
      each.accept(term, site);
      term.callee().ifPresent(callee -> calls(callee, Optional.of(site), each));
    }
  }

  /** If both are about one node, it must be the same. */
  private static boolean fits(Term check, Term step) {
    var checked = Commands.node(check).map(node -> node.declaration().span().text());
    var changed = Commands.node(step).map(node -> node.declaration().span().text());
    return checked.isEmpty() || changed.isEmpty() || checked.equals(changed);
  }
}
