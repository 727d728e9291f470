package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.TypeName;
import dev.upg.language.type.Type;
import dev.upg.language.type.Types;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks a group of the {@code inventory} block. */
final class GroupChecker {
  private static final Type FOUND = new Type.MapOf(Type.Simple.STRING, Types.optional(Type.Simple.STRING));

  private GroupChecker() {}

  static CheckedProgram.Group group(Declaration.Group group, Context context) {
    var variables = new LinkedHashMap<String, Type>();
    group.alias().ifPresent(alias -> variables.putAll(variablesOf(alias, context)));
    var own = new HashMap<String, Name>();
    for (var variable : group.variables()) {
      var name = variable.name().text();
      var type = context.types().resolve(variable.type());
      ParameterChecker.checkDefault(variable.name(), variable.defaultValue(), type, context);
      if (name.equals("name") || name.equals("host")) {
        context.error(Code.ALREADY_DECLARED, "`" + name + "` is already declared", variable.name().span(),
            "built into every node",
            "Remove it. To read the inventory variable `" + name + "`, rename it: `my_" + name + ": "
                + variable.type().span().text() + " from \"" + name + "\"`.");
      } else if (DeclarationChecker.isFirst(variable.name(), own, context.diagnostics())) {
        variables.put(name, type);
      }
    }
    return new CheckedProgram.Group(group, new Type.NodeWith(variables), false);
  }

  private static Map<String, Type> variablesOf(TypeName alias, Context context) {
    var type = context.types().resolve(alias);
    if (type instanceof Type.NodeWith node) {
      return node.variables();
    }
    if (type != Type.Simple.UNKNOWN) {
      context.error(Code.WRONG_TYPE, "A group needs a node type", alias.span(), "this is " + TypeErrors.a(type),
          "Declare one: `type Server = node { home: path }`.");
    }
    return Map.of();
  }

  /** Checks and completes a group's {@code discover}. The function gets a node that may lack any variable. It can use parameters, but no group. */
  static CheckedProgram.Group discovery(CheckedProgram.Group group, Context context) {
    if (group.declaration().discovery().isEmpty()) {
      return group;
    }
    var function = group.declaration().discovery().get();
    if (!(function instanceof Expression.Lambda lambda)) {
      context.error(Code.WRONG_TYPE, "`discover` needs a lambda", function.span(), "not a lambda",
          "Write `discover node -> " + function.span().text().replaceFirst("\\(.*", "") + "(node)`.");
      return group;
    }
    var variables = new LinkedHashMap<>(group.type().variables());
    variables.replaceAll((name, type) -> Types.optional(type));
    var checked = ExpressionChecker.lambda(lambda, List.of(new Type.NodeWith(variables)), FOUND,
        body -> body instanceof Type.ListOf ? new Type.ListOf(FOUND) : FOUND,
        context.with(context.allowed().lambda("discover", lambda.span())));
    boolean listsServers = checked.result() instanceof Type.ListOf;
    if (listsServers && !Types.optional(Type.Simple.INT).equals(variables.get(CheckedProgram.Group.PORT))) {
      context.error(Code.WRONG_TYPE, "A `discover` that lists servers needs the variable `port`", lambda.span(),
          "returns a list", "Add `port: int` to the group.");
    }
    return new CheckedProgram.Group(group.declaration(), group.type(), listsServers);
  }
}
