package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Declaration;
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
    var direct = new HashMap<CheckedFunction, Obstacle>();
    playbook.variableUses().forEach((use, declared) -> {
      var kind = kinds.get(declared);
      if (kind != null) {
        playbook.functionAt(use).ifPresent(function -> direct.putIfAbsent(function, new Obstacle(kind, use)));
      }
    });
    if (direct.isEmpty()) {
      return Map.of();
    }
    var all = new HashMap<CheckedFunction, Obstacle>();
    playbook.reachableFunctions().filter(function -> function.module().host() == playbook)
        .forEach(function -> Reach.from(function, module -> module.host() == playbook).functions().stream()
            .filter(direct::containsKey).findFirst().map(direct::get)
            .ifPresent(obstacle -> all.put(function, obstacle)));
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
