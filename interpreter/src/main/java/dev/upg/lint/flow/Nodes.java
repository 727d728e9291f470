package dev.upg.lint.flow;

import dev.upg.language.check.Mark;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Expression.BinaryOperator;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Parameter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A list of nodes, traced back to its group.
 *
 * @param filters the conditions that its nodes meet
 */
public record Nodes(Declaration.Group group, List<Term> filters) {
  private static final Set<String> LIBRARY_DOWN = Set.of("is_down", "was_down");
  private static final Pattern DOMAIN = Pattern.compile("(?i)(?<![a-z])(rack|zone|az|domain|host)s?(?![a-z])");

  /** Empty if the list comes from several groups, or from something unknown. */
  public static Optional<Nodes> of(Term list) {
    var value = list.byDefault();
    if (value.declaration() instanceof Declaration.Group group) {
      return Optional.of(new Nodes(group, List.of()));
    }
    if (value.node() instanceof Expression.Member field
        && value.at(field.target()).declaration() instanceof Parameter) {
      return value.fieldSource().map(Term::source).flatMap(Nodes::of).or(() -> namedLike(field, value));
    }
    if (value.node() instanceof Expression.Binary sum && sum.operator() == BinaryOperator.ADD) {
      return ofOneGroup(value.parts(part -> !part.calls(function -> !function.module().name().equals("list"))
          && !(part.node() instanceof Expression.Lambda)), List.of());
    }
    if (value.calls("where")) {
      return of(value.arguments().getFirst()).map(nodes -> nodes.where(value.arguments().getLast().lambdaBody()));
    }
    return value.calls("sort_by", "distinct") ? of(value.arguments().getFirst()) : Optional.empty();
  }

  /** {@code context} is any part of the function that has the loop. */
  public static Optional<Nodes> of(Foreach loop, Term context) {
    return of(context.at(loop.items())).map(nodes -> loop.where().map(context::at).map(nodes::where).orElse(nodes));
  }

  /** Like {@link #of}, and also through a cluster's record, and through functions that list its nodes or their servers. */
  public static Optional<Nodes> traced(Foreach loop, Term context) {
    return traced(context.at(loop.items())).map(nodes -> loop.where().map(context::at).map(nodes::where).orElse(nodes));
  }

  private static Optional<Nodes> traced(Term list) {
    var value = list.byDefault();
    if (value.node() instanceof Expression.Member field) {
      return value.fieldSource().flatMap(Nodes::traced).or(() -> namedLike(field, value))
          .or(() -> ofOnlyGroup(field, value));
    }
    if (value.calls("where", "map", "sort_by")) {
      return traced(value.arguments().getFirst())
          .map(nodes -> value.calls("where") ? nodes.where(value.arguments().getLast().lambdaBody()) : nodes);
    }
    return of(value).or(() -> value.called()
        .filter(function -> function.module().isLibrary() && Commands.holdsNode(function.signature().result()))
        .flatMap(any -> ofOneGroup(value.parts(), List.of(value))));
  }

  /** Of the groups that a record is made from, the one that has the field's name: {@code meta} for {@code cluster.metas}. */
  private static Optional<Nodes> namedLike(Expression.Member field, Term context) {
    if (context.fieldSource().isPresent()) {
      return Optional.empty();
    }
    return groups(context.at(field.target()).parts()).stream()
        .filter(group -> List.of(group.name().text(), group.name().text() + "s").contains(field.name().text()))
        .findFirst().map(group -> new Nodes(group, List.of()));
  }

  /** Whether a list comes from the field that is named after a role. */
  static boolean isField(Term list, String role) {
    var value = list.byDefault();
    return value.calls("where", "sort_by")
        ? isField(value.arguments().getFirst(), role)
        : value.isField(Pattern.quote(role) + "s?");
  }

  /** Some nodes of the one group that the library has made an action's cluster from. Other records may hold only those that are down. */
  private static Optional<Nodes> ofOnlyGroup(Expression.Member field, Term context) {
    var record = context.at(field.target());
    if (!(record.declaration() instanceof Parameter) || context.fieldSource().isPresent()) {
      return Optional.empty();
    }
    return record.byDefault().called()
        .filter(maker -> maker.module().isLibrary() && maker.signature().name().equals("cluster"))
        .flatMap(any -> ofOneGroup(record.parts(), List.of(record.byDefault())));
  }

  private static Optional<Nodes> ofOneGroup(List<Term> parts, List<Term> filters) {
    return Optional.of(groups(parts)).filter(groups -> groups.size() == 1)
        .map(groups -> new Nodes(groups.getFirst(), filters));
  }

  /** The groups that these parts name. */
  public static List<Declaration.Group> groups(List<Term> parts) {
    return parts.stream().map(Term::declaration).filter(Declaration.Group.class::isInstance)
        .map(Declaration.Group.class::cast).distinct().toList();
  }

  /** What a call gives for {@code PARAMETER[.FIELD]}, if the record was made by a call with a parameter of the field's name. */
  static Optional<Term> argument(Term call, String name) {
    var path = List.of(name.split("\\.", 2));
    return call.argument(path.getFirst())
        .flatMap(given -> path.size() == 1 ? Optional.of(given) : given.byDefault().argument(path.getLast()));
  }

  /** The nodes that a call of a gate excludes. */
  public static Stream<Term> excused(Term call) {
    return call.marks().get(Mark.Kind.EXCUSES).stream().flatMap(mark -> mark.words().stream())
        .flatMap(name -> call.argument(name).stream()).map(Term::value);
  }

  /** The nodes that a node is one of. */
  public static Optional<Nodes> having(Term node) {
    return node.declaration() instanceof Foreach loop ? traced(loop, node) : around(node);
  }

  /** Whether the group has this role, by its name here or in the inventory. */
  public boolean are(String role) {
    return group.name().text().contains(role) || group.inventoryName().contains(role);
  }

  /** Whether the filters only leave some nodes out, as opposed to picking some. */
  public boolean areMost() {
    return filters.stream().allMatch(Nodes::keepsMost);
  }

  public static boolean keepsMost(Term filter) {
    return filter.node() instanceof Expression.Binary test
        ? Set.of(BinaryOperator.NOT_EQUAL, BinaryOperator.NOT_IN, BinaryOperator.LESS).contains(test.operator())
        : isDue(filter);
  }

  /** Whether the condition is false only for a node that needs nothing. */
  public static boolean isDue(Term condition) {
    return condition.marks().has(Mark.Kind.DUE) || condition.calledName().equals("due");
  }

  /** The list that one node is picked from, as in {@code db[0]}. */
  public static Optional<Nodes> around(Term node) {
    if (node.node() instanceof Expression.Index index) {
      return of(node.at(index.target()));
    }
    return node.calls("first", "last") ? of(node.arguments().getFirst()) : Optional.empty();
  }

  private Nodes where(Term condition) {
    return condition.node() instanceof Expression.Binary both && both.operator() == BinaryOperator.AND
        ? where(condition.at(both.left())).where(condition.at(both.right()))
        : new Nodes(group, Stream.concat(filters.stream(), Stream.of(condition)).toList());
  }

  /** Whether they are all in one rack or zone, which a cluster is built to lose at once. */
  public boolean shareFailureDomain() {
    return filters.stream()
        .anyMatch(filter -> filter.node() instanceof Expression.Binary test && test.operator() == BinaryOperator.EQUAL
            && DOMAIN.matcher(test.span().text()).find());
  }

  /** Whether there is at most one. */
  public boolean isSingle() {
    return group.max().filter(most -> most < 2).isPresent() || filters.stream()
        .anyMatch(filter -> filter.node() instanceof Expression.Binary test
            && test.operator() == BinaryOperator.EQUAL && filter.at(test.left()).isField("name"));
  }

  /** Whether they are picked for being down already. */
  public boolean areDown() {
    return filters.stream().anyMatch(Nodes::isDown);
  }

  /** Whether a condition is true only for a server that is down. The name of a user's probe doesn't say so: {@code not up_to_date(node)}. */
  static boolean isDown(Term condition) {
    if (condition.node() instanceof Expression.Unary not) {
      return condition.at(not.operand()).marks().isNodeGate();
    }
    return condition.marks().has(Mark.Kind.DOWN)
        || condition.calls(probe -> probe.module().isLibrary() && LIBRARY_DOWN.contains(probe.signature().name()));
  }

  /** The default value of a number or percentage of nodes, if the group has this size and the filters keep all of it. */
  public Optional<Long> number(Term number, long size) {
    var value = number.byDefault();
    return switch (value.node()) {
      case Expression.IntLiteral literal -> Optional.of(literal.value());
      case Expression.ListLiteral sizes ->
        sizes.items().stream().flatMap(item -> number(value.at(item), size).stream()).max(Long::compare);
      case Expression.Conditional choice when value.at(choice.condition()).byDefault()
          .node() instanceof Expression.BoolLiteral holds ->
        number(value.at(holds.value() ? choice.then() : choice.otherwise()), size);
      case Expression.PercentLiteral share ->
        Optional.of(Math.max(1, (long) (share.value().doubleValue() * size / 100)));
      case Expression.Call ignored when value.calls("size") ->
        of(value.arguments().getFirst()).filter(list -> list.group.equals(group)).map(any -> size);
      case Expression.Binary binary ->
        number(value.at(binary.left()), size).flatMap(left -> number(value.at(binary.right()), size)
            .flatMap(right -> switch (binary.operator()) {
              case ADD -> Optional.of(left + right);
              case SUBTRACT -> Optional.of(left - right);
              case DIVIDE -> right == 0 ? Optional.empty() : Optional.of(left / right);
              default -> Optional.empty();
            }));
      default -> Optional.empty();
    };
  }
}
