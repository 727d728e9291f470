package dev.upg.cli;

import static dev.upg.cli.CommandsInFolder.assertEnds;
import static dev.upg.cli.StoredCluster.runName;
import static dev.upg.cli.StoredCluster.upg;
import static dev.upg.cli.UpgradedStore.UPGRADE;
import static dev.upg.cli.WithUpgradedStore.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.run.lock.JournalCopy;
import dev.upg.run.lock.LockNode;
import dev.upg.run.store.postgres.PostgresServer;
import dev.upg.transport.local.LocalHost;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the lock of a failed upgrade tells an operator on another machine, and how they roll it back. */
@Gate
final class ColleagueTest {
  @TempDir
  Path root;
  private UpgradedStore store;
  private Session owner;
  private Session colleague;

  private void checkOut(String more) throws IOException {
    store = new UpgradedStore(root).start("1.0", "1.0", "1.0");
    colleague = store.checkout(root.resolve("second"), "");
    owner = store.checkout(root.resolve("first"), "");
    for (var directory : List.of("first", "second")) {
      var playbook = root.resolve(directory).resolve("upgrade.upg");
      Files.writeString(playbook, Files.readString(playbook).replace("kv.roll(", more + "kv.roll("));
    }
  }

  private String failUpgrade(String more, String options) throws IOException {
    checkOut(more);
    store.touch("kv-2/broken-2.0");
    var run = runName(upg(3, owner, UPGRADE + options));
    moveOwnerToAnotherMachine();
    return run;
  }

  private static String takeOver(String run) {
    return "rollback -i hosts.ini --take-over " + run + " --yes";
  }

  private List<Path> files(String directory) throws IOException {
    try (var files = Files.walk(root.resolve(directory))) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  private void moveOwnerToAnotherMachine() throws IOException {
    editLocks("(?m)^host=.*", "host=laptop");
  }

  private void editLocks(String pattern, String replacement) throws IOException {
    try (var files = Files.list(root.resolve("upg-lock"))) {
      for (var file : files.toList()) {
        Files.writeString(file, Files.readString(file).replaceAll(pattern, replacement));
      }
    }
  }

  /** The arguments of the command on the screen that starts with these words. */
  private static String offered(Session.Result screen, String words) {
    return Pattern.compile("(?m)^ +upg (" + words + " .*)$").matcher(screen.seen()).results().findFirst()
        .orElseThrow(() -> new AssertionError(screen.seen())).group(1);
  }

  @Test
  void theCommandOfTheLockReturnsEveryNodeWithTheParametersOfTheRun() throws IOException {
    Files.writeString(root.resolve("parameters.yml"), "note: '!'\n");
    failUpgrade("", " --set-file ../parameters.yml");
    store.remove("parameters.yml");
    assertEnds(colleague.run("rollback"), 2, "No runs found", "add `-i INVENTORY`");
    var held = upg(2, colleague, "rollback -i hosts.ini");
    assertEnds(held, 2, "down: kv-2", "in " + root.resolve("first") + " on laptop");

    upg(0, colleague, offered(held, "rollback") + " --yes");
    assertEquals("kv-1=2.0! kv-2=2.0! kv-2=1.0! kv-1=1.0!", store.changes());
    assertEquals(OLD, store.state());
    assertEquals(Set.of(), store.lockHolders());
    assertEquals(List.of(), files(".upg/unsent"));
  }

  @Test
  void theFirstOperatorIsToldAndChangesNothing() throws IOException {
    var run = failUpgrade("", "");
    upg(0, colleague, takeOver(run));
    store.remove("kv-2/broken-2.0");
    var changes = store.changes();
    for (var command : List.of("resume", "abort", "rollback")) {
      assertEnds(owner.run(command, "--yes", "--accept-changes"), 2, "Run " + run + " was taken over to be rolled");
    }
    assertEquals(changes, store.changes());
    assertEquals(Set.of(), store.lockHolders());
    upg(0, owner, UPGRADE);
  }

  @Test
  void aRunThatWasKilledInMidTurnIsRolledBackOnceItCountsAsDead() throws Exception {
    checkOut("");
    store.checkout(root, "");
    store.touch("kv-2/hold");
    try (var child = Child.start(root, (UPGRADE + " -vv").split(" ", -1))) {
      child.readUntil("holding");
      var run = store.lockHolders().iterator().next();
      assertEnds(colleague.run(takeOver(run).split(" ", -1)), 4, "it is still working");
      child.signal("KILL");
      child.end();
    }
    store.remove("kv-2/hold");
    moveOwnerToAnotherMachine();
    var held = upg(4, colleague, UPGRADE);
    assertEnds(held, 4, "it counts as dead in ");

    editLocks("(?m)^renewed=.*", "renewed=1");
    upg(0, colleague, offered(held, "rollback") + " --yes");
    assertEquals(OLD, store.state());
    assertEquals(Set.of(), store.lockHolders());
  }

  @Test
  void aCheckoutOfAnotherCommitRestoresTheSettingsOnceThatIsAccepted() throws IOException {
    var run = failUpgrade("", "");
    var module = root.resolve("second/kv.upg");
    Files.writeString(module, Files.readString(module).replace("use report\n", "use report\n# edited\n"));
    var refused = upg(2, colleague, takeOver(run));
    assertEnds(refused, 2, "file kv.upg changed");
    upg(0, colleague, offered(refused, "rollback"));
    assertEquals(OLD, store.state());
  }

  @Test
  void afterANoTheRunIsStillItsOwners() throws IOException {
    var run = failUpgrade("", "");
    assertEnds(colleague.answering("n").run("rollback", "-i", "hosts.ini", "--take-over", run), 2,
        "\n  upg rollback -i hosts.ini --take-over " + run + "\n");
    assertEquals(List.of(), files("second/.upg/runs"));
    store.remove("kv-2/broken-2.0");
    upg(0, owner, "resume --rerun");
    assertEquals(List.of(), files(".upg/unsent"));
  }

  @Test
  void aRollbackOfACopyIsResumedLikeAnyOther() throws IOException {
    var run = failUpgrade("", "");
    store.touch("kv-1/broken-1.0");
    upg(3, colleague, takeOver(run));
    store.remove("kv-1/broken-1.0");
    upg(0, colleague, "resume --rerun");
    assertEquals(OLD, store.state());
    assertEquals(Set.of(), store.lockHolders());
  }

  @Test
  void aSecretMustBeGivenAgain() throws IOException {
    Files.writeString(root.resolve("secret.yml"), "token: s3cr3t-token\n");
    var run = failUpgrade("", " --set-file ../secret.yml");
    var refused = upg(2, colleague, takeOver(run));
    assertEnds(refused, 2, "never put on the nodes: token");
    var lock = new LockNode("kv-1", "any", new LocalHost(), Optional.of(root.toString()));
    var copy = new String(JournalCopy.load(List.of(lock), run), StandardCharsets.UTF_8);
    assertTrue(copy.contains("token") && !copy.contains("s3cr3t"), copy);
    upg(0, colleague, offered(refused, "rollback").replace("FILE", "../secret.yml"));
    assertEquals(OLD, store.state());
  }

  @Test
  void yesDoesNotAllowACommandFromANodeOnThisMachine() throws IOException {
    var run = failUpgrade("param drain_local: string = \"\"\nsay drain_local\n", " --set drain_local=./drain");
    assertEnds(colleague.run(takeOver(run).split(" ", -1)), 2, "run on this machine:\n  drain_local=./drain",
        "--take-over " + run + " --set drain_local=./drain --yes");
    upg(2, colleague.answering("n"), takeOver(run));
    assertEquals(Set.of(run), store.lockHolders());
    upg(0, colleague.answering("y"), takeOver(run));
  }

  @Test
  void aPlaybookThatUsesThisMachineNeedsATerminal() throws IOException {
    var run = failUpgrade("remote this_machine() \"echo ${note}\"\n", "");
    assertEnds(colleague.run(takeOver(run).split(" ", -1)), 2, "Run this in a terminal");
  }

  @Test
  void noPlaybookIsTakenFromTheNodes() throws IOException {
    var run = failUpgrade("", "");
    store.remove("second/rollback.upg");
    assertEnds(colleague.run(takeOver(run).split(" ", -1)), 2, "needs the playbook `rollback.upg`");
    assertEquals(Set.of(run), store.lockHolders());
  }

  @Test
  void aJournalWithoutItsEndIsRefused() throws IOException {
    var run = failUpgrade("", "");
    for (var part : files(".upg/unsent")) {
      if (!part.endsWith("000000000000")) {
        Files.delete(part);
      }
    }
    var refused = upg(2, colleague, takeOver(run));
    assertEnds(refused, 2, "only a part of its journal");
    assertEquals("rollback " + run, offered(refused, "rollback"));
  }

  @Test
  void theLockOfAReleasedVersionHasTheCommandForTheNodeThatIsDown() throws IOException {
    var run = failUpgrade("report.rollback_with(servers[1], \"note\", \"private\")\n", "");
    editLocks("(?m)^entries=.*\n", "");
    var held = upg(2, colleague, takeOver(run));
    assertEnds(held, 2, "keeps no journal on the nodes", "down: kv-2", "on laptop");
    assertFalse(held.seen().contains("private"), held.seen());
    assertEnds(colleague.run(offered(held, "run").split(" ", -1)), 0, "run " + run + " is still unfinished",
        "kv-1 to 1.0", "has not restored its settings");
    assertEquals("2.0 1.0(away) 1.0 on", store.state());
  }

  @Test
  void theLockOfAnUnfinishedRollbackHasTheCommandThatReturnsItsNodes() throws IOException {
    failUpgrade("", "");
    store.touch("kv-1/broken-1.0");
    upg(3, owner, "rollback --yes");
    moveOwnerToAnotherMachine();
    store.remove("kv-1/broken-1.0");
    upg(0, colleague, offered(upg(2, colleague, "rollback -i hosts.ini"), "run"));
    assertEquals("1.0(away) 1.0(away) 1.0 on", store.state());
  }

  @Test
  void withAStoreTheCommandWorksAnywhere() throws IOException {
    var url = PostgresServer.shared().newDatabase().url();
    failUpgrade("", " --store " + url);
    colleague = colleague.with("PGPASSWORD", URI.create(url).getUserInfo().split(":", 2)[1]);
    var held = upg(4, colleague, UPGRADE);
    assertEnds(held, 4, "down: kv-2", "To return kv-2, kv-1 to 1.0");
    upg(0, colleague, offered(held, "rollback").replace("'", "") + " --yes");
    assertEquals("1.0 1.0 1.0 on", store.state());
  }

  @Test
  void withAStoreTheInventoryFindsTheRun() throws IOException {
    var url = PostgresServer.shared().newDatabase().url();
    var run = failUpgrade("", " --store " + url);
    assertEnds(colleague.run("rollback", "-i", "hosts.ini", "--store", url), 2, "down: kv-2", run);
    upg(0, colleague, takeOver(run) + " --store " + url);
    assertEnds(colleague.run("rollback", "-i", "hosts.ini", "--store", url), 2, "Found no lock", "`--cluster NAME`");
  }

  @Test
  void withAStoreTheOptionNamesTheRunAndItsParameterFileIsNotNeeded() throws IOException {
    var url = PostgresServer.shared().newDatabase().url();
    Files.writeString(root.resolve("parameters.yml"), "note: '!'\n");
    var run = failUpgrade("", " --set-file ../parameters.yml --store " + url);
    store.remove("parameters.yml");
    upg(0, colleague, takeOver(run) + " --store " + url);
    assertEquals("kv-1=2.0! kv-2=2.0! kv-2=1.0! kv-1=1.0!", store.changes());
    assertEquals(OLD, store.state());
  }

  @Test
  void noRollbackIsOfferedPastThePointOfNoReturn() throws IOException {
    failUpgrade("report.no_rollback(servers[0], \"new format\")\n", "");
    var held = upg(4, colleague, UPGRADE);
    assertFalse(held.seen().contains("rollback"), held.seen());
  }
}
