package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * "What each database gets" in {@code playbooks/README.md} says what the library and the ready-made playbooks have, no
 * more and no less. Only the databases' titles and their order come from the page. A failure prints the text to paste.
 */
class FeatureTableTest {
  private record Column(String header, Function<DatabaseFeatures, String> cell) {}

  private record Common(String text, Predicate<DatabaseFeatures> isPresent) {}

  private static final List<Column> COLUMNS = List.of(
      new Column("[Archives](#archives)", DatabaseFeatures::archives),
      new Column("[Containers](#containers)", DatabaseFeatures::containers),
      new Column("[Trial](#trying-the-new-program)", DatabaseFeatures::trial),
      new Column("[Sees backups](#backups)", DatabaseFeatures::backups),
      new Column("[`at_once`](#several-servers-at-once)", DatabaseFeatures::atOnce),
      new Column("[`--give-up`](#a-dead-machine)", DatabaseFeatures::giveUp),
      new Column("[Repair](#a-server-that-is-down)", DatabaseFeatures::repair),
      new Column("[Leaders return](#who-leads-at-the-end)", DatabaseFeatures::leaders),
      new Column("[Finalize](#the-point-of-no-return)", DatabaseFeatures::finalizing),
      new Column("Practice cluster", DatabaseFeatures::practice),
      new Column("More playbooks", DatabaseFeatures::morePlaybooks));

  private static final List<Common> COMMON = List.of(
      new Common("[the four jobs](#the-four-jobs)", DatabaseFeatures::hasJobs),
      new Common("[discovery from host names](#host-names-are-enough)", DatabaseFeatures::discovers),
      new Common("[`packages`](#packages)", DatabaseFeatures::installsPackages),
      new Common("[`update_os`](#updating-the-operating-system)", DatabaseFeatures::updatesOs),
      new Common("[the last check](#the-last-check)", DatabaseFeatures::hasLastCheck),
      new Common("[a table of version paths](#version-paths)", DatabaseFeatures::hasVersionTable),
      new Common("[the check of the next start](#the-next-start)", DatabaseFeatures::checksNextStart),
      new Common("[the comparison of settings](#settings-are-compared)", DatabaseFeatures::comparesSettings));

  private static List<DatabaseFeatures> databases = List.of();
  private static String section = "";

  @BeforeAll
  static void read() throws IOException {
    var page = Golden.read(Programs.ROOT.resolve("playbooks/README.md"));
    var found = Pattern.compile("(?s)\n## What each database gets\n(.*?)\n## ").matcher(page);
    assertTrue(found.find(), "playbooks/README.md has no section \"What each database gets\"");
    section = found.group(1);
    databases = DatabaseFeatures.all().stream()
        .sorted(Comparator.comparingInt(database -> section.indexOf("](" + database.name() + ")"))).toList();
  }

  @Test
  void theTableIsThatOfTheCode() {
    var lines = new ArrayList<String>();
    lines.add(row("Database", COLUMNS.stream().map(Column::header).toList()));
    lines.add(row("---", COLUMNS.stream().map(column -> "---").toList()));
    for (var database : databases) {
      lines.add(row(title(database), COLUMNS.stream().map(column -> column.cell().apply(database)).toList()));
    }
    assertTrue(lines.equals(section.lines().filter(line -> line.startsWith("|")).toList()),
        () -> "The table in playbooks/README.md must be:\n\n" + String.join("\n", lines) + "\n");
  }

  @Test
  void everyDatabaseHasWhatThePagePromisesForAll() {
    for (var feature : COMMON) {
      assertEquals(List.of(),
          databases.stream().filter(feature.isPresent().negate()).map(DatabaseFeatures::name).toList(),
          "These databases lack " + feature.text() + ". Add it to them, or make it a column");
    }
    var sentence = "Every database gets " + String.join(", ", COMMON.stream().map(Common::text).toList()) + ".";
    assertTrue(section.replace('\n', ' ').replace(", and [", ", [").contains(sentence),
        () -> "playbooks/README.md must say:\n\n" + sentence + "\n");
  }

  private static String title(DatabaseFeatures database) {
    var link = "](" + database.name() + ")";
    var found = Pattern.compile("(?m)^\\| (\\[[^|]*" + Pattern.quote(link) + "[^|]*) \\|").matcher(section);
    return found.find() ? found.group(1) : "[" + database.name() + link;
  }

  private static String row(String first, List<String> cells) {
    return ("| " + first + " | " + String.join(" | ", cells) + " |").replace("  ", " ");
  }
}
