package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Docs;
import dev.upg.language.tree.Name;
import java.util.Optional;

/** Resolves re-exports. A call of one is a call of its target. */
final class Exports {
  private Exports() {}

  static void declare(CheckedModule module, Diagnostics diagnostics) {
    for (var declaration : module.unit().declarations()) {
      if (declaration instanceof Declaration.Export export) {
        var source = export.module().isEmpty() ? Optional.of(module) : module.used(export.module().get(), diagnostics);
        source.flatMap(found -> target(export, found, diagnostics)).ifPresent(
            target -> module.exports().putIfAbsent(export.name().text(), new CheckedModule.Export(target, export)));
        if (export.doc().lines().anyMatch(line -> line.startsWith("@") && !line.equals(Docs.INTERNAL))) {
          diagnostics.add(Diagnostic
              .error(Code.MISPLACED, "A re-export can have no mark but `@internal`", export.name().span(),
                  "has the marks of `" + export.target().text() + "`")
              .help("Remove the mark, or write a function that calls the other."));
        }
      }
    }
  }

  private static Optional<CheckedFunction> target(Declaration.Export export, CheckedModule source,
      Diagnostics diagnostics) {
    Name name = export.target();
    boolean isOwn = export.module().isEmpty();
    var found = isOwn ? Optional.ofNullable(source.functions().get(name.text())) : source.function(name.text());
    if (found.isEmpty() && isOwn && source.unit().declarations().stream()
        .anyMatch(other -> other instanceof Declaration.Export && other.name().text().equals(name.text()))) {
      diagnostics.add(Diagnostic.error(Code.UNKNOWN_FUNCTION, "`" + name.text() + "` is a re-export itself",
          name.span(), "name the function that has a body"));
    } else if (found.isEmpty()) {
      diagnostics.add(Diagnostic.error(Code.UNKNOWN_FUNCTION,
          "Function `" + name.text() + "` is not defined in `" + source.shownName() + "`",
          name.span(), Spelling.label(name.text(), isOwn ? source.functions().keySet() : source.visibleNames(),
              "unknown function")));
    } else if (!isOwn && name.text().startsWith("_")) {
      diagnostics.add(NameErrors.isPrivate(source, name.text(), name.span()));
    } else if (!found.get().signature().kind().word().equals(export.kind().text())) {
      diagnostics.add(Diagnostic
          .error(Code.WRONG_TYPE, "A re-export must be of its target's kind", export.kind().span(),
              "`" + name.text() + "` is declared with `" + found.get().signature().kind().word() + "`")
          .related(found.get().declaration().name().span(), "declared here"));
    }
    found.ifPresent(function -> PlaybookImports.check(function, name.span(), diagnostics));
    return found;
  }
}
