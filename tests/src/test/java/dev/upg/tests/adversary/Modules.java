package dev.upg.tests.adversary;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.check.Checker;
import dev.upg.language.check.ModuleSource;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.library.Library;
import dev.upg.language.parse.Parser;
import dev.upg.language.source.SourceFile;
import dev.upg.language.tree.SourceUnit;
import java.util.Optional;
import java.util.Set;

/**
 * Compiles a playbook against a database's module and a library. {@code Compiler} would take an edited library for that of a stored run, and the engine
 * would then not reuse replies as it does in a new run.
 */
record Modules(Library library, Database database) implements ModuleSource {
  CheckedProgram compile(SourceFile playbook) {
    var diagnostics = new Diagnostics();
    return Parser.parse(playbook, diagnostics)
        .flatMap(unit -> Checker.program((SourceUnit.Playbook) unit, this, /* hasOtherLibrary= */ false, diagnostics))
        .orElseThrow(() -> new AssertionError(diagnostics.sorted()));
  }

  @Override
  public Optional<CheckedModule> find(SourceUnit.Use use, Diagnostics diagnostics) {
    if (use.path().isEmpty()) {
      return library.find(use, diagnostics);
    }
    return Parser.parse(new SourceFile("kv.upg", database.module()), diagnostics)
        .map(unit -> Checker.imported(unit, this, diagnostics));
  }

  @Override
  public Set<String> libraryModules() {
    return library.libraryModules();
  }

  @Override
  public boolean isLibrary() {
    return false;
  }

  @Override
  public CheckedModule builtIn(String name) {
    return library.builtIn(name);
  }
}
