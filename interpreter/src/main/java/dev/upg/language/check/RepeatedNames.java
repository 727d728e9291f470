package dev.upg.language.check;

import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Parameter;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.TypeName;
import java.util.HashMap;
import java.util.List;

/**
 * Reports a name that appears twice among a lambda's parameters, a node type's variables or a native's type parameters.
 * Up to 0.3.0 the last one counted, and for a stored run it still does.
 */
final class RepeatedNames {
  private RepeatedNames() {}

  static void check(SourceUnit unit, ModuleSource modules, Diagnostics diagnostics) {
    if (modules.isForStoredRun()) {
      return;
    }
    Children.walk(unit, node -> {
      var seen = new HashMap<String, Name>();
      boundBy(node).forEach(name -> DeclarationChecker.isFirst(name, seen, diagnostics));
    });
  }

  private static List<Name> boundBy(Node node) {
    return switch (node) {
      case Expression.Lambda lambda -> lambda.parameters();
      case TypeName.NodeWith type -> type.variables().stream().map(Parameter::name).toList();
      case Declaration.Function function -> function.typeVariables();
      default -> List.of();
    };
  }
}
