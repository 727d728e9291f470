package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Releases that real apt and dnf install from a local repository. The server is a packaged {@code sleep} that always reports 1.2.3. */
final class DistributionTest {
  private static final String PLAYBOOK = """
      playbook "Packages"
      use distribution
      use report
      use service
      inventory { group host { nodes 1..; home: path } }
      let server = service.Service(node: host[0], name: "kv", home: host[0].home, programs: ["kv"],
        start_command: "setsid ./kv 900 > /dev/null 2>&1 < /dev/null & echo $! >> ../pids")
      let reported = version("1.2.3")
      %s
      """;
  private static final String START = "server.start(); wait until server.alive() timeout 1m";
  private static final String UPGRADE = """
      report.require_none(service.check_release([server], release, room: 1MiB))
      if server.is_due(release, reported) {
        server.stage(release)
        server.stop()
        server.install(release, reboot: false)
        server.start()
        wait until server.alive() timeout 1m
        require server.runs(release, reported) else server.mismatch(release, reported)
      }
      """;
  private static final String OLD = "5:1.2.3-1~deb12u7";
  /** Sorts before {@link #OLD} as a string. */
  private static final String NEW = "5:1.2.3-1~deb12u10";

  private final Map<String, Object> parameters = new HashMap<>();

  @TempDir
  private Path root;

  @AfterEach
  void stopServers() throws IOException {
    starts().forEach(pid -> ProcessHandle.of(Long.parseLong(pid)).filter(
        process -> process.info().command().filter(path -> path.startsWith(root.toString())).isPresent())
        .ifPresent(ProcessHandle::destroyForcibly));
  }

  @Test
  void aptInstallsASecurityUpdate() throws Exception {
    installsASecurityUpdate("apt");
  }

  @Thorough
  @Test
  void dnfInstallsASecurityUpdate() throws Exception {
    installsASecurityUpdate("dnf");
  }

  private void installsASecurityUpdate(String manager) throws Exception {
    var repository = running(manager);
    repository.run("echo edited > home/kv.conf; publish kv " + NEW + "; publish kv-tools " + NEW);
    assertEquals(List.of("kv, kv-tools: was " + OLD + ", is " + NEW), upgrade(repository, "newest"));
    assertEquals("kv=" + NEW + " kv-tools=" + NEW, repository.run("installed"));
    assertEquals("edited\ndefault of " + NEW, repository.run("cat home/kv.conf home/kv-tools.conf"));
    assertFalse(Files.exists(root.resolve("restarts")));
    assertEquals(2, starts().size());
  }

  @Thorough
  @ParameterizedTest
  @ValueSource(strings = {"apt", "dnf"})
  void aVersionIsExactOrABeginning(String manager) throws Exception {
    var repository = running(manager);
    repository.run("publish kv " + NEW + "; publish kv 5:1.2.30-1PGDG.rhel9");
    assertEquals(List.of("1.2.30 5:1.2.30-1PGDG.rhel9", "1.2.3 " + NEW, "1.2.3 " + OLD, "1.2.30 5:1.2.30-1PGDG.rhel9"),
        run(repository, """
            foreach wanted in ["newest", "1.2.3", "1.2.3-1~deb12u7", "5:1.2.30-1PGDG.rhel9"] {
              let release = service.release([server], wanted, packages: ["kv"])
              say "${release.version} ${release.packages[0].packages[0].to}"
            }"""));
    assertFails("host-1: finds no kv 1.2.3-1~deb12u1, only 5:1.2.30-1PGDG.rhel9, " + NEW + ", " + OLD
        + ". Choose one of those, or add a repository that has it. "
        + "If that version is in a package of another name, use `install_command` [no-such-version]",
        upgrade(repository, "1.2.3-1~deb12u1"));
    assertFails("no node has the package kw installed",
        run(repository, "let release = service.release([server], \"newest\", packages: [\"kv\", \"kw\"])"));
  }

  @Thorough
  @ParameterizedTest
  @ValueSource(strings = {"apt", "dnf"})
  void thePreviousVersionRollsBack(String manager) throws Exception {
    var repository = running(manager);
    repository.run("publish kv " + NEW + "; publish kv-tools " + NEW);
    upgrade(repository, NEW);
    assertEquals(List.of("kv, kv-tools: was " + NEW + ", is " + OLD), upgrade(repository, OLD));
    assertEquals("kv=" + OLD + " kv-tools=" + OLD, repository.run("installed"));
  }

  @Thorough
  @ParameterizedTest
  @ValueSource(strings = {"apt", "dnf"})
  void aServerIsDueOnlyWhileItRunsAReplacedFile(String manager) throws Exception {
    var repository = running(manager);
    repository.run("publish kv " + NEW + "; add kv" + (manager.equals("apt") ? "=" : "-") + NEW);
    assertEquals(List.of(), upgrade(repository, "newest"));
    assertEquals(2, starts().size());
    assertEquals(List.of(), upgrade(repository, "newest"));
    assertEquals(2, starts().size());
  }

  @Thorough
  @ParameterizedTest
  @ValueSource(strings = {"apt", "dnf"})
  void whatCanBeKnownFailsBeforeTheStop(String manager) throws Exception {
    var repository = running(manager);
    repository.run("publish kv " + NEW + " missing-library");
    assertFails("missing-library", upgrade(repository, "newest"));
    repository.run("publish kv 5:1.2.3-2; hold kv");
    assertFails("host-1: kv is held at " + OLD + ". Accept this finding to install 5:1.2.3-2",
        upgrade(repository, "newest"));
    repository.run("mv repository gone");
    assertFails("host-1: can't refresh the package lists", upgrade(repository, "newest"));
    assertEquals(List.of("true"), run(repository, "say \"${server.running()}\""));
    assertEquals(1, starts().size());
  }

  @Thorough
  @ParameterizedTest
  @ValueSource(strings = {"apt", "dnf"})
  void aHeldLockLeavesNoServerDown(String manager) throws Exception {
    var repository = running(manager);
    repository.run("publish kv " + NEW);
    var release = "let release = service.release([server], \"newest\", packages: [\"kv\"])\n";
    var holder = "is still held by process " + ProcessHandle.current().pid();
    try (var channel = FileChannel.open(repository.lock(), StandardOpenOption.WRITE)) {
      channel.lock();
      assertFails(holder, run(repository, release + "distribution.download(release.packages[0], 4s)"));
      assertFails("kv on host-1 was started again with its old version",
          run(repository, release + "server.stop(); server.install(release)"));
    }
    assertEquals(2, starts().size());
  }

  @Thorough
  @ParameterizedTest
  @ValueSource(strings = {"apt", "dnf"})
  void everythingElseIsUpdatedExceptWhatIsHeld(String manager) throws Exception {
    var repository = running(manager);
    repository.run(
        "publish ssl 3-1; publish tz 1-1; add ssl tz; publish ssl 3-2; publish tz 2-1; hold tz; hold kv-tools; publish kv 5:1.3.0-1");
    assertEquals(List.of("held or kept back, and so not updated: tz", "other packages updated: 1"), run(repository,
        "let release = service.release([server], \"1.2.3\", packages: [\"kv\"], update_os: true)\n" + UPGRADE));
    assertEquals("kv=" + OLD + " kv-tools=" + OLD + " ssl=3-2 tz=1-1", repository.run("installed"));
  }

  @Thorough
  @Test
  void dnfRespectsVersionLocksAndPriorities() throws Exception {
    var repository = running("dnf");
    repository.run("publish tz 1-1; publish ssl 3-1; add tz ssl; publish tz 2-1; lock tz-0:1-1; elsewhere ssl 3-2; "
        + "elsewhere kv " + NEW);
    assertEquals(List.of("[] [held or kept back, and so not updated: tz] " + OLD), run(repository, """
        let all = distribution.select(host[0], ["kv"], "newest", everything: true)
        say "${all.updates.map(one -> one.name) + all.problems} ${all.warnings} ${all.packages[0].to}"
        """));
    repository.run("publish kv 5:1.2.3-2; lock kv-" + OLD);
    assertFails("host-1: kv is held at " + OLD, upgrade(repository, "newest"));
    repository.run("publish kv 5:1.2.2-1");
    assertFails("a version lock or an `exclude` keeps dnf from installing kv. Accept", upgrade(repository, "1.2.2"));
    accept("held-package");
    var locks = repository.run("holds");
    upgrade(repository, "newest");
    assertEquals("kv=5:1.2.3-2 kv-tools=" + OLD + " ssl=3-1 tz=1-1", repository.run("installed"));
    assertEquals(locks, repository.run("holds"));
  }

  @Thorough
  @ParameterizedTest
  @ValueSource(strings = {"apt", "dnf"})
  void anAcceptedHoldIsOverriddenAndKept(String manager) throws Exception {
    var repository = running(manager);
    repository.run("publish kv " + NEW + "; publish kv-tools " + NEW + "; hold kv; hold kv-tools");
    var select = "let selection = distribution.select(host[0], [\"kv\"], \"newest\")\n";
    assertFails("A command failed", run(repository, select + "distribution.download(selection)"));
    accept("held-package");
    assertEquals("/var/lib/upg-trial.host-1/root", run(repository, select + """
        report.require_none(selection.findings)
        distribution.download(selection)
        distribution.unpack(selection)
        say distribution.unpacked(selection) ?? "nothing"
        distribution.discard(selection)
        """).getLast());
    assertEquals("kv\nkv-tools", repository.run("holds"));
    for (var version : List.of(NEW, OLD)) {
      var said = upgrade(repository, version);
      assertEquals("kv=" + version + " kv-tools=" + version, repository.run("installed"), said::toString);
      assertEquals("kv\nkv-tools", repository.run("holds"));
    }
  }

  @Thorough
  @ParameterizedTest
  @ValueSource(strings = {"apt", "dnf"})
  void aHeldPackageThatIsNotSelectedStays(String manager) throws Exception {
    var repository = running(manager);
    var dependency = manager.equals("apt") ? "'ssl (>= 4)'" : "'ssl >= 4'";
    repository.run("publish ssl 3-1; add ssl; publish ssl 4-1; publish kv " + NEW + " " + dependency
        + "; hold kv; hold ssl");
    accept("held-package");
    assertFails("add a held package that must change too to `packages`", upgrade(repository, "newest"));
    assertEquals(1, starts().size());
  }

  /** The first installation fails. The shell of the second is killed, so that only upg can set the hold again. */
  @Thorough
  @Test
  void aHoldOutlastsAFailedInstallation() throws Exception {
    var repository = running("apt");
    repository.run("publish kv " + NEW + "; hold kv; echo 'exit 1' > hook");
    accept("held-package");
    var install = """
        let selection = distribution.select(host[0], ["kv"], "%s")
        distribution.download(selection)
        distribution.install(selection)
        """;
    var failed = run(repository, install.formatted(NEW));
    assertFails("dpkg returned an error", failed);
    assertFalse(failed.toString().contains("not restored yet"), failed::toString);
    assertEquals("kv", repository.run("holds"));
    repository.run("rm hook; dpkg --configure kv; echo 'kill -KILL $SCRIPT_PID' > hook");
    assertFails("killed", run(repository, install.formatted(OLD)));
    assertEquals("kv=" + OLD + " kv-tools=" + OLD, repository.run("installed"));
    assertEquals("kv", repository.run("holds"));
  }

  @Thorough
  @Test
  void aPinIsOverriddenAndBecomesNoHold() throws Exception {
    var repository = running("apt");
    repository.run("publish kv " + NEW + "; printf 'Package: kv\\nPin: version " + NEW
        + "\\nPin-Priority: -1\\n' > etc/preferences");
    assertFails("[held-package]", upgrade(repository, NEW));
    accept("held-package");
    upgrade(repository, NEW);
    assertEquals("kv=" + NEW + " kv-tools=" + OLD, repository.run("installed; holds"));
  }

  @Thorough
  @Test
  void aPinThatWouldDowngradeAgainIsAFinding() throws Exception {
    var repository = running("apt");
    repository.run("publish kv " + NEW + "; printf 'Package: kv\\nPin: version " + OLD
        + "\\nPin-Priority: 1001\\n' > etc/preferences");
    assertFails("a pin of apt is against kv " + NEW, upgrade(repository, NEW));
    repository.run("printf 'Package: kv\\nPin: version *\\nPin-Priority: 1001\\n' > etc/preferences");
    upgrade(repository, NEW);
    upgrade(repository, OLD);
    assertEquals(3, starts().size());
  }

  @Thorough
  @Test
  void aHeldPackageOfTheSameSourceMovesOnlyIfThatIsAccepted() throws Exception {
    var repository = running("apt");
    repository.run("publish kv " + NEW + "; publish kv-tools " + NEW + "; hold kv-tools");
    assertEquals("kv-tools is held, and stays at " + OLD + ". To upgrade it too, accept `held-package`",
        upgrade(repository, NEW).getFirst());
    accept("held-package");
    upgrade(repository, NEW);
    assertEquals("kv=" + NEW + " kv-tools=" + NEW, repository.run("installed"));
    assertEquals("kv-tools", repository.run("holds"));
  }

  @Thorough
  @Test
  void aPackageWhoseScriptHasFailedRollsBack() throws Exception {
    var repository = running("apt");
    repository.run("publish kv " + NEW + "; echo '! dpkg-query --show kv | grep -q deb12u10 || exit 1' > hook");
    assertFails("dpkg returned an error", upgrade(repository, NEW));
    assertEquals(List.of("kv: was " + NEW + ", is " + OLD), run(repository, """
        let selection = distribution.select(host[0], ["kv"], "%s")
        report.require_none(selection.findings)
        distribution.download(selection)
        distribution.install(selection)
        """.formatted(OLD)));
  }

  @Thorough
  @Test
  void aptRemovesNoPackageThatTheNewVersionReplaces() throws Exception {
    var repository = running("apt");
    repository.run("tags=$(printf 'Breaks: kv-tools\\nReplaces: kv-tools'); publish kv " + NEW);
    accept("cannot-install");
    assertFails("it would remove kv-tools. If the new version replaces that, use `install_command`",
        upgrade(repository, "newest"));
    assertEquals(1, starts().size());
  }

  @Thorough
  @Test
  void acceptedStaleListsAreStillChecked() throws Exception {
    var repository = running("apt");
    repository.run("publish kv " + NEW + " dep; echo \"deb copy:$root/gone ./\" >> etc/sources.list");
    accept("stale-package-lists");
    assertFails("[cannot-install]", upgrade(repository, "newest"));
    repository.run("publish dep 1-1");
    upgrade(repository, "newest");
    assertEquals("dep=1-1 kv=" + NEW + " kv-tools=" + OLD, repository.run("installed"));
  }

  @Thorough
  @Test
  void dnfAnnouncesWhatItRemoves() throws Exception {
    var repository = running("dnf");
    repository.run("publish ssl 3-1; publish tls 1-1; add ssl tls; tags='Obsoletes: tls < 2'; publish ssl 3-2");
    var update = "let release = service.release([server], \"1.2.3\", packages: [\"kv\"], update_os: true)\n" + UPGRADE;
    assertEquals(List.of("dnf will remove tls from host-1", "other packages updated: 1"), run(repository, update));
    repository.run("tags='Obsoletes: kv-tools < 6:1'; publish ssl 3-3");
    assertFails("dnf can't install the updates", run(repository, update));
  }

  @Thorough
  @Test
  void anUpdateThatIsOvertakenIsNotDowngraded() throws Exception {
    var repository = running("apt");
    repository.run("publish ssl 3-1; publish tz 1-1; add ssl tz; publish ssl 3-2; publish tz 2-1");
    assertEquals(List.of("packages updated: 1"), run(repository, """
        let release = service.release([server], "1.2.3", update_os: true)
        remote host[0] "cd $root; publish ssl 3-3; add ssl"
        """ + UPGRADE));
    assertEquals("kv=" + OLD + " kv-tools=" + OLD + " ssl=3-3 tz=2-1", repository.run("installed"));
  }

  @Thorough
  @Test
  void anUpdateOfTheSystemDoesNotUpgradeTheServerUnasked() throws Exception {
    var repository = running("apt");
    var release = "let release = service.release([server], \"%s\", update_os: true)\n";
    assertFails("kv on host-1 runs 1.2.3, and `update_os` alone doesn't install 1.3.0",
        run(repository, release.formatted("1.3.0") + UPGRADE));
    repository.run("publish kv 5:1.3.0-1");
    assertFails("`update_os` would upgrade kv from " + OLD + " to 5:1.3.0-1",
        run(repository, release.formatted("1.2.3") + UPGRADE));
  }

  @Thorough
  @ParameterizedTest
  @ValueSource(strings = {"apt", "dnf"})
  void aTrialSeesTheNewFilesAndInstallsNothing(String manager) throws Exception {
    var repository = running(manager);
    repository.run("publish dep 1-1; publish kv " + NEW + " dep");
    // A link in place of the trial's directory must not be followed.
    repository.run("rm -rf /var/lib/upg-trial.host-1; ln -s \"$root/home\" /var/lib/upg-trial.host-1");
    var said = run(repository,
        """
            let release = service.release([server], "newest", packages: ["kv"])
            server.stage(release)
            server.require_trial(release, [], trial -> check(trial))
            probe check(trial: service.Trial) -> list<report.Finding> {
              say trial.root
              say trial.execute(["cat"] + ["kv.conf", "dep.conf", "kv-tools.conf"].map(file -> trial.staged(file)))?.lines?.join(", ") ?? ""
              return trial.check_start(["kv", "--version"])
            }
            """);
    assertEquals("default of " + NEW + ", default of 1-1, default of " + OLD, said.getLast());
    assertFalse(Files.exists(Path.of(said.getFirst()).getParent()));
    assertEquals("kv=" + OLD + " kv-tools=" + OLD, repository.run("installed"));
    upgrade(repository, "newest");
    assertEquals("dep=1-1 kv=" + NEW + " kv-tools=" + OLD, repository.run("installed"));
  }

  private LocalRepository running(String manager) throws Exception {
    var repository = LocalRepository.create(manager, root);
    repository.run("publish kv " + OLD + "; publish kv-tools " + OLD + "; add kv kv-tools");
    assertEquals(List.of(), run(repository, START));
    return repository;
  }

  private void accept(String code) {
    parameters.put("accept." + code, "planned");
  }

  private List<String> starts() throws IOException {
    return Files.exists(root.resolve("pids")) ? Files.readAllLines(root.resolve("pids")) : List.of();
  }

  private static void assertFails(String part, List<String> told) {
    assertTrue(String.join("\n", told).contains(part), told.toString());
  }

  private List<String> upgrade(LocalRepository repository, String version) throws IOException {
    return run(repository,
        "let release = service.release([server], \"" + version + "\", packages: [\"kv\"])\n" + UPGRADE);
  }

  private List<String> run(LocalRepository repository, String statements) throws IOException {
    var inventory = Files.writeString(root.resolve("hosts.ini"),
        "[host]\nhost-1 ansible_connection=local home='" + root.resolve("home") + "'\n");
    return repository.play(inventory, PLAYBOOK, statements, parameters);
  }
}
