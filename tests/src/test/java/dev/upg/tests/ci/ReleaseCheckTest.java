package dev.upg.tests.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.tests.check.Programs;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What the release check contains, by the table of {@code .ci/jobs}, and that the databases and the rotation each have the rest. */
final class ReleaseCheckTest {
  /** Two jobs run at a time, and ten of the 120 minutes are for the build and the job that ends last. */
  private static final int BUDGET_SECONDS = 2 * 110 * 60;
  private static final ProjectCopy REPOSITORY = new ProjectCopy(Programs.ROOT);

  /** The parts that contain each job. */
  private static Map<String, List<String>> parts;

  @BeforeAll
  static void readTable() throws Exception {
    parts = REPOSITORY.run(".ci/jobs", "--table").output().lines().map(line -> List.of(line.split(" ", -1)))
        .collect(Collectors.toMap(List::getFirst, words -> words.subList(2, words.size())));
  }

  @Test
  void itsJobsAreMeasuredAndFitIntoTwoHours() throws Exception {
    var seconds = times();
    assertEquals(List.of(), jobsIn("release").stream().filter(job -> !seconds.containsKey(job)).toList(),
        "run these, and copy target/sweep/times.txt to .ci");
    int total = jobsIn("release").stream().mapToInt(seconds::get).sum();
    assertTrue(total <= BUDGET_SECONDS, total + " seconds");
  }

  @Test
  void everyLineNamesAJob() throws Exception {
    var names = new ArrayList<>(lines("release-check.txt"));
    names.addAll(times().keySet());
    assertEquals(List.of(), names.stream().filter(name -> jobsIn(name).isEmpty()).toList());
  }

  @Test
  void everyDatabaseWithRealServersIsInIt() throws Exception {
    var release = jobsIn("release");
    var without = REPOSITORY.run(".ci/tests-of", "--databases").output().lines()
        .filter(database -> !release.contains("servers:" + database + "/way-back")).toList();
    assertEquals(List.of("dolphindb", "openmldb", "pegasus"), without);
  }

  @Test
  void everyOtherJobBelongsToADatabase() {
    var left = parts.keySet().stream()
        .filter(
            job -> parts.get(job).stream().noneMatch(part -> part.equals("release") || part.startsWith("database:")))
        .sorted().toList();
    assertEquals(List.of(), left, "no release would run these: add them to .ci/release-check.txt, or delete them");
  }

  @Test
  void everyLongTestIsMeasured() throws Exception {
    var seconds = times();
    assertEquals(List.of(), jobsIn("long").stream().filter(job -> !seconds.containsKey(job)).sorted().toList(),
        "run these, and copy target/sweep/times.txt to .ci");
  }

  @Test
  void everyOtherJobHasOneTurnInSevenSeeds() {
    var jobs = new ArrayList<>(jobsIn("release"));
    for (int turn = 0; turn < 7; turn++) {
      jobs.addAll(jobsIn("turn:" + turn));
    }
    assertEquals(parts.keySet().stream().sorted().toList(), jobs.stream().sorted().toList());
  }

  private static List<String> jobsIn(String part) {
    return parts.keySet().stream().filter(job -> parts.get(job).contains(part)).toList();
  }

  private static Map<String, Integer> times() throws Exception {
    return lines("times.txt").stream().map(line -> line.split(" ", -1))
        .collect(Collectors.toMap(words -> words[0], words -> Integer.valueOf(words[1])));
  }

  private static List<String> lines(String file) throws Exception {
    return Files.readAllLines(Programs.ROOT.resolve(".ci").resolve(file)).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
  }
}
