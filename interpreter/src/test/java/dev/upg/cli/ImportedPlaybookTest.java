package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Loops in an imported action behave as they do at the top level. */
final class ImportedPlaybookTest extends CommandsInFolder {
  private static final String LOOPS = """
      foreach node in app where running(node) != version {
        report.version(node, from: running(node))
        step "install" { remote node in node.home on resume rerun "sh put ${node.name} ${version}" }
        require running(node) == version else "it is down"
        report.version(node, to: version)
      }
      foreach node in lb { remote node in node.home "echo ${node.name}:reload >> log" }
      """;
  private static final String ACTION = "action roll(app: list<Server>, lb: list<Server>, version: version) {\n" + LOOPS
      + "}\n";

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      plan restart.upg -i hosts.ini --limit a1,l1 | sh put a1
      run restart.upg -i hosts.ini --limit a1     | Succeeded
      run restart.upg -i hosts.ini;resume;abort   | l1
      """)
  void theOutputAndTheChangesAreTheSame(String commands, String expected) throws IOException {
    var inline = new FileServers(Files.createDirectory(folder.resolve("a")));
    inline.playbook("restart", LOOPS);
    var importing = new FileServers(Files.createDirectory(folder.resolve("b")));
    writePlaybooks(importing);
    var output = play(importing, commands);
    assertEquals(play(inline, commands), output);
    assertTrue(output.contains(expected), output);
  }

  @Test
  void anEditOfTheImportedFileIsNoticed() throws IOException {
    var servers = new FileServers(folder);
    var session = servers.start();
    writePlaybooks(servers);
    assertEnds(session.run("plan", "restart.upg", "-i", "hosts.ini", "--out", "a.upgplan"), Exit.FINE);
    servers.playbook("upgrade", ACTION.replace("in lb {", "in lb { require node.name == \"\" else \"not yet\";"));
    assertEnds(session.run("run", "a.upgplan"), Exit.REFUSED, "upgrade.upg");
    assertEnds(session.run("run", "restart.upg", "-i", "hosts.ini"), Exit.STOPPED, "not yet");
    writePlaybooks(servers);
    assertEnds(session.run("resume"), Exit.REFUSED, "upgrade.upg");
    assertEnds(session.run("resume", "--accept-changes"), Exit.FINE);
    assertEquals("a1=2.0 a2=2.0 a3=2.0 a4=2.0 l1:reload l2:reload", servers.changes());
  }

  @Test
  void lintAndTheRunReportWhatIsReachedOfTheImportedFile() throws IOException {
    var servers = new FileServers(folder);
    var session = servers.start();
    writePlaybooks(servers);
    var mistake = "This command is rerun on resume";
    // Both files have that mistake in `log`, which nothing calls yet.
    assertEquals(1, session.run("lint", "restart.upg").seen().lines().filter(line -> line.contains(mistake)).count());
    servers.playbook("upgrade", ACTION.replace("in lb {", "in lb { log(node, \"off\");"));
    assertEquals(2, session.run("lint", "restart.upg").seen().lines().filter(line -> line.contains(mistake)).count());
    assertEnds(session.run("run", "restart.upg", "-i", "hosts.ini", "--limit", "a1"), Exit.FINE, "Found 2 lint errors");
  }

  private static void writePlaybooks(FileServers servers) throws IOException {
    servers.playbook("upgrade", "param unset: string\nfail unset\n" + ACTION);
    servers.playbook("restart", "use \"./upgrade.upg\" as upgrade\n", "upgrade.roll(app, lb, version)");
  }

  /** What the commands print and change, without times and places in the source. */
  private static String play(FileServers servers, String commands) throws IOException {
    var session = servers.start();
    servers.write("a2.bad-2.0", "");
    var output = new StringBuilder();
    for (var command : List.of(commands.split(";", -1))) {
      output.append(session.run(command.split(" ", -1)).shown(command));
    }
    return Scrubbed.text(output + servers.changes(), servers.root())
        .replaceAll("(?m)^( *\\d* [|│].*|.*\\.upg:\\d.*)\n", "")
        .replaceAll(" *<?\\b[\\d.]+m?s\\b", "").replaceAll(" +", " ");
  }
}
