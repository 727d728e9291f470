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
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the lock of a failed upgrade tells an operator in another directory or on another machine. */
@Gate
final class ColleagueTest {
  @TempDir
  Path root;
  private UpgradedStore store;
  private Session colleague;

  private String failUpgrade(String more, String options) throws IOException {
    store = new UpgradedStore(root).start("1.0", "1.0", "1.0");
    colleague = store.checkout(root.resolve("second"), "");
    store.touch("kv-2/broken-2.0");
    var owner = store.checkout(root.resolve("first"), "");
    var playbook = root.resolve("first/upgrade.upg");
    Files.writeString(playbook, Files.readString(playbook).replace("kv.roll(", more + "\nkv.roll("));
    return runName(upg(3, owner, UPGRADE + options));
  }

  private void moveOwnerToAnotherMachine() throws IOException {
    try (var files = Files.list(root.resolve("upg-lock"))) {
      for (var file : files.toList()) {
        Files.writeString(file, Files.readString(file).replaceAll("(?m)^host=.*", "host=laptop"));
      }
    }
  }

  /** The arguments of the command on the screen that starts with these words. */
  private static String offered(Session.Result screen, String words) {
    return Pattern.compile("`upg (" + words + "[^`]*)`").matcher(screen.seen()).results().findFirst()
        .orElseThrow(() -> new AssertionError(screen.seen())).group(1);
  }

  @Test
  void aRollbackWithoutRunsLeadsToTheDirectoryThatHasThem() throws IOException {
    var run = failUpgrade("", "");
    assertEnds(colleague.run("rollback"), 2, "No runs found", "add `-i INVENTORY`");
    assertEnds(colleague.run("rollback", "-i", "hosts.ini"), 2, "down: kv-2", "In " + root.resolve("first"),
        "To return kv-2, kv-1 to 1.0, run `upg rollback " + run + "` there.");
    assertEquals(Set.of(run), store.lockHolders());
  }

  @Test
  void withoutTheJournalTheLockHasTheCommandForTheNodeThatIsDown() throws IOException {
    failUpgrade("report.rollback_with(servers[1], \"note\", \"private\")", "");
    moveOwnerToAnotherMachine();
    var held = upg(4, colleague, UPGRADE);
    assertEnds(held, 4, "down: kv-2", "on laptop");
    assertFalse(held.seen().contains("private"), held.seen());
    upg(0, colleague, offered(held, "run").replace("INVENTORY", "hosts.ini"));
    assertEquals("2.0 1.0(away) 1.0 on", store.state());
  }

  @Test
  void withAStoreTheCommandWorksAnywhere() throws IOException {
    var url = PostgresServer.shared().newDatabase().url();
    failUpgrade("", " --store " + url);
    colleague = colleague.with("PGPASSWORD", URI.create(url).getUserInfo().split(":", 2)[1]);
    moveOwnerToAnotherMachine();
    var held = upg(4, colleague, UPGRADE);
    assertEnds(held, 4, "down: kv-2", "To return kv-2, kv-1 to 1.0");
    upg(0, colleague, offered(held, "rollback").replace("'", "") + " --yes");
    assertEquals("1.0 1.0 1.0 on", store.state());
  }

  @Test
  void noRollbackIsOfferedPastThePointOfNoReturn() throws IOException {
    failUpgrade("report.no_rollback(servers[0], \"new format\")", "");
    moveOwnerToAnotherMachine();
    var held = upg(4, colleague, UPGRADE);
    assertFalse(held.seen().contains("rollback"), held.seen());
  }
}
