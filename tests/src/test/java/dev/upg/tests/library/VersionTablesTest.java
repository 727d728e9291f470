package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.cases.CaseFile;
import dev.upg.cases.CaseRun;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every database with a ready-made upgrade has a well-formed table of versions, with a source for each row. */
final class VersionTablesTest {
  private static final Path LIBRARY = Programs.ROOT.resolve("stdlib/src/main/resources/upg");
  private static final Pattern TABLE = Pattern.compile("(?m)^fun ([a-z]\\w*)\\(\\) -> version_paths\\.Table \\{");
  /** The databases whose tables are in another module. */
  private static final Map<String, String> SHARED = Map.of("redis_cluster", "redis");
  private static final String CHECK = """
      playbook "Version tables"
      use version_paths
      use MODULE as database

      fun check_row(from: string, to: string, source: string) {
        require source matches "https://[a-z]" else "${from} to ${to} has no URL as its source"
        foreach range in "${from},${to}".split(",") {
          require version_paths.is_in(version(range.find("[0-9]+(?:[.][0-9]+)*") ?? "0"), range) else "${range} is empty"
        }
      }

      fun check(known: version_paths.Table) {
        let newest = version(known.newest)
        require not known.downgrades.is_empty() else "no row is about the way back"
        require known.upgrades.is_empty() or known.upgrades.any(row -> version_paths.is_in(newest, row.to))
          else "no upgrade leads to ${newest}"
        foreach row in known.upgrades { check_row(row.from, row.to, row.source) }
        foreach row in known.downgrades {
          check_row(row.from, row.to, row.source)
          require not ((row.obstacle ?? "") matches "[{](?!(from|to)(_series)?[}])")
            else "${row.from} to ${row.to} has an unknown placeholder"
        }
      }
      """;

  static List<String> databases() throws IOException {
    try (var folders = Files.list(Programs.ROOT.resolve("playbooks"))) {
      return folders.filter(folder -> Files.exists(folder.resolve("rollback.upg")))
          .map(folder -> folder.getFileName().toString().replace('-', '_'))
          .map(name -> SHARED.getOrDefault(name, name)).distinct().sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("databases")
  void theTableIsWellFormed(String module, @TempDir Path folder) throws IOException {
    var calls = TABLE.matcher(Files.readString(LIBRARY.resolve(module).resolve("versions.upg"))).results()
        .map(table -> "do check(database." + table.group(1) + "())").toList();
    assertFalse(calls.isEmpty(), "no public function in versions.upg returns a table");
    Files.writeString(folder.resolve("preamble.txt"), CHECK.replace("MODULE", module));
    Files.writeString(folder.resolve("hosts.ini"), "[servers]\nunused\n");
    assertEquals(List.of(), CaseRun.problems(CaseFile.read(Files.write(folder.resolve("tables.case"), calls))));
  }
}
