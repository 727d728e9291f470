package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

/** How a node that was given up, and one that ran a command before it was edited, appear in summaries and reports. */
final class CaveatsTest extends CommandsInFolder {
  private static final Path EXPECTED = Path.of("src/test/resources/cli");
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final String PLAYBOOK = """
      playbook "Install"

      param folder: path

      inventory { group web { nodes 1.. } }

      scope drained(server: node) {
        enter { remote server "true" }
        leave { remote server in folder "test ! -e dead-${server.name}" }
      }

      foreach node in web batch 2 {
        with drained(node) {
          step "install" { remote node in folder "sh begin ${node.name} && test ! -e dead-${node.name} -a ! -e full-${node.name} && echo old" }
        }
      }
      """;

  /** web-1 is done, web-2 has failed and is still drained, and web-3 is not touched. */
  @BeforeEach
  void failOnTheSecondNode() throws IOException {
    write("hosts.ini", "[web]\nweb-[1:3] ansible_connection=local\n");
    write("a.upg", PLAYBOOK);
    write("dead-web-2", "");
    // A node that has changed nothing yet stops when its batch fails, so web-2 waits for web-1.
    write("begin", "touch begun-$1; until [ -e begun-web-1 ]; do sleep 0.05; done\n");
    assertEquals(Exit.STOPPED, run("run", "a.upg", "-i", "hosts.ini", "--set", "folder=" + folder).code());
  }

  @Test
  void aRunFailsAndThenSucceeds() throws IOException {
    write("a.upg", PLAYBOOK.replace("echo old", "echo new"));
    write("full-web-3", "");
    show("resume", "--accept-changes", "--edited", "skip", "--give-up", "web-2", "--reason", "the disk <sda> is gone");
    Files.delete(folder.resolve("full-web-3"));
    show("resume");
    show("show");

    var status = MAPPER.readTree(run("show", "--format", "json").out());
    var report = MAPPER.readTree(run("report", "--format", "json", "--out", "-").out());
    try (var schema = CaveatsTest.class.getResourceAsStream("/run-report.schema.json")) {
      assertEquals(List.of(),
          SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7).getSchema(schema).validate(report));
    }
    assertEquals("given_up", status.at("/nodes/1/state").asString());
    assertEquals("given up", report.at("/nodes/1/result").asString());
    for (var key : List.of("givenUp", "edited")) {
      assertEquals(status.get(key), report.get(key));
      shown.add(Scrubbed.text(key + ": " + status.get(key) + "\n", folder));
    }
    shown.add(Scrubbed.text(run("report", "--format", "junit", "--out", "-").out(), folder)
        .replaceAll("time=\"[\\d.]+\"", "time=\"1\""));
    compareSummaries(EXPECTED.resolve("caveats-resume.txt"));

    run("report", "--out", "report.html");
    var page = Files.readString(folder.resolve("report.html"));
    for (var part : List.of("<dt>given up</dt>", "the disk &lt;sda&gt; is gone", "<dt>not restored</dt>",
        "<dt>not repeated</dt>", "\"badge bad\">given up<")) {
      assertTrue(page.contains(part), part);
    }
  }

  @Test
  void aRunIsAborted() {
    show("abort", "--give-up", "web-2", "--reason", "the disk is gone");
    show("show");
    compareSummaries(EXPECTED.resolve("caveats-abort.txt"));
  }

  private void compareSummaries(Path expected) {
    shown.replaceAll(text -> text.replaceAll("(?m)^TIME .*\n+", ""));
    compare(expected);
  }
}
