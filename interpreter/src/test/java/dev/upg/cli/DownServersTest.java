package dev.upg.cli;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Discovery of a server without a process. A running server's variables are the lines of the file with its node's name. */
final class DownServersTest extends CommandsInFolder {
  private static final String PLAYBOOK = """
      playbook "Discovery"
      inventory { group servers from "kv" { nodes 3; home: path; port: int = 7000; unit: string?; discover node -> inspect(node) } }
      probe inspect(node: node { home: path? = none }) -> map<string, string?> {
        let text = (probe node accept [0, 1] "cat DIR/${node.name} || cat DIR/${node.home ?? "none"}.${node.name}").stdout
        return { home: text.find("home=(.*)"), port: text.find("port=(.*)"), unit: text.find("unit=(.*)"), user: text.find("user=(.*)"), source: text.find("source=(.*)") }
      }
      say servers.map(node -> "${node.home}:${node.port}:${node.unit ?? "-"}").join(" ")
      remote servers[0] "true"
      """;

  @BeforeEach
  void threeRunningServers() throws IOException {
    write("a.upg", PLAYBOOK.replace("DIR", folder.toString()));
    write("hosts.ini", "[kv]\nkv-1\nkv-2\nkv-3\n[other]\nkv-1\nkv-2\nkv-3\n[all:vars]\nansible_connection=local\n");
    write("kv-1", "home=opt\nport=1\nunit=kv\nuser=kv\n");
    write("kv-2", "home=srv\nport=2\nunit=own\nuser=kv\n");
    write("kv-3", "home=opt\nport=3\nunit=kv\nuser=kv\n");
  }

  private Session.Result upg(String command) {
    return run(command, "a.upg", "-i", "hosts.ini");
  }

  @Test
  void theLastRunsRecordStandsInAndIsPassedOn() throws IOException {
    var first = StoredCluster.runName(upg("run"));
    Files.delete(folder.resolve("kv-2"));
    var found = "found on kv-2: home=srv port=2 unit=own";
    assertEnds(upg("plan"), 0, found + " user=kv (from run " + first + ")");
    assertEnds(upg("run"), 0, found, "opt:1:kv srv:2:own opt:3:kv");
    Files.delete(folder.resolve(".upg/runs/" + first + "/journal"));
    assertEnds(upg("run"), 0, "srv:2:own");
  }

  @Test
  void aPlaybookWithoutAVariableDoesNotEraseIt() throws IOException {
    var first = StoredCluster.runName(upg("run"));
    Files.delete(folder.resolve("kv-2"));
    write("b.upg", PLAYBOOK.replace("DIR", folder.toString()).replace(" unit: string?;", "")
        .replace(":${node.unit ?? \"-\"}", ""));
    assertEnds(run("run", "b.upg", "-i", "hosts.ini"), 0, "srv:2 ");
    assertEnds(upg("run"), 0, "unit=own (from run " + first + ")", "srv:2:own");
  }

  @Test
  void whatARunningServerNoLongerHasDoesNotComeBack() throws IOException {
    upg("run");
    write("kv-2", "home=srv\nuser=kv\n");
    assertEnds(upg("run"), 0, "srv:7000:-");
  }

  @Test
  void theRecordOfAnotherGroupOrOfOtherVariablesIsNotUsed() throws IOException {
    upg("run");
    Files.delete(folder.resolve("kv-2"));
    write("b.upg", PLAYBOOK.replace("DIR", folder.toString()).replace("from \"kv\"", "from \"other\""));
    assertEnds(run("run", "b.upg", "-i", "hosts.ini"), 3, "`kv-2` has no variable `home`");
    write("hosts.ini", "[kv]\nkv-1\nkv-2 port=9\nkv-3\n[all:vars]\nansible_connection=local\n");
    assertEnds(upg("run"), 3, "`kv-2` has no variable `home`");
  }

  @Test
  void aUnitGivesTheDirectoryWhoseFilesGiveTheRest() throws IOException {
    Files.delete(folder.resolve("kv-2"));
    write("none.kv-2", "home=var\nunit=down\nsource=its unit\n");
    write("var.kv-2", "port=22\n");
    assertEnds(upg("plan"), 0, "found on kv-2: home=var unit=down (from its unit)",
        "found on kv-2: port=22 (from its files)");
  }

  @Test
  void serversOnTheSameHostAreNoPeers() throws IOException {
    Files.delete(folder.resolve("kv-2"));
    assertEnds(upg("plan"), 1, "`kv-2` has no variable `home`");
  }
}
