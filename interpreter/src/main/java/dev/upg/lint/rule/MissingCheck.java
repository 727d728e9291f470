package dev.upg.lint.rule;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.Statement;
import dev.upg.lint.Listeners;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import dev.upg.lint.flow.Commands;
import dev.upg.lint.flow.Term;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Optional;
import java.util.function.BiConsumer;

/** A step that runs without the check that its {@code @needs} mark names. */
final class MissingCheck extends Rule {
  MissingCheck() {
    super(Code.MISSING_CHECK, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.each(SourceUnit.Playbook.class, (playbook, at) -> {
      var earlier = new ArrayList<Term>();
      var reported = new HashSet<String>();
      playbook.statements().forEach(statement -> calls(at.term(statement), Optional.empty(), (call, site) -> {
        for (var mark : at.functions().marks(call.called().orElseThrow()).all()) {
          if (mark.name().equals("needs")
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
