package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

/** {@code --accept}. A node has the finding {@code leftover} while the file of its name exists. */
final class AcceptTest extends CommandsInFolder {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final String ACCEPT = "leftover=it is inert, see ticket 7";
  private static final String SHOWN = "kv-1: has a leftover [leftover]. Reason: it is inert, see ticket 7";

  @BeforeEach
  void playbook() throws IOException {
    write("hosts.ini", "[kv]\nkv-[1:2] ansible_connection=local home=" + folder + "\n");
    write("kv-1", "");
    write("a.upg",
        """
            playbook "Restart"
            use report
            inventory { group kv { nodes 1..; home: path } }
            probe has(node: node { home: path }, file: string) -> bool { return (probe node in node.home accept [0, 1] "test -e ${file}").code == 0 }
            probe check(node: node { home: path }) -> list<report.Finding> {
              return (if has(node, node.name) then [report.Finding("leftover", node, "has a leftover", "Remove it")] else [])
                + (if has(node, "blind") then [report.Finding("blind", none, "can't see", "Look", acceptable: false)] else [])
                + (if has(node, "ill") then report.unhealthy(["no quorum"]) else [])
            }
            report.require_none(kv.flat_map(node -> check(node)))
            foreach node in kv {
              report.require_none(check(node), "${node.name} was not stopped")
              remote node in node.home on resume rerun "if [ -e spreads ]; then touch kv-2; fi; test ! -e fails-${node.name}"
            }
            """);
  }

  @Test
  void theRefusalSaysHowToAccept() {
    assertEnds(start("run"), Exit.STOPPED, "Remove it [leftover]", "add `--accept 'leftover=REASON'`");
  }

  @Test
  void theReasonIsPrintedAndKept() throws IOException {
    assertEnds(start("run", "--accept", ACCEPT), Exit.FINE, "accepted: " + SHOWN, "accepted     " + SHOWN);
    assertEnds(run("show"), Exit.FINE, SHOWN);
    var report = MAPPER.readTree(run("report", "--format", "json", "--out", "-").out());
    try (var schema = AcceptTest.class.getResourceAsStream("/run-report.schema.json")) {
      assertEquals(List.of(),
          SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7).getSchema(schema).validate(report));
    }
    assertEquals(List.of("it is inert, see ticket 7"), report.get("accepted").findValuesAsString("reason"));
    assertEquals(report.get("accepted"), MAPPER.readTree(run("show", "--format", "json").out()).get("accepted"));
    run("report", "--out", "report.html");
    assertTrue(Files.readString(folder.resolve("report.html")).contains("<dt>accepted</dt>"));
  }

  @Test
  void aFormerNameAcceptsItsOwnConditionOnly() throws IOException {
    write("a.upg", Files.readString(folder.resolve("a.upg")).replace("\"leftover\"", "\"unsupported-downgrade\""));
    for (var former : List.of("no-downgrade", "unsupported-rollback", "no-upgrade-path")) {
      var result = start("run", "--accept", former + "=tried on a copy");
      assertEnds(result, Exit.FINE, "[unsupported-downgrade]. Reason: tried on a copy");
      assertFalse(result.seen().contains("was not used"), result.seen());
    }
    assertEnds(start("run", "--accept", "skipped-version=tried on a copy"), Exit.STOPPED, "[unsupported-downgrade]");
  }

  @Test
  void aCodeIsExplainedUnderItsFormerNamesToo() {
    assertEnds(run("explain", "missing-privilege"), Exit.FINE, "missing-rights (formerly missing-right,", "mongodb: ",
        "It can't be accepted.");
    assertEnds(run("explain", "findings"), Exit.FINE, "no-room: ", "missing-rights: ");
  }

  @Test
  void programsGetItToo() {
    var fields = "\"code\":\"leftover\",\"node\":\"kv-1\",\"text\":\"has a leftover\",\"reason\":\"it is inert";
    assertEnds(start("run", "--accept", ACCEPT, "--format", "json"), Exit.FINE, "{\"event\":\"accepted\"", fields);
    assertEnds(start("plan", "--accept", ACCEPT, "--format", "json"), Exit.FINE, "\"accepted\":[{" + fields);
  }

  @Test
  void aSavedPlanKeepsIt() {
    assertEnds(start("plan", "--accept", ACCEPT, "--out", "a.upgplan"), Exit.FINE, SHOWN);
    assertEnds(run("run", "a.upgplan"), Exit.FINE, "accepted     " + SHOWN);
  }

  @Test
  void aResumeCanAddItAndLaterOnesKeepIt() throws IOException {
    Files.move(folder.resolve("kv-1"), folder.resolve("spreads"));
    write("fails-kv-2", "");
    assertEnds(start("run"), Exit.STOPPED, "kv-2 was not stopped");
    assertEnds(run("resume", "--accept", ACCEPT), Exit.STOPPED, "accepted: kv-2");
    Files.delete(folder.resolve("fails-kv-2"));
    assertEnds(run("resume"), Exit.FINE, "accepted     " + SHOWN.replace("kv-1", "kv-2"));
  }

  @Test
  void aReasonIsRequired() {
    for (var given : List.of("leftover", "leftover=", "leftover= ", "a,b=both", "=why")) {
      assertEnds(start("run", "--accept", given), Exit.REFUSED, "expected one code, and a reason");
    }
  }

  @Test
  void aCodeThatMatchesNothingIsReported() {
    for (var command : List.of("run", "plan")) {
      var result = start(command, "--accept", ACCEPT, "--accept", "leftovers=a typo");
      assertEnds(result, Exit.FINE, "`--accept leftovers` was not used");
      assertFalse(result.seen().contains("`--accept leftover` was not used"));
    }
  }

  @Test
  void someFindingsCannotBeAccepted() throws IOException {
    write("blind", "");
    write("ill", "");
    var result = start("run", "--accept", ACCEPT, "--accept", "blind=hope", "--accept", "unhealthy=hope");
    assertEnds(result, Exit.STOPPED, "blind, unhealthy can't be accepted", "check its log");
    assertFalse(result.seen().contains("=REASON"));
  }

  private Session.Result start(String command, String... options) {
    return run(
        Stream.concat(Stream.of(command, "a.upg", "-i", "hosts.ini"), Stream.of(options)).toArray(String[]::new));
  }
}
