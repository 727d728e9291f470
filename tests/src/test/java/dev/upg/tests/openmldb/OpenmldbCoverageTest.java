package dev.upg.tests.openmldb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cases.CaseFile;
import dev.upg.tests.library.LibraryCase;
import dev.upg.tests.library.LibraryFunctions;
import dev.upg.tests.library.LibraryFunctions.Function;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Set;

/** Every function of module {@code openmldb} has a case; those of the SQL client in the words of each generation. */
class OpenmldbCoverageTest {

  /** Several steps at once, and what only {@code rolling} calls: the runs end to end are their tests. */
  private static final Set<String> RUN_END_TO_END = Set.of("leaders_away", "leaders_away_by_tool", "change", "due",
      "preflight", "versions", "prepare", "recover", "unrecovered", "verify", "conclude", "upgrade_to", "rollback_to",
      "restart_with", "await_health", "_job_is_down", "_job_settings", "_job_settings_of", "_check_next_start",
      "_check_hosts", "_job_down", "_job_nodes", "_job_label", "_job_version", "_job_problems", "_job_findings",
      "_job_needs", "_leader_title", "_role_title", "_job_table",
      "_interval", "_job_processes", "_stage", "_stop_problems", "_stop", "_install", "_start", "_observe",
      "try_release", "_check_program", "_staged_version", "component_of", "_running_backups", "_linked_members",
      "_peer_addresses", "cluster_on_hosts", "on_hosts", "preflight_on_hosts", "stopped_in", "drains_in",
      "require_host_spare", "hand_over_host", "stopped", "_is_in_host_turn", "host_obstacles", "recover_tablet",
      "recover_host", "conclude_on_hosts");

  private enum Any { CASE }

  @Test
  void everyFunctionHasACase() throws IOException {
    var cases = new HashMap<String, Set<Any>>();
    for (var file : LibraryCase.files(OpenmldbTableTest.CASES, 1)) {
      cases.put(CaseFile.read(file).statements(text -> text), Set.of(Any.CASE));
    }
    var functions = new LibraryFunctions("openmldb");
    var covered = functions.covered(cases, Any.class).keySet();
    var names = functions.declared().stream().map(Function::name).distinct().toList();
    assertTrue(names.size() > 70, names::toString);
    assertEquals(List.of(), names.stream().filter(name -> !covered.contains(name) && !RUN_END_TO_END.contains(name))
        .toList());
  }

  @Test
  void everyFunctionOfOthersHasAComment() throws IOException {
    assertEquals(List.of(), new LibraryFunctions("openmldb").declared().stream()
        .filter(function -> function.doc().isEmpty() && !function.name().startsWith("_")).toList());
  }
}
