package dev.upg.lsp;

import dev.upg.inventory.Inventory;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.compile.Compilation;
import dev.upg.language.compile.Compiler;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.source.SourceFile;
import dev.upg.lint.Finding;
import dev.upg.run.worstcase.WorstCase;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What the server shares with the other commands. */
public interface Tools {
  /** {@code upg lint} for successive versions of one file. */
  interface Lint {
    List<Finding> findings(Compilation compilation);

    /** The text after {@code --fix}. */
    String fixed(SourceFile source);

    WorstCase worstCase(CheckedProgram program);

    Optional<Inventory> inventory();
  }

  /** @param dependsOn receives the files whose change or creation invalidates the result */
  Lint lint(Path file, Compiler compiler, List<Path> inventories, Consumer<Path> dependsOn);

  /** The page of {@code upg explain}, in Markdown. */
  Optional<String> page(Code code);

  /** The section of the language reference, in Markdown. */
  Optional<String> reference(String keyword);

  /** A directory for files that the server can recreate. */
  Path cache();

  void report(Throwable bug);
}
