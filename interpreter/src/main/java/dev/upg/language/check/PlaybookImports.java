package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.SourceUnit;
import java.util.HashMap;
import java.util.Map;

/** An importing playbook binds none of the imported one's parameters and groups, so it can't call the functions that use them. */
final class PlaybookImports {
  private PlaybookImports() {}

  /**
   * A use of a parameter or a group.
   *
   * @param kind {@code parameter} or {@code group}
   */
  record Obstacle(String kind, Span use) {}

  /** The functions of a checked playbook that use one of its parameters or groups, directly or through other functions. */
  static Map<CheckedFunction, Obstacle> obstacles(CheckedModule playbook) {
    var kinds = new HashMap<Span, String>();
    playbook.unit().groups().forEach(group -> kinds.put(group.name().span(), "group"));
    playbook.unit().declarations().stream().filter(PlaybookImports::isParameter)
        .forEach(parameter -> kinds.put(parameter.name().span(), "parameter"));
    var all = new HashMap<CheckedFunction, Obstacle>();
    for (var function : playbook.reachableFunctions().filter(one -> one.module().host() == playbook).toList()) {
      for (var part : Reach.from(function, module -> module.host() == playbook).parts()) {
        for (var use : Children.all(part.code(), Expression.NameUse.class)) {
          var kind = kinds.get(playbook.variableUses().get(use.span()));
          if (kind != null) {
            all.putIfAbsent(function, new Obstacle(kind, use.span()));
          }
        }
      }
    }
    return all;
  }

  static boolean isParameter(Declaration declaration) {
    return declaration instanceof Declaration.Param || declaration instanceof Declaration.ParamSet;
  }

  /** Reports a module that imports a playbook. */
  static boolean isAllowed(SourceUnit.Use use, CheckedModule from, CheckedModule found, Diagnostics diagnostics) {
    if (found.isPlaybook() && !from.isPlaybook()) {
      diagnostics.add(Diagnostic
          .error(Code.UNKNOWN_MODULE, "`" + use.path().orElseThrow() + "` is a playbook, not a module", use.span(),
              "only a playbook can import another")
          .help("Move the shared declarations into a module."));
      return false;
    }
    return true;
  }

  /** Reports a call or a re-export of a function that can't be imported. */
  static void check(CheckedFunction function, Span name, Diagnostics diagnostics) {
    function.module().host().obstacle(function).ifPresent(obstacle -> diagnostics.add(Diagnostic
        .error(Code.UNAVAILABLE, "`" + name.text() + "` can't be used outside its playbook", name,
            "needs that playbook's " + obstacle.kind() + " `" + obstacle.use().text() + "`")
        .related(obstacle.use(), "used here")
        .help("An import binds no parameters or groups. Pass the value to the function as an argument.")));
  }
}
