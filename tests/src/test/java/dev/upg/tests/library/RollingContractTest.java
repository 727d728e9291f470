package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.cli.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;

/** What the optional members of {@code rolling} add, and what they can't take away. */
@Gate
class RollingContractTest extends ToyServers {
  private static final String ONE_WAY = """
      fun irreversible(former: version, release: service.Release) -> string? {
        return if former < release.version then "${former} can't read the files of ${release.version}" else none
      }
      """;
  private static final String REASON = "1.0 can't read the files of 2.0";

  @Test
  void thePointOfNoReturnIsAnnouncedAndRefusesEveryRollback() throws IOException {
    declare(ONE_WAY);
    var plan = session.run("plan", "upgrade.upg", "-i", "hosts.ini", "--set", "version=2.0", "--set",
        "install_command=" + INSTALL);
    assertEnds(plan, 0, "no way back after its first start", "Upgrade b to 2.0?");
    assertFalse(plan.seen().contains("Upgrade c to"), plan.seen());
    assertEnds(upgrade(INSTALL, "--limit", "b"), 0, "no way back after its first start with 2.0: " + REASON);
    assertEnds(session.run("rollback", "--yes"), 2, REASON);
    assertEnds(rollBack(), FAILED, "b: " + REASON, "[unsupported-downgrade]");
    assertEquals("( stop-b start-b )", events());
  }

  @Test
  void aVersionBeyondTheTableMustBeAcceptedInBothDirections() throws IOException {
    edit("toy.upg", "use service", "use service\nuse version_paths");
    declare("""
        fun version_table() -> version_paths.Table {
          return version_paths.Table("Toy", "1.0", [version_paths.Upgrade("0.9", "1.0", "guide")], [])
        }""");
    var accept = "--accept=unlisted-version=tried in staging";
    assertEnds(upgrade(INSTALL, "--limit", "b"), FAILED, "[unlisted-version]");
    assertEnds(upgrade(INSTALL, "--limit", "b", accept), 0, "may have no way back");
    assertEnds(session.run("rollback", "--yes"), 2, "upg doesn't know whether Toy can return from 2.0 to 1.0");
    assertEnds(rollBack(), FAILED, "[unlisted-version]");
    assertEnds(run("rollback.upg", "--set", "version=1.0", "--set", "install_command=" + INSTALL, accept), 0);
    assertEquals("( stop-b start-b ) ( stop-b start-b )", events());
  }

  @Test
  void aTerminalIsAskedOnceAndItsNoOutlastsAResume() throws IOException {
    declare(ONE_WAY);
    session = new Session(folder).answering("n");
    assertEnds(upgrade(INSTALL, "--limit", "b,c"), FAILED, "Confirmation declined");
    assertEnds(new Session(folder).run("resume"), FAILED, "--approve finalize");
    assertEquals("", events());
    assertEnds(new Session(folder).answering("y").run("resume"), 0);
    assertEquals("( stop-b start-b ) ( stop-c start-c )", events());
  }

  @Test
  void onlyAStartPassesThePointOfNoReturn() throws IOException {
    declare(ONE_WAY);
    edit("upgrade.upg", "toy.roll(db, rollout)", """
        foreach node in db {
          toy.prepare(db, node, rollout)
          toy.stop(db, node, rollout)
          toy.install(db, node, rollout)
          remote node in node.home timeout 1m "test -e ../may-start"
          toy.start(db, node, rollout)
        }""");
    Files.createFile(folder.resolve("b/broken-2.0"));
    assertEnds(upgrade(INSTALL, "--limit", "b"), FAILED, "returns b to 1.0");
    Files.createFile(folder.resolve("may-start"));
    assertEnds(session.run("resume"), FAILED, "not possible");
  }

  @Test
  void aPointAtTheLastStartLeavesACanaryItsWayBack() throws IOException {
    declare(ONE_WAY + "fun no_return() -> service.NoReturn { return service.NoReturn(\"last start\", \"risen\") }");
    var canary = upgrade(INSTALL, "--limit", "b");
    assertFalse(canary.seen().contains(REASON), canary.seen());
    assertEnds(session.run("rollback", "--yes"), 0);
    assertEnds(upgrade(INSTALL, "--approve", "finalize"), 0, "no way back after the last server's start");
    assertEnds(rollBack(), FAILED, "[risen]");
  }

  @Test
  void nothingIsSaidOfFinalizingWithoutSuchAStep() throws IOException {
    var module = folder.resolve("toy.upg");
    Files.writeString(module, Files.readString(module).replaceAll("(?m)^.*finalize.*$", ""));
    var result = upgrade(INSTALL, "--limit", "b");
    assertEnds(result, 0);
    assertFalse(result.seen().contains("inalize"), result.seen());
  }

  @Test
  void thePreflightFindsADownServerOutsideTheLimit() throws IOException {
    kill("c");
    assertEnds(upgrade(INSTALL, "--limit", "b"), FAILED, "nothing was changed", "c: is down", "[down-outside-limit]");
    assertEquals("", events());
  }

  @Test
  void oneOfTwoDownServersIsRepairedButThatIsNoSuccess() throws IOException {
    kill("b");
    kill("c");
    assertEnds(upgrade(INSTALL, "--limit", "b", "--set", "heal_timeout=30s"), FAILED,
        "not healthy at the end: c is silent");
    assertEquals("( start-b )", events());
  }

  @Test
  void aDeadServersStartCommandIsPrintedOnlyIfItIsSafe() throws IOException {
    declare("probe manual_start_problems(node: Member) -> list<string> { return _read(node, \"hazard\").lines() }");
    var hazard = Files.writeString(folder.resolve("c/hazard"), "it still leads");
    var command = "`cd " + folder.resolve("c");
    var result = upgrade("cd ../c; rm -f running; while [ -e /proc/$(cat pid)/exe ]; do sleep 0.05; done; false");
    assertEnds(result, FAILED, "Don't start it yet: it still leads");
    assertFalse(result.seen().contains(command), result.seen());
    Files.delete(hazard);
    assertEnds(session.run("resume"), FAILED, command);
  }

  @Test
  void theMembersMustAgreeOnWhoTheyAre() throws IOException {
    declare("probe members_seen_by(node: Member) -> list<string>? { return _read(node, \"peers\").words() }");
    Files.writeString(folder.resolve("a/peers"), "a b c");
    Files.writeString(folder.resolve("b/peers"), "c b a");
    Files.writeString(folder.resolve("c/peers"), "c x y");
    assertEnds(upgrade(INSTALL), FAILED, "on a, b they are a, b, c; on c they are c, x, y");
    assertEquals("", events());
  }

  @Test
  void ownSettingsComeOnTopOfTheStartOptions() {
    assertEnds(upgrade(INSTALL + "; sed -i '1i ulimit -n 200' start"), FAILED, "b: open_files was", "is 200");
  }

  @Test
  void ownChecksOfTheServersComeOnTopOfTheSharedOnes() throws IOException {
    declare("fun check_servers() -> list<report.Finding> { return [] }");
    assertEnds(upgrade(INSTALL, "--set", "room=1000TiB"), FAILED, "[no-room]");
  }

  @Test
  void problemsKnowWhoIsAboutToStop() throws IOException {
    edit("toy.upg", "excused: list<Member>) -> list<string> {", """
        excused: list<Member>, stopping: Member?) -> list<string> {
        if stopping?.name == "c" { return ["a queue needs it"] }""");
    declare("""
        action after_start(node: Member) { _log(node, "started") }
        action after_recovery(node: Member) { _log(node, "recovered") }
        """);
    assertEnds(upgrade(INSTALL, "--set", "heal_timeout=15s"), FAILED, "c was not stopped: a queue needs it");
    assertEquals("( stop-b start-b ) started recovered", events());
  }

  @Test
  void aRebootChecksForAServerThatCameBack() throws IOException {
    declare("""
        ## @disrupts
        action _reboot(node: Member) { _log(node, "reboot") }
        action install_release(node: Member) {
          remote node in node.home timeout 1m "sh start; rm ../c/running"
          _reboot(node)
        }
        """);
    edit("upgrade.upg", "toy.roll(db, rollout)", """
        toy.stop(db, db[1], rollout)
        toy.install(db, db[1], rollout.with(release: rollout.release.with(update_os: true)))""");
    assertEnds(upgrade(INSTALL, "--accept", "other-database=other tests run servers on this machine"), FAILED,
        "has changed since its check: c is silent");
    assertEquals("stop-b start-b", events());
  }

  @Test
  void aHostOfAnotherDatabaseIsNotStoppedForAReboot() throws IOException {
    Files.writeString(folder.resolve("hosts.ini"), Files.readString(folder.resolve("hosts.ini")) + "[etcd]\nb\n");
    edit("upgrade.upg", "toy.roll(db, rollout)", """
        toy.preflight(db, rollout)
        toy.stop(db, db[1], rollout.with(release: rollout.release.with(update_os: true)))""");
    assertEnds(upgrade(INSTALL), FAILED, "b was not stopped", "`etcd`", "[other-database]");
    assertEquals("", events());
  }

  @Test
  void aStopOfSeveralUnmarkedCommandsIsCheckedInBetween() throws IOException {
    declare("""
        action stop_server(node: Member) {
          remote node in node.home timeout 1m "rm ../c/running"
          _log(node, "halt")
        }
        """);
    assertEnds(upgrade(INSTALL), FAILED, "has changed since its check: c is silent");
    assertEquals("( )", events());
  }

  private Session.Result rollBack() {
    return run("rollback.upg", "--set", "version=1.0", "--set", "install_command=" + INSTALL);
  }

  private void declare(String members) throws IOException {
    Files.writeString(folder.resolve("toy.upg"), members + "\n", StandardOpenOption.APPEND);
  }

  private void edit(String file, String text, String replacement) throws IOException {
    var before = Files.readString(folder.resolve(file));
    assertTrue(before.contains(text), text);
    Files.writeString(folder.resolve(file), before.replace(text, replacement));
  }
}
