package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three servers that need a majority. One runs while {@code NAME.up} has its version, and doesn't start if there is a file {@code NAME.bad}. */
final class FailureScreensTest extends CommandsInFolder {
  private static final String MODULE = """
      module kv
      implements rolling
      use service
      type Member = node
      type Cluster = list<Member>
      fun members(cluster: Cluster) -> list<Member> { return cluster }
      fun server(node: Member) -> service.Service { return service.Service(node, "kv", "DIR", []) }
      probe running_version(node: Member) -> version? {
        return (probe node in "DIR" accept [0, 1] "cat ${node.name}.up").lines.first()?.version()
      }
      probe has_process(node: Member) -> bool { return running_version(node) != none }
      probe problems(cluster: Cluster, excused: list<Member>) -> list<string> {
        let silent = cluster.where(node -> not has_process(node))
        return if silent.size() > 1 then ["no quorum"] else silent.where(node -> node not in excused).map(node -> "${node.name} is silent")
          + (probe cluster[0] in "DIR" accept [0, 1] "cat trouble").lines
      }
      ## @disrupts
      action halt(cluster: Cluster, node: Member) { remote node in "DIR" on resume rerun "rm -f ${node.name}.up" }
      ## @starts
      action launch(cluster: Cluster, node: Member) {
        remote node in "DIR" on resume rerun "sh launch ${node.name}"
      }
      """;
  private static final String PLAYBOOK = """
      playbook "kv"
      use report
      use service
      use "./kv.upg" as kv
      param hooks from service.Hooks
      inventory { group hosts { nodes 3 } }
      let rollout = service.Rollout(service.Release(version("1"), kind: "restart"))
      report.require_none(FINDINGS)
      foreach node in hosts {
        with hooks.around(node, rollout.release) {
          if not kv.due(hosts, node, rollout) { say "not due" }
          kv.halt(hosts, node)
          kv.launch(hosts, node)
          wait until kv.problems(hosts, []).is_empty() every 10ms timeout 1m
        }
      }
      """;
  private static final String FULL = "report.Finding(\"full\", hosts[0], \"is full\", \"Make room\")";

  @BeforeEach
  void threeServers() throws IOException {
    write("hosts.ini", "[hosts]\nm1\nm2\nm3\n[hosts:vars]\nansible_connection=local\n");
    for (var node : List.of("m1", "m2", "m3")) {
      write(node + ".up", "1\n");
    }
    write("launch", "if [ -e $1.bad ]; then sh $1.bad; echo 'bad flag' >&2; exit 1; fi; echo 1 > $1.up\n");
    write("kv.upg", MODULE.replace("DIR", folder.toString()));
    write("a.upg", PLAYBOOK.replace("FINDINGS", "[]"));
  }

  /** Returns what a terminal shows, without its live lines and with each wrapped line joined. */
  private String onTerminal(List<String> answers, String command) {
    var session = new Session(folder).with("PATH", System.getenv("PATH")).onTerminal();
    var result = session.answering(answers.iterator()).run(command.split(" ", -1));
    return result.seen().replaceAll("(?m)^.*\u001b\\[K\n?|\r|\u001b\\[[0-9;]*[A-Za-z]", "").replaceAll("\n {10,}", " ");
  }

  private String upgrade(String options, String... answers) {
    return onTerminal(List.of(answers), "run a.upg -i hosts.ini --yes" + options);
  }

  private static void assertInOrder(String screen, String... parts) {
    int from = 0;
    for (var part : parts) {
      from = screen.indexOf(part, from);
      assertTrue(from >= 0, part + " in\n" + screen);
    }
  }

  private static void assertOnce(String screen, String part) {
    assertEquals(2, screen.split(part, -1).length, screen);
  }

  @Test
  void thePromptSaysWhoIsDownThenTheCauseThenWhatToType() throws IOException {
    write("m2.bad", "");
    assertInOrder(upgrade("", "stop"), "serving without m2", "m2: down", "failed[UPG9001]",
        "stop the run; `upg resume`", "or stop?");
  }

  @Test
  void theSummaryAndShowSayTheSameWithTheCauseOnce() throws IOException {
    write("m2.bad", "");
    for (var screen : List.of(upgrade(" --on-failure stop"), onTerminal(List.of(), "show"))) {
      assertInOrder(screen, "serving without m2", "m2: down", "m1: done", "failed[UPG9001]", "upg resume  ",
          "no rollback, no start of m2");
      assertOnce(screen, "A command failed");
    }
  }

  @Test
  void aClusterThatHasLostItsQuorumIsNotCalledServing() throws IOException {
    write("m2.bad", "rm m3.up");
    var screen = upgrade("", "stop");
    assertInOrder(screen, "MAY NOT BE SERVING", "m2, m3", "no quorum", "or stop?", "MAY NOT BE SERVING");
    assertFalse(screen.contains("serving without"), screen);
  }

  @Test
  void serversThatAllRespondNeedNotServe() throws IOException {
    write("m2.bad", "echo 1 > m2.up; echo 'no leader' > trouble");
    assertInOrder(upgrade("", "stop"), "NOT HEALTHY, although all servers respond: no leader", "or stop?");
  }

  @Test
  void aCauseThatIsStillOnTheScreenIsNotRepeated() throws IOException {
    write("a.upg", "playbook \"a\"\ninventory { group hosts { nodes 3 } }\nremote hosts[0] \"false\"\n");
    assertOnce(upgrade("", "stop"), "A command failed");
  }

  @Test
  void aHookTakesOneLineAndIsStillSetOnlyIfAnotherIsDue() throws IOException {
    write("m2.bad", "");
    var screen = upgrade(" --on-failure stop --set before_each=true");
    assertInOrder(screen, "m1  before_each", "still set    nothing");
    assertFalse(screen.contains("hook"), screen);
    onTerminal(List.of(), "abort");
    write("m2.up", "1\n");
    assertInOrder(upgrade(" --on-failure stop --set before_each=true --set after_each=:"), "m1  before_each",
        "m1  after_each", "still set    m2: hook `true`; restore m2 with `:`");
  }

  @Test
  void aSettingThatARetryHasRestoredIsNotReportedAsLeft() throws IOException {
    write("enable", "[ -e failed ] || { touch failed; exit 1; }\n");
    write("hooks.yml", "after_each: cd " + folder + "; sh enable\n");
    var screen = upgrade(" --set-file hooks.yml", "retry");
    assertInOrder(screen, "or stop?", "retrying", "Succeeded");
    assertFalse(screen.substring(screen.indexOf("retrying")).contains("NOT restored"), screen);
  }

  @Test
  void aPreflightCanBeAcceptedButNotSkipped() throws IOException {
    write("a.upg", PLAYBOOK.replace("FINDINGS", "[" + FULL + "]"));
    var screen = upgrade("", "accept", "it is a test");
    assertInOrder(screen, "retry, accept or stop?", "[full]. Reason: it is a test", "Succeeded");
    assertFalse(screen.contains("--accept"), screen);
  }

  @Test
  void theOptionToAcceptFollowsTheStop() throws IOException {
    write("a.upg", PLAYBOOK.replace("FINDINGS", "[" + FULL + "]"));
    assertInOrder(upgrade("", "stop"), "or stop?", "--accept 'full=REASON'");
  }

  @Test
  void acceptIsNotOfferedIfAnotherFindingWouldRemain() throws IOException {
    var fixed = "report.Finding(\"lost\", hosts[1], \"is lost\", \"Find it\", acceptable: false)";
    write("a.upg", PLAYBOOK.replace("FINDINGS", "[" + FULL + ", " + fixed + "]"));
    assertInOrder(upgrade("", "accept", "stop"), "Type retry or stop.");
    assertTrue(Files.exists(folder.resolve("m1.up")));
  }
}
