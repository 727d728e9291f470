package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.tree.Argument;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Bounds how deep a walk of a program can go that follows calls into functions and names to their values. The launcher's stack size is
 * chosen for this limit. A library function counts as one level.
 *
 * @param variables the levels behind each {@code let} so far
 */
record Depth(CheckedModule module, Diagnostics diagnostics, Map<String, Integer> variables) {
  static final int LIMIT = 3_000;

  /** @param own without the functions that are called */
  private record Levels(int own, int all) {}

  /** @param nodes a function's declaration, after those of its callees, or a playbook's statements */
  static int of(List<? extends Node> nodes, CheckedModule module, Diagnostics diagnostics) {
    var depth = new Depth(module, diagnostics, new HashMap<>());
    return nodes.stream().mapToInt(node -> depth.of(node, 0).all).max().orElse(0);
  }

  /** @param unnamed the levels behind a loop's item or a lambda's parameter */
  private Levels of(Node node, int unnamed) {
    var children = new ArrayList<Node>();
    Children.each(node, children::add);
    int own = node instanceof Expression.NameUse use ? variables.getOrDefault(use.name(), unnamed) : 0;
    int all = own;
    int items = unnamed;
    for (var child : children) {
      boolean isBody = child instanceof Block
          || (child instanceof Argument argument && argument.value() instanceof Expression.Lambda);
      var below = of(child, isBody ? items : unnamed);
      items = isBody ? items : Math.max(items, below.own);
      own = Math.max(own, below.own);
      all = Math.max(all, below.all);
    }
    int callee = node instanceof Expression.Call call
        ? module.called(call)
            .map(function -> function.module().depths().getOrDefault(function.signature().name(), 0)).orElse(0)
        : 0;
    var levels = new Levels(own + 1, Math.min(Math.max(all, own + callee) + 1, LIMIT + 1));
    // What contains or calls a part that is too deep isn't reported again.
    if (levels.all > LIMIT && Math.max(all, callee) <= LIMIT) {
      diagnostics.add(Diagnostic
          .error(Code.NESTED_TOO_DEEP, "This code is nested too deeply", node.span(),
              "more than " + LIMIT + " levels, with the functions and variables that it uses")
          .help("Shorten the chain of calls, or of variables that are made from each other."));
    }
    if (node instanceof Statement.Let let) {
      variables.put(let.name().text(), levels.own);
    }
    return levels;
  }
}
