package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import dev.upg.lint.flow.Trace;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The leader goes down before its followers, so that leadership moves more than once, and to servers that aren't upgraded yet. */
final class LeaderNotLast extends Rule {
  private static final String TITLE = "The leader isn't restarted last";

  LeaderNotLast() {
    super(Code.LEADER_NOT_LAST, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.each(Foreach.class, this::loop);
    on.file(this::playbook);
  }

  private void loop(Foreach loop, Place at) {
    var items = at.term(loop.items()).byDefault();
    var key = loop.orderBy().map(at::term).filter(one -> one.isAbout(loop))
        .or(() -> items.calls("sort_by") ? Optional.of(items.arguments().getLast().lambdaBody()) : Optional.empty());
    int order = key.map(Leadership::of).orElseGet(() -> items.node() instanceof Expression.Binary sum
        ? Leadership.of(items.at(sum.right())) - Leadership.of(items.at(sum.left()))
        : 0);
    if (order < 0 && Loops.disrupts(code(), loop, at)) {
      at.report(finding(TITLE, loop.orderBy().orElse(loop.items()).span(), "puts the leader first")
          .help("Reverse the order. In `order by`, `false` sorts before `true`."));
    } else if (order == 0) {
      // A function's list is known only at its calls.
      var turns = at.trace().of(loop).stream().map(Trace.Event::term).toList();
      (turns.isEmpty() ? List.of(at.term(loop)) : turns).forEach(turn -> unordered(turn, loop, at));
    }
  }

  private void unordered(Term turn, Foreach loop, Place at) {
    var trace = new Trace(at.functions().commands(), turn);
    for (var event : trace.events()) {
      trace.marks(event, Mark.Kind.LEADER_LAST).map(mark -> mark.words().getFirst())
          .filter(leads -> Leadership.of(turn) == 0 && Stream
              .of(Optional.of(loop.items()), loop.where(), loop.orderBy().filter(key -> turn.at(key).isAbout(loop)))
              .flatMap(Optional::stream)
              .flatMap(clause -> turn.at(clause).parts().stream()).noneMatch(part -> part.calledName().equals(leads)))
          .filter(any -> at.functions().commands().concerns(event.term(), loop)
              && event.conditions().allMatch(branch -> Leadership.of(branch) == 0))
          .forEach(leads -> at.report(finding(TITLE, loop.variable().span(), "the leader may come at any point")
              .related(event.site(), "triggers an election each time it hits the leader")
              .help("Add `order by " + leads + "(…)`: `false` sorts before `true`.")));
    }
  }

  /** The leader is restarted by itself or in a loop of its own, and its followers later. */
  private void playbook(Place at) {
    var nodes = at.trace().events().stream().filter(at.trace()::disrupts).flatMap(event -> event.node().stream())
        .filter(node -> node.module().equals(at.module()) && Leadership.of(node) != 0).toList();
    nodes.stream().filter(node -> Leadership.of(node) < 0 && Leadership.of(nodes.getFirst()) > 0).findFirst()
        .ifPresent(follower -> at.report(finding(TITLE, nodes.getFirst().node().span(), "the leader goes down first")
            .related(follower.node().span(), "its followers come later")
            .help("Restart the followers, move the leadership, then restart the old leader.")));
  }
}
