package dev.upg.lint.rule;

import dev.upg.language.meaning.Bodies;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.SourceUnit;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.flow.Hazard;
import dev.upg.lint.flow.Undoing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Something that is set, and stays so on a path: nobody thinks of it when the statement between fails. */
final class MissedUndo {
  private MissedUndo() {}

  static void listen(Listeners on) {
    on.each(SourceUnit.Playbook.class, (playbook, at) -> check(playbook, at));
    on.each(Declaration.Function.class, MissedUndo::check);
    on.each(Declaration.Scope.class, MissedUndo::scope);
  }

  private static void check(Node body, Place at) {
    var undoing = new Undoing(at.functions(), at.module(),
        (change, key) -> at.counts(new Hazard.LeavesSet(key)).test(change))
        .withShapesOf(at.module().isLibrary() ? List.of() : Bodies.statements(body));
    var ends = undoing.follow(Bodies.statements(body), Map.of());
    var open = new HashMap<String, Expression>();
    ends.completed().forEach(open::putAll);
    var afterSuccess = Map.copyOf(open);
    ends.failed().ifPresent(failed -> failed.forEach(open::putIfAbsent));
    // A function that only sets it leaves the undoing to its caller, and is looked at there.
    open.keySet().removeIf(key -> body instanceof Declaration && !undoing.closed().contains(key));
    open.forEach((key, set) -> {
      var undo = open.keySet().stream()
          .filter(other -> open.get(other) == set && afterSuccess.containsKey(other) == afterSuccess.containsKey(key))
          .map(Undoing::undo).sorted().collect(Collectors.joining("` and `"));
      at.report(afterSuccess.containsKey(key)
          ? "This change is never undone"
          : "This change isn't undone if a later statement fails", set.span(), "needs a matching `" + undo + "`",
          "Use a `scope`: its `leave` block runs on success, on failure, on Ctrl-C and on `upg abort`.");
    });
  }

  /** A {@code leave} that repeats a setting or forgets one. A command that lint doesn't know may undo anything. */
  private static void scope(Declaration.Scope scope, Place at) {
    var commands = at.commands();
    var table = commands.table();
    var set = commands.outsideScopes(at.term(scope.enter()));
    var reset = commands.outsideScopes(at.term(scope.leave()));

    boolean understood = commands.changes(at.term(scope.leave())).stream()
        .noneMatch(change -> commands.of(change).isEmpty())
        && reset.stream().allMatch(later -> set.contains(later) || !table.undoes(later).isEmpty()
            || set.stream().anyMatch(earlier -> commands.undoes(later, earlier)));
    // `on` and `off`, or `enable` and `disable`, may come in either order.
    var swapped = reset.stream().flatMap(later -> table.undoOf(later).stream())
        .filter(undo -> !undo.matches(".* … (on|enable)")
            && set.stream()
                .anyMatch(earlier -> table.undoes(earlier).contains(undo) && table.undoOf(earlier).isEmpty()));
    Stream.concat(swapped,
        set.stream().filter(earlier -> understood && reset.stream().noneMatch(later -> commands.undoes(later, earlier)))
            .flatMap(earlier -> table.undoOf(earlier).stream()))
        .findFirst()
        .ifPresent(undo -> at.report("This scope doesn't undo its change", scope.name().span(),
            "needs a matching `" + undo + "`", "In `leave`, undo each change that `enter` makes."));
  }
}
