package dev.upg.lint.rule;

import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.command.CommandText;
import dev.upg.language.command.ShellCommand;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Effect;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Probes that change something, or whose result is out of date. */
final class Probes {
  private static final Set<String> CHANGES = Set.of("rm", "mv", "rmdir", "kill", "pkill", "killall", "reboot",
      "shutdown", "chmod", "chown", "useradd", "userdel", "truncate", "mkfs", "dd");

  private Probes() {}

  /** A probe that changes something: a plan runs it, conditions repeat it, and a resume sends it again. */
  static void command(CommandText text, Place at) {
    if (text.command().changes()) {
      return;
    }
    var change = text.unwrapped().stream().filter(Probes::changes).findFirst();
    // The table goes by single words, which a read-only command may have too.
    if (change.isPresent() || !at.module().isLibrary() && Stream.of(Trait.DISRUPTS, Trait.DESTROYS)
        .anyMatch(trait -> at.commands().has(trait, at.term(text.command())))) {
      at.report("This `probe` changes something", change.map(text::span).orElse(text.command().command().span()),
          "a probe must be read-only", "Use `remote`, so that the change runs once and is recorded in the journal.")
          .certain(change.isPresent());
    }
  }

  private static boolean changes(ShellCommand one) {
    if (CHANGES.contains(one.program())) {
      return !one.hasArgument("-0", "-l") && !(one.runs("kill") && one.hasArgument("0"))
          && !one.operands().stream().anyMatch(word -> word.text().contains("mktemp")
              || word.text().matches("\"?\\$\\{?te?mp\\w*}?\"?"));
    }
    if (one.runs("systemctl", "service", "supervisorctl")) {
      return one.hasArgument("start", "stop", "restart", "reload", "enable", "disable", "mask");
    }
    return one.runs("sed") && one.invocation().has("-[nErz]*i.*")
        || one.runs("apt", "apt-get", "yum", "dnf") && one.hasArgument("install", "remove", "upgrade")
            && !one.hasArgument("-s", "--simulate", "--dry-run", "--assumeno");
  }

  /** A decision on what was found out before a change. */
  static void stale(Listeners on) {
    on.each(Statement.Require.class, (require, at) -> check(require.condition(), at));
    // What only looks or tells may well go by what was.
    on.each(Statement.If.class, (branch, at) -> {
      if (Children.any(branch, part -> at.term(part).isChange())) {
        check(branch.condition(), at);
      }
    });
  }

  private static void check(Expression condition, Place at) {
    var reads = new ArrayList<Statement.Let>();
    if (at.functions().effect(condition, at.module()) == Effect.PURE) {
      reads(condition, at, reads);
    }
    reads.removeIf(let -> isSavedForLeave(let, condition, at));
    // A loop comes back to the condition after the changes that follow it.
    Predicate<Statement.Let> isStale = let -> changesBetween(at.body(), let.span().end(), at.around().stream()
        .filter(outer -> outer instanceof Foreach && !outer.span().contains(let.span())).findFirst()
        .map(loop -> loop.span().end()).orElse(condition.span().start()), condition, at);
    if (!reads.isEmpty() && reads.stream().allMatch(isStale)) {
      var read = reads.getFirst();
      at.report("This condition uses a stale probe result", condition.span(),
          "`" + read.name().text() + "` was read before a change", "Run the probe again, right before the condition.")
          .related(read.value().span(), "read here");
    }
  }

  /** A {@code leave} restores what was there before, so it needs the old answer. */
  private static boolean isSavedForLeave(Statement.Let let, Expression condition, Place at) {
    return at.module().unit().declarations().stream().anyMatch(declared -> declared instanceof Declaration.Scope scope
        && scope.leave().span().contains(condition.span()) && !scope.leave().span().contains(let.span()));
  }

  /** Finds the results of probes that a value is computed from. */
  private static void reads(Expression value, Place at, List<Statement.Let> found) {
    Children.walk(value, part -> {
      if (at.term(part).declaration() instanceof Statement.Let let) {
        switch (at.functions().effect(let.value(), at.module())) {
          case PURE -> reads(let.value(), at, found);
          case PROBE -> found.add(let);
          case ACTION -> {
          }
        }
      }
    });
  }

  /** Whether a command runs, or a server goes down, on every path between two offsets. Else every setting would make all that is known old. */
  private static boolean changesBetween(Node node, int from, int to, Expression condition, Place at) {
    boolean branches = node instanceof Statement.If || node instanceof Statement.Ensure || node instanceof WaitUntil;
    var parts = new ArrayList<Node>();
    Children.each(node, parts::add);
    return (node.span().start() >= from && node.span().end() <= to && at.term(node).isChange()
        && (node instanceof Expression.RemoteCommand
            || !at.commands().disruptions(at.term(node)).isEmpty()))
        || parts.stream()
            .filter(part -> part.span().contains(condition.span())
                || !(part instanceof Declaration || (branches && part instanceof Block)))
            .anyMatch(part -> changesBetween(part, from, to, condition, at));
  }
}
