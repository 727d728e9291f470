package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the summary says of the cluster's health and of each node is a fact. A node is down while the file {@code NAME.down} exists. */
@Gate
class StatusWordsTest extends CommandsInFolder {
  private static final String HEAD = """
      playbook "Upgrade"
      use service
      inventory { group kv { nodes 3.. } }
      probe healthy(node: node) -> bool { return (probe node accept [0, 1] timeout 10s "test ! -e DIR/${node.name}.down").code == 0 }
      probe in_window() -> bool { return (probe kv[0] timeout 10s "true").code == 0 }
      action restart(node: node) { remote node timeout 10s "if [ ${node.name} = kv-2 ]; then touch DIR/kv-2.down; exit 1; fi" }
      action lose(node: node, name: string) { remote node timeout 10s "touch DIR/${name}.down" }
      action touch(node: node) { remote node timeout 10s "true" }
      """;
  private static final String PROBLEMS = """
      ## @gate
      probe problems(all: list<node>, except: node? = none) -> list<string> {
        return all.where(node -> node.name != except?.name and not healthy(node)).map(node -> "${node.name} is down")
      }
      """;
  private static final String COVERS = """
      ## @gate
      ## @covers of.stores
      probe stores_up(of: Cluster) -> bool { return (probe of.metas[0] timeout 10s "true").code == 0 }
      ## @gate
      ## @covers metas
      probe metas_up(metas: list<node>) -> bool { return (probe metas[0] timeout 10s "true").code == 0 }
      """;
  private static final String STOP = """
      ## @disrupts
      action halt(node: node) {
        lose(node, node.name)
        wait until healthy(node) == false timeout 1s
      }
      """;

  @BeforeEach
  void threeNodes() throws IOException {
    write("hosts.ini", "[kv]\nkv-1\nkv-2\nkv-3\n[kv:vars]\nansible_connection=local\n");
  }

  private String play(String playbook) throws IOException {
    return play(HEAD, playbook);
  }

  /** The inventory also has the group {@code meta}. */
  private String playWithRoles(String playbook) throws IOException {
    write("hosts.ini", "[kv]\nkv-1\nkv-2\nkv-3\n[meta]\nmeta-1\nmeta-2\n[all:vars]\nansible_connection=local\n");
    return play(HEAD.replace("3.. }", "3.. }\ngroup meta { nodes 2.. }"), """
        record Cluster { stores: list<node>; metas: list<node> }
        let cluster = Cluster(stores: kv, metas: meta)
        """ + playbook);
  }

  private String play(String head, String playbook) throws IOException {
    write("a.upg", (head + playbook).replace("DIR", folder.toString()));
    var result = run("run", "a.upg", "-i", "hosts.ini");
    assertTrue(result.code() == Exit.FINE || result.code() == Exit.STOPPED, result.toString());
    return result.out();
  }

  private static void assertHas(String text, String... parts) {
    List.of(parts).forEach(part -> assertTrue(text.contains(part), part + " in\n" + text));
  }

  private static void assertLacks(String text, String... parts) {
    List.of(parts).forEach(part -> assertFalse(text.contains(part), part + " in\n" + text));
  }

  @ParameterizedTest
  @ValueSource(strings = {"in_window() or serves(node)", "not in_window() or not serves(node)",
      "serves(kv[1]) or serves(node)"})
  void aGateThatHasNotPassedShowsNoServerUp(String condition) throws IOException {
    var out = play(STOP + """
        ## @gate node
        probe serves(node: node) -> bool { return healthy(node) }
        probe may_continue(node: node) -> bool { return %s }
        foreach node in kv {
          require serves(node)
          halt(node)
          require may_continue(node)
          fail "can't start"
        }
        """.formatted(condition));
    assertHas(out, "kv-1: may be down");
  }

  @Test
  void aClosingCheckLeavesTheSummaryAlone() throws IOException {
    var out = play("""
        foreach node in kv where node.name != "kv-3" { touch(node) }
        foreach node in kv.where(node -> true) where not healthy(node) { require healthy(node) }
        """);
    assertTrue(out.matches("(?s).*\nkv-1 +done.*\nkv-3 +skipped +excluded by `where`\n.*"), out);
    assertHas(run("report", "--out", "-").out(), "excluded from foreach node in kv<");
  }

  @Test
  void aScopeThatFailsBothWaysMayNotHaveBeenSet() throws IOException {
    var out = play("""
        scope quiet() {
          enter { remote kv[0] timeout 10s "false" }
          leave { remote kv[0] timeout 10s "false" }
        }
        with quiet() { touch(kv[0]) }
        """);
    for (var text : List.of(out, run("show").out(), run("abort").out())) {
      assertHas(text, "still set    quiet(); may not have been set");
      assertLacks(text, "NOT restored");
    }
  }

  @Test
  void aCheckThatLeavesANodeOutDoesNotPass() throws IOException {
    assertHas(play("""
        foreach node in kv {
          require kv.all(other -> other.name == node.name or healthy(other))
          remote node timeout 10s "test ${node.name} != kv-2"
          wait until healthy(node) timeout 1s
        }
        """), "health check unknown: kv.all(", "holds, but doesn't cover kv-2");
  }

  @Test
  void checksOfSingleNodesAreNotTheHealthCheck() throws IOException {
    assertHas(play("""
        foreach node in kv { require healthy(node) }
        foreach node in kv {
          remote node timeout 10s "test ${node.name} != kv-2"
          wait until healthy(node) timeout 1s
        }
        """), "health check unknown: no check covers every node");
  }

  @Test
  void theCheckThatProbedEveryNodeIsRepeatedWhicheverCameLast() throws IOException {
    assertHas(play("""
        probe all_healthy() -> bool { return kv.all(node -> healthy(node)) }
        probe has_room(node: node) -> bool { return (probe node timeout 10s "true").code == 0 }
        foreach node in kv {
          require all_healthy()
          require kv.all(other -> has_room(other))
          require in_window()
          restart(node)
        }
        """), "health check FAILS: all_healthy(): false for kv-2");
  }

  @Test
  void aQuorumCheckDoesNotPassWithANodeDown() throws IOException {
    Files.createFile(folder.resolve("kv-3.down"));
    assertHas(play("""
        require kv.count(node -> healthy(node)) >= 2
        fail "enough"
        """), "health check unknown");
  }

  @Test
  void aPassingCheckDoesNotOutweighANodeThatMayBeDown() throws IOException {
    assertHas(play("""
        require kv.all(node -> healthy(node))
        foreach node in kv { remote node timeout 10s "false" }
        """), "kv-1: may be down", "health check unknown", "holds, but kv-1 may be down");
  }

  @Test
  void aCheckOfEveryNodePassesOnlyAtTheTimeItIsMade() throws IOException {
    var out = play("""
        require kv.all(node -> healthy(node))
        fail "enough"
        """);
    assertHas(out, "health check passes: kv.all(node -> healthy(node))");
    assertTrue(out.endsWith("\nNothing was changed.\n"), out);
    assertHas(run("show").out(), "health check unknown: kv.all(node -> healthy(node)) passed when the run ended");
  }

  @Test
  void aPreflightThatTheUpgradeOutdatesIsNoAlarm() throws IOException {
    assertHas(
        play(
            """
                probe is_old(node: node) -> bool { return (probe node accept [0, 1] timeout 10s "test -e DIR/new.down").code == 1 }
                require kv.all(node -> is_old(node))
                foreach node in kv {
                  lose(node, "new")
                  wait until kv.all(other -> healthy(other)) timeout 1s
                  fail "enough"
                }
                """),
        "health check unknown: kv.all(node -> is_old(node))");
  }

  @Test
  void aMarkedProbeIsRepeatedOnceAndWithoutItsException() throws IOException {
    assertHas(play(PROBLEMS + """
        foreach node in kv {
          let found = service.lasting(() -> problems(kv, except: node), 1h)
          require found.is_empty()
          restart(node)
        }
        """), "health check FAILS: problems(…): kv-2 is down");
  }

  @Test
  void aMarkedProbeDoesNotCoverANodeThatItWasGivenAndDidNotProbe() throws IOException {
    Files.createFile(folder.resolve("kv-1.down"));
    assertHas(play("""
        ## @gate
        probe others_healthy(node: node) -> bool { return kv.all(other -> other == node or healthy(other)) }
        require others_healthy(kv[0])
        fail "enough"
        """), "health check unknown: others_healthy(…) holds, but doesn't cover kv-1");
  }

  @Test
  void aMarkedProbeDoesNotCoverTheNodesThatItMayExcuse() throws IOException {
    Files.createFile(folder.resolve("kv-2.down"));
    assertHas(
        play(
            """
                ## @gate
                probe is_ready(all: list<node>, excused: list<node>) -> bool { return all.all(node -> healthy(node) or node in excused) }
                require is_ready(kv, [kv[1]])
                fail "enough"
                """),
        "health check unknown: is_ready(…) holds, but doesn't cover kv-2");
  }

  @Test
  void aMarkedProbeSpeaksForNodesThatItDoesNotProbe() throws IOException {
    assertHas(play("""
        ## @gate
        probe is_green() -> bool { return healthy(kv[0]) }
        require is_green()
        fail "enough"
        """), "health check passes: is_green()");
  }

  @Test
  void aMarkedProbeOfSeveralGroupsCoversOnlyWhatItProbes() throws IOException {
    assertHas(playWithRoles("""
        ## @gate
        probe whole(of: Cluster) -> bool { return of.stores.all(node -> healthy(node)) }
        ## @gate
        probe is_green() -> bool { return healthy(meta[0]) }
        require whole(cluster) and is_green()
        fail "enough"
        """), "health check unknown: whole(…) and is_green() holds, but doesn't cover meta-2");
  }

  @Test
  void aProbeCoversWhatItsMarkNamesAndNotTheNodeThatItRunsOn() throws IOException {
    assertHas(playWithRoles(COVERS + "require stores_up(cluster)\nfail \"enough\"\n"),
        "health check unknown: stores_up(…) holds, but doesn't cover meta-1", "meta-2");
  }

  @Test
  void probesOfEachGroupCoverTheClusterTogether() throws IOException {
    assertHas(playWithRoles(COVERS + "require stores_up(cluster) and metas_up(meta)\nfail \"enough\"\n"),
        "health check passes: stores_up(…) and metas_up(…)");
  }

  @Test
  void aProbeOfAnotherGroupDoesNotShowThatANodeIsUp() throws IOException {
    assertHas(playWithRoles(STOP + COVERS + """
        foreach node in meta {
          halt(node)
          require stores_up(cluster)
          fail "enough"
        }
        """), "meta-1: may be down");
  }

  @Test
  void aCheckOfOneProcessDoesNotShowThatItsNodeIsUp() throws IOException {
    assertHas(play(STOP + """
        ## @gate
        ## @covers none
        probe has_quorum() -> bool { return in_window() }
        ## @gate node
        ## @covers none
        probe agent_runs(node: node) -> bool { return (probe node timeout 10s "true").code == 0 }
        foreach node in kv {
          halt(node)
          require agent_runs(node)
          require has_quorum()
          fail "enough"
        }
        """), "kv-1: may be down");
  }

  @Test
  void theNodeThatAMarkedActionWasGivenMayBeDown() throws IOException {
    var out = play(STOP + "foreach node in kv { halt(kv[2]); fail \"enough\" }\n");
    assertHas(out, "kv-3: may be down", "kv-1: unfinished");
  }

  @Test
  void aNodeThatIsStoppedAfterItsLoopIsNoLongerDone() throws IOException {
    assertHas(play(STOP + "foreach node in kv { touch(node) }\nhalt(kv[0])\nfail \"enough\"\n"), "kv-1: may be down",
        "kv-2, kv-3: done");
  }

  @Test
  void thatNodeIsUpOnceItsCheckHasPassed() throws IOException {
    var out = play(STOP + """
        foreach node in kv {
          halt(kv[2])
          remote node timeout 10s "rm DIR/kv-3.down"
          wait until healthy(kv[2]) timeout 1s
          fail "enough"
        }
        """);
    assertHas(out, "kv-3: changed");
    assertLacks(out, "may be down");
  }

  @Test
  void aLoopThatOnlyChecksIsNotDone() throws IOException {
    var out = play("""
        action verify(node: node) { wait until healthy(node) timeout 1s }
        foreach node in kv { verify(node) }
        foreach node in kv where node.name != "kv-1" { restart(node) }
        """);
    assertHas(out, "kv-1  checked only", "kv-1: checked only", "kv-3: not touched");
    assertLacks(out, "done", "to do: kv-1", "Nothing was changed");
    assertLacks(run("resume").out(), "done", "nothing to do");
    assertHas(Files.readString(folder.resolve(run("report", "--format", "json").out().strip())),
        "\"status\":\"checked only\"", "\"status\":\"may be down\"");
  }

  @Test
  void aHelperLoopDoesNotMakeANodeDone() throws IOException {
    var out = play("""
        foreach node in kv where node.name == "kv-1" {
          foreach other in kv where other.name == "kv-3" { touch(other) }
        }
        """);
    assertTrue(out.matches("(?s).*\nkv-1 +done .*\nkv-3 +changed .*"), out);
    assertHas(run("show").out(), "kv-1: done", "kv-3: changed");
  }

  @Test
  void aMarkOnAnotherFunctionMakesNoCommandHarmless() throws IOException {
    var out = play(STOP + """
        foreach node in kv {
          remote node timeout 10s "false"
          halt(node)
        }
        """);
    assertHas(out, "kv-1: may be down");
  }

  @Test
  void aStoppedNodeMayBeDownUntilAHealthCheckPasses() throws IOException {
    assertHas(play(STOP + PROBLEMS + """
        foreach node in kv { halt(node) }
        foreach node in kv {
          remote node timeout 10s "rm DIR/${node.name}.down"
          wait until healthy(node) timeout 1s
          fail "enough"
        }
        """), "kv-2, kv-3: may be down", "kv-1: unfinished");
  }

  @ParameterizedTest
  @ValueSource(strings = {"not running(node)", "running(node) == false", "false == running(node)",
      "running(node) != true",
      "not (running(node) or running(node))"})
  void aCheckThatAServerIsStoppedLeavesItDownInEverySpelling(String condition) throws IOException {
    assertHas(play("""
        probe running(node: node) -> bool { return healthy(node) }
        foreach node in kv { lose(node, node.name); wait until %s timeout 1s }
        foreach node in kv { fail "enough" }
        """.formatted(condition)), "kv-1, kv-2, kv-3: may be down");
  }

  @Test
  void aNodeWithASecondRoleIsPendingUntilThatLoopHasSeenIt() throws IOException {
    write("hosts.ini", "[kv]\nkv-1\nkv-2\nkv-3\n[agents]\nkv-1\n[all:vars]\nansible_connection=local\n");
    assertHas(play(HEAD.replace("3.. }", "3.. }\ngroup agents { nodes 1.. }"), """
        foreach node in kv where node.name != "kv-3" { touch(node) }
        require kv.is_empty()
        foreach node in kv where node.name == "kv-3" { touch(node) }
        foreach node in agents where healthy(node) { touch(node) }
        """), "kv-1: pending", "kv-2: done");
  }

  @Test
  void aStoppedExporterTakesNoNodeDown() throws IOException {
    var out = play("foreach node in kv { remote node timeout 10s \"PATH=DIR systemctl stop node_exporter\" }\n");
    assertHas(out, "kv-1: unfinished");
    assertLacks(out, "may be down");
  }

  @Test
  void anAbortReportsWhatItRestoresAndHowTheNodesAre() throws IOException {
    play("""
        scope drained(node: node) {
          enter { touch(node) }
          leave on failure skip { touch(node) }
        }
        foreach node in kv { with drained(node) { step "drain" { restart(node) } } }
        """);
    var out = run("abort").out();
    assertLacks(out, "to do", "drain (failed)", "▸", "NOT restored", "Nothing was changed");
    assertTrue(out.matches("(?s).*\nkv-1 +done.*\nkv-2 +may be down.*"), out);
  }

  @Test
  void aRunThatChangesNothingSaysSoLast() throws IOException {
    var out = play("foreach node in kv { ensure healthy(node) { touch(node) } }\n");
    assertEquals("Nothing was changed.", out.lines().toList().getLast(), out);
    assertLacks(out, "done");
  }
}
