package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.Thorough;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code upg new database} writes works as it is. */
final class NewDatabaseTest {
  @TempDir
  private Path folder;

  @ParameterizedTest
  @CsvSource({"mysql, mysql", "teams/My-DB, my_db", "redis, redis"})
  void itPassesLintAndItsTests(String directory, String module) throws IOException {
    expect(0, "`" + module + "`", "new", "database", directory);
    var settings = folder.resolve(directory).resolve(".upg-lint.yml");
    assertEquals("profile: production", Files.readAllLines(settings).getLast());
    Files.delete(settings);
    assertEquals(files(Programs.ROOT.resolve("interpreter/src/main/resources/new/database")).stream()
        .map(name -> name.replace("mydb", module)).sorted().toList(), files(folder.resolve(directory)));
    expect(0, "no problems in 5 files", "lint", "--profile", "strict", directory);
    expect(0, "", "fmt", "--check", directory);
    expect(0, "2 passed", "test", directory);
    expect(0, "db-3", "inventory", "-i", directory + "/inventory.ini");
    expect(0, "action roll(", "doc", directory + "/" + module + ".upg");
  }

  @Gate
  @ParameterizedTest
  @CsvSource({"check, db-1 1.0 (leader)", "upgrade, db-1 +done +1.0 → 2.0"})
  void itRunsOnTheToyServers(String job, String shown) {
    practice(job, shown.replace("(", "\\(").replace(")", "\\)"));
  }

  @Thorough
  @ParameterizedTest
  @CsvSource({"restart, db-1 +done +1.0 ", "rollback, db-1 +done +2.0 → 1.0"})
  void soDoTheOtherJobs(String job, String shown) {
    practice(job, shown);
  }

  @Thorough
  @Test
  void itSurvivesAnElectionAndAHang() {
    expect(0, "", "new", "database", "kv");
    var seen = expect(0, "db-2 wins an election when the turn", "rehearse", "kv/upgrade.upg", "--limit", "db-2",
        "--only",
        "election:db-2:turn-1,freeze:db-3:db-2:turn-1", "--format", "json");
    assertTrue(seen.contains("db-2 was not stopped: db-3 doesn't respond"), seen);
    assertEquals(3, Pattern.compile("\"result\" ?: ?\"passed\"").matcher(seen).results().count(), seen);
  }

  @Gate
  @Test
  void aToyServerThatDoesNotStartStopsTheRun() {
    expect(0, "", "new", "database", "kv");
    var seen = expect(1, "unknown setting cache_mode", "run", "kv/restart.upg", "--practice", "--fault",
        "never-starts");
    assertTrue(seen.matches("(?s).*\nhealth check FAILS: [^\n]*(db-\\d).*\\1: down \\(was [\\d.]+\\)\n.*"), seen);
  }

  @ParameterizedTest
  @ValueSource(strings = {"9lives", "集群", "a$b", "_kv", "/", "if", "check", "service", "cluster", "members"})
  void aNameThatNoModuleCanHaveIsRefused(String name) throws IOException {
    expect(2, "can't be the name of a module", "new", "database", name);
    assertEquals(List.of(), files(folder));
  }

  @ParameterizedTest
  @CsvSource({"kv/practice/start, already exists", "kv/tests, is not a directory"})
  void nothingIsWrittenIfAFileIsInTheWay(String file, String why) throws IOException {
    Files.createDirectories(folder.resolve(file).getParent());
    Files.writeString(folder.resolve(file), "mine");
    expect(2, why, "new", "database", "kv");
    assertEquals(List.of(file), files(folder));
    assertEquals("mine", Files.readString(folder.resolve(file)));
  }

  @Test
  void aloneTheWordIsThePlaybooksName() throws IOException {
    expect(2, "upg new database NAME", "new", "databse", "kv");
    expect(2, "upg new database NAME", "new", "database", "kv", "--from", "etcd/upgrade");
    expect(0, "Created database.upg", "new", "database");
    assertEquals(List.of(".upg-lint.yml", "database.ini", "database.upg"), files(folder));
  }

  private void practice(String job, String pattern) {
    expect(0, "", "new", "database", "kv");
    var seen = expect(0, " 0 lost", "run", "kv/" + job + ".upg", "--practice");
    assertTrue(seen.matches("(?s).*" + pattern + ".*"), seen);
  }

  private String expect(int code, String part, String... arguments) {
    var result = AuditedJournal.session(folder).with("PATH", System.getenv("PATH")).with("LANG", "C.UTF-8")
        .with("XDG_CACHE_HOME", folder.resolve(".cache").toString()).run(arguments);
    assertEquals(code, result.code(), result::seen);
    assertTrue(result.seen().contains(part), result::seen);
    return result.seen();
  }

  private static List<String> files(Path directory) throws IOException {
    try (var files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).map(file -> directory.relativize(file).toString()).sorted().toList();
    }
  }
}
