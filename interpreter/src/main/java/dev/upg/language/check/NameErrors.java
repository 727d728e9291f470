package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.Statement;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The words for names that aren't known where they are used. */
final class NameErrors {
  /** What people write who come from other languages, and what upg has for it. */
  private static final Map<String, String> OTHER_WORDS = Map.ofEntries(Map.entry("print", "say \"…\""),
      Map.entry("println", "say \"…\""), Map.entry("echo", "say \"…\""), Map.entry("log", "say \"…\""),
      Map.entry("sleep", "pause 5s"), Map.entry("shell", "remote node \"…\""), Map.entry("run", "remote node \"…\""),
      Map.entry("exec", "remote node \"…\""), Map.entry("command", "remote node \"…\""),
      Map.entry("ssh", "remote node \"…\""), Map.entry("assert", "require …"), Map.entry("raise", "fail \"…\""),
      Map.entry("error", "fail \"…\""), Map.entry("exit", "fail \"…\""), Map.entry("len", "list.size()"),
      Map.entry("str", "\"${…}\""), Map.entry("range", "[1, 2, 3]"), Map.entry("int", "text.int()"),
      Map.entry("service", "remote node as \"root\" \"systemctl restart …\""),
      Map.entry("systemd", "remote node as \"root\" \"systemctl restart …\""));

  /** The same of what is called behind a dot. */
  private static final Map<String, String> OTHER_METHODS = Map.ofEntries(Map.entry("length", ".size()"),
      Map.entry("len", ".size()"), Map.entry("toString", "\"${…}\""), Map.entry("to_string", "\"${…}\""),
      Map.entry("append", "… + [item]"), Map.entry("push", "… + [item]"), Map.entry("add", "… + [item]"),
      Map.entry("forEach", "foreach item in …"), Map.entry("each", "foreach item in …"),
      Map.entry("filter", ".where(…)"), Map.entry("select", ".where(…)"), Map.entry("contains", "item in …"),
      Map.entry("includes", "item in …"), Map.entry("has", "item in …"), Map.entry("strip", ".trim()"),
      Map.entry("some", ".any(…)"), Map.entry("every", ".all(…)"),
      Map.entry("sort", ".sort_by(…)"), Map.entry("sorted", ".sort_by(…)"), Map.entry("match", "… matches \"…\""));

  private static final Map<String, String> OTHER_VALUES = Map.ofEntries(Map.entry("null", "none"),
      Map.entry("nil", "none"), Map.entry("undefined", "none"), Map.entry("None", "none"), Map.entry("NULL", "none"),
      Map.entry("True", "true"), Map.entry("TRUE", "true"), Map.entry("yes", "true"), Map.entry("on", "true"),
      Map.entry("False", "false"), Map.entry("FALSE", "false"), Map.entry("no", "false"), Map.entry("off", "false"));
  /** Variables that Ansible has by itself. */
  private static final Map<String, String> ANSIBLE = Map.of("groups",
      "Use the group name directly: `kv` instead of `groups['kv']`.",
      "hostvars", "Host variables are fields of a node, such as `node.home`. Get other nodes from their group.",
      "inventory_hostname",
      "Use `node.name`, where `node` is the `foreach` variable.", "ansible_host",
      "Use `node.host`, where `node` is the `foreach` variable.", "ansible_play_hosts",
      "Use the group name.", "play_hosts", "Use the group name.", "item",
      "Use the `foreach` variable.");
  private static final Pattern LOOP = Pattern.compile("\\bforeach\\s+\\S+\\s+in\\s+$");
  static final String UNKNOWN = "not defined here";
  private static final Set<String> VALUES = Set.of("true", "false", "none");

  private NameErrors() {}

  /** A sentence for a function of other languages. */
  static Optional<String> otherWord(String name) {
    return Optional.ofNullable(OTHER_WORDS.get(name)).map(own -> "In upg, write `" + own + "`.");
  }

  /** The same for what is called behind a dot, or stands there without a call. */
  static Optional<String> otherMethod(String name) {
    return Optional.ofNullable(OTHER_METHODS.get(name)).map(own -> "In upg, write `" + own + "`.");
  }

  static Diagnostic aliasAsValue(Span name) {
    return Diagnostic
        .error(Code.NOT_A_VALUE, "`" + name.text() + "` is a type, not a value", name, "declared with `type`")
        .help(
            "Use it after `:` or `->`. Nodes come from the `inventory` block, and only a `record` has a constructor.");
  }

  static Diagnostic isPrivate(CheckedModule module, String member, Span at) {
    var name = module.unit().declarations().stream().map(Declaration::name).filter(one -> one.text().equals(member))
        .findFirst().orElseThrow();
    return Diagnostic
        .error(Code.UNKNOWN_FUNCTION, "`" + name.text() + "` is private to its module", at,
            "names that start with `_` are private")
        .related(name.span(), "declared here").help("To make it public, remove the leading `_`.");
  }

  static Diagnostic undefined(Expression.NameUse use, String label) {
    return Diagnostic.error(Code.UNKNOWN_NAME, "`" + use.name() + "` is not defined", use.span(), label);
  }

  static Diagnostic unknown(Expression.NameUse use, Context context) {
    if (context.module().aliases().containsKey(use.name())) {
      return aliasAsValue(use.span());
    }
    var value = OTHER_VALUES.get(use.name());
    if (value != null) {
      return undefined(use, "upg calls it `" + value + "`");
    }
    if (context.allowed().reason() == Allowed.Reason.DEFAULT) {
      return undefined(use, "a default value can't refer to other names").help("Use a literal value.");
    }
    var let = topLevelLet(use.name(), context);
    if (let.isPresent()) {
      var error = undefined(use, UNKNOWN).related(let.get().name().span(), "only available after this line");
      return context.result().isPresent() || context.allowed().reason() == Allowed.Reason.FUNCTION
          ? error.help(
              "A function can read the playbook's parameters and groups, but not its `let` values. Pass the value as an argument.")
          : error;
    }
    if (context.modules().libraryModules().contains(use.name())) {
      context.module().missing().add(use.name());
      return undefined(use, "this library module is not imported")
          .help("Add `use " + use.name() + "` at the top of the file.");
    }
    var set = context.module().unit().declarations().stream().filter(Declaration.ParamSet.class::isInstance)
        .map(declaration -> declaration.name().text()).filter(name -> context.variables().find(name)
            .filter(variable -> MemberChecker.fields(variable.type()).containsKey(use.name())).isPresent())
        .findFirst();
    if (set.isPresent()) {
      return undefined(use, "this parameter belongs to a set").help("Write `" + set.get() + "." + use.name() + "`.");
    }
    var known = new TreeSet<>(context.variables().names());
    known.addAll(context.module().uses().keySet());
    known.addAll(VALUES);
    var error = undefined(use, Spelling.label(use.name(), known, UNKNOWN));
    return ANSIBLE.containsKey(use.name())
        ? error.help(ANSIBLE.get(use.name()))
        : isOfNodes(use.name(), context)
            ? error.help("This is a node variable. Read it from a node: `node." + use.name() + "`.")
            : hasNoGroups(context) && isLikeGroup(use.span()) && error.at().orElseThrow().text().equals(UNKNOWN)
                ? error.help(
                    "Declare the group first: `inventory { group " + use.name() + " { nodes 1.. } }`.")
                : error;
  }

  /** The same where a text is wanted: {@code say hello}. */
  static Diagnostic unknownText(Expression.NameUse use, Context context) {
    var error = unknown(use, context);
    boolean isExplained = ANSIBLE.containsKey(use.name()) || isOfNodes(use.name(), context)
        || !error.related().isEmpty() || !error.at().orElseThrow().text().equals(UNKNOWN);
    return isExplained
        ? error
        : undefined(use, UNKNOWN).help("If you meant a string, add quotes: `\"" + use.name() + "\"`.");
  }

  private static boolean hasNoGroups(Context context) {
    return context.module().unit() instanceof SourceUnit.Playbook playbook && playbook.groups().isEmpty();
  }

  /** {@code foreach node in kv}, {@code kv[0]}. */
  private static boolean isLikeGroup(Span name) {
    var text = name.file().text();
    return text.startsWith("[", name.end())
        || LOOP.matcher(text.substring(name.file().lineStart(name.line()), name.start())).find();
  }

  private static boolean isOfNodes(String name, Context context) {
    return context.module().unit().groups().stream()
        .flatMap(group -> group.variables().stream()).anyMatch(variable -> variable.name().text().equals(name));
  }

  private static Optional<Statement.Let> topLevelLet(String name, Context context) {
    return context.module().unit() instanceof SourceUnit.Playbook playbook
        ? playbook.statements().stream().filter(Statement.Let.class::isInstance).map(Statement.Let.class::cast)
            .filter(let -> let.name().text().equals(name)).findFirst()
        : Optional.empty();
  }
}
