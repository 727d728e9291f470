package dev.upg.run.eval;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.library.Library;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Which items a {@code foreach} takes, and in which order: {@code --limit}, {@code where}, {@code order by}. */
public final class LoopItems {
  private LoopItems() {}

  /** Whether {@code --limit} lets the loop take the item. One that holds nodes is within it if one of them is. */
  public static boolean isInLimit(Foreach loop, Value item, Frame frame) {
    var bound = frame.program().bound();
    if (bound.limit().isEmpty() || ignoresLimit(loop, item)) {
      return true;
    }
    // A restore can't be refused, so it reaches all its nodes.
    return InnerLoops.mustBeWhole(loop, frame)
        ? frame.shielded() || !item.nodes().stream().allMatch(bound::isWithheld)
        : item.nodes().stream().anyMatch(bound::isInLimit) || InnerLoops.isKeptByRollback(loop, item, frame);
  }

  /** The library's loops over records aren't limited: they apply a setting or a step to the whole cluster. */
  public static boolean ignoresLimit(Foreach loop, Value item) {
    return loop.isUnlimited() || item.nodes().isEmpty() || (!(item instanceof Value.NodeRef) && isOfLibrary(loop));
  }

  /** Whether a loop over these is one over the inventory's nodes. This machine may be among them, but not alone. */
  public static boolean areNodes(List<Value> items) {
    return items.stream().allMatch(Value.NodeRef.class::isInstance)
        && (items.isEmpty() || items.stream().anyMatch(Value::isInventoryNode));
  }

  public static boolean isOfLibrary(Foreach loop) {
    return loop.span().file().name().startsWith(Library.PREFIX);
  }

  /** @throws Failure if a loop over other values than nodes has led a change to a node outside {@code --limit} */
  static void requireInLimit(Value.NodeRef node, Expression target, Frame frame) {
    var bound = frame.program().bound();
    boolean isOutside = frame.isInOtherWork() ? bound.isWithheld(node) : !bound.isInLimit(node);
    if (isOutside && frame.node().isEmpty() && !frame.shielded() && frame.environment().dependsOnItem(target)) {
      throw Failure.of(Diagnostic
          .failed(Code.BAD_VALUE, "`" + node.name() + "` is outside `--limit`", target.span(),
              "this node is chosen by the item of a loop, and was not changed")
          .help(
              "`--limit` applies to loops over nodes, or over values that hold their node. Loop over nodes, or run without it."));
    }
  }

  /** The items that a loop takes, in their order. Both clauses see the same answers. */
  public static List<Value> chosen(Foreach loop, List<Value> all, Frame header) {
    InnerLoops.requireWhole(loop, all, header);
    new DownNodes(header).probe(loop, all);
    var limited = all.stream().filter(item -> isInLimit(loop, item, header)).toList();
    return header.observing(frame -> {
      var wanted = wanted(loop, limited, frame);
      var items = IntStream.range(0, limited.size()).filter(wanted::get).mapToObj(limited::get).toList();
      var keys = keys(loop, items, frame);
      var down = new DownNodes(frame);
      return IntStream.range(0, items.size()).boxed().sorted(Comparator
          .comparing((Integer at) -> down.rank(items.get(at))).thenComparing(keys::get, Arithmetic::compare))
          .map(items::get).toList();
    });
  }

  /** The items for which the condition of {@code order by} is true. */
  public static Set<Value> last(Foreach loop, List<Value> items, Frame header) {
    var keys = keys(loop, items, header);
    return IntStream.range(0, items.size()).filter(at -> keys.get(at).equals(Value.bool(true))).mapToObj(items::get)
        .collect(Collectors.toSet());
  }

  /** Whether the {@code where} of a loop takes each of the items. */
  public static List<Boolean> wanted(Foreach loop, List<Value> items, Frame header) {
    return loop.where().map(where -> AskedAhead.each(where, loop, items, header).stream()
        .map(Value.bool(true)::equals).toList()).orElseGet(() -> Collections.nCopies(items.size(), true));
  }

  /** What {@code order by} says of each item; without it, all are level. */
  public static List<Value> keys(Foreach loop, List<Value> items, Frame header) {
    return loop.orderBy().map(key -> AskedAhead.each(key, loop, items, header))
        .orElseGet(() -> Collections.nCopies(items.size(), Value.bool(false)));
  }

  /** The loop's group, if another group has one of its nodes with other variables, and so with another server. Otherwise empty. */
  public static String role(Foreach loop, Frame frame) {
    if (frame.isDetail() || !frame.isInPlaybook()) {
      return "";
    }
    return group(loop.items(), frame).filter(group -> sharesNodes(group, frame)).orElse("");
  }

  /** The group that a list names, or that a variable or its field holds. */
  private static Optional<String> group(Expression list, Frame frame) {
    var globals = frame.program().globals();
    var matching = held(list, frame).stream().flatMap(
        value -> frame.program().bound().groups().keySet().stream().filter(group -> globals.get(group).equals(value)))
        .toList();
    // Groups of the same hosts are equal.
    var name = list instanceof Expression.Member field ? field.name().text() : list.span().text();
    return matching.stream().filter(name::equals).findFirst().or(() -> matching.stream().findFirst());
  }

  private static Optional<Value> held(Expression path, Frame frame) {
    if (path instanceof Expression.NameUse name && frame.environment().has(name.name())) {
      return Optional.of(frame.environment().get(name.name()));
    }
    if (path instanceof Expression.Member field) {
      return held(field.target(), frame).filter(Value.Fields.class::isInstance)
          .map(record -> ((Value.Fields) record).values().get(field.name().text()));
    }
    return Optional.empty();
  }

  private static boolean sharesNodes(String group, Frame frame) {
    var globals = frame.program().globals();
    var own = new HashMap<String, Map<String, Value>>();
    globals.get(group).nodes().forEach(node -> own.put(node.name(), node.variables()));
    return frame.program().bound().groups().keySet().stream().flatMap(other -> globals.get(other).nodes().stream())
        .anyMatch(node -> !own.getOrDefault(node.name(), node.variables()).equals(node.variables()));
  }
}
