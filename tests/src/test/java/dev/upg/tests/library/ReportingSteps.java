package dev.upg.tests.library;

import static java.util.stream.Collectors.joining;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.library.Library;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Parameter;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The library with steps that only say their name and arguments. What arranges the steps is real: the loops, the scopes, the hooks, and each action of
 * a database that calls a step of {@code rolling} or is its {@code _after_recovery}.
 * The nodes are n1 to n6: n1 leads, and the odd and the even ones share their data.
 */
final class ReportingSteps {
  static final String LAST_CHECK = "last check of ";

  private static final Set<String> LAST_CHECKS = Set.of("last_check", "require_spare");
  private static final Set<String> SHOWN = Set.of("bool", "int", "string", "path", "path?", "duration", "list<string>",
      "service.Hooks", "list<service.Setting>");
  private static final String SHARD = "[if node.name matches \"[135]\" then \"odd\" else \"even\"]";
  private static final String ROLLOUT = """
      service.Rollout(service.Release(version("2.0"), kind: "%s"), members(cluster).where(node -> node.host == "down"), pace.heal_timeout, \
      at_once: at_once)""";
  private static final String SHARES = "service.Shares(%s.map(node -> service.Share(node.name, " + SHARD + ")))";

  /** What probes return, by their plain or qualified names. The others return an empty value. */
  private static final Map<String, String> ANSWERS = Map.ofEntries(
      Map.entry("for_upgrade", ROLLOUT.formatted("upgrade")),
      Map.entry("for_restart", ROLLOUT.formatted("restart")),
      Map.entry("for_rollback", ROLLOUT.formatted("rollback")),
      Map.entry("discover", "{}"),
      Map.entry("due", "node.name != \"n5\""),
      Map.entry("leads", "node.name == \"n1\""),
      Map.entry("settings", "[service.Setting(\"n2\", \"size\", \"1\")]"),
      Map.entry("_with_start_options", "own"),
      Map.entry("_live", "members(cluster)"),
      Map.entry("in_order", "cluster.members.sort_by(node -> node.name != \"n4\")"),
      Map.entry("group_of", "\"${node.name == \"n6\"}\""),
      Map.entry("shares", SHARD),
      Map.entry("redis_cluster.shards", SHARD),
      Map.entry("kafka.shares", SHARES.formatted("_all(cluster)")),
      Map.entry("cassandra.shares", SHARES.formatted("servers")),
      Map.entry("cassandra.settings",
          "[_setting(servers[1], \"start_native_transport\", \"false\"), _setting(servers[1], \"native_transport\", \"true\")]"),
      Map.entry("kafka.cluster", "Cluster(servers.map(node -> Member(node, node.name, [\"broker\"])))"),
      Map.entry("redis_cluster.cluster", "Cluster(redis.Cluster(servers, [], \"cluster\"))"),
      Map.entry("search_cluster.allocation", "Allocation(\"persistent\", none, false)"),
      Map.entry("elasticsearch._needs_upgrade_mode", "true"),
      Map.entry("mongodb._balancer_restore_command", "\"start\""),
      Map.entry("rabbitmq._name_to_drain", "node.name"));

  /** These steps begin with this condition themselves, so a caller may leave it out. */
  private static final Map<String, String> CONDITIONS = Map.of("transfer_leadership", "leads(cluster, node)",
      "try_release", "rollout.release.kind != \"rollback\"", "upgrade_system_tables",
      "rollout.release.kind == \"upgrade\"");

  private ReportingSteps() {}

  static Library library(Stream<String> databases) {
    var real = Library.standard();
    var files = new HashMap<>(real.files());
    Stream.concat(databases, Stream.of("rolling", "search_cluster")).map(real::load).forEach(module -> {
      // From the end, so that the spans before a replacement stay valid.
      for (var declaration : module.unit().declarations().reversed()) {
        if (declaration instanceof Declaration.Function function && isReplaced(function, module)) {
          function.body().map(body -> body.span()).ifPresent(span -> files.compute(span.file().name(),
              (name, text) -> text.substring(0, span.start()) + "{ " + body(function, module) + " }"
                  + text.substring(span.end())));
        }
      }
    });
    return Library.of(files);
  }

  private static boolean isReplaced(Declaration.Function function, CheckedModule module) {
    if (function.kind() != Declaration.Kind.ACTION) {
      return function.kind() == Declaration.Kind.PROBE;
    }
    return module.name().equals("rolling")
        ? !function.span().file().name().endsWith("/roll.upg")
        : !Term.of(function, module).reachesAction(called -> called.module().name().startsWith("rolling"))
            && !function.name().text().equals("_after_recovery");
  }

  private static String body(Declaration.Function function, CheckedModule module) {
    var name = function.name().text();
    var qualified = module.name() + "." + name;
    if (function.result().isPresent()) {
      var answer = ANSWERS.getOrDefault(qualified,
          ANSWERS.getOrDefault(name, empty(function.result().get().span().text())));
      return answer.isEmpty() ? "fail \"ReportingSteps has no answer for " + qualified + "\"" : "return " + answer;
    }
    if (LAST_CHECKS.contains(name)) {
      return "say \"" + LAST_CHECK + "${node.name}\"";
    }
    var call = "\"" + qualified
        + function.parameters().stream().flatMap(ReportingSteps::shown).collect(joining(", ", "(", ")")) + "\"";
    if (qualified.equals("rolling.verify")) {
      // This makes a loop one of turns, as the real step does.
      return "say " + call + "; pause 1s; report.version(node, to: rollout.release.version)";
    }
    return "if " + CONDITIONS.getOrDefault(name, "true") + " { say " + call
        + (function.kind() == Declaration.Kind.ACTION ? "; pause 1s }" : " }");
  }

  private static Stream<String> shown(Parameter parameter) {
    var name = parameter.name().text();
    var type = parameter.type().span().text();
    if (name.equals("node")) {
      return Stream.of("${node.name}");
    }
    if (type.equals("service.Rollout")) {
      return Stream.of("${rollout.release.kind} within ${rollout.limit}");
    }
    return SHOWN.contains(type) ? Stream.of("${[" + name + "]}") : Stream.empty();
  }

  private static String empty(String type) {
    if (type.endsWith("?")) {
      return "none";
    }
    return type.startsWith("list<") ? "[]" : type.equals("bool") ? "false" : "";
  }
}
