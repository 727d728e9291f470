package dev.upg.tests.resume;

import dev.upg.tests.resume.Statement.Option;
import dev.upg.tests.resume.Story.Change;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the text of a playbook. Each change is {@code kv VERB KEY}. The key is the statement's id and the items of the enclosing loops, as in
 * {@code s3/n1/flush}, so a node can tell what a request is for.
 */
final class Printer {
  static final int WAIT_SECONDS = 20;
  /** The values of the parameter {@code flag}, before and after its correction. */
  static final String OLD_FLAG = "--typo";
  static final String NEW_FLAG = "--corrected";
  static final String LEADER_LAST = "the leader must be last";
  private static final String TIMEOUT = " every 5s timeout " + WAIT_SECONDS + "s";

  /** These run their first block at most once, so a {@code return} at its end skips nothing. */
  private static final Set<Statement.Kind> RUN_ONCE = Set.of(Statement.Kind.SCOPE, Statement.Kind.TRY,
      Statement.Kind.GUARD, Statement.Kind.BRANCH, Statement.Kind.STEP);

  /** The user's module, beside every playbook. */
  static final String MODULE = """
      module ops

      implements "./steps.upg" as steps { halt = stop; launch = start }

      record Login { password: secret }

      action renamed_stop = stop
      action renamed_start = start
      scope renamed_setting = setting

      probe read(node: node, key: string) -> string { return (probe node "kv get ${key}").stdout.trim() }
      action write(node: node, words: list<string>) { remote node "kv ${words}" }

      ## @disrupts
      action stop(node: node, key: string) { remote node "kv stop ${key}" }

      action start(node: node, key: string) { remote node "kv start ${key}" }

      scope setting(node: node, key: string) {
        let before = (probe node "kv get ${key}").stdout.trim()
        enter { remote node "kv set ${key}" }
        leave { remote node "kv restore ${key} ${before}" }
      }

      probe lasting(node: node) -> list<string> {
        wait until (probe node "kv problems slowly").lines.is_empty()%s else { return (probe node "kv problems").lines }
        return []
      }
      """.formatted(TIMEOUT);
  /** The interface that the module implements. */
  static final String INTERFACE = """
      module steps

      required action halt(key: string, node: node)
      required action launch(key: string, node: node)
      required probe read(node: node, key: string) -> string
      required action write(node: node, words: list<string>)

      action bound_stop(node: node, key: string) { halt(key, node) }
      action bound_start(node: node, key: string) { launch(key, node) }

      scope bound_setting(node: node, key: string) {
        let before = read(node, key)
        enter { write(node, ["set", key]) }
        leave { write(node, ["restore", key, before]) }
      }
      """;
  /** A function of the module is called directly, through the interface, or through a re-export. */
  private static final List<String> ROUTES = List.of("ops.", "ops.bound_", "ops.renamed_");
  /** Declared if the playbook calls them. */
  private static final List<Map.Entry<String, String>> HELPERS = List.of(
      Map.entry("unwanted(", "scope unwanted() { enter if false { fail \"entered\" }; leave { fail \"left\" } }"),
      Map.entry("identified(", """
          probe identified(node: node) -> Server {
            let plain = Server(node: node)
            return plain.with(pid: ask(node, ["pid"]))
          }"""),
      Map.entry("require_turn(", """
          action require_turn(node: node, key: string) {
            require ask(node, ["healthy"]) == "yes"
            require ask(node, ["turn", key]) == "yes" or not leads(node) else "%s"
          }""".formatted(LEADER_LAST)),
      Map.entry("await(", "action await(node: node, holds: (node) -> bool) { wait until holds(node)" + TIMEOUT + " }"),
      Map.entry("leader()", """
          probe leader() -> node {
            let name = ask(kv[0], ["leader"])
            return kv.where(one -> one.name == name)[0]
          }"""),
      Map.entry("running(", "probe running(node: node) -> bool { return ask(node, [\"up\"]) == \"yes\" }"),
      Map.entry("leads(", "probe leads(node: node) -> bool { return ask(node, [\"role\"]) == \"leader\" }"),
      Map.entry("outdated(", "probe outdated(node: node) -> bool { return is_old(ask(node, [\"version\"])) }"),
      Map.entry("is_old(", "fun is_old(found: string) -> bool { return found != \"2\" }"),
      Map.entry("Server(", "record Server { node: node; pid: string = \"\" }"),
      Map.entry("ask(", """
          probe ask(node: node, words: list<string>) -> string { return (probe node "kv ${words}").stdout.trim() }"""));

  /** @param node the expression for its node; empty for a task */
  private record Variable(int id, String name, String type, String node, boolean isItem) {}

  private final List<Change> edits;
  private final Set<String> declarations = new LinkedHashSet<>();

  private Printer(List<Change> edits) {
    this.edits = edits;
  }

  static String print(Playbook playbook, List<Change> edits) {
    var printer = new Printer(edits);
    var body = printer.block(playbook.statements(), List.of());
    var text = Stream.concat(printer.declarations.stream(), body.stream()).collect(Collectors.joining("\n", "", "\n"));
    for (var helper : HELPERS) {
      text = text.contains(helper.getKey()) ? helper.getValue() + "\n" + text : text;
    }
    boolean hasSet = playbook.has(Option.SECRET) && playbook.statements().size() % 2 == 0;
    if (hasSet) {
      text = "param login from ops.Login\n" + text.replace("PASSWORD: password", "PASSWORD: login.password");
    }
    return "playbook \"Generated\"\n" + (text.contains("ops.") ? "use \"./ops.upg\" as ops\n" : "")
        + (playbook.has(Statement.Kind.UPLOAD) ? "use package\nparam archive: path\n" : "")
        + (playbook.has(Option.SECRET) && !hasSet ? "param password: secret\n" : "")
        + "param flag: string = \"" + OLD_FLAG + "\"\n"
        + "inventory { group kv { nodes 3..; zone: string } }\n" + text;
  }

  private List<String> block(List<Statement> statements, List<Variable> scope) {
    var lines = new ArrayList<String>();
    statements.forEach(statement -> lines.addAll(lines(statement, scope)));
    return lines;
  }

  private List<String> lines(Statement it, List<Variable> scope) {
    var node = it.target() > 0
        ? scope.stream().filter(variable -> variable.id == it.target()).map(Variable::node).findFirst()
            .orElse("undefined")
        : "kv[" + -it.target() + "]";
    var key = key(it, scope);
    return switch (it.kind()) {
      case WORK -> work(it, node, key);
      case UPLOAD -> List.of("package.upload(" + node + ", archive, \"" + key + "\")");
      case RESTART -> sometimesWrapped(it, restart(it, node, key, block(it.body(), scope)));
      case SAVE -> save(it, node, key, block(it.body(), scope));
      case CHECK -> List.of(it.has(Option.SLOW_PREFLIGHT)
          ? "require ops.lasting(" + node + ").is_empty()"
          : it.has(Option.WAIT)
              ? "wait until " + yes(node, "healthy") + TIMEOUT
              : "require " + yes(node, "healthy"));
      case ENSURE -> {
        var fix = List.of(remote(node, "fix", key));
        yield braces(
            it.has(Option.WAIT)
                ? "wait until " + yes(node, "fixed", key) + TIMEOUT + " repeating"
                : "ensure " + yes(node, "fixed", key),
            it.has(Option.FIX_IN_SCOPE) ? scope(it, node, key, fix) : fix);
      }
      case NODES -> nodes(it, scope);
      case TASKS -> {
        var task = new Variable(it.id(), "task" + it.id(), "string", "", true);
        var list = it.has(Option.PROBED)
            ? "(probe " + node + " \"kv tasks\").lines"
            : it.has(Option.DUPLICATES) ? "[\"flush\", \"compact\", \"flush\"]" : "[\"flush\", \"compact\"]";
        yield braces("foreach " + task.name + " in " + list, block(it.body(), with(scope, task)));
      }
      case PICK -> {
        var name = "picked" + it.id();
        yield join(List.of("let " + name + " = " + (it.has(Option.LEADER) ? "leader()" : node)),
            block(it.body(), with(scope, new Variable(it.id(), name, "node", name, false))));
      }
      case SCOPE -> scope(it, node, key, block(it.body(), scope));
      case TRY -> handlers(it, node, key, block(it.body(), scope));
      case GUARD -> braces("guard " + yes(node, "healthy") + " every 12s", block(it.body(), scope));
      case BRANCH -> {
        var branch = braces("if " + (it.has(Option.LEADER)
            ? "ask(" + node + ", [\"leader\"]) == " + node + ".name"
            : "outdated(" + node + ")"), block(it.body(), scope));
        yield it.otherwise().isEmpty() ? branch : continued(branch, "else", block(it.otherwise(), scope));
      }
      case CALL -> call(it, scope);
      case LOCAL ->
        List.of(it.has(Option.PAUSE) ? "pause 30s" : (it.has(Option.CONFIRM) ? "confirm" : "say") + " \"" + key + "\"");
      case STEP -> braces("step \"step " + it.id() + "\"", block(it.body(), scope));
    };
  }

  /** A scope that isn't entered must make no difference. */
  private static List<String> sometimesWrapped(Statement it, List<String> lines) {
    return it.id() % 2 == 0 ? lines : braces("with unwanted()", lines);
  }

  private static String key(Statement it, List<Variable> scope) {
    return "s" + it.id() + scope.stream().filter(Variable::isItem)
        .map(item -> "/${" + (item.node.isEmpty() ? item.name : item.node + ".name") + "}")
        .collect(Collectors.joining());
  }

  private List<String> work(Statement it, String node, String key) {
    var command = "remote " + node + (it.has(Option.SECRET) ? " env { PASSWORD: password }" : "")
        + (it.has(Option.CLAUSES) ? " as \"kv\" in \"/srv\"" : "") + onResume(it) + " \""
        + (isEdited(it, Change.Kind.COMMAND_PREFIXED) ? "nice " : "") + "kv work " + key
        + (edits.stream().anyMatch(edit -> edit.kind() == Change.Kind.COMMANDS_REPLACED) ? " --new" : "")
        + " ${flag}\"";
    var own = it.has(Option.READS_OUTPUT)
        ? List.of("let output" + it.id() + " = " + command, "say \"${output" + it.id() + ".stdout.size()}\"")
        : List.of(command);
    var lines = it.has(Option.CLAUSES)
        ? braces("step \"with clauses\"", join(List.of("env { KEY: \"" + key + "\" }"), own))
        : own;
    return isEdited(it, Change.Kind.COMMAND_INSERTED) ? join(List.of(remote(node, "insert", key)), lines) : lines;
  }

  private boolean isEdited(Statement it, Change.Kind kind) {
    return edits.contains(new Change(kind, it.id()));
  }

  private static String onResume(Statement it) {
    return it.has(Option.RERUN) ? " on resume rerun" : it.has(Option.SKIP) ? " on resume skip" : "";
  }

  private static List<String> restart(Statement it, String node, String key, List<String> body) {
    var start = control(it, "start", node, key);
    var stop = join(List.of(control(it, "stop", node, key)),
        it.has(Option.AWAITS_EXIT) ? List.of("wait until not running(" + node + ")" + TIMEOUT) : List.of());
    var undo = " { " + remote(node, "undo", key) + "; fail \"rolled back\" }";
    var checks = new LinkedHashMap<Option, String>();
    checks.put(Option.WAIT, "wait until " + yes(node, "awaited") + TIMEOUT);
    checks.put(Option.WAIT_THRICE, "wait until " + yes(node, "awaited") + " 3 times" + TIMEOUT);
    checks.put(Option.WAIT_IN_LAMBDA, "await(" + node + ", one -> " + yes("one", "awaited") + ")");
    checks.put(Option.WAIT_ROLLS_BACK, checks.get(Option.WAIT_THRICE) + " else" + undo);
    checks.put(Option.IF_ROLLS_BACK, "if not (" + yes(node, "up") + ")" + undo);
    var check = it.options().stream().filter(checks::containsKey).map(checks::get).findFirst()
        .orElse("require " + yes(node, "up"));
    return join(join(stop, body), it.has(Option.ENSURE_STARTED)
        ? List.of("ensure " + yes(node, "up") + " { " + start + " }")
        : List.of(start, check));
  }

  private static String control(Statement it, String verb, String node, String key) {
    return it.has(Option.IN_MODULE)
        ? inModule(it, verb) + "(" + node + ", \"" + key + "\")"
        : remote(node + onResume(it), verb, key);
  }

  /** The statement's id decides and no random number, so a seed gives the same scenario however it is printed. */
  private static String inModule(Statement it, String function) {
    return ROUTES.get(it.id() % ROUTES.size()) + function;
  }

  private static List<String> save(Statement it, String node, String key, List<String> body) {
    var name = "saved" + it.id();
    var file = key + (it.has(Option.SECRET) ? " with-password" : "");
    var read = it.has(Option.FROM_REMOTE)
        ? List.of("let " + name + " = (" + remote(node, "take", file) + ").stdout")
        : List.of("let " + name + " = (probe " + node + " \"kv read " + file + "\").stdout",
            remote(node, "clear", key));
    return join(join(read, body), List.of(it.has(Option.AS_ARGUMENT)
        ? remote(node, "write", key + " ${" + name + "}")
        : remote(node + " stdin " + name, "write", key)));
  }

  private List<String> nodes(Statement it, List<Variable> scope) {
    var name = it.has(Option.NAMED_NODE) && scope.stream().noneMatch(variable -> variable.name.equals("node"))
        ? "node"
        : "server" + it.id();
    var node = it.isOverRecords() ? name + ".node" : name;
    var inside = with(scope, new Variable(it.id(), name, it.isOverRecords() ? "Server" : "node", node, true));
    var header = new StringBuilder("foreach " + name + " in kv");
    it.options().forEach(option -> header.append(clause(option, node, it.id())));
    var body = block(it.body(), inside);
    if (it.has(Option.LEADER_LAST)) {
      // The check may follow a change, but not one that takes the server down.
      int before = !it.body().isEmpty() && it.body().getFirst().kind() == Statement.Kind.WORK
          ? lines(it.body().getFirst(), inside).size()
          : 0;
      body.add(before, "require_turn(" + node + ", \"s" + it.id() + "\")");
      body.add(remote(node, "done", key(it, inside)));
    }
    return braces(header.toString(), body);
  }

  /** The options are declared in the order of their clauses. */
  private static String clause(Option option, String node, int id) {
    return switch (option) {
      case FILTERED -> ".where(one -> outdated(one))";
      case RECORDS -> ".map(one -> Server(node: one))";
      case RECORDS_WITH_PID ->
        id % 2 == 0 ? ".map(one -> identified(one))" : ".map(one -> Server(node: one, pid: ask(one, [\"pid\"])))";
      case DUPLICATES -> " + kv";
      case WHERE -> " where outdated(" + node + ")";
      case BY_NAME -> " order by " + node + ".name";
      case BY_ROLE, LEADER_LAST -> " order by leads(" + node + ")";
      case BATCH -> " batch 2";
      case GROWING_BATCH -> " batch [1, 2]";
      case HALF_BATCH -> " batch 50%";
      case PARALLEL -> " parallel 2";
      case GROUPED -> " group by " + node + ".zone";
      case APART -> " apart by [" + node + ".zone]";
      case SPREAD -> " spread by " + node + ".zone";
      case STOP_AFTER -> " stop after 2 failures";
      default -> "";
    };
  }

  private List<String> scope(Statement it, String node, String key, List<String> body) {
    var name = "setting" + it.id();
    var called = it.has(Option.IN_MODULE) ? inModule(it, "setting") : name;
    var value = "ask(node, [\"get\", key])";
    var reentry = it.has(Option.ENTER_RERUN)
        ? " on resume rerun"
        : it.has(Option.ENTER_ENSURE) ? " on resume ensure " + value + " == \"off\"" : "";
    boolean expires = !reentry.isEmpty() && !it.has(Option.DRAINS);
    declarations.add(String.join("\n",
        braces((it.isHarmful() ? "## @harmful\n" : "") + "scope " + name + "(node: node, key: string)", List.of(
            "let before = " + value,
            "enter" + reentry + " { " + remote("node", "set", "${key}" + (expires ? " expiring" : "")) + " }",
            "leave" + (it.has(Option.STAYS) ? " on failure skip" : "") + " { "
                + remote("node", "restore", "${key} ${before}") + " }"))));
    var drain = "wait until " + yes(node, "drained", key) + TIMEOUT + " repeating { " + remote(node, "drain", key)
        + " }";
    var call = it.id() % 2 == 0
        ? called + "(" + node + ", \"" + key + "\")"
        : called + "(" + node + ", each) foreach each in [\"" + key + "\"]";
    return braces("with " + call, it.has(Option.DRAINS) ? join(List.of(drain), body) : body);
  }

  private static List<String> handlers(Statement it, String node, String key, List<String> body) {
    var lines = braces("try", body);
    if (it.has(Option.RESCUE) || it.has(Option.RESCUE_FAILS)) {
      lines = continued(lines, "rescue problem" + it.id(),
          List.of(remote(node, "rescue", key) + (it.has(Option.RESCUE_FAILS) ? "; fail \"rolled back\"" : "")));
    }
    return it.has(Option.ALWAYS) ? continued(lines, "always", List.of(remote(node, "always", key))) : lines;
  }

  private List<String> call(Statement it, List<Variable> scope) {
    var name = "part" + it.id();
    boolean hasValue = it.has(Option.RETURNS_VALUE);
    declarations.add(String.join("\n", braces("action " + name + scope.stream()
        .map(variable -> variable.name + ": " + variable.type).collect(Collectors.joining(", ", "(", ")"))
        + (hasValue ? " -> int" : ""),
        returning(it, scope))));
    var call = name + scope.stream().map(Variable::name).collect(Collectors.joining(", ", "(", ")"));
    return hasValue
        ? List.of("let result" + it.id() + " = " + call, "require result" + it.id() + " == " + it.id())
        : List.of(call);
  }

  private List<String> returning(Statement call, List<Variable> scope) {
    var body = block(call.body(), scope);
    if (call.has(Option.RETURNS_VALUE)) {
      return join(body, List.of("return " + call.id()));
    }
    if (call.has(Option.RETURNS_FROM_LOOP)) {
      return braces("foreach attempt" + call.id() + " in [1, 2]", join(body, List.of("return")));
    }
    if (call.has(Option.RETURNS_FROM_BLOCK) && !body.isEmpty() && RUN_ONCE.contains(call.body().getLast().kind())) {
      var last = lines(call.body().getLast(), scope);
      int end = (int) last.stream().takeWhile(line -> !line.startsWith("}")).count();
      body.add(body.size() - last.size() + end, "  return");
    }
    return body;
  }

  private static String remote(String node, String verb, String arguments) {
    return "remote " + node + " \"kv " + verb + " " + arguments + "\"";
  }

  private static String yes(String node, String... words) {
    return "ask(" + node + ", [\"" + String.join("\", \"", words) + "\"]) == \"yes\"";
  }

  private static List<String> braces(String header, List<String> body) {
    return join(join(List.of(header + " {"), body.stream().map(line -> "  " + line).toList()), List.of("}"));
  }

  private static List<String> continued(List<String> block, String header, List<String> body) {
    return join(block.subList(0, block.size() - 1), braces("} " + header, body));
  }

  private static List<Variable> with(List<Variable> scope, Variable variable) {
    return join(scope, List.of(variable));
  }

  private static <T> List<T> join(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
