package dev.upg.tests.dolphindb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cases.CaseFile;
import dev.upg.tests.library.LibraryCase;
import dev.upg.tests.library.LibraryFunctions;
import dev.upg.tests.library.LibraryFunctions.Function;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Set;

/** Every function of module {@code dolphindb} that only talks to the server has a case. */
class DolphindbCoverageTest {
  /** Several steps at once, or scripts of a host: the runs end to end are their tests. */
  private static final Set<String> RUN_END_TO_END = Set.of("cluster", "_try_login", "_await_writes", "require_progress",
      "latest_writes", "require_no_lost_writes");
  /** The files that only talk to the server. The others work on hosts. */
  private static final List<String> CLIENT = List.of("dolphindb", "nodes", "chunks", "gate", "writes",
      "versions", "assumptions");

  private enum Any { CASE }

  @Test
  void everyFunctionHasACase() throws IOException {
    var cases = new HashMap<String, Set<Any>>();
    for (var file : LibraryCase.files(DolphindbTableTest.CASES, 1)) {
      cases.put(CaseFile.read(file).statements(text -> text), Set.of(Any.CASE));
    }
    var functions = new LibraryFunctions("dolphindb");
    var covered = functions.covered(cases, Any.class).keySet();
    var client = new StringBuilder();
    for (var file : CLIENT) {
      client.append(Files.readString(
          Path.of(System.getProperty("upg.root"), "stdlib/src/main/resources/upg/dolphindb", file + ".upg")));
    }
    var names = functions.declared("dolphindb").stream()
        .filter(function -> client.indexOf("\n" + function.kind() + " " + function.name() + "(") >= 0)
        .map(Function::name).distinct().toList();
    assertTrue(names.size() > 40, names::toString);
    assertEquals(List.of(), names.stream().filter(name -> !covered.contains(name) && !RUN_END_TO_END.contains(name))
        .toList());
  }

  @Test
  void everyFunctionOfOthersHasAComment() throws IOException {
    assertEquals(List.of(), new LibraryFunctions("dolphindb").declared().stream()
        .filter(function -> function.doc().isEmpty() && !function.name().startsWith("_")).toList());
  }
}
