package dev.upg.tests.resume;

import static org.junit.jupiter.api.Assertions.fail;

import dev.upg.Sample;
import dev.upg.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.jqwik.api.Example;

/** Generated scenarios keep the invariants of resume and abort. {@code tests/README.md} describes the options. */
final class ResumeInvariantsTest {
  /** They share one compilation, and the first is undisturbed. */
  private static final int SCENARIOS_PER_PLAYBOOK = 10;
  private static final int SCENARIOS = Integer.getInteger("resume.scenarios", Sample.count(300, 20_000));
  private static final int FIRST = Integer.getInteger("resume.first", 0);
  /** One playbook in so many has secrets. */
  private static final int SECRETS = 5;
  /** If positive, the test continues after a failure, and shows up to this many examples for each rule. */
  private static final int EXAMPLES = Integer.getInteger("resume.examples", 0);
  private static final Pattern RULE = Pattern.compile(System.getProperty("resume.rule", ""));
  /** The features that a scenario must have, or with a leading minus must not have. Others count, but aren't played. */
  private static final List<String> ONLY = Pattern.compile(",").splitAsStream(System.getProperty("resume.only", ""))
      .filter(feature -> !feature.isEmpty()).toList();

  @Example

  void generatedScenariosKeepTheInvariants() throws IOException {
    var directory = Files.createTempDirectory("upg-resume");
    try {
      var upg = new Upg(directory);
      var findings = new Findings();
      int end = FIRST + SCENARIOS;
      for (int first = FIRST - FIRST % SCENARIOS_PER_PLAYBOOK; first < end; first += SCENARIOS_PER_PLAYBOOK) {
        tryPlaybook(upg, first, Math.min(end, first + SCENARIOS_PER_PLAYBOOK), findings);
        if (EXAMPLES == 0 && !findings.isEmpty()) {
          break;
        }
      }
      if (!findings.isEmpty()) {
        report(findings.report(upg, Math.max(1, EXAMPLES)));
      }
    } finally {
      for (var file : List.of(directory.resolve("hosts.ini"), directory.resolve("archive"),
          directory.resolve("ops.upg"), directory.resolve("steps.upg"), directory)) {
        Files.deleteIfExists(file);
      }
    }
  }

  private static void tryPlaybook(Upg upg, int first, int end, Findings findings) {
    int number = first / SCENARIOS_PER_PLAYBOOK;
    var random = new SplittableRandom(Seed.VALUE * 1_000_003 + number);
    var playbook = Playbooks.generate(random, number % SECRETS == 0);
    var undisturbed = Stories.undisturbed(random);
    if (ONLY.stream().anyMatch(
        feature -> isOfPlaybooks(feature) && !new Scenario(playbook, undisturbed).features().contains(feature))) {
      return;
    }
    var plain = Trial.play(upg, new Scenario(playbook, undisturbed));
    // Sorted, because the order within a batch is up to the threads.
    var changes = plain.log().requests().stream().map(Event.Request::statement).sorted().toList();
    var stories = new Stories(random, playbook, undisturbed, changes);
    for (int scenario = first; scenario < end; scenario++) {
      var story = scenario == first ? undisturbed : stories.next();
      for (var variant : Variants.of(story, new SplittableRandom(Seed.VALUE * 1_000_033 + scenario))) {
        if (scenario < FIRST || !isSelected(new Scenario(playbook, variant))) {
          continue;
        }
        var result = variant.equals(undisturbed) ? plain : Trial.play(upg, new Scenario(playbook, variant));
        if (result.violation().filter(violation -> RULE.matcher(violation.rule()).find()).isPresent()) {
          findings.add(result, "-Dseed=%d -Dresume.first=%d -Dresume.scenarios=1"
              .formatted(Seed.VALUE, scenario));
        }
      }
    }
  }

  private static boolean isOfPlaybooks(String feature) {
    return Stream.concat(Stream.of(Statement.Kind.values()), Stream.of(Statement.Option.values()))
        .anyMatch(one -> one.name().equals(feature));
  }

  private static boolean isSelected(Scenario scenario) {
    return ONLY.stream().allMatch(one -> one.startsWith("-") != scenario.features().contains(one.replace("-", "")));
  }

  private static void report(String text) throws IOException {
    if (EXAMPLES == 0) {
      fail(text);
    }
    var file = Files.writeString(Files.createDirectories(Path.of("target")).resolve("resume-failures.txt"), text);
    fail("The examples are in " + file.toAbsolutePath() + "\n" + text.substring(0, text.indexOf("\n===")));
  }
}
