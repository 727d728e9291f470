package dev.upg.tests.editors;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Golden;
import dev.upg.Thorough;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** Builds a copy of the VS Code extension, with packages from the npm registry, and tests what doesn't require VS Code itself. */
@Thorough
final class VsCodeTest {
  private static Workspace workspace;

  @BeforeAll
  static void build(@TempDir Path directory) throws Exception {
    workspace = Workspace.in(directory, "npm");
    workspace.run("""
        tar -C "$EDITORS/vscode" --exclude=node_modules --exclude=dist --exclude='*.vsix' -cf - . | tar -xf -
        npm ci --prefer-offline
        npm run package
        """);
  }

  @Test
  void packageHasOnlyWhatTheExtensionNeeds() throws Exception {
    Golden.compare(Workspace.RESOURCES.resolve("vsix.out"), workspace.run("unzip -Z1 upg.vsix | sort"));
  }

  @Test
  void colorsMatchTheLexer() throws Exception {
    Highlighting.assertMatchesLexer(workspace, "node test/highlight.mjs", "playbooks", "stdlib/src",
        "tests/src/test/resources");
  }

  @Test
  void problemMatcherReadsLintOutput() throws Exception {
    workspace.write("problems/an error.upg", "playbook \"p\"\nsay missing\n");
    workspace.write("problems/warning.upg", "playbook \"p\"\nlet unused = 1\n");
    Golden.compare(Workspace.RESOURCES.resolve("problems.out"),
        workspace.run("upg lint --format concise problems | node test/match-problems.mjs"));
  }

  @Test
  void snippetsAreValid() throws Exception {
    assertEquals("no problems in 1 file\n", workspace.run("node test/expand-snippets.mjs playbook | upg lint -"));
    workspace.run("""
        echo 'playbook "The other snippets"' > snippets.upg
        node test/expand-snippets.mjs '^(?!playbook)' >> snippets.upg
        upg fmt snippets.upg
        """);
  }
}
