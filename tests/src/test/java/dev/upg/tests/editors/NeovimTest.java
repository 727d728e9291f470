package dev.upg.tests.editors;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Golden;
import dev.upg.Thorough;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** Real Neovim and a real {@code upg lsp}, configured with the lines from the install instructions. */
@Thorough
final class NeovimTest {
  @TempDir
  Path directory;

  @Test
  void editsAPlaybook() throws Exception {
    var workspace = Workspace.in(directory, "nvim");
    workspace.write("CONFIG/nvim/init.lua", Workspace.instructions("Neovim").replace("-- init", "init"));
    workspace.write("my 集群/.upg-lint.yml", "profile: standard\n");
    workspace.write("my 集群/hosts.ini", "[store]\nstore-1 home=/srv\n");
    workspace.write("my 集群/playbooks/edit.upg", Golden.read(Workspace.RESOURCES.resolve("edit.upg")));
    workspace.run("nvim --headless -n -c 'luafile $RESOURCES/session.lua' -c cquit my*/playbooks/edit.upg");
    Golden.compare(Workspace.RESOURCES.resolve("session.out"), Golden.read(directory.resolve("session.out")));
  }

  @Test
  void explainsAMissingExecutable() throws Exception {
    var workspace = Workspace.in(directory, "nvim");
    workspace.write("CONFIG/nvim/init.lua", Workspace.instructions("Neovim").replace("{ 'upg',", "{ './missing',"));
    assertEquals("Can't run './missing'. Put upg on PATH, or set cmd in require('upg').setup.",
        workspace.run("nvim --headless -n -c quit new.upg").strip());
  }
}
