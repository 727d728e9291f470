package dev.upg.tests.editors;

import dev.upg.Golden;
import dev.upg.Thorough;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** Real Vim, configured with the lines from the install instructions. */
@Thorough
final class VimTest {
  private static final String VIM = "vim -N -n -es -i NONE -u vimrc";

  @TempDir
  Path directory;

  @Test
  void colorsMatchTheLexer() throws Exception {
    Highlighting.assertMatchesLexer(workspace(), VIM + " -S \"$RESOURCES/highlight.vim\"", "playbooks",
        "tests/src/test/resources/editors");
  }

  @Test
  void makeFillsTheQuickfixList() throws Exception {
    var workspace = workspace();
    workspace.write("it's wrong.upg", "playbook \"p\"\nsay missing\n");
    workspace.run(VIM + " -c 'silent make' -c \"call writefile([trim(execute('clist'))], 'quickfix')\" -c qa *.upg");
    Golden.compare(Workspace.RESOURCES.resolve("quickfix.out"), Golden.read(directory.resolve("quickfix")));
  }

  private Workspace workspace() throws Exception {
    var workspace = Workspace.in(directory, "vim");
    // A system vimrc may turn syntax on before the user's vimrc is read.
    workspace.write("vimrc", "syntax on\n" + Workspace.instructions("Vim"));
    return workspace;
  }
}
