package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.meaning.Term;
import dev.upg.language.meaning.Vocabulary;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.flow.Hazard;
import dev.upg.lint.flow.Nodes;
import dev.upg.lint.flow.Wording;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** More nodes are down at once than their group can lose. */
final class BatchTooLarge {
  /** Nodes that agree in one of these stand in for each other, unlike those of one rack. */
  private static final Pattern SHARES_DATA = Pattern.compile(".*\\.(role|cluster)");

  private static final Pattern DOMAIN = Pattern
      .compile("(?i)(?<![a-z])(rack|zone|az|domain|dc|datacenter|region)(?![a-z])");
  /** A group of this size stands for any in which a percentage is several nodes. */
  private static final long LARGE = 20;

  private BatchTooLarge() {}

  static void listen(Listeners on) {
    on.each(Foreach.class, (loop, at) -> check(at.term(loop), Optional.empty(), at));
    on.each(Expression.RemoteCommand.class, (command, at) -> {
      if (at.commands().has(Trait.ALL_AT_ONCE, at.term(command))) {
        at.report("This command can take all servers down at once", command.command().span(), "doesn't name one server",
            "Restart them one by one in a `foreach`, with a health check after each.").certain(false);
      }
    });
    on.each(Statement.With.class, (with, at) -> with.lists().forEach(list -> scopes(with, list, at)));
    // A function's list and batch size may be known only at its call.
    on.each(Statement.Evaluate.class, (step, at) -> at.term(step.expression()).callee()
        .filter(any -> at.counts(new Hazard.TakesDown()).test(step.expression()))
        .ifPresent(callee -> callee.parts().stream().filter(part -> part.node() instanceof Foreach)
            .forEach(
                loop -> check(loop, Optional.of(step.span()).filter(any -> !loop.module().equals(at.module())), at))));
  }

  /** The scopes of a list are all open at once, so one that stops its item stops them all. */
  private static void scopes(Statement.With with, Statement.ScopeList list, Place at) {
    var scope = with.scopes().get(list.scope());
    if (Nodes.of(at.term(list.items())).filter(nodes -> nodes.areMost() && !nodes.isSingle()).isPresent()
        && at.counts(new Hazard.TakesDown()).test(scope)
        && at.term(scope).calls(called -> at.functions().summary(called).disrupts())
        && at.commands().disruptions(at.term(scope)).stream().flatMap(change -> change.parts().stream())
            .anyMatch(part -> part.declaration().equals(list))) {
      at.report("This scope takes all of these servers down at once", list.items().span(),
          "none is restored before the block ends",
          "Put the `with` inside a `foreach` loop, with a health check after each node.").certain(false);
    }
  }

  /** {@code call} is where to report a loop of another file. */
  private static void check(Term term, Optional<Span> call, Place at) {
    var loop = (Foreach) term.node();
    if (loop.sizes().isEmpty()
        || loop.spreadBy().filter(key -> Vocabulary.SHARD.names(Wording.of(term.at(key).byDefault()))).isPresent()
        || loop.apartBy().filter(list -> !list.span().text().matches("\\[\\w+\\.(name|host)]") && !isDomain(list)
            && (term.at(list).isAbout(loop) || list.span().text().matches("(?s)\\[.+]"))).isPresent()
        || isByShard(term, call, at) || loop.groupBy().filter(key -> !SHARES_DATA.matcher(key.span().text()).matches()
            && Leadership.NAMED.of(term.at(key)) == 0 && term.at(key).isAbout(loop)).isPresent()) {
      return;
    }
    var nodes = Nodes.traced(loop, term)
        .filter(some -> !some.shareFailureDomain() && !some.areDown() && !some.isSingle());
    var commands = at.commands();
    var disruptions = Loops.disruptions(term, at);
    // Whoever waits for health after an unknown command expects it to take the server down. A drained server serves nobody either.
    boolean suspected = (Children.any(loop.body(), WaitUntil.class::isInstance)
        && commands.changes(term.at(loop.body()))
            .stream().anyMatch(change -> commands.of(change).stream().anyMatch(commands::isUnknown)))
        || at.trace(term).events().stream()
            .anyMatch(event -> StepOutOfOrder.drains(event, at) && event.term().isAbout(loop));
    if (nodes.isEmpty() || (disruptions.isEmpty() && !suspected)) {
      return;
    }
    var group = nodes.get().group();
    boolean stateless = !disruptions.isEmpty()
        && disruptions.stream().allMatch(change -> commands.has(Trait.STATELESS, change));
    var known = at.hostsOf(group.name().text()).map(hosts -> (long) hosts.size());
    long least = known.orElse(group.min());
    // A percentage is rounded down, so the next few sizes can be worse than the smallest.
    long most = known.orElse(Math.min(group.max().orElse(Long.MAX_VALUE), least + 4));
    for (long count = least; count <= most; count++) {
      for (var size : loop.sizes()) {
        long atOnce = Math.min(count, nodes.get().number(term.at(size), count).orElse(0L));
        if (atOnce > 1 && atOnce * (stateless ? 1 : 2) >= count) {
          boolean certain = count == least && !disruptions.isEmpty() && !loop.isRestricted()
              && !Loops.onlyStages(term, at)
              && nodes.get().areMost() && Nodes.of(loop, term).isPresent();
          at.report("This batch " + (certain ? "takes" : "can take") + " down half of the nodes or more",
              call.orElse(size.span()), (nodes.get().filters().isEmpty() ? "" : "up to ") + atOnce + " of " + count
                  + (known.isEmpty() && count == least ? ", at the group's minimum size" : ""))
              .related(group.name().span(), known.isPresent()
                  ? "has " + count + " nodes"
                  : count == least ? "may have as few as " + count : "may have " + count + " nodes")
              .help("Use a smaller batch, so that a majority of replicas stays up.").certain(certain);
          return;
        }
      }
    }
    if (!stateless && !disruptions.isEmpty() && loop.sizes().stream().anyMatch(size -> nodes.get()
        .number(term.at(size), known.or(group::max).orElse(Math.max(least, LARGE))).orElse(0L) > 1)) {
      together(term, nodes.get(), call, at);
    }
  }

  /** Reports a loop that runs the nodes of one shard together, by its own {@code group by} or the {@code group_by} of an outer loop. */
  private static boolean isByShard(Term term, Optional<Span> call, Place at) {
    var loop = (Foreach) term.node();
    var items = term.at(loop.items()).value();
    var key = Stream.concat(loop.groupBy().stream(), items.parts(any -> items.declaration() instanceof Foreach).stream()
        .filter(part -> part.calls("group_by")).map(part -> part.arguments().getLast().node()))
        .filter(one -> Vocabulary.SHARD.names(one.span().text()) && !Loops.disruptions(term, at).isEmpty()
            && loop.sizes().stream().anyMatch(size -> term.at(size).number().orElse(2L) > 1))
        .findFirst();
    key.ifPresent(one -> at.report("This batch takes down several replicas of the same shard", call.orElse(one.span()),
        "puts them together", "Take one node of each shard at a time: `batch N spread by …`.").certain(false));
    return key.isPresent();
  }

  /** A batch that leaves a majority of the nodes up may still hold most replicas of some data. */
  private static void together(Term term, Nodes nodes, Optional<Span> call, Place at) {
    var loop = (Foreach) term.node();
    var trace = at.trace(term);
    var spread = loop.spreadBy().or(loop::apartBy).filter(BatchTooLarge::isDomain);
    if (spread.isPresent()) {
      at.report("This batch takes down nodes of several racks at once", call.orElse(spread.get().span()),
          "picks each node from another one",
          "Replicas are in different racks or zones. Take one of them at a time: `parallel N group by …`.")
          .certain(false);
    } else if (trace.events().stream().anyMatch(event -> trace.marks(event, Mark.Kind.SHARDED).findAny().isPresent())
        || loop.orderBy().filter(BatchTooLarge::isDomain).isPresent()
        || (nodes.filters().stream().allMatch(filter -> Leadership.KNOWN.of(filter) == 0)
            && nodes.group().variables().stream().anyMatch(one -> Vocabulary.SHARD.names(one.name().text())))) {
      at.report("This batch can take down several replicas of the same data",
          call.orElse(loop.sizes().getLast().span()), "any nodes may go together",
          "Take one node at a time, or say which may go together with `apart by` or `group by`.").certain(false);
    }
  }

  private static boolean isDomain(Expression key) {
    return DOMAIN.matcher(key.span().text()).find();
  }
}
