package dev.upg.cli;

import static dev.upg.cli.CommandsInFolder.assertEnds;
import static dev.upg.cli.StoredCluster.runName;
import static dev.upg.cli.StoredCluster.upg;
import static dev.upg.cli.UpgradedStore.UPGRADE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.Gate;
import dev.upg.run.store.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Rollbacks through several runs. */
@Gate
final class RollbackChainTest extends WithUpgradedStore {
  private String upgrade(String options) {
    return runName(upg(0, session, UPGRADE.replace("2.0", options)));
  }

  @Test
  void theSummaryNamesTheRunOfEachMeasurement() throws IOException {
    var module = root.resolve("kv.upg");
    Files.writeString(module,
        Files.readString(module).replace("if up(node) {", "report.longest(\"pause\", node.name, 2s); if up(node) {"));
    store.touch("kv-1/broken-2.0");
    var run = runName(upg(3, session, UPGRADE));
    assertEnds(session.run("rollback", "--yes"), 0, "longest pause in run " + run + " ",
        "longest pause in this rollback");
  }

  @Test
  void aRollbackKeepsTheRemarksOfARunThatHasSucceeded() throws IOException {
    var module = root.resolve("kv.upg");
    Files.writeString(module, Files.readString(module).replace("if up(node) {",
        "report.remark(\"check data\", \"stopped at ${running(node) ?? wanted}\"); if up(node) {"));
    upgrade("2.0");
    assertEnds(session.run("rollback", "--yes"), 0, "stopped at 1.0", "stopped at 2.0");
  }

  @Test
  void everyScreenNamesTheCanaryUntilItIsBack() throws IOException {
    var canary = upgrade("2.0 --limit kv-1");
    store.touch("kv-3/broken-2.0");
    upg(3, session, UPGRADE);
    var rest = "Not on 1.0 yet: kv-1, changed by run " + canary + ". To return it too: `upg rollback " + canary + "`";
    assertEnds(session.run("rollback", "--yes"), 0, rest);
    assertEnds(session.run("show"), 0, rest);
    assertEnds(session.run("rollback", "--yes"), 2, "rolled back already", rest);
    assertFalse(upg(0, session, "rollback --yes " + canary).seen().contains("Not on"));
    assertEquals(OLD, store.state());
    assertEnds(session.run("rollback", "--yes"), 2, "Found no other run to roll back");
  }

  @Test
  void anAbortLeadsToTheRollbackAndThatToACanaryOfAnotherVersion() throws IOException {
    var canary = upgrade("1.9 --limit kv-1");
    store.touch("kv-2/broken-2.0");
    var run = runName(upg(3, session, UPGRADE));
    store.start("2.0", "2.0", "1.0");
    assertEnds(session.run("abort"), 0, "`upg rollback " + run + "`");
    assertEnds(session.run("show"), 0, "`upg rollback " + run + "`");
    assertEnds(session.run("rollback", "--yes"), 0, "Not on 1.0 yet: kv-1", "`upg rollback " + canary + "`");
  }

  @Test
  void anAbortedRollbackIsUnfinishedAlsoWhereItHasReturnedANode() throws IOException {
    upgrade("2.0");
    store.touch("kv-1/broken-1.0");
    upg(3, session, "rollback --yes");
    store.start("1.0", "2.0", "2.0");
    var aborted = session.run("abort");
    assertEnds(aborted, 0, "The rollback is unfinished for ", "To finish it: `upg rollback");
    assertFalse(aborted.seen().contains("Not rolled back"), aborted.seen());
  }

  @Test
  void oneAnswerLeadsThroughAllRunsAndNoFurther() throws IOException {
    upgrade("1.1");
    upgrade("2.0 --limit kv-2");
    upgrade("2.0");
    store.touch("kv-2/broken-3.0");
    upg(3, session, UPGRADE.replace("2.0", "3.0"));
    store.touch("log");
    assertEnds(session.answering("y").run("rollback", "--to", "1.1.0"), 0,
        "Return kv-2, kv-1 to 2.0, then kv-1, kv-3 to 1.1, then kv-2 to 1.1, and end run ");
    assertEquals("kv-2=2.0 kv-1=2.0 kv-1=1.1 kv-3=1.1 kv-2=1.1", store.changes());
    assertEquals(Set.of(), store.lockHolders());
    assertEnds(session.run("rollback", "--to", "1.1"), 2, "Nothing to roll back");
  }

  @Test
  void aRepeatedCommandOnlyNamesTheEarlierUpgrade() throws IOException {
    var first = upgrade("2.0");
    upgrade("3.0");
    assertFalse(upg(0, session, "rollback --yes").seen().contains(first));
    assertEnds(session.run("rollback", "--yes"), 2, "To return kv-1, kv-2, kv-3 to 1.0: `upg rollback " + first + "`");
    upg(0, session, "rollback --yes " + first);
    assertEquals(OLD, store.state());
  }

  @Test
  void aResumedStepTakesTheRestOfTheWay() throws IOException {
    upgrade("2.0");
    upgrade("3.0");
    store.touch("kv-2/broken-2.0");
    assertEnds(session.run("rollback", "--yes", "--to", "1.0"), 3, "kv-3: not rolled back");
    store.remove("kv-2/broken-2.0");
    assertFalse(upg(0, session, "resume --rerun").seen().contains("Not on"));
    assertEquals(OLD, store.state());
  }

  @Test
  void theRestOfTheWayKeepsItsLimit() throws IOException {
    upgrade("2.0");
    upgrade("3.0");
    store.touch("kv-2/broken-2.0");
    upg(3, session, "rollback --yes --to 1.0 --limit kv-1,kv-2");
    store.remove("kv-2/broken-2.0");
    upg(0, session, "resume --rerun");
    assertEquals("1.0 1.0 3.0 on", store.state());
  }

  @Test
  void nothingBeginsUnlessEveryNodeHasAWay() throws IOException {
    store.start("1.0", "1.0", "1.1");
    upgrade("2.0");
    upgrade("3.0");
    assertEnds(session.run("rollback", "--yes", "--to", "0.9"), 2, "No recorded run leads back to 0.9", "`--to 1.0`");
    assertEnds(session.run("rollback", "--yes", "--to", "1.0"), 2, "to 1.0 on kv-3", "`--limit kv-1,kv-2`");
    var limited = "rollback --yes --to 1.0 --limit kv-1,kv-2";
    assertEnds(session.run((limited + " --set archive=a").split(" ")), 2, "one run at a time");
    assertEquals("3.0 3.0 3.0 on", store.state());
    upg(0, session, limited);
    assertEquals("1.0 1.0 3.0 on", store.state());
  }

  @Test
  void aPointOfNoReturnOnTheWayRefusesTheFirstStep() throws IOException {
    session = store.checkout(root,
        "if version == core.version(\"2.0\") { report.no_rollback(servers[0], \"new format\") }");
    upgrade("2.0");
    upgrade("3.0");
    assertEnds(session.run("rollback", "--yes", "--to", "1.0"), 2, "new format");
    assertEquals("3.0 3.0 3.0 on", store.state());
  }

  @Test
  void theRunsOfAnotherClusterAreNoPartOfTheWay() throws IOException {
    var staging = new UpgradedStore(root.resolve("staging")).start("1.0", "1.0", "1.0");
    staging.checkout(staging.root(), "");
    upg(0, session, UPGRADE.replace("hosts.ini", "staging/hosts.ini"));
    upgrade("2.0 --limit kv-2");
    upg(0, session, "rollback --yes --to 1.0");
    assertEquals(OLD, store.state());
    assertEquals("2.0 2.0 2.0 on", staging.state());
  }

  @Test
  void anUpgradeFromElsewhereBetweenTwoRunsIsNotUndoneUnasked() throws IOException {
    var first = upgrade("2.0");
    store.start("2.5", "2.5", "2.5");
    upgrade("3.0");
    assertEnds(session.run("rollback", "--yes", "--to", "1.0"), 2,
        "Other runs changed this cluster after run " + first);
    assertEquals("2.5 2.5 2.5 on", store.state());
  }

  @Test
  void theRunsOfAStoreChainToo() throws IOException {
    session = session.with("UPG_STORE", PostgresServer.shared().newDatabase().url());
    upgrade("2.0 --cluster kv --limit kv-1");
    var rest = upgrade("2.0 --cluster kv");
    upg(0, session, "rollback --yes --to 1.0 " + rest);
    assertEquals(OLD, store.state());
  }
}
