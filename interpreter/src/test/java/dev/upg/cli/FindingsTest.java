package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What {@code report.listed} prints for people and for programs. */
final class FindingsTest extends CommandsInFolder {
  private static final List<String> RECORDS = List.of("""
      "code":"no-room","node":"kv-1","text":"is full","advice":"Free it"}""", """
      "code":"no-room","node":"kv-2","text":"is full","advice":"Free it"}""", """
      "code":"unlisted","text":"one is missing","advice":"Add:\\nkv-3 port=1"}""",
      """
          "code":"unhealthy","text":"the login <hidden> fails",\
          "advice":"If a named server is catching up, wait and try again. Otherwise check its log and its inventory entry"}""");

  @BeforeEach
  void playbook() throws IOException {
    write("hosts.ini",
        "[kv]\nkv-1 ansible_connection=local\nkv-2 ansible_connection=local\n[kv:vars]\nlogin=open-sesame\n");
    write("check.upg", """
        playbook "Check"
        use report
        inventory { group kv { nodes 1..; login: secret } }
        let findings = (kv + kv).map(node -> report.Finding("no-room", node, "is full", "Free it"))
          + [report.Finding("unlisted", none, "one is missing", "Add:\\nkv-3 port=1")]
          + report.unhealthy(["the login open-sesame fails"])
        require findings.is_empty() else "not ready:\\n${report.listed(findings)}"
        """);
  }

  @Test
  void eachHasALineAndEqualOnesMerge() {
    for (var command : List.of("run", "plan")) {
      var lines = run(command, "check.upg", "-i", "hosts.ini").seen().lines()
          .dropWhile(line -> !line.startsWith("failed[")).skip(1).limit(4).map(String::strip);
      assertEquals(List.of("kv-1, kv-2: is full. Free it [no-room]", "one is missing. Add: [unlisted]", "kv-3 port=1",
          "the login <hidden> fails [unhealthy]"), lines.toList());
    }
  }

  @Test
  void aProblemWithItsOwnAdviceGetsNoOther() throws IOException {
    assertTrue(run("plan", "check.upg", "-i", "hosts.ini").seen().contains("catching up"));
    write("check.upg", Files.readString(folder.resolve("check.upg")).replace("fails", "fails. Correct it"));
    var seen = run("plan", "check.upg", "-i", "hosts.ini").seen();
    assertTrue(seen.contains("Correct it [unhealthy]") && !seen.contains("catching up"), seen);
  }

  @Test
  void aRunHasAnEventForEach() {
    var events = run("run", "check.upg", "-i", "hosts.ini", "--format", "json").seen().lines()
        .filter(line -> line.startsWith("{\"event\":\"finding\""));
    assertEquals(RECORDS, events.map(line -> line.substring(line.indexOf("\"code\""))).toList());
  }

  @Test
  void aPlanListsThem() {
    var plan = run("plan", "check.upg", "-i", "hosts.ini", "--format", "json");
    assertEnds(plan, Exit.PROBLEMS, "\"findings\":[{" + String.join(",{", RECORDS) + "]");
    assertFalse(plan.seen().contains("open-sesame"));
  }
}
