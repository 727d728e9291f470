package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Executable;
import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** What {@code upg lint} calls an error is shown before a run or a plan. */
final class LintErrorsTest {
  private static final String ERROR = "error[UPG7101]: The next node goes down before this one is healthy\n --> a.upg:6:3\n";
  private static final String WARNING = "UPG7107";

  @TempDir
  private Path folder;

  @BeforeEach
  void files() throws IOException {
    write("hosts.ini", "[kv]\nkv-1 ansible_connection=local home=" + folder + "\n");
    write("kv", "#!/bin/sh\necho \"$1\" >> ran\ntest ! -e broken\n");
    Executable.make(folder.resolve("kv"));
    playbook("");
  }

  @Test
  void aRunWithoutATerminalShowsThemAndGoesOn() throws IOException {
    var result = run("run");
    assertEquals(Exit.FINE, result.code(), result.toString());
    assertTrue(result.err().startsWith(ERROR), result.err());
    assertTrue(result.err().endsWith("\nFound 1 lint error; running anyway.\n"), result.err());
    assertFalse(result.err().contains(WARNING), result.err());
    assertTrue(hasRun());
  }

  @Test
  void aSettingStopsAnUnattendedRunEvenWithYes() throws IOException {
    for (var value : new String[]{"true", "yes"}) {
      write(".upg-lint.yml", "stop-run: " + value + "\n");
      var result = run("run", "--yes");
      assertEquals(Exit.REFUSED, result.code(), result.toString());
      assertTrue(result.err().endsWith("not running, because .upg-lint.yml sets `stop-run`.\n"), result.err());
      assertFalse(hasRun());
    }
  }

  @Test
  void aPersonIsAskedUnlessYesIsGiven() throws IOException {
    var no = new Session(folder).answering("").run("run", "a.upg", "-i", "hosts.ini");
    assertEquals(Exit.REFUSED, no.code(), no.toString());
    assertTrue(no.err().startsWith(ERROR) && no.out().equals("Found 1 lint error. Run anyway? [y/N] "), no.toString());
    assertFalse(hasRun() || Files.exists(folder.resolve(".upg")));
    assertEquals(Exit.FINE, new Session(folder).answering().run("run", "a.upg", "-i", "hosts.ini", "--yes").code());
    assertTrue(hasRun());
    Files.delete(folder.resolve("ran"));
    assertEquals(Exit.FINE, new Session(folder).answering("y").run("run", "a.upg", "-i", "hosts.ini").code());
    assertTrue(hasRun());
  }

  @Test
  void aPlanShowsThemAndSoDoesARunOfIt() throws IOException {
    var plan = run("plan", "--out", "tonight.upgplan");
    assertEquals(Exit.FINE, plan.code(), plan.toString());
    assertTrue(plan.err().startsWith(ERROR) && !plan.err().contains("anyway"), plan.err());
    var planned = new Session(folder).answering("no").run("run", "tonight.upgplan");
    assertEquals(Exit.REFUSED, planned.code(), planned.toString());
    assertTrue(planned.err().startsWith(ERROR), planned.err());
    assertFalse(hasRun());
  }

  @Test
  void programsGetThemAsDiagnostics() throws IOException {
    var lines = run("run", "--format", "json").out().lines().toList();
    var first = new ObjectMapper().readTree(lines.getFirst());
    assertEquals("diagnostic", first.get("event").asString());
    assertEquals("UPG7101", first.get("diagnostic").get("code").asString());
  }

  @Test
  void whatIsAllowedOrSwitchedOffIsNoError() throws IOException {
    playbook("# upg: allow no-gate because one node is all there is\n  ");
    assertEquals("", run("run").err());
    playbook("");
    write(".upg-lint.yml", "rules:\n  no-gate: warning\n");
    assertEquals("", run("run").err());
    write(".upg-lint.yml", "rules:\n  no-gate: warning\n  no-precondition: error\n");
    assertTrue(run("run").err().startsWith("error[" + WARNING + "]"), run("run").err());
  }

  @Test
  void aMistakeInTheSettingsOfLintStopsNoRun() throws IOException {
    write(".upg-lint.yml", "rules: 3\n");
    var result = run("run");
    assertEquals(Exit.FINE, result.code(), result.toString());
    assertTrue(result.err().startsWith("error[UPG7004]"), result.err());
  }

  @Test
  void whoGoesOnWithARunIsNotToldAgain() throws IOException {
    write("broken", "");
    assertEquals(Exit.STOPPED, run("run").code());
    Files.delete(folder.resolve("broken"));
    var resumed = new Session(folder).run("resume");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertFalse(resumed.err().contains("UPG7101"), resumed.err());
  }

  private boolean hasRun() {
    return Files.exists(folder.resolve("ran"));
  }

  /** @param before the statement that restarts */
  private void playbook(String before) throws IOException {
    write("a.upg", """
        playbook "Restart"

        inventory { group kv { nodes 1..; home: path } }

        foreach node in kv {
          %sremote node in node.home timeout 1m "./kv restart"
        }
        """.formatted(before));
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }

  private Session.Result run(String command, String... more) {
    var arguments = new ArrayList<>(List.of(command, "a.upg", "-i", "hosts.ini"));
    arguments.addAll(List.of(more));
    return new Session(folder).run(arguments.toArray(String[]::new));
  }
}
