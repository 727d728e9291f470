package dev.upg.tests.library;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.upg.Executable;
import dev.upg.Golden;
import dev.upg.Thorough;
import dev.upg.cases.ListJournal;
import dev.upg.run.builtin.Natives;
import dev.upg.run.state.Recording;
import dev.upg.tests.check.Programs;
import dev.upg.transport.ssh.MachineConnector;
import dev.upg.transport.ssh.SshOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Module {@code patroni} against responses recorded from Patroni 4.0.7 in synchronous mode, and a script in place of psql. Each case edits them. */
class PatroniTest {
  private static final String PREFLIGHT = "let found = service.lasting(() -> cluster.upgrade_findings(service.Release(version: ";
  private static final String PLAYBOOK = """
      playbook "Patroni"
      use patroni
      use report
      use service
      inventory { group pg { nodes 3; home: path = "/"; port: int; address: string?; member: string?; config: path?; data_dir: path? } }
      let cluster = patroni.Cluster(servers: pg)
      %s
      """;

  private static final String FINDINGS = """
      let release = service.Release(version: version("15.18"), command: "true")
      let rollout = service.Rollout(release, cluster.down(), expected_changes: ["slot:spare", "shared_buffers"])
      say cluster.check_rollout(rollout).map(one -> "[${one.code}] ${report.texts([one])[0]}").join("; ")
      """;
  private static final String NO_SLOTS = "{\"settings\": {\"fsync\": \"on\"}, \"standby_names\": \"\", \"slots\": []}";
  private static final List<String> DATA = List.of("postgresql.conf", "postgresql.base.conf", "postgresql.auto.conf",
      "conf.d/a.conf",
      "patroni.yml", "standby.signal", "backup_label", "go");
  /** A member's API or PostgreSQL. The test's server stands in for both. */
  private static final Pattern RECORDED_ADDRESS = Pattern.compile("127\\.191\\.118\\.(\\d)(:|\", \"port\": )2424[45]");

  @TempDir
  private Path folder;
  private final List<HttpServer> servers = new ArrayList<>();
  /** A real Patroni keeps reading the DCS. */
  private final AtomicInteger cycles = new AtomicInteger();
  private final List<String> patches = new CopyOnWriteArrayList<>();
  private final List<String> switchovers = new CopyOnWriteArrayList<>();

  @AfterEach
  void stopServers() {
    servers.forEach(server -> server.stop(0));
  }

  @Thorough
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      pg-1    | primary      | master    | ''
      pg-1    | streaming    | catchup   | pg-2 is not streaming
      pg-2    | "replica"    | "primary" | expected one primary, found pg-1 and pg-2
      pg-3    | running      | starting  | pg-3: starting
      pg-3    | 150017       | 140017    | upg knows no rolling upgrade of PostgreSQL from 14.17 to 15.18. For another major version, use pg_upgrade or logical replication
      pg-3    | (?<=replayed_location": )67 | 65 | pg-3 lags by 2000000 bytes, and `max_lag` is 1MiB: wait, or raise it
      cluster | sync_standby | replica   | no replica can be promoted: pg-2 is not a synchronous standby; pg-3 is not a synchronous standby. Wait until `patronictl list` shows a synchronous standby
      cluster | "lag": 0     | "tags": {"nofailover": true} | no replica can be promoted: pg-2 has the tag `nofailover`; pg-3 is not a synchronous standby. Remove such a tag from one replica, and reload its Patroni
      pg-2    | "timeline"   | "watchdog_failed": true, $0 | pg-2: can't be promoted, because its required watchdog doesn't work. Let Patroni use the watchdog device, or change `watchdog.mode`
      """)
  void preflightReportsWhatBlocksTheUpgrade(String file, String pattern, String replacement, String expected)
      throws IOException {
    var result = run(file, pattern, replacement,
        "say cluster.upgrade_findings(service.Release(version: version(\"15.18\"), command: \"true\")).join(\"; \")");
    assertEquals(List.of(expected), result.said(), result::toString);
    run(file, pattern, replacement,
        PREFLIGHT + "version(\"15.18\"), command: \"true\")), 2s)\nrequire found.is_empty() else found[0]")
        .assertEnds(Optional.of(expected).filter(finding -> !finding.isEmpty()));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"] | null", "], \"pause\": true | true"})
  void maintenanceModeIsRestoredAfterAFailure(String replacement, String restored) throws IOException {
    run("cluster", "]", replacement, "with cluster.paused(pg[0]) { fail \"broken\" }")
        .assertEnds(Optional.of("broken"));
    assertEquals(List.of("{\"pause\": true}", "{\"pause\": " + restored + "}"), patches);
  }

  /** Each edit is {@code FILE~PATTERN~REPLACEMENT}. The file {@code sql-MEMBER} is what psql prints there. */
  @Thorough
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      sql-pg-1~\\[]~[{"slot_name": "cdc", "slot_type": "logical"}] | [loses-slot] the switchover would lose the logical slot cdc. Add it to `slots`
      sql-pg-1~\\[]~[{"slot_name": "barman", "slot_type": "physical"}] | would lose the physical slot barman
      sql-pg-1~\\[]~[{"slot_name": "pg_2", "slot_type": "physical"}, {"slot_name": "spare", "slot_type": "logical"}] |
      sql-pg-1~\\[]~[{"slot_name": "wal", "slot_type": "physical"}] & config~}~, "slots": {"wal": null}} |
      sql-pg-1~\\[]~[{"slot_name": "cdc", "slot_type": "logical"}] & config~}~, "slots": {"cdc": {}}} | Wait until Patroni has copied it to pg-2
      sql-pg-[12]~\\[]~[{"slot_name": "cdc", "slot_type": "logical", "failover": true}] |
      sql-pg-1~\\[]~[{"slot_name": "cdc", "slot_type": "logical", "failover": true}] | Turn on `sync_replication_slots` on pg-2
      sql-.*~.*~ & pg-1~}]~}, {"application_name": "debezium", "state": "streaming"}] | (reader:debezium), and `psql` can't connect to list them
      sql-.*~.*~ & pg-1~}]~}, {"application_name": "debezium", "state": "streaming"}] & config~}~, "slots": {"cdc": {}}} |
      sql-.*~.*~ & config~}~, "ignore_slots": [{"name": "cdc"}]} | [may-lose-slot] pg-1: the switchover may lose replication slots that aren't in Patroni's `slots` (slot:cdc)
      sql-.*~.*~ & config~}~, "postgresql": {"use_slots": false, "parameters": {"wal_level": "logical"}}} | (slot:unnamed)
      config~}~, "synchronous_mode_strict": true} |
      config~}~, "synchronous_mode_strict": true} & cluster~"role": "replica"~$0, "tags": {"nosync": true} | [blocks-writes] pg-2: during its restart, every commit would wait
      config~true}~"quorum", "synchronous_mode_strict": "on"} & cluster~"role": "replica"~$0, "tags": {"sync_priority": 0} | pg-2: during its restart, every commit
      config~}~, "synchronous_mode_strict": true} & cluster~"role": "replica"~$0, "tags": {"replicatefrom": "pg-2"} | pg-2: during its restart, every commit
      config~}~, "synchronous_mode_strict": true, "synchronous_node_count": 2} | only 1 of the 2 standbys
      cluster~"role": "replica"~$0, "tags": {"nosync": true} |
      config~true~false & sql-.*~""~"ANY 1 (*)" |
      config~true~false & sql-.*~""~"FIRST 2 (pg-1, pg-2, pg-3)" | `synchronous_standby_names` requires 2 and 1 would remain
      config~true~false & sql-.*~.*~ | pg-2: during its restart, every commit would wait
      cluster~"lag": 0~"tags": {"nofailover": false, "failover_priority": 0} |
      cluster~"lag": 0~"tags": {"failover_priority": "0"} | no replica can be promoted: pg-2 has the tag `failover_priority: 0`
      cluster~"lag": 0~"tags": {"nostream": true} | [no-candidate] no replica can be promoted: pg-2 has the tag `nostream`
      sql-pg-2~"fsync": "on"}~"huge_pages": "try"}, "edited": {"huge_pages": "/etc/a.conf"} | [pending-settings] pg-2: its restart would also apply an edit of huge_pages in /etc/a.conf
      sql-pg-2~"fsync": "on"}~"shared_buffers": "1"}, "edited": {"shared_buffers": "/etc/a.conf"} |
      sql-pg-3~"slots"~"hba": ["line 4: invalid connection type"], $0 | [rejected-configuration] pg-3: wouldn't start with its pg_hba.conf: line 4
      pg-1~"pg-3"(?<x>[^}]*)streaming~"other"${x}startup & pg-3~(?<=replayed_location": )67(?<x>[^}]*})~1${x}, "tags": {"nostream": true} |
      pg-1~"location": \\d+~"location": null | pg-1 doesn't report its WAL position
      pg-1~}]~}, {"application_name": "pg_basebackup", "state": "backup"}] | pg-1: a base backup is running
      pg-3~"timeline"~"pending_restart": true, "pending_restart_reason": {"wal_level": {}}, $0 | add wal_level to `expected_changes`
      pg-3~"timeline"~"pending_restart": true, "pending_restart_reason": {"shared_buffers": {}}, $0 |
      pg-3~.*~{"state": "start failed", "role": "replica"} |
      pg-3~.*~{"state": "start failed", "role": "replica"} & cluster~]~], "pause": true | [down-while-paused] pg-3: is down while the cluster is paused
      pg-3~.*~{"state": "stopped", "role": "demoted"} | pg-3: stopped
      pg-3~.*~{"state": "creating replica", "role": "replica"} | pg-3: creating replica
      post~.*~401 not authenticated | [login-refused] pg-1: its API would refuse a pause or a switchover (401 not authenticated). Check `user` and `password`
      post~.*~403 client certificate required | Set `certificate` and `key`
      post~.*~403 Access is denied | `restapi.allowlist`
      pg-3~.*~{} | pg-3: not responding
      pg-3~150017~150018 & pg-1~"pg-3"(?<x>[^}]*)streaming~"pg-3"${x}startup | pg-3 is not streaming
      pg-3~"timeline"~"watchdog_failed": true, $0 | [watchdog-failed] pg-3: can't be promoted
      pg-3~"timeline"~"watchdog_failed": true, $0 & cluster~"role": "replica"~$0, "tags": {"nosync": true} |
      config~true~false & cluster~sync_standby~replica & pg-2~"timeline"~"watchdog_failed": true, $0 |
      config~true~false & cluster~sync_standby~replica & pg-[23]~"timeline"~"watchdog_failed": true, $0 | pg-2: can't be promoted
      config~}~, "maximum_lag_on_failover": 100} & pg-1~67248968~67249968 | [candidate-lags] pg-2: can't be promoted, because it lags by more than `maximum_lag_on_failover`
      cluster~127.191.118.2:24244~127.191.118.1:24244 | another server responds there
      cluster~127.191.118.3:24244~127.191.118.1:24244 | [candidate-unreachable] pg-3: can't be promoted
      postgresql.auto.conf-pg-2~^~recovery_target_time = '2026-01-01' | [unsafe-at-restart] pg-2: recovery_target_time is set in
      conf.d/a.conf-pg-1~^~zero_damaged_pages on # once | pg-1: zero_damaged_pages is set in
      conf.d/a.conf-pg-1~^~#zero_damaged_pages = on |
      postgresql.base.conf-pg-3~$~ignore_checksum_failure='off' |
      postgresql.base.conf-pg-3~$~ignore_invalid_pages=true & pg-3~.*~{"state": "start failed", "role": "replica"} | pg-3: ignore_invalid_pages
      postgresql.auto.conf-pg-1~^~promote_trigger_file = 'go' |
      postgresql.auto.conf-pg-1~^~promote_trigger_file = 'go' & go-pg-1~^~x | pg-1: promote_trigger_file is set
      config~}~, "postgresql": {"recovery_conf": {"recovery_target_lsn": "0/1"}}} | recovery_target_lsn is set in `patronictl edit-config`
      patroni.yml-pg-2~^~postgresql: {recovery_conf: {recovery_target: immediate}} | pg-2: recovery_target is set in
      patroni.yml-pg-2~^~bootstrap: {clone: {recovery_conf: {recovery_target: immediate}}} |
      backup_label-pg-1~^~x | backup_label would make it recover
      backup_label-pg-3~^~x & pg-3~.*~{"state": "stopped", "role": "replica"} |
      standby.signal-pg-3~.*~ | this replica would start as a primary
      pg-3~"paused": false~"paused": true | pg-3: a restart would end the pause
      """)
  void preflightPredictsTheHarmOfARestart(String edits, String expected) throws IOException {
    var result = run(edits(edits), FINDINGS);
    result.assertEnds(Optional.empty());
    var findings = result.said().getLast();
    assertTrue(expected == null ? findings.isEmpty() : findings.contains(expected), findings);
  }

  @Test
  void anImageIsRefused() throws IOException {
    run((name, body) -> body,
        "cluster.preflight(service.Rollout(service.Release(version(\"15.18\"), image: \"postgres:15.18\")))")
        .assertEnds(Optional.of("nothing was changed: unsupported-image"));
  }

  @Test
  void theDataDirectoryNeedsRoom() throws IOException {
    run((name, body) -> body, """
        let release = service.Release(version("15.18"), command: "true")
        cluster.preflight(service.Rollout(release, room: 1000TiB))
        """).assertEnds(Optional.of("/pg-1/data. Free up disk space without deleting the server's files, "
        + "or lower `room` [no-room]"));
  }

  /** The edits apply from the installation on. Only a member that it has left stopped gets the request. */
  @Thorough
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      pg-3~.*~{} | pg-2 was not stopped: pg-3: not responding | 0
      pg-1~.*~{} | pg-2 was not stopped: pg-1: not responding | 0
      pg-2~"timeline"~"replication": [{"application_name": "b", "state": "backup"}], $0 | a base backup is running | 0
      config~}~, "postgresql": {"recovery_conf": {"recovery_target_lsn": "0/1"}}} | recovery_target_lsn is set | 0
      pg-3~.*~{} & pg-2~.*~{"state": "stopped", "role": "replica"} & switchover~.*~503 no start | reports "no start" | 1
      """)
  void aRestartChecksAgainAfterTheInstallation(String edits, String expected, int requests) throws IOException {
    var before = edits("pg-2~\"timeline\"~\"pause\": true, $0");
    var after = edits(edits);
    run((name, body) -> (Files.exists(folder.resolve("pg-2/installed")) ? after : before).apply(name, body), """
        let rollout = service.Rollout(service.Release(version("15.18"), command: "touch installed"))
        cluster.install(pg[1], rollout)
        cluster.restart(pg[1], rollout)
        """).assertEnds(Optional.of(expected));
    assertEquals(requests, switchovers.size());
  }

  @Test
  void aMemberOfAnotherClusterWithTheSameNamesIsAProblem() throws IOException {
    run("pg-3", "7723119230952794253", "1", "fail cluster.problems().join(\"; \")")
        .assertEnds(Optional.of(") on pg-3. Correct it to list the hosts of one cluster"));
  }

  /** The primary never steps down, or no replica takes over. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      switchover~.*~503 Switchover failed         | Patroni reports "Switchover failed". pg-1 is the primary
      switchover~.*~503 Switchover status unknown | it hasn't stepped down within 2m
      switchover~.*~200 Successfully switched     | pg-2 wasn't promoted within 30s. pg-1 is the primary
      """)
  void aSwitchoverThatDoesNotComeEndsTheRun(String edits, String expected) throws IOException {
    run(edits(edits), "cluster.move_leader(pg[0], service.Rollout(service.Release(version(\"15.18\")), limit: 30m))")
        .assertEnds(Optional.of(expected));
  }

  @ParameterizedTest
  @CsvSource({"412 no good candidates have been found", "503 Switchover status unknown", "200 Successfully switched"})
  void aResumeChoosesTheCandidateAgain(String response) throws IOException {
    var changed = edits("cluster~\"replica\"~\"sync_standby\" & cluster~sync_standby~replica");
    run((name, body) -> name.equals("switchover") ? response : switchovers.isEmpty() ? body : changed.apply(name, body),
        "cluster.move_leader(pg[0], service.Rollout(service.Release(version(\"15.18\")), limit: 1m))", true);
    assertEquals(List.of("pg-2", "pg-3"),
        switchovers.stream().map(request -> request.replaceAll(".*\"candidate\": ?\"([^\"]*).*", "$1")).toList());
  }

  @Test
  void aPrimaryThatComesBackAfterTheSwitchoverIsNamed() throws IOException {
    var promoted = new AtomicBoolean();
    run((name, body) -> {
      if (name.equals("switchover")) {
        promoted.set(true);
        return "200 Successfully switched";
      }
      return name.equals("pg-2") && promoted.getAndSet(false) ? body.replace("\"replica\"", "\"primary\"") : body;
    }, "cluster.move_leader(pg[0], service.Rollout(service.Release(version(\"15.18\")), limit: 1m))")
        .assertEnds(Optional.of("pg-1 is the primary again. Run `patronictl -c "));
  }

  /** pg-2 leads for ten requests, during which pg-1 doesn't follow it. */
  @Test
  void aPrimaryThatMovesBackLaterEndsTheWaitAtOnce() throws IOException {
    var requests = new AtomicInteger();
    var switched = edits("pg-2~\"replica\"~\"primary\" & pg-1~.*~{} & switchover~.*~200 Successfully switched");
    run((name, body) -> {
      if (name.equals("pg-2") && !switchovers.isEmpty()) {
        requests.incrementAndGet();
      }
      var isSwitched = name.equals("switchover") || (!switchovers.isEmpty() && requests.get() <= 10);
      return isSwitched ? switched.apply(name, body) : body;
    }, "cluster.move_leader(pg[0], service.Rollout(service.Release(version(\"15.18\")), limit: 5m))")
        .assertEnds(Optional.of("pg-1 is the primary again"));
    assertTrue(requests.get() < 20, requests::toString);
  }

  @Test
  void aSlowStartThatFailsEndsTheWaitAndIsRepeatedByAResume() throws IOException {
    var before = edits("pg-2~\"timeline\"~\"pause\": true, $0 & switchover~.*~503 postgres is still starting");
    var after = edits("pg-2~.*~{\"state\": \"start failed\", \"role\": \"replica\", \"pause\": true}");
    run((name, body) -> before.apply(name, switchovers.isEmpty() ? body : after.apply(name, body)), """
        let rollout = service.Rollout(service.Release(version("15.18"), command: "true"), limit: 1m)
        cluster.install(pg[1], rollout)
        cluster.restart(pg[1], rollout)
        """, true).assertEnds(Optional.of("Patroni on pg-2 reports \"start failed\""));
    assertEquals(2, switchovers.size());
  }

  @Test
  void aReplicaThatPatroniWouldRefuseIsNotTheCandidate() throws IOException {
    var result = run(
        edits("config~true~false & cluster~sync_standby~replica & pg-2~\"timeline\"~\"watchdog_failed\": true, $0"),
        "say cluster.candidate(pg[0]) ?? \"none\"");
    assertEquals(List.of("pg-3"), result.said(), result::toString);
  }

  @Thorough
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      postgresql.auto.conf-pg-2~^~zero_damaged_pages = on | postgresql.auto.conf | work_mem = 4MB          |
      none~x~x                                            | conf.d/new.conf      | zero_damaged_pages = on | zero_damaged_pages is set in
      patroni.yml-pg-2~^~scope: a | patroni.yml | postgresql:;  recovery_conf:;    recovery_target_name: before | recovery_target_name is set in
      """)
  void theFilesOfARestartCount(String edits, String target, String content, String expected) throws IOException {
    var local = Files.writeString(folder.resolve("new"), content.replace(';', '\n') + "\n");
    var result = run(edits(edits), """
        let release = service.Release(version("15.17"), kind: "restart", files: ["%s=data/%s"])
        say cluster.upgrade_findings(release).join("; ")
        """.formatted(local, target));
    var findings = result.said().getLast();
    assertTrue(expected == null ? findings.isEmpty() : findings.contains(expected), findings);
  }

  @Test
  void aMemberThatTheInventoryLacksIsAProblem() throws IOException {
    run("cluster", "]", ", {\"name\": \"pg-4\", \"host\": \"db4\"}]",
        "fail cluster.problems().join(\"; \").replace(\"\\n\", \" \")")
        .assertEnds(Optional.of("Add to the inventory: pg-4 ansible_host=db4"));
  }

  /** upg may not see a member's process, so one that is down doesn't count as stopped. */
  @Test
  void aReplicaThatIsDownIsNotRestartedWithoutAHealthyCluster() throws IOException {
    run(edits("pg-3~.*~{\"state\": \"stopped\", \"role\": \"replica\"} & pg-2~.*~{}"),
        "cluster.await_restartable(pg[2], service.Rollout(service.Release(version(\"15.18\")), [pg[2]], 2s))")
        .assertEnds(Optional.of("pg-3 was not stopped: pg-2: not responding"));
  }

  @Test
  void whatThePrimaryWritesDuringACheckIsNotLag() throws IOException {
    var requests = new AtomicInteger();
    var result = run((name, body) -> name.equals("pg-3") && requests.getAndIncrement() == 0
        ? body.replace("67248968", "1000")
        : body, "say cluster.unready().join(\"; \")");
    assertEquals(List.of(""), result.said(), result::toString);
  }

  @Thorough
  @Test
  void aHealthyReplicaIsNotTouchedWhileAnotherIsDown() throws IOException {
    run(edits("pg-3~.*~{\"state\": \"stopped\", \"role\": \"replica\"}"),
        "cluster.upgrade(pg[1], service.Release(version: version(\"15.18\"), command: \"false\"))")
        .assertEnds(Optional.of("pg-2 was not stopped: pg-3: stopped; pg-3 is down: start it"));
    assertEquals(List.of(), patches);
  }

  /** The member has the version already, so the install is all that happens to it. */
  @Thorough
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      s/"on"/"off"/            | PostgreSQL on pg-3: fsync was on, is off
      s/"slot_name": "wal"/"slot_name": "new"/ | slot:wal is gone
      d                        | can't compare the settings of PostgreSQL on pg-3
      """)
  void anUpgradeFailsIfASettingHasChanged(String edit, String expected) throws IOException {
    run(edits("pg-3~150017~150018 & pg-3~\"timeline\"~\"pause\": true, $0"
        + " & sql-pg-1~\\[]~[{\"slot_name\": \"wal\", \"slot_type\": \"physical\"}]"),
        "cluster.upgrade(pg[2], service.Release(version: version(\"15.18\"), command: \"sed -i '%s' ../*/response\"))"
            .formatted(edit.replace("\"", "\\\"")))
        .assertEnds(Optional.of(expected));
  }

  private static BinaryOperator<String> edits(String edits) {
    return (name, recorded) -> {
      var body = recorded;
      for (var edit : edits.split(" & ")) {
        var parts = edit.split("~", 3);
        body = name.matches(parts[0]) ? body.replaceFirst(parts[1], parts[2]) : body;
      }
      return body;
    };
  }

  private LibraryCase.Told run(String file, String pattern, String replacement, String statements) throws IOException {
    return run(edits(file + "~" + pattern + "~" + replacement), statements);
  }

  private LibraryCase.Told run(BinaryOperator<String> edit, String statements) throws IOException {
    return run(edit, statements, false);
  }

  private LibraryCase.Told run(BinaryOperator<String> edit, String statements, boolean resumes) throws IOException {
    var hosts = new StringBuilder("[pg]\n");
    var ports = new CopyOnWriteArrayList<Integer>();
    for (var member : List.of("pg-1", "pg-2", "pg-3")) {
      var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
      servers.add(server);
      ports.add(server.getAddress().getPort());
      server.createContext("/", exchange -> {
        try (exchange) {
          if (exchange.getRequestMethod().equals("PATCH")) {
            patches.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          }
          if (exchange.getRequestMethod().equals("POST")) {
            var request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            var refusal = edit.apply(request.length() > 2 ? "switchover" : "post", "400 Bad Request");
            if (request.length() > 2) {
              switchovers.add(request);
            }
            exchange.sendResponseHeaders(Integer.parseInt(refusal.substring(0, 3)), 0);
            exchange.getResponseBody().write(refusal.substring(4).getBytes(UTF_8));
            return;
          }
          var name = exchange.getRequestURI().getPath().substring(1).replace("patroni", member);
          var recorded = Golden.read(Programs.RESOURCES.resolve("stdlib/patroni/" + name + ".json"))
              .replaceAll("(\"dcs_last_seen\": )\\d+", "$1" + cycles.incrementAndGet());
          var body = RECORDED_ADDRESS.matcher(edit.apply(name, recorded))
              .replaceAll(found -> "127.0.0.1" + found.group(2) + ports.get(Integer.parseInt(found.group(1)) - 1))
              .getBytes(UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
        }
      });
      server.start();
      var home = folder.resolve(member);
      Files.writeString(Files.createDirectories(home.resolve("bin")).resolve("psql"), "#!/bin/sh\ncat response\n");
      Executable.make(home.resolve("bin/psql"));
      Files.writeString(home.resolve("response"), edit.apply("sql-" + member, NO_SLOTS));
      var data = Files.createDirectories(home.resolve("data/conf.d")).getParent();
      for (var name : DATA) {
        var text = edit.apply(name + "-" + member, switch (name) {
          case "postgresql.conf" -> "include 'postgresql.base.conf'\nrecovery_target = ''";
          case "postgresql.base.conf" -> "include_dir = 'conf.d' # more\n\n";
          case "standby.signal" -> member.equals("pg-1") ? "" : " ";
          default -> "";
        });
        if (!text.isEmpty()) {
          Files.writeString(data.resolve(name), text + "\n");
        }
      }
      hosts.append(member + " home=" + home + " data_dir=" + data + " config=" + data
          + "/patroni.yml ansible_connection=local address=127.0.0.1 port="
          + server.getAddress().getPort() + "\n");
    }
    var inventory = Files.writeString(folder.resolve("hosts.ini"), hosts);
    var program = new LibraryCase(inventory, PLAYBOOK).program(statements, statements);
    try (var connector = new MachineConnector(SshOptions.ofUser())) {
      if (statements.startsWith(PREFLIGHT)) {
        LibraryCase.assertPlanFailsLikeRun(LibraryCase.bind(program, inventory, Map.of()), clock -> connector);
      }
      var bound = LibraryCase.bind(program, inventory, Map.of());
      if (!resumes) {
        return LibraryCase.run(bound, Natives.all(), connector, new LeapingClock());
      }
      var journal = new ListJournal();
      LibraryCase.run(bound, Natives.all(), connector, new LeapingClock(),
          new Recording(journal, journal.history(), "test", false));
      return LibraryCase.run(bound, Natives.all(), connector, new LeapingClock(),
          new Recording(journal, journal.history(), "test", false));
    }
  }
}
