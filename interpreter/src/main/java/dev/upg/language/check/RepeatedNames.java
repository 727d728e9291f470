package dev.upg.language.check;

import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.SourceUnit;
import java.util.HashMap;

/** Reports a name other than {@code _} that appears twice among a lambda's parameters. In a stored run, the last one counts, as it did up to 0.3.0. */
final class RepeatedNames {
  private RepeatedNames() {}

  static void check(SourceUnit unit, ModuleSource modules, Diagnostics diagnostics) {
    if (modules.isForStoredRun()) {
      return;
    }
    for (var lambda : Children.all(unit, Expression.Lambda.class)) {
      var seen = new HashMap<String, Name>();
      lambda.parameters().stream().filter(name -> !name.text().equals("_"))
          .forEach(name -> DeclarationChecker.isFirst(name, seen, diagnostics));
    }
  }
}
