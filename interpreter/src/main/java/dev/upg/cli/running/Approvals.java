package dev.upg.cli.running;

import dev.upg.language.compile.Compilation;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Statement;
import java.util.List;
import java.util.TreeSet;

/** Checks the names given to {@code --approve}: a mistyped one would stop the run halfway. */
final class Approvals {
  private Approvals() {}

  static boolean areKnown(List<String> approved, Compilation compilation, RunDisplay display) {
    if (approved.isEmpty()) {
      return true;
    }
    var known = new TreeSet<String>();
    for (var module : compilation.program().orElseThrow().module().reachableModules()) {
      Children.all(module.unit(), Statement.Confirm.class).forEach(confirm -> known.add(confirm.id()));
    }
    var errors = approved.stream().filter(name -> !known.contains(name))
        .map(name -> Diagnostic.error(Code.UNANSWERED, "`--approve " + name + "` names no `confirm`")
            .help(known.isEmpty()
                ? "This playbook asks no question."
                : "Expected one of: " + String.join(", ", known) + "."))
        .toList();
    display.tell(errors);
    return errors.isEmpty();
  }
}
