package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

/** A host with two servers, and what a playbook records for the summary, over a failure and a resume. */
final class RolesAndRemarksTest extends CommandsInFolder {
  private static final String PLAYBOOK = """
      playbook "Restart"

      use report

      param folder: path

      inventory {
        group meta { nodes 1..; port: int = 1 }
        group data { nodes 1..; port: int = 2 }
      }

      foreach node in meta {
        step "restart" { remote node "true" }
        report.longest("pause", node.name, 2s * position(node))
        report.remark("check data", "writes may be lost")
      }
      foreach node in data where node.name != "db-3" {
        step "restart" { remote node in folder on resume rerun "test ! -e full-${node.name}" }
        report.longest("pause", node.name, 1s)
      }
      """;

  @Test
  void aFieldNamesItsOwnGroupAmongThoseOfTheSameHosts() throws IOException {
    write("hosts.ini", "[meta]\ndb-3\n[data]\ndb-3\n[all:vars]\nansible_connection=local\n");
    write("a.upg", PLAYBOOK.replace("foreach node in data",
        "record Cluster { data: list<node> }\nlet cluster = Cluster(data)\nforeach node in cluster.data"));
    var seen = run("run", "a.upg", "-i", "hosts.ini", "--set", "folder=" + folder).seen();
    assertTrue(seen.contains("skipped: db-3 data"), seen);
  }

  @Test
  void everyLineNamesTheServerAndTheSummaryKeepsTheRemarks() throws IOException {
    write("hosts.ini", "[meta]\ndb-[1:2]\n[data]\ndb-[1:3]\n[all:vars]\nansible_connection=local\n");
    write("a.upg", PLAYBOOK);
    write("full-db-2", "");
    show("plan", "a.upg", "-i", "hosts.ini", "--set", "folder=" + folder);
    show("run", "a.upg", "-i", "hosts.ini", "--set", "folder=" + folder);
    Files.delete(folder.resolve("full-db-2"));
    show("resume");
    show("show");
    show("run", "a.upg", "-i", "hosts.ini", "--set", "folder=" + folder);
    compare(Path.of("src/test/resources/cli/roles-and-remarks.txt"));

    var report = new ObjectMapper().readTree(run("report", "--format", "json", "--out", "-").out());
    assertEquals("writes may be lost", report.at("/remarked/0/text").asString());
    assertTrue(report.toString().contains("\"longest-pause\""), report::toString);
  }

  @Test
  void whatIsDiscoveredNamesItsServer() throws IOException {
    write("hosts.ini", "[meta]\ndb-1\n[data]\ndb-1\n[all:vars]\nansible_connection=local\n");
    write("a.upg", """
        playbook "Check"
        inventory {
          group meta { nodes 1..; port: int; unit: string; discover node -> {port: "1", unit: "db"} }
          group data { nodes 1..; port: int; unit: string; discover node -> {port: "2", unit: "db"} }
        }
        foreach node in meta + data { say "${node.unit} ${node.port}" }
        """);
    var plan = run("plan", "a.upg", "-i", "hosts.ini");
    assertTrue(plan.out().contains("found on db-1 meta: port=1; db-1: unit=db; db-1 data: port=2\n"), plan::toString);
  }
}
