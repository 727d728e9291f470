package dev.upg.lint.flow;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Mark;
import dev.upg.language.check.Marks;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.command.Invocation;
import dev.upg.language.meaning.Term;
import dev.upg.language.meaning.Vocabulary;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Parameter;
import dev.upg.language.tree.TemplatePart;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Whether a check asks about the node that a loop has changed.
 *
 * @param group of the loop's nodes
 * @param previous whether the changed node is that of the round before, not the loop's current item
 */
record Coverage(Commands commands, CheckedModule module, Foreach loop, Optional<Declaration.Group> group,
    boolean previous) {
  private static final String LEAVES_OUT = "leaves out the node that was changed";

  /** {@code wanted} is the value with which the check passes. */
  Optional<Flaw> flaw(Term check, boolean wanted) {
    if (!previous && check.isAbout(loop) && !skipsItem(check)) {
      return Optional.empty();
    }
    if (check.calls(wanted ? "any" : "all") && Nodes.of(check.arguments().getFirst()).isPresent()) {
      return unlessClusterWide(check, "any other node makes this pass", true);
    }
    if (check.calls("all") && Nodes.of(check.arguments().getFirst()).filter(nodes -> nodes.filters().stream()
        .anyMatch(filter -> Vocabulary.UP.names(filter.node().span().text())
            && filter.parts().stream().anyMatch(Conditions::isRequest)))
        .isPresent()) {
      return unlessClusterWide(check, "leaves out the nodes that are down", false);
    }
    if (wanted && check.node() instanceof Expression.Binary test && check.at(test.left()).calls("count")
        && Nodes.of(check.at(test.left()).arguments().getFirst()).isPresent()
        && (test.operator().symbol() + check.at(test.right()).text()).matches("<=[1-9]|<[2-9]")) {
      return unlessClusterWide(check, "allows a node to be down", false);
    }
    var least = wanted ? leastCount(check) : Optional.<Long>empty();
    if (least.isPresent()) {
      return unlessClusterWide(check, "the other nodes are enough to make this pass", least.get() <= 1);
    }
    if (!previous && skipsItem(check)) {
      return unlessClusterWide(check, LEAVES_OUT, true);
    }
    var parts = ownParts(check);
    var lists = Nodes.groups(parts);
    if (lists.stream().anyMatch(list -> group.isEmpty() || group.get().equals(list))
        || parts.stream().anyMatch(part -> part.node() instanceof Expression.NameUse
            && part.declaration() instanceof Parameter && part.definition().isEmpty())) {
      return Optional.empty();
    }
    if (parts.stream().anyMatch(part -> part.isItemOf(loop))) {
      return unlessClusterWide(check, "checks the next node, not the one that was changed", true);
    }
    var picked = parts.stream().flatMap(part -> Nodes.around(part).stream()).map(Nodes::group).toList();
    if (group.filter(picked::contains).isPresent()) {
      return unlessClusterWide(check, "checks another node than the one that was changed", true);
    }
    return (!lists.isEmpty() || !picked.isEmpty()) && seesOneServer(check)
        ? unlessClusterWide(check, "doesn't check the node that was changed", false)
        : Optional.empty();
  }

  /** What the marks of its probes say against a check. One sound probe is enough, unless a function around it excuses the node. */
  Optional<Flaw> byMarks(Term check) {
    if (check.node() instanceof Expression.Binary test && check.at(test.left()).calledName().endsWith("version")
        && check.at(test.left()).callee().isPresent()) {
      return Flaw.of(check, "can pass before the server has caught up", "Also check the server's health.", false);
    }
    var parts = check.parts(part -> !isClosed(part) && Nodes.around(part).isEmpty()
        && !(part.node() instanceof Expression.NameUse && part.declaration() instanceof Foreach));
    return Flaw.ofAny(Stream.concat(parts.stream().filter(part -> !isClosed(part)).map(this::leavesOut),
        Stream.of(Flaw.ofAll(parts.stream().filter(Coverage::isClosed).map(this::probe)))));
  }

  /** A probe that takes only a lambda and limits, such as {@code service.lasting}, is judged by the lambda. */
  private static boolean isClosed(Term part) {
    return Conditions.isRequest(part) && !part.calls("all", "any", "count", "where", "map", "flat_map")
        && part.arguments().stream().limit(1).noneMatch(first -> first.node() instanceof Expression.Lambda);
  }

  /** A gate leaves out the nodes that it excuses, and those that its list lacks. The user's may see them from the others. */
  private Optional<Flaw> leavesOut(Term call) {
    boolean excuses = Nodes.excused(call).anyMatch(given -> given.isAbout(loop)
        || (given.declaration() instanceof Declaration.Group all && group.equals(Optional.of(all))));
    boolean lacks = call.marks().checksHealth() && !call.marks().isNodeGate() && call.arguments().stream().limit(1)
        .anyMatch(list -> skipsItem(list) || (!list.isAbout(loop) && Nodes.groups(ownParts(list)).isEmpty()
            && ownParts(list).stream().anyMatch(part -> part.node() instanceof Expression.ListLiteral some
                && some.items().stream().anyMatch(item -> Nodes.around(part.at(item).value()).isPresent()))));
    // Which nodes are down is checked again each time.
    if (call.marks().checksHealth() && call.arguments().stream()
        .anyMatch(given -> Conditions.isRequest(given) && given.calledName().matches("down|live"))) {
      return Flaw.of(call, "leaves out the nodes that are down", "After the change, leave no node out.", false);
    }
    return !previous && (excuses || lacks)
        ? Flaw.of(call, LEAVES_OUT, "After the change, leave no node out.",
            excuses || call.callee().isEmpty() ? Rounds.Doubt.MARKS : Rounds.Doubt.CHECKS)
        : Optional.empty();
  }

  private Optional<Flaw> probe(Term call) {
    if (!call.calls(function -> function.module().isLibrary()) || !commands.of(call).isEmpty()) {
      return Optional.empty();
    }
    var marks = call.marks();
    var help = "After the change, check the health of `" + loop.variable().text() + "` or of all nodes.";
    if (!marks.checksHealth() && !call.isChange()) {
      return Flaw.of(call, "can pass before the server has caught up", "Wait for a health check, such as `problems`.",
          false);
    }
    var given = call.arguments().stream().limit(1).filter(any -> !marks.isNodeGate()).toList();
    // A monitor's gate covers no node either, but its query may well be about the node.
    boolean hasBetter = call.called().orElseThrow().module().functions().values().stream()
        .anyMatch(other -> other.marks().isClusterGate() && other.marks().covered().isEmpty());
    var covered = marks.covered()
        .map(names -> names.stream().flatMap(name -> Nodes.argument(call, name).stream()).toList())
        .orElse(given).stream().flatMap(list -> Nodes.groups(list.parts()).stream()).toList();
    boolean elsewhere = covered.isEmpty()
        ? marks.covered().filter(List::isEmpty).isPresent() && new Trace(commands, Term.of(loop, module))
            .events().stream().anyMatch(event -> event.is(Mark.Step.START))
        : !covered.contains(group.orElse(null)) && group.isPresent();
    return leavesOut(call).or(() -> hasBetter && elsewhere && !call.isAbout(loop)
        ? Flaw.of(call, "doesn't check the node that was changed", help, false)
        : Optional.empty());
  }

  /** Without the lists that single nodes come from. */
  private List<Term> ownParts(Term check) {
    return check.parts(part -> !part.isItemOf(loop) && Nodes.around(part).isEmpty());
  }

  private boolean skipsItem(Term check) {
    Predicate<Term> skips = part -> part.comparesNodes(BinaryOperator.NOT_EQUAL, loop)
        || (part.node() instanceof Expression.Binary either
            && either.operator() == BinaryOperator.OR
            && part.at(either.left()).comparesNodes(BinaryOperator.EQUAL, loop));
    return ownParts(check).stream().anyMatch(skips)
        && check.parts(part -> !part.comparesNodes(BinaryOperator.NOT_EQUAL, loop)
            && !part.comparesNodes(BinaryOperator.EQUAL, loop))
            .stream().noneMatch(part -> part.isItemOf(loop));
  }

  /** How many nodes {@code db.count(…) >= 2} asks for, if that is fewer than the group has. */
  static Optional<Long> leastCount(Term check) {
    if (!(check.node() instanceof Expression.Binary test)
        || (test.operator() != BinaryOperator.GREATER && test.operator() != BinaryOperator.GREATER_OR_EQUAL)) {
      return Optional.empty();
    }
    var count = check.at(test.left()).byDefault();
    return (count.calls("count", "size") ? Nodes.of(count.arguments().getFirst()) : Optional.<Nodes>empty())
        .flatMap(nodes -> nodes.number(check.at(test.right()), nodes.group().min())
            .map(limit -> test.operator() == BinaryOperator.GREATER ? limit + 1 : limit)
            .filter(least -> least < nodes.group().min()));
  }

  private Optional<Flaw> unlessClusterWide(Term check, String reason, boolean certain) {
    return isClusterWide(check, Term::calledName) && isClusterWide(check, Wording::libraryName)
        ? Optional.empty()
        : Flaw.of(check, reason, "After the change, check `" + loop.variable().text()
            + "` or all nodes. If this probe sees the whole cluster, mark it `## @gate`.",
            certain && seesOneServer(check));
  }

  private boolean isClusterWide(Term check, Function<Term, String> name) {
    var parts = ownParts(check);
    var seen = parts.stream().flatMap(part -> commands.of(part).stream()).toList();
    // The rest of the probe may pick one server's field from an answer about the cluster, or the other way round.
    var words = parts.stream()
        .map(part -> part.node() instanceof TemplatePart.Text text ? text.text() : name.apply(part)).toList();
    return isMarked(parts, Marks::isClusterGate)
        || (!isMarked(parts, Marks::isNodeGate)
            && (seen.isEmpty() ? Stream.of(List.of("")) : seen.stream().map(Invocation::words))
                .anyMatch(start -> commands.is(Trait.CLUSTER_WIDE,
                    new Invocation(Stream.concat(start.stream(), words.stream()).toList()))));
  }

  private boolean seesOneServer(Term check) {
    var parts = ownParts(check);
    return isMarked(parts, Marks::isNodeGate) || parts.stream()
        .anyMatch(part -> commands.has(Trait.ONE_SERVER, part) || commands.has(Trait.SHALLOW, part)
            || (Vocabulary.UP.names(part.calledName()) && isAskedOfEachNode(part)));
  }

  /** A probe that the playbook asks of every node in turn knows only about that node. */
  private static boolean isAskedOfEachNode(Term call) {
    return Children.any(call.module().unit(), node -> node instanceof Expression.Lambda lambda
        && call.at(lambda.body()).called().equals(call.called()));
  }

  private static boolean isMarked(List<Term> parts, Predicate<Marks> mark) {
    return parts.stream().map(Term::marks).anyMatch(mark);
  }
}
