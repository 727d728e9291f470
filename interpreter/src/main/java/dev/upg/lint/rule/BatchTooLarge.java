package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.command.Invocation;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Severity;
import dev.upg.language.meaning.Term;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import dev.upg.lint.flow.Hazard;
import dev.upg.lint.flow.Nodes;
import dev.upg.lint.flow.Trace;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** More nodes are down at once than their group can lose. */
final class BatchTooLarge extends Rule {
  /** Nodes that agree in one of these stand in for each other, unlike those of one rack. */
  private static final Pattern SHARES_DATA = Pattern.compile(".*\\.(role|shard|replica_?set|cluster)");

  private static final Pattern DOMAIN = Pattern
      .compile("(?i)(?<![a-z])(rack|zone|az|domain|dc|datacenter|region)(?![a-z])");
  /** A group of this size stands for any in which a percentage is several nodes. */
  private static final long LARGE = 20;

  BatchTooLarge() {
    super(Code.BATCH_TOO_LARGE, Profile.STANDARD, Severity.ERROR);
  }

  @Override
  public void listen(Listeners on) {
    on.each(Foreach.class, (loop, at) -> check(at.term(loop), Optional.empty(), at));
    on.each(Expression.RemoteCommand.class, (command, at) -> {
      if (at.functions().commands().has(Trait.ALL_AT_ONCE, at.term(command))) {
        at.report(finding("This command can take all servers down at once", command.command().span(),
            "doesn't name one server")
            .help("Restart them one by one in a `foreach`, with a health check after each.").asWarning());
      }
    });
    // A function's list and batch size may be known only at its call.
    on.each(Statement.Evaluate.class, (step, at) -> at.term(step.expression()).callee()
        .filter(any -> at.counts(code(), new Hazard.TakesDown()).test(step.expression()))
        .ifPresent(callee -> callee.parts().stream().filter(part -> part.node() instanceof Foreach)
            .forEach(
                loop -> check(loop, Optional.of(step.span()).filter(any -> !loop.module().equals(at.module())), at))));
  }

  /** {@code call} is where to report a loop of another file. */
  private void check(Term term, Optional<Span> call, Place at) {
    var loop = (Foreach) term.node();
    if (loop.sizes().isEmpty()
        || loop.apartBy().filter(list -> !list.span().text().matches("\\[\\w+\\.(name|host)]") && !isDomain(list)
            && (term.at(list).isAbout(loop) || list.span().text().matches("(?s)\\[.+]"))).isPresent()
        || loop.groupBy()
            .filter(key -> !SHARES_DATA.matcher(key.span().text()).matches() && Leadership.of(term.at(key)) == 0
                && term.at(key).isAbout(loop))
            .isPresent()) {
      return;
    }
    var nodes = Nodes.traced(loop, term)
        .filter(some -> !some.shareFailureDomain() && !some.areDown() && !some.isSingle());
    var commands = at.functions().commands();
    var disruptions = Loops.disruptions(code(), term, at);
    // Whoever waits for health after an unknown command expects it to take the server down.
    boolean suspected = Children.any(loop.body(), WaitUntil.class::isInstance)
        && commands.changes(term.at(loop.body())).stream()
            .anyMatch(change -> commands.of(change).stream().anyMatch(commands::isUnknown));
    if (nodes.isEmpty() || (disruptions.isEmpty() && !suspected)) {
      return;
    }
    var group = nodes.get().group();
    boolean stateless = commands.table().is(Trait.STATELESS, new Invocation(List.of("", group.name().text())))
        || (!disruptions.isEmpty() && disruptions.stream().allMatch(change -> commands.has(Trait.STATELESS, change)));
    var known = at.fleet().hostsOf(group.name().text()).map(hosts -> (long) hosts.size());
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
          var found = finding("This batch " + (certain ? "takes" : "can take") + " down half of the nodes or more",
              call.orElse(size.span()),
              (nodes.get().filters().isEmpty() ? "" : "up to ") + atOnce + " of " + count
                  + (known.isEmpty() && count == least ? ", at the group's minimum size" : ""))
              .related(group.name().span(),
                  known.isPresent()
                      ? "has " + count + " nodes"
                      : count == least ? "may have as few as " + count : "may have " + count + " nodes")
              .help("Use a smaller batch, so that a majority of replicas stays up.");
          at.report(certain ? found : found.asWarning());
          return;
        }
      }
    }
    if (!stateless && !disruptions.isEmpty() && loop.sizes().stream().anyMatch(size -> nodes.get()
        .number(term.at(size), known.or(group::max).orElse(Math.max(least, LARGE))).orElse(0L) > 1)) {
      together(term, call, at);
    }
  }

  /** A batch that leaves a majority of the nodes up may still hold most replicas of some data. */
  private void together(Term term, Optional<Span> call, Place at) {
    var loop = (Foreach) term.node();
    var trace = new Trace(at.functions().commands(), term);
    var spread = loop.spreadBy().or(loop::apartBy).filter(BatchTooLarge::isDomain);
    if (spread.isPresent()) {
      at.report(finding("This batch takes down nodes of several racks at once", call.orElse(spread.get().span()),
          "picks each node from another one")
          .help("Replicas are in different racks or zones. Take one of them at a time: `parallel N group by …`.")
          .asWarning());
    } else if (trace.events().stream().anyMatch(event -> trace.marks(event, Mark.Kind.SHARDED).findAny().isPresent())) {
      at.report(finding("This batch can take down several replicas of the same data",
          call.orElse(loop.sizes().getLast().span()), "any nodes may go together")
          .help("Take one node at a time, or say which may go together with `apart by` or `group by`.").asWarning());
    }
  }

  private static boolean isDomain(Expression key) {
    return DOMAIN.matcher(key.span().text()).find();
  }
}
