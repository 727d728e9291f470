package dev.upg.tests.pegasus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.tests.library.LibraryCase;
import dev.upg.tests.library.LibraryFunctions;
import dev.upg.tests.library.LibraryFunctions.Function;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Every function of the Pegasus modules has its cases, for each generation; every answer that is kept is used. */
class CoverageTest {
  private static final Pattern ANSWER = Pattern.compile("(?m)^ +(?:out|err)-file (\\S+)$");

  /** Bodies of playbooks: the runs end to end are their tests, on practice clusters of each generation. */
  private static final Set<String> RUN_END_TO_END = Set.of(
      "cluster", "_has_exited", "_keep_drained_while_starting", "_leader_message", "managed_process",
      "confirm_recovery", "problems", "down", "preflight", "repair", "prepare", "movable_primaries", "migrate_node",
      "downgrade_node", "kill_partition", "upload_ahead", "verify", "conclude", "_record_state", "_mark",
      "_require_step", "_require_window", "discover", "_setting", "_own_address", "_listed_endpoints", "_ip_of",
      "_listed_replica_servers",
      "_address_at_start", "_find_tools", "_no_findings",
      "_check_restart", "_check_files", "_prepare_server", "_is_replaced", "_install_release",
      "_recorded_starts", "_window", "cluster_with", "_members", "running_version", "has_unread_config",
      "detach_config", "_start_server", "_await_replica_server", "_await_meta_server", "_await_collector",
      "_await_other_meta_servers", "_leads", "_needs_release", "roll", "_stop_problems", "_require_leader_last",
      "_leader_title", "_role_title",
      "_require_other_meta_servers", "stop_process", "_allow_secondaries", "_ensure_drained", "_is_window_reopened",
      "_running_version", "_identify", "_reported_start",
      "stop_permanently", "_irreversible", "_configs_for", "_needs_config", "_plan_config_rollback",
      "_roll_back_config", "_kept", "kept_config", "kept_versions", "_keep_config", "forget_configs", "restore_config",
      "_problems_before_stop", "_partition_problems", "_replicas_on", "_is_repair_suspended",
      "_as_problems", "_recovery_problems", "_interval", "await_recovery", "_no_return", "_settings_of",
      "_await_repaired", "count_start", "_stop_unresponsive",
      "_stage_programs", "_staged_version", "_upload_config", "upload", "_stage", "placed_version", "start_process",
      "_running_backups", "_is_backing_up", "_still_runs", "try_release", "_check_program", "_trial_version",
      "_peer_addresses", "cluster_on_hosts", "if_listed", "on_hosts", "preflight_on_hosts", "stopped_in", "_in_turn",
      "draining_in", "require_host_spare", "hand_over_host", "server_stopped", "_drain_for_host", "_is_in_host_turn",
      "_may_stay_down", "_require_standby", "host_obstacles", "_require_own_names");

  /** By name in a case, or as a part of a function that has one. */
  @Test
  void everyFunctionHasACaseOfEachGeneration() throws IOException {
    var cases = new HashMap<String, Set<Generation>>();
    for (var file : LibraryCase.files(PegasusTableTest.CASES, 1)) {
      var recorded = Case.read(file);
      cases.computeIfAbsent(recorded.program(), text -> EnumSet.noneOf(Generation.class)).addAll(recorded.covers());
    }
    var functions = new LibraryFunctions("pegasus");
    var covered = functions.covered(cases, Generation.class);
    var names = functions.declared().stream().map(Function::name).distinct().toList();
    assertTrue(names.size() > 100, names::toString);
    assertEquals("", names.stream().filter(name -> !RUN_END_TO_END.contains(name))
        .filter(name -> covered.getOrDefault(name, Set.of()).size() < Generation.values().length)
        .map(name -> name + " has only " + covered.getOrDefault(name, Set.of())).collect(Collectors.joining("\n")));
  }

  @Test
  void everyPublicFunctionHasACommentAndEveryActionSaysWhetherItMayBeRepeated() throws IOException {
    assertEquals(List.of(), new LibraryFunctions("pegasus").declared().stream()
        .filter(function -> function.kind().equals("action")
            ? !function.doc().matches("(?is).*\\b(safe\\s+(##\\s+)?to\\s+(##\\s+)?repeat|Refuses).*")
            : function.doc().isEmpty() && !function.name().startsWith("_"))
        .map(Function::name).toList());
  }

  @Test
  void everyAnswerIsUsed() throws IOException {
    var used = new TreeSet<>(List.of("README.md", "banner.txt"));
    for (var file : LibraryCase.files(PegasusTableTest.CASES, 1)) {
      ANSWER.matcher(Files.readString(file)).results().forEach(answer -> used.add(answer.group(1)));
    }
    try (var answers = Files.list(PegasusTableTest.CASES.resolve("answers"))) {
      assertEquals(List.of(), answers.map(file -> file.getFileName().toString())
          .filter(name -> !used.contains(name)).sorted().toList());
    }
  }
}
