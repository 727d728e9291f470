package dev.upg.cli;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checker refuses a module of {@code rolling} that can't work, and accepts one that has worked. */
final class MemberMistakesTest extends CommandsInFolder {
  private static final String ROLL = "store.roll(kv, rollout); store.finalize_upgrade(kv, rollout)";

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      action finalize() { say "a" }                                   | error[UPG2010]: `finalize` needs `is_finalized`
      action hand_over() { say "a" }                                  | error[UPG2010]: `hand_over` needs `leads`
      action handover(node: Member) { say node.name }                 | error[UPG2010]: `rolling` doesn't call `handover`
      action handOver(to: string) { say to }                          | error[UPG2010]: `rolling` doesn't call `handOver`
      probe lead() -> bool { return true }                            | error[UPG2010]: `rolling` doesn't call `lead`
      action after_strat() { say "a" }                                | error[UPG2010]: `rolling` doesn't call `after_strat`
      probe stop_problem() -> list<string> { return [] }              | error[UPG2010]: `rolling` doesn't call `stop_problem`
      action roll(PARAMETERS) { fail "no" }                           | error[UPG2011]: `store.roll` is unavailable
      action roll(PARAMETERS) { say "a"; _no() };;action _no() { fail "no" } | error[UPG2011]: `store.roll` is unavailable
      '## @unavailable no;;action finalize_upgrade(PARAMETERS) { say "a" }' | error[UPG2011]: `store.finalize_upgrade` is unavailable
      """)
  void whatCannotWorkIsRefused(String declarations, String error) throws IOException {
    writeFiles(declarations, ROLL);
    assertEnds(lint("essential", "."), Exit.PROBLEMS, error);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      action finalize() { say "a" }                                   | ROLL; store.finalize()       | no problems
      action finalize() { say "a" }                                   | store.roll(kv, rollout)      | warning[UPG2010]
      action handover() { say "a" }                                   | store.handover(); ROLL       | no problems
      action stop_servers() { say "a" }                               | ROLL                         | warning[UPG2010]
      probe state() -> string { return "up" }                         | ROLL                         | no problems
      action roll(PARAMETERS) { fail "no" }                           | store.preflight(kv, rollout) | no problems
      action roll(PARAMETERS) { if cluster.is_empty() { fail "no" } } | ROLL                         | no problems
      action finalize_upgrade(PARAMETERS) { fail "do it by hand" }    | ROLL                         | no problems
      action after_start(text: string) { say text }                   | ROLL                         | doesn't call `after_start`
      action after_start() { say "a" };;action own() { after_start() } | ROLL                        | doesn't call `after_start`
      action after_start() { say "a" }                                | ROLL; store.after_start()    | calls `after_start` too
      probe check_finalized() -> bool { return true }                 | ROLL                         | doesn't call `check_finalized`
      fun last_check() -> int { return 1 };;action transfer_leadership() { say "a" } | ROLL; store.transfer_leadership() | no problems
      """)
  void whatHasWorkedIsAccepted(String declarations, String statements, String report) throws IOException {
    writeFiles(declarations, statements.replace("ROLL", ROLL));
    assertEnds(lint("essential", "upgrade.upg"), Exit.FINE, report);
  }

  @Test
  void anOlderFunctionIsNotTakenForASimilarAddedMember() throws IOException {
    writeFiles("""
        probe leads() -> bool { return false }
        action hand_over() { say "a" }
        action fail_over(node: Member) { say node.name }""", ROLL);
    assertEnds(lint("essential", "store.upg"), Exit.FINE, "no problems");
  }

  @Test
  void aModuleAloneFailsOnlyInProduction() throws IOException {
    writeFiles("action handover() { say \"a\" }\nfun no_return() -> int { return 1 }", ROLL);
    assertEnds(lint("standard", "store.upg"), Exit.FINE, "warning[UPG2010]: `rolling` doesn't call `handover`");
    assertEnds(lint("production", "store.upg"), Exit.PROBLEMS, "error[UPG2010]: `rolling` doesn't call `handover`",
        "warning[UPG2010]: `rolling` doesn't call `no_return`");
  }

  private Session.Result lint(String profile, String path) {
    return run("lint", "--format", "concise", "--profile", profile, path);
  }

  /** In the declarations, {@code ;;} is a line break. */
  private void writeFiles(String declarations, String statements) throws IOException {
    write("store.upg",
        """
            module store
            use service
            implements rolling
            type Member = node { home: path }
            type Cluster = list<Member>
            fun members(cluster: Cluster) -> list<Member> { return cluster }
            fun server(node: Member) -> service.Service { return service.Service(node, "store", node.home, ["stored"]) }
            probe running_version(node: Member) -> version? { return (probe node timeout 10s "cat ready").lines.first()?.version() }
            probe problems(cluster: Cluster) -> list<string> { return cluster.where(node -> running_version(node) == none).map(node -> node.name) }
            """
            + declarations.replace(";;", "\n").replace("PARAMETERS", "cluster: Cluster, rollout: service.Rollout")
            + "\n");
    write("upgrade.upg", """
        playbook "Upgrade"
        use service
        use "./store.upg" as store
        param target from service.Upgrade
        param pace from service.Pace
        inventory { group kv: store.Member { nodes 3.. } }
        let rollout = store.for_upgrade(kv, target, pace)
        """ + statements + "\n");
  }
}
