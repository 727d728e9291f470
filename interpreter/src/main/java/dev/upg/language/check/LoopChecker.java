package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.Lines;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.type.Type;
import dev.upg.language.type.Type.Simple;
import dev.upg.language.type.Types;

import java.util.Map;
import java.util.Optional;

/** Checks {@code foreach} and its clauses. */
final class LoopChecker {
  private LoopChecker() {}

  static void check(Foreach loop, Context context) {
    var item = item(loop.items(), context);
    StatementChecker.notDeclared(loop.variable(), context);
    var inner = context.inner();
    inner.declare(loop.variable(), item);
    loop.where().ifPresent(where -> {
      StatementChecker.condition(where, "the condition of `where`", inner);
      inner.variables().narrow(Narrowing.of(where, inner).whenTrue());
    });
    loop.orderBy().ifPresent(key -> orderBy(key, inner));
    loop.batch().ifPresent(batch -> batch(batch, context));
    loop.parallel().ifPresent(limit -> size(limit, "parallel", "limit", context));
    loop.groupBy().ifPresent(key -> key(key, inner.condition("`group by`", key.span()), "group by node.rack"));
    loop.apartBy().ifPresent(shares -> apartBy(shares, inner));
    loop.batch().filter(batch -> loop.hasSlots()).ifPresent(batch -> context.error(Code.BAD_BATCH,
        "`batch` can't be combined with `parallel`, `group by` or `apart by`", batch.span(),
        "a batch waits for all of its items", "Set the most items at once with `parallel` only."));
    loop.spreadBy().ifPresent(key -> spreadBy(key, loop, inner));
    loop.stopAfter().ifPresent(count -> stopAfter(count, loop, item, context));
    inner.variables().narrow(Map.of(PositionCalls.variable(loop), Simple.INT));
    StatementChecker.statements(loop.body().statements(), inner.inner());
  }

  static Type item(Expression items, Context context) {
    var type = ExpressionChecker.type(items, context);
    if (type instanceof Type.ListOf(var item)) {
      return item;
    }
    return Types.isOpen(type)
        ? type
        : context.refuse(TypeErrors.wrongType(items, new Type.ListOf(Simple.UNKNOWN), type, "the items of `foreach`"));
  }

  private static void orderBy(Expression key, Context inner) {
    var type = ExpressionChecker.type(key, inner.condition("`order by`", key.span()));
    if (!Types.isOrdered(type)) {
      inner.error(Code.BAD_OPERANDS, TypeErrors.capitalA(type) + " can't be sorted", key.span(),
          "expected a number, string, version, duration or size");
    }
  }

  private static void batch(Foreach.Batch batch, Context context) {
    if (batch.sizes().isEmpty()) {
      context.error(Code.BAD_BATCH, "The list of batch sizes is empty", batch.span(), "expected at least one size",
          "Write `batch 2` or `batch [1, 25%]`.");
    }
    batch.sizes().forEach(size -> size(size, "batch", "batch size", context));
  }

  private static void spreadBy(Expression key, Foreach loop, Context inner) {
    // Without a `batch` the whole clause is wrong: what it does isn't told as well.
    boolean isSerial = loop.batch().isEmpty() && loop.parallel().isEmpty();
    key(key, isSerial ? inner : inner.condition("`spread by`", key.span()), "spread by node.zone");
    if (isSerial) {
      inner.error(Code.BAD_BATCH, "`spread by` needs a `batch`", key.span(),
          "this loop already runs one item at a time", "Add a batch size: `batch 3 spread by …`.");
    }
  }

  private static void key(Expression key, Context place, String example) {
    var type = ExpressionChecker.type(key, place);
    if (!isComparable(type)) {
      place.error(Code.BAD_OPERANDS, TypeErrors.capitalA(type) + " can't be compared", key.span(),
          "expected a value to group the items by", "Use a node variable, as in `" + example + "`.");
    }
  }

  private static boolean isComparable(Type type) {
    return !(type instanceof Type.FunctionOf) && type != Simple.NOTHING && !Types.isSecret(type);
  }

  private static void apartBy(Expression shares, Context inner) {
    var type = ExpressionChecker.type(shares, inner.condition("`apart by`", shares.span()));
    if (type instanceof Type.ListOf(var element) ? !isComparable(element) : !Types.isOpen(type)) {
      inner.error(Code.BAD_OPERANDS, "`apart by` needs a list of values that can be compared", shares.span(),
          "this is " + TypeErrors.a(type),
          "List what the item holds, such as its partitions. For a single value, use `spread by`.");
    }
  }

  private static void stopAfter(Expression count, Foreach loop, Type item, Context context) {
    ExpressionChecker.look(count, Simple.INT, "the failure limit", context);
    if (count instanceof Expression.IntLiteral(var span, var number) && number < 1) {
      context.error(Code.BAD_FAILURE_LIMIT, "The failure limit must be at least 1", span, "expected 1 or more");
    }
    if (count instanceof Expression.IntLiteral(var span, var number)) {
      largest(loop).filter(most -> most < number && loop.apartBy().isEmpty())
          .ifPresent(most -> context.report(Diagnostic
              .warning(Code.BAD_FAILURE_LIMIT, "This loop stops before " + number + " nodes can fail", span,
                  (loop.batch().isPresent() ? "`batch`" : "`parallel`") + " allows only " + most
                      + " down at once, including failed nodes")
              .help((most == 1 ? "Remove `stop after`" : "Write `stop after " + most + " failures`")
                  + ", or increase the batch size.")));
    }
    if (!(item instanceof Type.NodeWith) && !Types.isOpen(item)) {
      context.report(Diagnostic.error(Code.BAD_FAILURE_LIMIT, "`stop after` is only for loops over nodes",
          loop.items().span(), "the items are " + TypeErrors.a(new Type.ListOf(item)))
          .related(count.span(), "this counts failed nodes")
          .help("Remove `stop after`, or use `try { … } rescue error { … }` in the loop."));
    }
  }

  /** The largest batch, where all sizes are written as numbers. */
  private static Optional<Long> largest(Foreach loop) {
    var sizes = loop.sizes();
    var numbers = sizes.stream().filter(Expression.IntLiteral.class::isInstance)
        .map(size -> ((Expression.IntLiteral) size).value()).toList();
    return numbers.size() == sizes.size()
        ? numbers.stream().filter(number -> number > 0).max(Long::compare)
        : Optional.empty();
  }

  private static void size(Expression size, String clause, String name, Context context) {
    var type = ExpressionChecker.type(size, context.condition("the " + name, size.span()));
    if (type != Simple.INT && type != Simple.PERCENT && !Types.isOpen(type)) {
      context.error(Code.BAD_BATCH, "A " + name + " must be an integer or a percentage", size.span(),
          "this is " + TypeErrors.a(type), "Write `" + clause + " 2` or `" + clause + " 25%`.");
    }
    boolean zero = size instanceof Expression.IntLiteral(var span, var value) && value < 1
        || size instanceof Expression.Unary
        || size instanceof Expression.PercentLiteral(var s, var share)
            && (share.signum() <= 0 || share.compareTo(java.math.BigDecimal.valueOf(100)) > 0);
    if (zero) {
      context.error(Code.BAD_BATCH, Lines.sentence(name) + " out of range", size.span(),
          "expected 1 or more, or a percentage above 0% and up to 100%");
    }
  }
}
