package dev.upg.run.eval;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.language.value.Value;
import dev.upg.run.bind.Bound;
import dev.upg.run.effect.Failure;
import dev.upg.run.event.RunEvent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps {@code --limit} from cutting a loop in a node's turn or in a scope, such as one over the load balancers. In the body of a {@code with}, or of
 * a loop over other values, that depends on its {@link LoopRole}. Most are refused before the run starts. Here are those whose list only the run knows.
 */
public final class InnerLoops {
  /** The fact of a run that began with this rule. */
  public static final String FACT = "inner-loops";

  private InnerLoops() {}

  /** Whether the playbook or one of its modules has a loop that could be in a turn or a scope, and that a limit applies to. */
  public static boolean mayExist(CheckedProgram program) {
    return program.module().reachableModules().stream().filter(module -> !module.isLibrary())
        .anyMatch(module -> Children.all(module.unit(), Foreach.class).stream()
            .anyMatch(loop -> !loop.isUnlimited() && mayBeRefused(loop, module)));
  }

  private static boolean mayBeRefused(Foreach loop, CheckedModule module) {
    var around = LoopRole.around(loop, module);
    return !around.stream().allMatch(Statement.With.class::isInstance)
        || (!around.isEmpty() && mayServeOthers(loop, module));
  }

  /** The library's loops say themselves what a limit means. */
  static boolean mustBeWhole(Foreach loop, Frame header) {
    return header.isInOtherWork() && !LoopItems.isOfLibrary(loop) && applies(header);
  }

  /** A run that began without the rule continues as it began, with a warning. */
  private static boolean applies(Frame frame) {
    return frame.ledger().state().opened().map(run -> run.facts().containsKey(FACT)).orElse(true);
  }

  /**
   * Whether a rollback takes an item outside its limit, because the loop prepares for the servers' loop or reverses that. A single such loop could be
   * one over servers that the run never changed.
   */
  public static boolean isKeptByRollback(Foreach loop, Value item, CheckedModule module, Bound bound) {
    return bound.undone().isPresent() && !LoopItems.isOfLibrary(loop)
        && item.nodes().stream().allMatch(node -> bound.isInOtherGroup(node.name()) && !bound.isWithheld(node))
        && LoopRole.isNested(loop, module) && LoopRole.isPaired(loop, module)
        && LoopRole.of(loop, module) == LoopRole.SUPPORTS;
  }

  static boolean isKeptByRollback(Foreach loop, Value item, Frame header) {
    return applies(header) && isKeptByRollback(loop, item, header.module(), header.program().bound());
  }

  /** Whether this is the turn of a node outside the limit, which only serves the nodes within it. */
  static boolean supportsOthers(Frame.Turn turn, Frame frame) {
    var bound = frame.program().bound();
    return bound.isInOtherGroup(turn.node()) && bound.program().module().reachableModules().stream()
        .filter(module -> module.unit().span().file().equals(turn.loop().span().file()))
        .anyMatch(module -> LoopRole.of(turn.loop(), module) == LoopRole.SUPPORTS);
  }

  /** Fails if the limit leaves out an item that {@code where} takes */
  public static void requireWhole(Foreach loop, List<Value> items, Frame header) {
    var bound = header.program().bound();
    if (bound.limit().isEmpty() || !header.isInOtherWork() || LoopItems.isOfLibrary(loop)) {
      return;
    }
    var skipped = items.stream().filter(item -> !LoopItems.isInLimit(loop, item, header) && mayTake(loop, item, header))
        .flatMap(item -> item.nodes().stream()).map(Value.NodeRef::name).distinct().toList();
    if (skipped.isEmpty()) {
      return;
    }
    if (mustBeWhole(loop, header)) {
      throw Failure.ofRefusal(refusal(loop, skipped, bound)
          .note(
              "If the run has changed a node, edit the loop and run `upg resume --accept-changes`, or run `upg abort`."));
    }
    header.reporter()
        .report(now -> new RunEvent.Said(now, header.node(), "warning: `--limit` leaves " + Names.of(skipped)
            + " out of the loop at " + loop.span().file().name() + ":" + loop.span().line()));
  }

  /** Returns the warning for a loop that the limit empties, and that may serve the other nodes, but wasn't refused before the run. */
  public static Optional<String> emptied(Foreach loop, List<Value> items, Frame header) {
    if (items.stream().anyMatch(item -> LoopItems.isInLimit(loop, item, header)) || items.isEmpty()
        || header.isInOtherWork() || LoopItems.isOfLibrary(loop) || !mayServeOthers(loop, header.module())) {
      return Optional.empty();
    }
    var names = items.stream().filter(item -> mayTake(loop, item, header.unrecorded()))
        .flatMap(item -> item.nodes().stream()).map(Value.NodeRef::name).toList();
    if (names.isEmpty()) {
      return Optional.empty();
    }
    return Optional
        .of("warning: the limit leaves out " + Names.of(names) + ", so the loop at " + loop.span().file().name() + ":"
            + loop.span().line() + " does nothing. If the other nodes depend on it, make it `unlimited`");
  }

  private static boolean mayServeOthers(Foreach loop, CheckedModule module) {
    return switch (LoopRole.of(loop, module)) {
      case READS -> false;
      case ROLLS -> LoopRole.isPaired(loop, module);
      case UNCLEAR, SUPPORTS -> LoopRole.isPaired(loop, module)
          || !LoopRole.around(loop, module).stream().allMatch(outer -> LoopRole.isRollingAction(outer, module));
    };
  }

  private static boolean mayTake(Foreach loop, Value item, Frame header) {
    try {
      return LoopItems.wanted(loop, List.of(item), header).getFirst();
    } catch (Failure failure) {
      if (failure.isGuard()) {
        throw failure;
      }
      return true;
    }
  }

  public static Diagnostic refusal(Foreach loop, Collection<String> skipped, Bound bound) {
    var names = Names.of(List.copyOf(skipped));
    var variable = loop.variable().text();
    var toAdd = bound.groups().entrySet().stream()
        .filter(group -> group.getValue().stream().map(Value.NodeRef::name).toList().containsAll(skipped))
        .map(Map.Entry::getKey).findFirst().map(group -> "the group `" + group + "`").orElse(names);
    var isRollback = bound.undone().isPresent();
    var refusal = Diagnostic
        .error(Code.SKIPPED_BY_LIMIT,
            (isRollback ? "This rollback's limit" : "`--limit`") + " leaves " + names
                + " out of a loop that serves other nodes",
            loop.items().span(), "this loop would skip " + (skipped.size() == 1 ? "it" : "them"))
        .help("To reach all its nodes under any limit, add `unlimited` to the loop: `foreach " + variable
            + " in … unlimited { … }`.");
    if (!isRollback) {
      refusal = refusal.help("Or add " + toAdd + " to `--limit`. Every other loop then takes those nodes too.");
    } else if (bound.undone().orElseThrow().postponed().containsAll(skipped)) {
      refusal = refusal.help("Or return all changed nodes in one run, if they had the same version.");
    }
    return refusal.help("To skip them on purpose, add `where service.is_selected(" + variable + ")`.");
  }
}
