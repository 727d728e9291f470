package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.UsualType;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Parameter;
import dev.upg.language.type.Type;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Nodes of which a variable is wanted that their type doesn't have: that of a parameter may say less than the inventory does. */
final class NodeParameters {
  private static final Pattern NODE = Pattern.compile("\\bnode\\b(\\s*\\{([^}]*)\\})?");

  private NodeParameters() {}

  /** What to do about {@code node.home}. */
  static String remedy(Expression node, String variable, Context context) {
    var missing = variable + ": " + type(variable, context);
    var parameter = parameter(node, context);
    if (parameter.isPresent()) {
      return fix(parameter.get(), List.of(missing));
    }
    return context.result().isPresent() || context.allowed().reason() == Allowed.Reason.FUNCTION
        ? "Add it to the parameter's type: `node { " + missing + " }`."
        : "Declare it in the `inventory` block: `group … { " + missing + " }`.";
  }

  /** The same where the node is handed on to a function that wants more; empty when it doesn't come from a parameter. */
  static Optional<Diagnostic> tooGeneral(Expression node, Type wanted, Type actual, String purpose, Context context) {
    var missing = TypeErrors.missing(wanted, actual);
    return parameter(node, context).filter(any -> !missing.isEmpty()).map(parameter -> Diagnostic
        .error(Code.MISSING_VARIABLE, "Missing node variable for " + purpose, node.span(),
            TypeErrors.expected(wanted, actual))
        .help(fix(parameter, missing)));
  }

  private static Optional<Parameter> parameter(Expression node, Context context) {
    return node instanceof Expression.NameUse use
        ? context.variables().find(use.name()).flatMap(variable -> context.module().unit().declarations().stream()
            .map(CheckedFunction::parametersOf).flatMap(Collection::stream)
            .filter(parameter -> parameter.name().span().equals(variable.declared())).findFirst())
        : Optional.empty();
  }

  private static String fix(Parameter parameter, List<String> missing) {
    var written = parameter.type().span().text();
    var variables = String.join("; ", missing);
    var node = NODE.matcher(written);
    if (!node.find()) {
      return "Add `" + variables + "` to the type `" + written.replaceAll("^list<|[>?]", "") + "`.";
    }
    var known = node.group(2) == null ? "" : node.group(2).strip() + "; ";
    var type = written.substring(0, node.start()) + "node { " + known + variables + " }"
        + written.substring(node.end());
    return "Write `" + parameter.name().text() + ": " + type + "`.";
  }

  /** As a group of the playbook declares it. */
  private static String type(String variable, Context context) {
    return context.module().unit().groups().stream().flatMap(group -> group.variables().stream())
        .filter(declared -> declared.name().text().equals(variable)).map(declared -> declared.type().span().text())
        .sorted().findFirst().orElseGet(() -> UsualType.of(variable));
  }
}
