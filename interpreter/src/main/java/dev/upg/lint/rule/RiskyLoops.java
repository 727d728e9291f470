package dev.upg.lint.rule;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.lint.Place;
import dev.upg.lint.Rule;
import java.util.LinkedHashSet;
import java.util.List;

/** Loops that can leave the wrong servers down together. */
final class RiskyLoops {
  static final List<Rule> RULES = List.of(
      Rule.of(Code.MIXED_ROLES, on -> on.each(Foreach.class, RiskyLoops::mixedRoles)),
      Rule.of(Code.GOES_ON_AFTER_FAILURE, on -> on.each(Foreach.class, RiskyLoops::goesOn)),
      Rule.of(Code.NODES_SHARE_HOST, on -> on.each(Foreach.class, RiskyLoops::shareHost)));

  private RiskyLoops() {}

  /** One loop that takes down servers of several groups: a batch, or the order, may take the last one of a role. */
  private static void mixedRoles(Foreach loop, Place at) {
    if (at.program().isEmpty() || !(at.term(loop.items()).byDefault().node() instanceof Expression.Binary sum)) {
      return;
    }
    var groups = new LinkedHashSet<String>();
    Children.walk(sum, node -> {
      if (node instanceof Expression.NameUse use && at.program().get().groups().containsKey(use.name())) {
        groups.add(use.name());
      }
    });
    if (groups.size() > 1 && Loops.disrupts(Code.MIXED_ROLES, loop, at)) {
      at.report(Diagnostic
          .warning(Code.MIXED_ROLES, "One loop takes down servers of several roles", loop.items().span(),
              String.join(" and ", groups.stream().map(name -> "`" + name + "`").toList()) + " are in the same loop")
          .help("Write one loop per group, in the order that the database's documentation recommends."));
    }
  }

  /** A loop that may take further servers down while one that failed is still down. */
  private static void goesOn(Foreach loop, Place at) {
    loop.stopAfter().ifPresent(limit -> {
      var number = at.term(limit).number();
      if (number.filter(count -> Math.min(count, largest(loop, at)) > 1).isPresent()
          && !loop.isRestricted() && Loops.disrupts(Code.GOES_ON_AFTER_FAILURE, loop, at)
          && !isGuarded(loop, at)) {
        at.report(Diagnostic
            .warning(Code.GOES_ON_AFTER_FAILURE, "The loop keeps taking servers down after a failure", limit.span(),
                "up to " + Math.min(number.get(), largest(loop, at)) + " may be left down")
            .help("Stop after the first failure, or wrap the loop in a `guard` that checks how many are up."));
      }
    });
  }

  /** How many a batch allows to be down at once, failed ones included. */
  private static long largest(Foreach loop, Place at) {
    return loop.sizes().stream()
        .mapToLong(size -> at.term(size).number().orElse(Long.MAX_VALUE)).max().orElse(Long.MAX_VALUE);
  }

  private static boolean isGuarded(Foreach loop, Place at) {
    return at.isInside(Statement.Guard.class::isInstance)
        || Children.any(loop.body(), Statement.Guard.class::isInstance);
  }

  /** Told by the inventory: nodes that go down side by side are on one host, so whatever happens to the host happens to all. */
  private static void shareHost(Foreach loop, Place at) {
    if (loop.sizes().isEmpty() || loop.spreadBy().isPresent() || loop.isRestricted()
        || !(loop.items() instanceof Expression.NameUse use) || !Loops.disrupts(Code.NODES_SHARE_HOST, loop, at)) {
      return;
    }
    at.fleet().hostsOf(use.name()).ifPresent(hosts -> {
      var shared = hosts.stream().filter(host -> hosts.indexOf(host) != hosts.lastIndexOf(host)).distinct().toList();
      if (!shared.isEmpty()) {
        at.report(Diagnostic
            .warning(Code.NODES_SHARE_HOST, "Nodes in the same batch may share a host", loop.items().span(),
                "several of them are on " + String.join(", ", shared))
            .help(
                "Add `spread by " + loop.variable().text() + ".host`, so that a batch has at most one node per host."));
      }
    });
  }
}
