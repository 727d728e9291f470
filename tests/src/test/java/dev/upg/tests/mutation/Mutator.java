package dev.upg.tests.mutation;

import dev.upg.language.check.CheckedProgram;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.language.type.Type;
import dev.upg.tests.check.Programs;
import dev.upg.tests.mutation.Mutant.Operator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Applies each operator wherever it fits in a playbook. The ready-made playbooks call a loop's node {@code node}. */
final class Mutator {
  private final String playbook;
  private final CheckedProgram program;
  private final List<Mutant> mutants = new ArrayList<>();

  private Mutator(String playbook) {
    this.playbook = playbook;
    this.program = Programs.compile(Programs.ROOT.resolve(playbook)).program().orElseThrow();
  }

  static List<Mutant> mutate(String playbook) {
    var mutator = new Mutator(playbook);
    if (!mutator.program.isReadOnly()) {
      Children.walk(mutator.program.unit(), mutator::visit);
    }
    return mutator.mutants;
  }

  private void visit(Node node) {
    if (node instanceof Foreach loop && loop.variable().text().equals("node")) {
      mutateLoop(loop);
    } else if (node instanceof Statement.With with) {
      unscope(with);
    } else if (node instanceof Statement
        && node.span().text().matches("(?s)(\\w+\\.preflight\\(|require findings\\.is_empty).*")) {
      add(Operator.DROP_PREFLIGHT, node, node.span(), "");
    } else if (node instanceof Statement.Evaluate
        && node.span().text().matches("\\w+\\.(recover|await_(recovery|health|sentinel))\\(.*")) {
      add(Operator.DROP_CHECK, node, node.span(), "say \"unchecked\"");
    }
  }

  private void mutateLoop(Foreach loop) {
    var head = before(loop, loop.body());
    if (loop.batch().isEmpty()) {
      add(Operator.WIDEN_BATCH, loop, head, head.text().replaceAll("(?s)\\bparallel .*", "") + "batch 100% ");
    }
    loop.orderBy().flatMap(this::leadership)
        .ifPresent(key -> add(Operator.LEADER_FIRST, loop, key.span(), "not (" + key.span().text() + ")"));
    var first = "(" + loop.items().span().text().replaceAll("\\bnode\\b", "item") + ")[0]";
    Children.walk(loop.body(), check -> condition(check).ifPresent(condition -> {
      add(Operator.DROP_CHECK, check, check.span(), check instanceof Statement.Guard guard
          ? "step \"unguarded\" " + guard.body().span().text()
          : "");
      if (Children.any(condition, part -> part.span().text().equals("node"))) {
        // A wait's text may only repeat the calls of its condition, so it changes too.
        var span = check instanceof WaitUntil wait && wait.text().isPresent()
            ? condition.span().to(wait.text().get().span())
            : condition.span();
        add(Operator.OTHER_NODE, check, span, span.text().replaceAll("\\bnode\\b", first));
      }
    }));
  }

  /** A key that is a number gets the condition as its last argument, unless the database has no leader. */
  private Optional<Expression> leadership(Expression key) {
    if (!(key instanceof Expression.Call call)) {
      return Optional.of(key);
    }
    var signature = program.module().called(call).orElseThrow().signature();
    if (signature.result() != Type.Simple.INT) {
      return Optional.of(key);
    }
    return signature.parameters().getLast().type() == Type.Simple.BOOL
        ? Optional.of(call.arguments().getLast().value())
        : Optional.empty();
  }

  private static Optional<Expression> condition(Node node) {
    return switch (node) {
      case WaitUntil wait -> Optional.of(wait.condition());
      case Statement.Require require -> Optional.of(require.condition());
      case Statement.Guard guard -> Optional.of(guard.condition());
      default -> Optional.empty();
    };
  }

  /** Replaces the first scope with plain statements around the block. The hooks set nothing, so they stay. */
  private void unscope(Statement.With with) {
    with.scopes().stream().filter(scope -> !name(scope).equals("around")).findFirst()
        .ifPresent(scope -> unscope(with, scope));
  }

  private void unscope(Statement.With with, Expression replaced) {
    var others = with.scopes().stream().filter(scope -> !scope.equals(replaced)).map(scope -> scope.span().text())
        .toList();
    var block = (others.isEmpty() ? "step \"unscoped\"" : "with " + String.join(", ", others)) + " "
        + with.body().span().text();
    var scope = name(replaced);
    // This one moves data, and no public function moves it back.
    if (!scope.equals("leaders_away")) {
      var setting = setting(scope);
      add(Operator.UNSCOPE, with, with.span(), String.join("\n", setting.statement.formatted(setting.during), block,
          setting.statement.formatted(setting.after)));
    }
  }

  private String name(Expression scope) {
    return program.module().called((Expression.Call) scope).orElseThrow().signature().name();
  }

  private record Setting(String statement, String during, String after) {}

  /** The library's scopes call private functions, so they can't be inlined. */
  private static Setting setting(String scope) {
    return switch (scope) {
      case "balancer_off" -> new Setting("remote kv[0] in kv[0].home timeout 1m \"./kv balancer %s\"", "off", "on");
      case "meta_level" -> new Setting("cluster.set_meta_level(\"%s\")", "steady", "lively");
      case "no_secondaries_on" -> new Setting("cluster.set_black_list(%s)", "leaving", "[]");
      case "assign_delay" -> new Setting("cluster.set_leader_setting(\"meta.lb.assign_delay_ms\", \"%s\")",
          "${timing.assign_delay.milliseconds()}", "DEFAULT");
      case "add_secondary_limit", "restart_window" -> new Setting(
          "cluster.set_leader_setting(\"meta.lb.add_secondary_max_count_for_one_node\", \"%s\")",
          scope.equals("restart_window") ? "0" : "100", "DEFAULT");
      case "recovery_suspended" -> new Setting(
          "foreach site in cluster.controllers() { cluster.tell(site, \"%sRecovery()\") }", "suspend", "resume");
      case "paused" -> new Setting(
          "remote node timeout 1m \"curl -fsS -X PATCH -d '{\\\"pause\\\": %s}' ${node.host}:${node.port}/config\"",
          "true", "null");
      case "drained" -> new Setting("remote node timeout 5m \"rabbitmq-upgrade %s\"", "drain", "revive");
      case "primaries_only" -> new Setting(
          "remote node timeout 1m \"curl -fsS -X PUT -d '{\\\"persistent\\\": {\\\"cluster.routing.allocation.enable\\\": %s}}' "
              + "${node.host}:${node.port}/_cluster/settings\"",
          "\\\"primaries\\\"", "null");
      case "ml_paused" -> new Setting(
          "remote cluster.members[0] timeout 1m \"curl -fsS -X POST 'localhost:9200/_ml/set_upgrade_mode?enabled=%s'\"",
          "true", "false");
      case "balancer_stopped" ->
        new Setting("remote cluster.members[0] timeout 1m \"mongosh --eval 'sh.%sBalancer()'\"", "stop", "start");
      default -> throw new AssertionError("add the statement that replaces the scope " + scope);
    };
  }

  private static Span before(Node whole, Node part) {
    return new Span(whole.span().file(), whole.span().start(), part.span().start());
  }

  private void add(Operator operator, Node statement, Span replaced, String replacement) {
    var text = new StringBuilder(replaced.file().text()).replace(replaced.start(), replaced.end(), replacement);
    mutants.add(new Mutant(operator, playbook, statement.span().line(),
        statement.span().text().lines().findFirst().orElseThrow(), text.toString()));
  }
}
