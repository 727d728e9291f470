package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** Runs on this machine without SSH: {@code ansible_connection=local}. */
class RunCommandTest {
  @TempDir
  private Path folder;

  @BeforeEach
  void files() throws IOException {
    write("hosts.ini", "[web]\nweb-1 ansible_connection=local\nweb-2 ansible_connection=local\n");
    write("a.upg", """
        playbook "Greet"

        param version: version
        param status: int = 0

        inventory { group web { nodes 1.. } }

        foreach node in web {
          step "greet ${node.name}" {
            remote node timeout 1m "echo hello ${version}; exit ${status}"
          }
        }
        """);
  }

  @Test
  void aRunThatSucceedsEndsWithASummaryAndALog() throws IOException {
    var result = run("run", "a.upg", "-i", "hosts.ini", "--set", "version=2.10");
    assertEquals(Exit.FINE, result.code(), result.toString());
    assertTrue(result.out().startsWith("Greet\n\n"), result.out());
    assertTrue(result.out().contains("web-2  done    "), result.out());
    assertTrue(log().contains("| hello 2.10"), log());
    assertTrue(result.out().contains("\nLog: .upg/runs/"), result.out());
  }

  @Test
  void aRunThatFailsSaysWhereAndCanBeResumed() {
    var result = run("run", "a.upg", "-i", "hosts.ini", "--set", "version=2.10", "--set", "status=4");
    assertEquals(Exit.STOPPED, result.code());
    assertTrue(result.out().contains("failed[UPG9001]"), result.out());
    assertTrue(result.out().contains("continue     upg resume   after fixing the cause"), result.out());
    assertTrue(result.out().contains("web-2: not touched"), result.out());
  }

  /** As an unset variable of a script gives it. */
  @Test
  void anEmptyNameMeansNothingAndNotAll() {
    for (var limit : List.of("", ",", " , ", "web-1,,web-2", ",web-1")) {
      var result = run("run", "a.upg", "-i", "hosts.ini", "--set", "version=1", "--limit", limit);
      assertEquals(Exit.REFUSED, result.code(), limit);
      assertTrue(result.err().startsWith("error[UPG6009]: `--limit` has an empty name\n"), result.err());
    }
    var spaced = run("run", "a.upg", "-i", "hosts.ini", "--set", "version=1", "--limit", " web-2 , web-1,");
    assertEquals(Exit.FINE, spaced.code(), spaced.toString());
    assertTrue(run("run", "a.upg", "-i", "").err().startsWith("error[UPG1010]: `-i` has an empty file name\n"));
    assertTrue(run("run", "a.upg", "-i", "hosts.ini", "--take-over", " ").err().startsWith("upg run: `--take-over` "));
  }

  @Test
  void aSecretOnTheCommandLineIsWarnedOfAndOneInAFileIsNot() throws IOException {
    write("b.upg", "playbook \"B\"\nparam password: secret\nsay \"hello\"\n");
    write("secrets.yml", "password: sesame street\n");
    var shown = run("run", "b.upg", "--set", "password=sesame street");
    assertEquals(Exit.FINE, shown.code(), shown.toString());
    assertTrue(shown.err().contains("`--set-file FILE`"), shown.err());
    assertFalse(shown.err().contains("sesame"), shown.err());
    var hidden = run("run", "b.upg", "--set-file", "secrets.yml");
    assertEquals(Exit.FINE, hidden.code(), hidden.toString());
    assertEquals("", hidden.err());
  }

  @Test
  void everythingMissingIsToldAtOnceAndNothingIsRun() throws IOException {
    write("b.upg", "playbook \"B\"\nparam version: version\nparam limit: duration\nsay \"${version} ${limit}\"\n");
    var result = run("run", "b.upg", "--set", "limit=5", "--set", "vresion=1");
    assertEquals(Exit.REFUSED, result.code());
    assertEquals("", result.out());
    for (var code : List.of("UPG6006", "UPG6007", "UPG6008")) {
      assertTrue(result.err().contains(code), result.err());
    }
    assertFalse(Files.exists(folder.resolve(".upg")));
  }

  @Test
  void withoutAnInventoryBothWaysOutAreNamed() {
    var result = run("run", "a.upg", "--set", "version=1");
    assertEquals(Exit.REFUSED, result.code());
    assertTrue(result.err().contains("UPG6010") && result.err().contains("--practice"), result.err());
  }

  @Test
  void aPlaybookThatDoesNotCheckIsRefused() throws IOException {
    write("b.upg", "playbook \"B\"\nsay nothing\n");
    var result = run("run", "b.upg");
    assertEquals(Exit.REFUSED, result.code());
    assertTrue(result.err().contains("error[UPG2001]"), result.err());
  }

  @Test
  void aModuleCannotBeRun() throws IOException {
    write("m.upg", "module m\nfun one() -> int { return 1 }\n");
    var result = run("run", "m.upg");
    assertEquals(Exit.REFUSED, result.code());
    assertTrue(result.err().contains("`m.upg` is a module"), result.err());
  }

  @Test
  void aFileOfValuesKeepsThemAsWrittenAndSetWins() throws IOException {
    write("values.yml", "version: 2.10\nstatus: 4\n");
    var result = run("run", "a.upg", "-i", "hosts.ini", "--set-file", "values.yml", "--set", "status=0");
    assertEquals(Exit.FINE, result.code(), result.toString());
    assertTrue(log().contains("| hello 2.10"), log());
  }

  @Test
  void nullInAFileOfValuesIsNoText() throws IOException {
    write("b.upg", """
        playbook "B"
        param zone: string? = "east"
        param tags: list<string> = []
        param archive: path = "/srv/kv.tar.gz"
        say "zone ${zone ?? "(none)"}, tags ${tags}, archive ${archive}"
        """);
    write("values.json", "{\"zone\": null, \"tags\": [\"null\"]}");
    var fits = run("run", "b.upg", "--set-file", "values.json");
    assertTrue(fits.out().contains("zone (none), tags [null], archive /srv/kv.tar.gz"), fits.seen());
    write("values.yml", "zone: ~\narchive: null\ntags: [a, null]\n");
    var refused = run("run", "b.upg", "--set-file", "values.yml");
    assertEquals(Exit.REFUSED, refused.code());
    assertTrue(
        refused.err().contains("Invalid value `null` for the parameter `archive`")
            && refused.err().contains("item 2: "),
        refused.err());
    write("values.yml", "zone:\narchive: \"null\"\n");
    assertTrue(run("run", "b.upg", "--set-file", "values.yml").out().contains("zone , tags [], archive null"));
  }

  @Test
  void aFileOfValuesThatIsNoMappingIsRefused() throws IOException {
    write("values.yml", "- version\n");
    var list = run("run", "a.upg", "-i", "hosts.ini", "--set-file", "values.yml");
    assertEquals(Exit.REFUSED, list.code());
    assertTrue(list.err().contains("must map names to values"), list.err());
    write("values.yml", "version: [\n");
    var broken = run("run", "a.upg", "-i", "hosts.ini", "--set-file", "values.yml");
    assertEquals(Exit.REFUSED, broken.code());
    assertTrue(broken.err().contains("values.yml:2:1"), broken.err());
    for (var text : List.of("version: &a [*a]\n", "version: 1\u0001\n", "version: geheim: x\n")) {
      write("values.yml", text);
      var wrong = run("run", "a.upg", "-i", "hosts.ini", "--set-file", "values.yml");
      assertEquals(Exit.REFUSED, wrong.code(), wrong.seen());
      assertTrue(wrong.err().contains("values.yml:1:") && !wrong.err().contains("geheim"), wrong.err());
    }
  }

  @Test
  void jsonHasOneEventOnEachLine() throws IOException {
    var result = run("run", "a.upg", "-i", "hosts.ini", "--set", "version=2.10", "--format", "json");
    var events = result.out().lines().toList();
    var json = new ObjectMapper();
    assertEquals("run-started", json.readTree(events.getFirst()).get("event").asString());
    var last = json.readTree(events.getLast());
    assertEquals("run-ended", last.get("event").asString());
    assertEquals("succeeded", last.get("outcome").asString());
    assertTrue(Files.exists(folder.resolve(last.get("log").asString())));
    assertEquals("", result.err());
  }

  @Test
  void jsonTellsOfMistakesOnStdoutToo() throws IOException {
    var result = run("run", "a.upg", "--format", "json");
    assertEquals(Exit.REFUSED, result.code());
    var first = new ObjectMapper().readTree(result.out().lines().findFirst().orElseThrow());
    assertEquals("diagnostic", first.get("event").asString());
    assertEquals(1, first.get("version").asInt());
  }

  @Test
  void questionsAreAnsweredByThePersonOrBeforehand() throws IOException {
    write("c.upg", "playbook \"C\"\nconfirm \"Go on?\"\nsay \"going\"\n");
    assertEquals(Exit.STOPPED, run("run", "c.upg").code());
    assertEquals(Exit.FINE, run("run", "c.upg", "--yes").code());
    assertEquals(Exit.STOPPED, new Session(folder).answering("no").run("run", "c.upg").code());
    var yes = new Session(folder).answering("yes").run("run", "c.upg");
    assertEquals(Exit.FINE, yes.code());
    assertTrue(yes.out().contains("Go on? [y/N] "), yes.out());
  }

  @Test
  void aFolderThatCannotBeWrittenIsToldBeforeTheRun() throws IOException {
    write(".upg", "a file");
    var result = run("run", "a.upg", "-i", "hosts.ini", "--set", "version=1");
    assertEquals(Exit.REFUSED, result.code());
    assertTrue(result.err().startsWith("upg: Can't write the run's journal and log in"), result.err());
    assertEquals("", result.out());
  }

  @Test
  void anSshConfigurationThatCannotBeReadIsRefused() throws IOException {
    var missing = run("run", "a.upg", "-i", "hosts.ini", "--set", "version=1", "--ssh-config", "nofile");
    assertEquals(Exit.REFUSED, missing.code());
    assertTrue(missing.err().contains("The `--ssh-config` file `nofile` can't be read: no such file"),
        missing.err());
    assertFalse(Files.exists(folder.resolve(".upg")));
    write("config", "User nobody\n");
    assertEquals(Exit.FINE,
        run("run", "a.upg", "-i", "hosts.ini", "--set", "version=1", "--ssh-config", "config").code());
  }

  @Test
  void aLimitIsToldBeforeAnythingElse() throws IOException {
    var text = run("run", "a.upg", "-i", "hosts.ini", "--set", "version=1", "--limit", "web-2");
    assertTrue(text.out().startsWith("Greet\nLoops are limited to web-2; commands outside loops still run.\n\n"),
        text.out());
    assertTrue(log().contains("--limit web-2: of loops"), log());
    var json = run("run", "a.upg", "-i", "hosts.ini", "--set", "version=1", "--limit", "web-2", "--format", "json");
    assertEquals("web-2",
        new ObjectMapper().readTree(json.out().lines().findFirst().orElseThrow()).get("limit").get(0).asString());
  }

  @Test
  void theLogBeginsWithWhatWasRun() throws IOException {
    write("a.upg",
        Files.readString(folder.resolve("a.upg")).replace("param status", "param pin: secret\nparam status"));
    run("run", "a.upg", "-i", "hosts.ini", "--set", "version=2.10", "--set", "pin=geheim", "--yes");
    var head = log().lines().takeWhile(line -> !line.contains("run started")).toList();
    for (var fact : List.of("  upg ", ", on " + System.getProperty("user.name") + "@", "playbook /", "a.upg",
        "inventory /", "hosts.ini", "--yes", "parameter version = 2.10", "parameter pin = <hidden>")) {
      assertTrue(head.stream().anyMatch(line -> line.contains(fact)), () -> fact + " in " + head);
    }
    assertFalse(log().contains("geheim"), log());
  }

  @Test
  void lintAndRunUseTheSameWordsForAFileThatIsMissing() {
    assertEquals(run("lint", "nofile.upg"), run("run", "nofile.upg"));
  }

  private Session.Result run(String... arguments) {
    return new Session(folder).run(arguments);
  }

  private String log() throws IOException {
    try (var files = Files.walk(folder.resolve(".upg"))) {
      return Files.readString(files.filter(file -> file.endsWith("run.log")).findFirst().orElseThrow());
    }
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }
}
