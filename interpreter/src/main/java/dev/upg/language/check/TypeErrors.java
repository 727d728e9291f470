package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.source.Lines;
import dev.upg.language.tree.Expression;
import dev.upg.language.type.Type;
import dev.upg.language.type.Type.Simple;
import dev.upg.language.type.Types;
import dev.upg.language.value.Quantities;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The words for values of the wrong type. */
final class TypeErrors {
  /** What inventories and other tools call the two things that every node has. */
  private static final Map<String, String> OTHER_FIELDS = Map.of("hostname", "host", "ip", "host", "address", "host",
      "ansible_host", "host", "inventory_hostname", "name", "id", "name");

  /** What Ansible, Python and others call the parts of what a command gives back. */
  private static final Map<String, String> OTHER_RESULTS = Map.ofEntries(Map.entry("rc", "code"),
      Map.entry("exit_code", "code"), Map.entry("exitcode", "code"), Map.entry("returncode", "code"),
      Map.entry("return_code", "code"), Map.entry("exit_status", "code"), Map.entry("status", "code"),
      Map.entry("stdout_lines", "lines"), Map.entry("output", "stdout"), Map.entry("out", "stdout"),
      Map.entry("text", "stdout"), Map.entry("err", "stderr"), Map.entry("error", "stderr"));
  private static final Set<String> OUTCOMES = Set.of("failed", "changed", "ok", "success", "succeeded", "skipped");

  private TypeErrors() {}

  /** A type with its article: {@code an `int`}. Of what isn't known yet only the kind is told. */
  static String a(Type type) {
    return switch (type) {
      case Type.Literals(var values) -> values.size() == 1 ? "`" + type + "`" : "one of `" + type + "`";
      case Type.ListOf(var item) when item == Simple.UNKNOWN -> "a list";
      case Type.ListOf(var item) when item == Simple.NEVER -> "an empty list";
      case Type.MapOf(var key, var value) when key == Simple.NEVER -> "an empty map";
      case Type.MapOf(var key, var value) when key == Simple.UNKNOWN || value == Simple.UNKNOWN -> "a map";
      case Type.FunctionOf ignored -> "a lambda";
      case Type other -> ("aeiouAEIOU".indexOf(other.toString().charAt(0)) < 0 ? "a `" : "an `") + other + "`";
    };
  }

  /** The same at the beginning of a sentence. */
  static String capitalA(Type type) {
    return Lines.sentence(a(type));
  }

  /** The label of a value that doesn't fit. */
  static String expected(Type wanted, Type actual) {
    return "expected " + a(wanted) + ", found " + a(actual);
  }

  /** What to do about a value that may be {@code none}. */
  static String askFirst(Expression expression) {
    if (expression instanceof Expression.Call call && call.arguments().isEmpty()
        && call.callee() instanceof Expression.Member member && member.name().text().equals("first")) {
      return "Use `" + member.target().span().text().lines().findFirst().orElse("…")
          + "[0]` if the list is never empty. Otherwise store the value with `let` and check it: `if name != none { … }`.";
    }
    return Narrowing.path(expression)
        .map(path -> "Check it with `if " + path + " != none { … }`, or provide a default: `" + path + " ?? …`.")
        .orElse(
            "Provide a default with `?? value`, or store the value with `let` and check it: `if name != none { … }`.");
  }

  /** @param purpose what the value is for: {@code the timeout} */
  static Diagnostic wrongType(Expression expression, Type wanted, Type actual, String purpose) {
    var span = expression.span();
    if (actual == Simple.NOTHING) {
      return Diagnostic.error(Code.WRONG_TYPE, "Expected a value for " + purpose + ", but this returns nothing", span,
          "expected " + a(wanted));
    }
    if (wanted instanceof Type.FunctionOf && actual instanceof Type.FunctionOf) {
      return Diagnostic.error(Code.WRONG_TYPE, "Wrong lambda type for " + purpose, span,
          "expected a `" + wanted + "`, found a `" + actual + "`");
    }
    var label = expected(wanted, actual);
    long number = expression instanceof Expression.IntLiteral literal ? literal.value() : 30;
    if (wanted == Simple.DURATION && (actual == Simple.INT || actual == Simple.FLOAT)) {
      return Diagnostic.error(Code.MISSING_UNIT, "Missing time unit for " + purpose, span, label)
          .help("Add a unit: `" + number + "ms`, `" + number + "s` or `" + number + "m`.");
    }
    if (wanted == Simple.SIZE && actual == Simple.INT) {
      return Diagnostic.error(Code.MISSING_UNIT, "Missing size unit for " + purpose, span, label)
          .help("Add a unit: `" + number + "MiB` or `" + number + "GiB`.");
    }
    if (actual instanceof Type.OptionalOf(var item) && Types.accepts(wanted, item) || actual == Simple.NONE) {
      var error = Diagnostic.error(Code.MAY_BE_NONE, "A value that may be `none` can't be used for " + purpose, span,
          label);
      return actual == Simple.NONE ? error : error.help(askFirst(expression));
    }
    if (actual == Simple.JSON) {
      return Diagnostic
          .error(Code.JSON_NOT_NARROWED, "Convert this `json` value before using it for " + purpose, span, label)
          .help(
              "Use `.text()`, `.int()`, `.float()`, `.bool()`, `.items()`, `.entries()`, or `.get(\"…\")` for a field.");
    }
    if (Types.isSecret(actual) && !Types.isSecret(Types.present(wanted))) {
      return Diagnostic.error(Code.SECRET_SHOWN, "A secret can't be used for " + purpose, span, label)
          .help(
              "Secrets, and strings that contain them, can only go to `stdin`, `env` or a parameter that takes a secret. This keeps them out of logs and process lists.");
    }
    if (wanted instanceof Type.Literals literals && actual instanceof Type.Literals given) {
      var word = given.values().stream().filter(one -> !literals.values().contains(one)).findFirst().orElseThrow();
      return Diagnostic.error(Code.WRONG_TYPE, "This string is not allowed for " + purpose,
          Words.place(expression, word).orElse(expression).span(),
          Spelling.label(word, literals.values(), "found `\"" + word + "\"`"))
          .note("Allowed: `" + wanted + "`.");
    }
    var error = Diagnostic.error(Code.WRONG_TYPE, "Expected " + a(wanted) + " for " + purpose, span, label);
    if (wanted.toString().equals(actual.toString())) {
      return error.note("These are two different records with the same name, declared in different files.");
    }
    if (wanted == Simple.FLOAT && expression instanceof Expression.IntLiteral) {
      return error.help("Add a decimal point: `" + number + ".0`.");
    }
    if (wanted instanceof Type.Literals literals && Types.isText(actual)) {
      var word = "\"" + literals.values().iterator().next() + "\"";
      return error
          .help("Only the listed string literals are accepted. Convert other strings explicitly: `if … == " + word
              + " then " + word + " else …`.");
    }
    if (wanted == Simple.STRING && actual == Simple.COMMAND_RESULT) {
      return error.help("Use the command's output: `.stdout.trim()`.");
    }
    var quoted = expression.constant();
    if (quoted.filter(text -> isLiteral(text, wanted)).isPresent()) {
      return error.help("Remove the quotes: `" + quoted.get() + "`.");
    }
    if ((wanted == Simple.STRING || wanted == Simple.STRING_OR_SECRET
        || wanted.equals(new Type.OptionalOf(Simple.STRING)))
        && notShown(expression, actual).isEmpty()) {
      return error.help("Use string interpolation: `\"${" + span.text().lines().findFirst().orElse("…") + "}\"`.");
    }
    if (wanted == Simple.BOOL && actual == Simple.COMMAND_RESULT) {
      return error.help("Compare the exit code with `.code == 0`, and add `accept [0, 1]` before the command string.");
    }
    if (wanted instanceof Type.FunctionOf(var parameters, var result)) {
      return error.help(parameters.size() == 1 ? "Write it as `item -> …`." : "Write it as `(a, b) -> …`.");
    }
    if (wanted instanceof Type.NodeWith && actual instanceof Type.ListOf(var item) && item instanceof Type.NodeWith) {
      var list = expression.span().text().lines().findFirst().orElse("…");
      return error
          .help("Loop over the nodes with `foreach node in " + list + " { … }`. In a condition, use `" + list
              + ".all(node -> …)`.");
    }
    if (wanted instanceof Type.NodeWith && Types.isText(actual)) {
      return error.help("Get nodes from a group in the `inventory` block: `foreach node in group { … }`.");
    }
    if (wanted == Simple.VERSION && Types.isText(actual)) {
      return error.help("Convert the string to a version: `version(\"2.5.0\")`.");
    }
    var missing = missing(wanted, actual);
    if (!missing.isEmpty()) {
      return Diagnostic.error(Code.MISSING_VARIABLE, "Missing node variable for " + purpose, span, label)
          .help("Add " + Names.quoted(missing) + " to the group in the `inventory` block.");
    }
    return error;
  }

  /** The variables that one kind of node has and another one lacks: {@code home: path}. */
  static List<String> missing(Type wanted, Type actual) {
    if (wanted instanceof Type.ListOf(var inner) && actual instanceof Type.ListOf(var given)) {
      return missing(inner, given);
    }
    return wanted instanceof Type.NodeWith node && actual instanceof Type.NodeWith other
        ? node.variables().entrySet().stream().filter(entry -> !node.isMet(entry.getKey(), other.variables()))
            .map(entry -> entry.getKey() + ": " + entry.getValue()).toList()
        : List.of();
  }

  /** Whether a text would be a value of this type without its quotes. */
  private static boolean isLiteral(String text, Type type) {
    return type instanceof Simple simple && switch (simple) {
      case DURATION -> Quantities.duration(text).isPresent();
      case SIZE -> Quantities.size(text).isPresent();
      case INT -> text.matches("\\d{1,18}");
      case FLOAT -> text.matches("\\d+\\.\\d+");
      case PERCENT -> text.matches("\\d+(\\.\\d+)?%");
      case BOOL -> text.equals("true") || text.equals("false");
      default -> false;
    };
  }

  /** Why a value of this type can't be part of a text; empty when it can. */
  static Optional<Diagnostic> notShown(Expression expression, Type type) {
    var span = expression.span();
    return switch (type) {
      case Type.OptionalOf ignored -> Optional.of(Diagnostic
          .error(Code.MAY_BE_NONE, "A value that may be `none` can't be used in a string", span, "this is " + a(type))
          .help(askFirst(expression)));
      case Type.FunctionOf ignored -> Optional
          .of(Diagnostic.error(Code.WRONG_TYPE, "A function can't be used in a string", span, "this is " + a(type)));
      case Simple.SECRET, Simple.STRING_OR_SECRET -> Optional.of(
          Diagnostic.error(Code.SECRET_SHOWN, "A secret can't be part of a command", span, "this is " + a(type))
              .help("Pass it through `stdin` or `env`, which keeps it out of logs and process lists."));
      case Simple.NOTHING ->
        Optional.of(Diagnostic.error(Code.WRONG_TYPE, "This expression returns no value", span, "no value"));
      case Simple.NONE ->
        Optional.of(Diagnostic.error(Code.MAY_BE_NONE, "`none` can't be used in a string", span, "always `none`"));
      default -> notShownInside(expression, type);
    };
  }

  private static Optional<Diagnostic> notShownInside(Expression expression, Type type) {
    if (Types.holds(type, Types::isSecret)) {
      return Optional.of(Diagnostic.error(Code.SECRET_SHOWN, "A value that contains a secret can't be used in a string",
          expression.span(), "this is " + a(type)).help("Use only the fields or items you need."));
    }
    if (Types.holds(type, part -> part == Simple.NONE || part instanceof Type.OptionalOf)) {
      return Optional.of(Diagnostic
          .error(Code.MAY_BE_NONE, "A value that may contain `none` can't be used in a string", expression.span(),
              "this is " + a(type))
          .help("Use a single field or item, with a default: `… ?? \"unknown\"`."));
    }
    return Types.holds(type, Type.FunctionOf.class::isInstance)
        ? Optional.of(Diagnostic.error(Code.WRONG_TYPE, "A value that contains a function can't be used in a string",
            expression.span(), "this is " + a(type)))
        : Optional.empty();
  }

  static Diagnostic unknownField(Expression.Member member, Type target, Collection<String> fields,
      Context context) {
    var name = member.name().text();
    if (target instanceof Type.OptionalOf) {
      return OptionalChaining.mayBeNone(member, target);
    }
    if (target == Simple.JSON) {
      return Diagnostic
          .error(Code.JSON_NOT_NARROWED, "The fields of a `json` value can't be read with `.`", member.name().span(),
              "only known at run time")
          .help("Use `.get(\"" + name + "\")`.");
    }
    var foreign = target instanceof Type.NodeWith
        ? OTHER_FIELDS.get(name)
        : target == Simple.COMMAND_RESULT ? OTHER_RESULTS.get(name) : null;
    var error = Diagnostic.error(Code.UNKNOWN_FIELD, capitalA(target) + " has no field `" + name + "`",
        member.name().span(),
        foreign != null ? "upg calls it `" + foreign + "`" : Spelling.label(name, fields, "unknown field"));
    if (!fields.isEmpty()) {
      error = error.note("Available: " + Names.quoted(fields) + ".");
    }
    if (target instanceof Type.ListOf(var item) && MemberChecker.fields(item).containsKey(name)) {
      return error.help("To read it from each item, use `.map(item -> item." + name + ")`.");
    }
    if (target == Simple.COMMAND_RESULT && OUTCOMES.contains(name)) {
      return error
          .help(
              "A failed command stops the run. To handle the failure yourself, add `accept [0, 1]` and check `.code`.");
    }
    if (target instanceof Type.MapOf) {
      return error.help(
          "Use `" + member.target().span().text() + "[\"" + name + "\"]`, which returns `none` if the key is missing.");
    }
    if (target instanceof Type.NodeWith && foreign == null) {
      return error.help(NodeParameters.remedy(member.target(), name, context));
    }
    return NameErrors.otherMethod(name).filter(own -> target instanceof Type.ListOf || Types.isText(target))
        .map(error::help).orElse(error);
  }
}
