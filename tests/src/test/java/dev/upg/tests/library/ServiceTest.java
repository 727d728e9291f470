package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.cases.ListJournal;
import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.run.eval.Program;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.Cluster;
import dev.upg.run.execute.Operator;
import dev.upg.run.execute.Run;
import dev.upg.run.state.Recording;
import dev.upg.transport.ssh.MachineConnector;
import dev.upg.transport.ssh.SshOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Module {@code service} with real processes on this machine. The server is a {@code sleep}. */
class ServiceTest {
  private static final String PLAYBOOK = """
      playbook "Service"
      use service
      inventory { group host { nodes 1..; home: path } }
      let server = service.Service(node: host[0], name: "kv", home: host[0].home, programs: ["sleep"], pattern: "sleep 600 ",
        start_command: "sh start", log: "kv.log")
      %s
      """;

  @TempDir
  private Path folder;
  private Path home;
  private final List<Process> started = new ArrayList<>();
  private final String id = UUID.randomUUID().toString();

  @BeforeEach
  void install() throws IOException {
    home = Files.createDirectories(folder.resolve("the [home]"));
    Files.writeString(home.resolve("start"), """
        echo start >> starts
        if [ -e broken ]; then printf 'unknown option\\n\\tat Main.main\\n' > kv.log; exit 0; fi
        setsid sleep 600 > /dev/null 2>&1 < /dev/null &
        echo $! > pid
        """);
  }

  @AfterEach
  void stopAll() throws IOException {
    started.forEach(Process::destroyForcibly);
    if (Files.exists(home.resolve("pid"))) {
      ProcessHandle.of(Long.parseLong(Files.readString(home.resolve("pid")).strip()))
          .ifPresent(ProcessHandle::destroyForcibly);
    }
  }

  private Process sleep(Path directory, String seconds) throws IOException {
    started.add(new ProcessBuilder("sleep", seconds).directory(Files.createDirectories(directory).toFile()).start());
    return started.getLast();
  }

  private List<String> run(String statements) throws IOException {
    return new OnThisMachine(PLAYBOOK).said(home, statements);
  }

  private List<String> resume(ListJournal journal, String statements) throws IOException {
    var inventory = Files.writeString(folder.resolve("hosts.ini"),
        "[host]\nhost-1 ansible_connection=local home='" + home + "'\n");
    var program = new LibraryCase(inventory, PLAYBOOK).compile(statements).program().orElseThrow();
    var failures = new ArrayList<String>();
    try (var connector = new MachineConnector(SshOptions.ofUser())) {
      new Run(new Program(LibraryCase.bind(program, inventory, Map.of()), Natives.all()), Cluster.of(connector),
          Clock.leaping(), event -> {
            if (event instanceof RunEvent.Failed failed) {
              failures.add(failed.diagnostic().title() + "\n" + failed.diagnostic().notes().getFirst().text());
            }
          }, Operator.answering(question -> false), new Recording(journal, journal.history(), id, false)).execute();
    }
    return failures;
  }

  @Test
  void aServerThatTheRunNeverStartedIsNotReportedAsStarted() throws IOException {
    var failure = resume(new ListJournal(), "wait until server.alive() timeout 1d").getFirst();
    assertTrue(failure.startsWith("kv on host-1 has exited"), failure);
  }

  @Test
  void stopsOnlyItsOwnProcess() throws Exception {
    var own = sleep(home.resolve("data"), "600");
    var otherArguments = sleep(home, "601");
    var otherHome = sleep(folder.resolve("the [home]2"), "600");
    assertEquals(List.of(), run("server.stop(); server.stop()"));
    assertEquals(143, own.waitFor());
    assertTrue(otherArguments.isAlive() && otherHome.isAlive());
  }

  @Test
  void optionalFieldsNarrowTheSearch() throws IOException {
    var first = sleep(home.resolve("bin"), "600").pid();
    var second = sleep(home.resolve("old/1"), "601").pid();
    var statements = Stream
        .of("regex: \"^sleep 6(01|02) $\"", "except: [\"* 601 \"]", "folders: [\"bin\"]", "below: [\"old\"]")
        // Without a pattern, another user's `sleep` would fail the search.
        .map(field -> "say \"${service.Service(host[0], \"kv\", host[0].home, [\"sleep\"], pattern: \"sleep 60? \", "
            + field + ").pids()}\"");
    assertEquals(Stream.of(second, first, first, second).map(pid -> "[" + pid + "]").toList(),
        run(String.join("\n", statements.toList())));
  }

  @Gate
  @Test
  void aDeadServerFailsTheWaitAndResumeStartsItAgain() throws IOException {
    var statements = """
        foreach node in host {
          step "start" {
            server.start()
            wait until server.alive() and server.running() timeout 1d
          }
          server.start()
        }
        """;
    var journal = new ListJournal();
    var broken = Files.createFile(home.resolve("broken"));
    var failure = List
        .of("kv on host-1 exited after it was started: unknown option\nIts log ends with:\nunknown option");
    assertEquals(failure, resume(journal, statements));
    assertEquals(failure, resume(journal, statements));
    Files.delete(broken);
    assertEquals(List.of(), resume(journal, statements));
    assertEquals(3, Files.readAllLines(home.resolve("starts")).size());
  }

  @Test
  void aFailedStartLeadsWithItsCause() throws IOException {
    var banner = "D2026-12-29 01:01:47.350 (1 1967) : server starting, error reporting is on\n";
    var logs = Map.of("invalid enum configuration 'pools'", banner + "%s\nerror in config file, exit ...\n",
        "panic: bad page", "ERROR: retrying\n%s\n" + "main.go:1 +0x1d\n".repeat(30),
        "Caused by: java.net.BindException: in use", "WARN failed to resolve\nERROR Exiting\n\tat Main.main\n%s\n");
    for (var log : logs.entrySet()) {
      Files.writeString(home.resolve("kv.log"), "FATAL: of an earlier start\n");
      Files.writeString(home.resolve("words"), log.getValue().replace("%s", log.getKey()));
      Files.writeString(home.resolve("start"), "cat words >> kv.log");
      var failure = resume(new ListJournal(), "server.start(); wait until server.alive() timeout 1d").getFirst();
      assertEquals(List.of("kv on host-1 exited after it was started: " + log.getKey(), "Its log ends with:"),
          failure.lines().limit(2).toList());
    }
  }

  @Test
  void theLogIsLimitedToThisStart() throws IOException {
    var expected = Map.of("echo new >> kv.log", "new", "echo 'a longer new line' > kv.log", "a longer new line",
        "mv kv.log kv.1; printf 'old\\nnew\\n' > kv.log", "old\nnew", "true",
        "(nothing was written to kv.log since the start)");
    for (var start : expected.entrySet()) {
      Files.writeString(home.resolve("kv.log"), "old\n");
      Files.writeString(home.resolve("start"), start.getKey());
      assertEquals(List.of(start.getValue()), run("server.start(); say server.log_tail()"));
    }
  }

  @Test
  void nothingIsInstalledUnderAServerThatCameBack() throws Exception {
    var statements = """
        server.stop()
        server.install(service.Release(version: version("2.0"), command: "test -e mended; touch installed"))
        """;
    var journal = new ListJournal();
    sleep(home, "600");
    assertEquals(1, resume(journal, statements).size());
    var old = sleep(home, "600");
    Files.createFile(home.resolve("mended"));
    var failures = resume(journal, statements);
    assertTrue(failures.getFirst().startsWith("kv on host-1 is running again, so nothing was installed"),
        failures::toString);
    assertFalse(Files.exists(home.resolve("installed")));
    old.destroy();
    old.waitFor();
    assertEquals(List.of(), resume(journal, statements));
    assertTrue(Files.exists(home.resolve("installed")));
  }

  @Test
  void aFinishedServerThatRestartsStopsTheRunAndResumeWatchesItsNewProcess() throws IOException {
    var statements = """
        server.start()
        wait until server.alive() timeout 1m
        server.watch()
        service.require_same_processes([server])
        remote host[0] in host[0].home "touch unchanged; kill $(cat pid); sh start"
        wait until server.pids().size() == 1 and server.alive() timeout 1m
        service.require_same_processes([server])
        remote host[0] in host[0].home "touch next"
        """;
    var journal = new ListJournal();
    var failures = resume(journal, statements);
    assertTrue(failures.getFirst().startsWith("kv on host-1 has restarted since this run finished it"),
        failures::toString);
    assertTrue(Files.exists(home.resolve("unchanged")));
    assertFalse(Files.exists(home.resolve("next")));
    assertEquals(List.of(), resume(journal, statements));
    assertTrue(Files.exists(home.resolve("next")));
  }

  @Gate
  @Test
  void aServerThatExitsDuringTheSoakStopsTheRunUntilItIsRepaired() throws IOException {
    // Each check of the soak counts, and the third one kills the server.
    var statements = """
        probe identity(one: service.Service) -> string? {
          let count = (probe one.node in one.home "echo >> checks; wc -l < checks").stdout.trim()
          if count == "3" { require (probe one.node in one.home "kill $(cat pid)").code == 0 }
          return if count == "3" then none else one.pids().first()
        }
        server.start()
        wait until server.alive() timeout 1m
        server.soak_by(1m, one -> identity(one))
        remote host[0] in host[0].home "touch next"
        """;
    var journal = new ListJournal();
    var failures = resume(journal, statements);
    assertTrue(failures.getFirst().contains("kv on host-1 has exited, restarted or stopped responding during the soak"),
        failures::toString);
    assertFalse(resume(journal, statements).isEmpty());
    assertFalse(Files.exists(home.resolve("next")));
    assertEquals(List.of(), run("server.start(); wait until server.alive() timeout 1m"));
    assertEquals(List.of(), resume(journal, statements));
    assertTrue(Files.exists(home.resolve("next")));
  }

  @Test
  void preflightRequiresExactlyOneProcess() throws IOException {
    var findings = "say server.control_findings().join(\";\").before(\" in \")";
    assertEquals(List.of("host-1: found no kv process"), run(findings));
    sleep(home, "600");
    assertEquals(List.of(""), run(findings));
    sleep(home, "600");
    assertEquals(List.of("host-1: found 2 kv processes"), run(findings));
  }

  /** The playbook doesn't call {@code check_rollback}. Only the second server runs a version other than 1 without having kept one. */
  @Test
  void aRollbackWithNothingToRestoreIsRefusedBeforeAnyStop() throws IOException {
    Files.createDirectories(home.resolve(".packages/old-1"));
    Files.writeString(home.resolve(".packages/previous"), "old-1\n");
    sleep(home.resolve("second"), "600");
    var statements = """
        let second = service.Service(host[0], "second", "${host[0].home}/second", ["sleep"])
        let release = service.rollback([server, second], "1")
        foreach one in [server, second] where one.is_due(release, version(if one == server then "%s" else "%s")) {
          one.stage(release)
          say "${one.name} may stop"
        }
        """;
    for (var first : List.of("1", "2")) {
      var refusal = run(statements.formatted(first, "2")).toString();
      assertTrue(refusal.contains((first.equals("2") ? "kv" : "second") + " on host-1 was not stopped")
          && refusal.contains("has no earlier version in " + home.resolve("second")), refusal);
    }
    assertEquals(List.of("kv may stop"), run(statements.formatted("2", "1")));
    assertEquals(List.of(), run(statements.formatted("1", "1")));
  }

  /** Kept by 0.3.0, which wrote no history, and rolled back once since. */
  @Test
  void aRollbackSearchesTheKeptFilesOnlyIfItCanReadTheirVersions() throws IOException {
    for (var version : List.of("1", "2", "3")) {
      Files.writeString(Files.createDirectories(home.resolve(".packages/old-" + version)).resolve("version"), version);
    }
    Files.writeString(home.resolve("version"), "2");
    Files.writeString(home.resolve(".packages/current"), "again old-2\n");
    var statements = """
        let release = service.Release(version("1"), kind: "rollback", undoes: "abc")
        probe version_in(node: node, folder: path) -> version? { return (probe node in folder "cat version").stdout.version() }
        let found = server.check_rollback(release, version("2"), folder -> version_in(host[0], folder), searches: %s)
        say "[${found.map(one -> one.code).join(" ")}]"
        server.install(release)
        """;
    assertEquals(List.of("[other-files]"), run(statements.formatted(false)));
    assertEquals("2", Files.readString(home.resolve("version")));
    assertEquals(List.of("[]"), run(statements.formatted(true)));
    assertEquals("1", Files.readString(home.resolve("version")));
  }

  @Test
  void thePartsOfAnArchiveAreInstalledAndRestoredEachInItsDirectory() throws Exception {
    var files = List.of("bin/version", "jobs/version", "jobs/lib/own", "conf/version");
    for (var file : files) {
      write(home.resolve(file), "1");
      write(folder.resolve("kv-2").resolve(file), "2");
    }
    write(home.resolve("bin/kv.pid"), "7");
    assertEquals(0, new ProcessBuilder("tar", "czf", "kv.tgz", "kv-2").directory(folder.toFile()).start().waitFor());
    var declarations = """
        let parted = server.with(parts: [service.Part("bin"), service.Part("jobs")])
        let release = service.Release(version("2"), "%s")
        probe version_in(node: node, folder: path) -> version? { return (probe node in folder "cat version").stdout.version() }
        """
        .formatted(folder.resolve("kv.tgz"));
    var rollback = declarations + """
        let back = service.Release(version("1"), kind: "rollback")
        say "${parted.check_rollback(back, version("2"), folder -> version_in(host[0], folder), [], true).size()}"
        parted.install(back)
        """;

    assertEquals(List.of("0"), run(declarations + """
        say "${service.check_release([parted], release, 0B).size()}"
        parted.install(release, ["jobs/lib/own"])
        """));
    assertEquals(List.of("2", "2", "1", "1"), read(files));
    assertEquals(List.of("0"), run(rollback));
    assertEquals(List.of("1", "1", "1", "1"), read(files));

    // Another server in this home has installed only the first part.
    run(declarations + "server.with(parts: [service.Part(\"bin\")]).install(release)");
    assertEquals(List.of("2", "1", "1", "1"), read(files));
    assertEquals(List.of("0"), run(rollback));
    assertEquals(List.of("1", "1", "1", "1"), read(files));
    assertEquals("7", Files.readString(home.resolve("bin/kv.pid")));
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private List<String> read(List<String> files) throws IOException {
    var texts = new ArrayList<String>();
    for (var file : files) {
      texts.add(Files.readString(home.resolve(file)));
    }
    return texts;
  }

  @Test
  void filesThatWereRestoredByHandNeedOnlyARestart() throws IOException {
    sleep(home, "600");
    assertEquals(List.of("0"), run("""
        let release = service.rollback([server], "1")
        say "${server.check_rollback(release, version("2"), directory -> version("1")).size()}"
        if server.is_due(release, version("2")) { server.stage(release) }
        """));
  }

  @Test
  void anInstallCommandGetsTheVersion() throws IOException {
    run("server.install(service.Release(version: version(\"8.0.2\"), command: \"echo kv-$VERSION > installed\"))");
    assertEquals("kv-8.0.2\n", Files.readString(home.resolve("installed")));
  }

  @Test
  void preflightNamesTheProblem() throws IOException {
    assertEquals(
        List.of("expected one way to install. Set either `archive` or `install_command`, but not both",
            "expected one primary, found none",
            "host-1: runs 3, which is newer than 2. Use rollback.upg",
            "host-1: is not responding. Start it, or check its log, its address and the login"),
        run("""
            let two = version("2")
            let problems = service.release_findings([server], service.Release(version: two))
              + service.leader_findings([], "primary") + service.leader_findings(host)
              + [version("3"), two, none].flat_map(running -> service.version_findings(host[0], running, two))
            foreach problem in problems { say problem }
            """));
  }
}
