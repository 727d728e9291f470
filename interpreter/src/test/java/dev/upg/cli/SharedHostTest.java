package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The host m1 has the servers {@code kv} and {@code sql}. One runs while {@code NAME.up} has its version, and dies after its start if there is a file
 * {@code NAME.bad}.
 */
final class SharedHostTest extends CommandsInFolder {
  private static final String STEPS = """
      use report
      use service
      fun named(node: node, name: string) -> service.Service { return service.Service(node, name, "DIR", []) }
      fun file(server: service.Service) -> string { return "${server.name}${server.port ?? 0}".replace("0", "") }
      ## @disrupts
      action halt(server: service.Service) { remote server.node in "DIR" on resume rerun "rm -f ${file(server)}.up" }
      ## @starts
      action launch(server: service.Service) {
        remote server.node in server.home on resume rerun "sh DIR/launch ${file(server)}"
      }
      probe runs(server: service.Service) -> version? {
        return (probe server.node in "DIR" accept [0, 1] "cat ${file(server)}.up").lines.first()?.version()
      }
      action replace(server: service.Service) {
        report.version(server.node, from: runs(server))
        halt(server)
        launch(server)
        wait until runs(server) != none every 10ms timeout 20ms
        report.version(server.node, to: runs(server))
      }
      """;
  private static final String MODULE = """
      module NAME
      implements rolling
      STEPS
      type Member = node
      type Cluster = list<Member>
      fun members(cluster: Cluster) -> list<Member> { return cluster }
      fun server(node: Member) -> service.Service { return named(node, "NAME") }
      probe running_version(node: Member) -> version? { return runs(server(node)) }
      probe has_process(node: Member) -> bool { return running_version(node) != none }
      probe problems(cluster: Cluster, excused: list<Member>) -> list<string> {
        return cluster.where(node -> node not in excused and not has_process(node)).map(node -> "NAME is silent")
      }
      """;

  @BeforeEach
  void twoServers() throws IOException {
    write("hosts.ini", "[hosts]\nm1 ansible_connection=local\n");
    write("kv.up", "3.4\n");
    write("sql.up", "16.1\n");
    write("launch", "cd " + folder + "; [ -e $1.bad ] || cat $1.next > $1.up\n");
    write("kv.next", "3.5\n");
    write("sql.next", "16.2\n");
  }

  private Session.Result runPlaybook(String imports, String statements) throws IOException {
    write("a.upg", ("playbook \"Host\"\n" + imports + "inventory { group hosts { nodes 1 } }\n" + statements)
        .replace("DIR", folder.toString()));
    return run("run", "a.upg", "-i", "hosts.ini");
  }

  private Session.Result runTurn(String body) throws IOException {
    return runPlaybook(STEPS, """
        foreach node in hosts {
          let kv = named(node, "kv")
          let sql = named(node, "sql")
        """ + body + "\n}\n");
  }

  private Session.Result runWithModules(String body) throws IOException {
    for (var name : new String[]{"kv", "sql"}) {
      write(name + ".upg", MODULE.replace("STEPS", STEPS).replace("NAME", name).replace("DIR", folder.toString()));
    }
    return runPlaybook("use service\nuse \"./kv.upg\" as kv\nuse \"./sql.upg\" as sql\n", """
        let rollout = service.Rollout(service.Release(version("1")))
        let before = [kv.observe(hosts), sql.observe(hosts)]
        let servers = [kv.server(hosts[0]), sql.server(hosts[0])]
        foreach node in hosts {
        """ + body + "\n}\n");
  }

  @Test
  void theReturnOfOneServerLeavesTheOtherDown() throws IOException {
    var failed = runTurn("""
        halt(sql); halt(kv)
        launch(kv)
        wait until runs(kv) != none every 10ms timeout 20ms
        fail "no more"
        """);
    assertEnds(failed, 3, "m1: sql may be down");
    assertEnds(run("show"), 0, "m1: sql may be down");
  }

  @Test
  void aCheckOfOneServerDoesNotVerifyTheStartOfAnother() throws IOException {
    write("sql.bad", "");
    assertEnds(runTurn("""
        halt(sql); halt(kv)
        launch(sql); launch(kv)
        wait until runs(kv) != none every 10ms timeout 20ms
        fail "no more"
        """), 3, "m1: sql may be down");
  }

  @Test
  void aResumeDoesNotTakeTheEarlierCheckOfOneServerForThatOfAnother() throws IOException {
    write("sql.bad", "");
    runTurn("""
        halt(sql); halt(kv)
        launch(sql); launch(kv)
        wait until runs(kv) != none every 10ms timeout 20ms
        wait until runs(sql) != none every 10ms timeout 20ms
        """);
    assertEnds(run("resume"), 3, "m1: sql may be down");
    Files.delete(folder.resolve("sql.bad"));
    assertEnds(run("resume", "--rerun"), 0);
  }

  @Test
  void aRebootStartsBothServersAndEachNeedsItsCheck() throws IOException {
    write("sql.bad", "");
    assertEnds(runPlaybook(STEPS, """
        ## @disrupts
        ## @starts
        action boot(node: node) { remote node "sh DIR/launch kv; sh DIR/launch sql" }
        foreach node in hosts {
          halt(named(node, "sql")); halt(named(node, "kv"))
          boot(node)
          wait until runs(named(node, "kv")) != none every 10ms timeout 20ms
          fail "no more"
        }
        """), 3, "m1: sql may be down");
  }

  @Test
  void serversOfOneNameAreToldApartByTheirPorts() throws IOException {
    write("kv1.next", "3.5\n");
    assertEnds(runTurn("""
        halt(kv.with(port: 1)); halt(kv.with(port: 2))
        launch(kv.with(port: 1))
        wait until runs(kv.with(port: 1)) != none every 10ms timeout 20ms
        fail "no more"
        """), 3, ", port 2 may be down");
  }

  @Test
  void aServerThatStartsFromAnotherDirectoryIsStillTheOnlyOne() throws IOException {
    Files.createDirectory(folder.resolve("new"));
    assertEnds(runTurn("""
        let moved = kv.with(home: "DIR/new")
        halt(kv); launch(moved)
        wait until runs(moved) != none every 10ms timeout 20ms
        fail "no more"
        """), 3, "m1: unfinished");
  }

  @Test
  void aHostWithOneServerDoesNotNameIt() throws IOException {
    write("kv.bad", "");
    assertEnds(runTurn("replace(kv)"), 3, "m1: may be down (was 3.4)");
  }

  @Test
  void eachServerHasItsVersions() throws IOException {
    write("sql.bad", "");
    assertEnds(runTurn("replace(kv); replace(sql)"), 3, "m1: sql may be down (kv 3.5, sql was 16.1)");
    Files.delete(folder.resolve("sql.bad"));
    assertEnds(run("resume"), 0, "kv 3.4 → 3.5, sql 16.1 → 16.2");
  }

  @Test
  void theGateOfOneModuleDoesNotFindTheServerOfAnotherUp() throws IOException {
    assertEnds(runWithModules("""
        sql.halt(sql.server(node))
        require kv.unrecovered(hosts, node, rollout).is_empty()
        require kv.problems(hosts, []).is_empty()
        fail "no more"
        """), 3, "m1: sql may be down");
  }

  @ParameterizedTest
  @CsvSource({"sql, kv", "kv, sql"})
  void aServerThatRespondsIsNotInDoubtWithAnotherThatFails(String failing, String responding) throws IOException {
    write(failing + ".bad", "");
    var failed = runWithModules("""
        sql.prepare(hosts, node, rollout); kv.prepare(hosts, node, rollout)
        sql.halt(sql.server(node)); kv.halt(kv.server(node))
        kv.launch(kv.server(node)); sql.launch(sql.server(node))
        fail "no more"
        """);
    var expected = failing + " may be down, " + responding + " responding but not verified";
    assertEnds(failed, 3, expected);
    assertEnds(run("show"), 0, expected);
    assertEnds(run("abort"), 0, expected);
  }

  @Test
  void anAbortShowsTheStatusOfEveryModule() throws IOException {
    runWithModules("sql.halt(sql.server(node))\nfail \"no more\"");
    assertEnds(run("abort"), 0, "m1 kv: 3.4", "m1 sql: not responding",
        "FAILS: sql: the cluster's status: sql is silent");
    assertEnds(run("show"), 0, "m1: sql may be down (kv 3.4)");
  }

  @Test
  void anAbortFindsBothServersUp() throws IOException {
    runWithModules("sql.halt(sql.server(node))\nfail \"no more\"");
    write("sql.up", "16.1\n");
    assertEnds(run("abort"), 0, "m1 kv: 3.4", "m1 sql: 16.1", "passes");
    assertFalse(run("show").seen().contains("may be down"));
  }

  @Test
  void aStatusSaysNothingOfAServerThatIsNotItsModules() throws IOException {
    write("proxy.up", "1.0\n");
    runWithModules("kv.halt(service.Service(node, \"proxy\", \"DIR\", []))\nfail \"no more\"");
    assertEnds(run("abort"), 0);
    assertEnds(run("show"), 0, "m1: proxy may be down");
  }
}
