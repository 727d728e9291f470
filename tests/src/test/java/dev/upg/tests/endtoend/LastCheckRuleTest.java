package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.meaning.ChangeMeaning.Kind;
import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A story has one word for each event of a journal. Its node is {@code a}, unless another follows a colon. */
final class LastCheckRuleTest {
  private static final Map<String, Kind> CHANGES = Map.of("stop", Kind.STOPS, "stop_all", Kind.STOPS, "restart",
      Kind.RESTARTS, "reboot", Kind.REBOOTS, "drain", Kind.DRAINS, "start", Kind.STARTS, "install", Kind.HARMLESS,
      "transfer_leadership", Kind.HARMLESS, "migrate_node", Kind.HARMLESS, "hand_over", Kind.STOPS);

  @ParameterizedTest
  @CsvSource(textBlock = """
      stop,                           there was no last check
      reboot,                         there was no last check
      drain,                          there was no last check
      transfer_leadership,            there was no last check
      migrate_node,                   there was no last check
      check:b stop,                   there was no last check
      check stop done stop,           `stop` came after
      check wait stop,                a wait of 30s came after
      check prompt stop,              a prompt came after
      check resume stop,              a resume came after
      check install restart,          `install` came after
      check drain stop,               `drain` came after
      check transfer_leadership stop, `transfer_leadership` came after
      check hand_over stop,           `hand_over` came after
      check stop start stop,          `stop` came after
      """)
  void aMissingOrOutdatedCheckIsFound(String story, String flaw) {
    var found = LastCheckRule.violations(journal(story));
    assertEquals(1, found.size(), found::toString);
    assertTrue(found.getFirst().startsWith("a: " + flaw), found::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"check wait prompt resume install check stop", "check check:b stop:b install:b stop",
      "check drain wait drain check stop", "check transfer_leadership transfer_leadership check stop",
      "check stop resume stop install reboot start", "stop_all"})
  void theseKeepTheRule(String story) {
    assertEquals(List.of(), LastCheckRule.violations(journal(story)));
  }

  @Test
  void aRealRunWithoutACheckFailsItsTest(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("hosts.ini"), "[db]\na ansible_connection=local\n");
    Files.writeString(folder.resolve("hasty.upg"), """
        playbook "Hasty"
        inventory { group db { nodes 1.. } }
        ## @disrupts
        action halt(node: node) { remote node "true" }
        foreach node in db { halt(node) }
        """);
    var failure = assertThrows(AssertionError.class,
        () -> AuditedJournal.session(folder).run("run", "hasty.upg", "-i", "hosts.ini", "--yes"));
    assertTrue(failure.getMessage().endsWith("a: there was no last check, before `true` in [halt]"), failure::toString);
    assertThrows(AssertionError.class, () -> LastCheckRule.assertOnRuns(folder));
  }

  private static List<Entry> journal(String story) {
    var entries = new ArrayList<Entry>();
    var now = Instant.EPOCH;
    for (var word : story.split(" ", -1)) {
      var parts = word.split(":", 2);
      var event = parts[0];
      var node = parts.length == 1 ? "a" : parts[1];
      switch (event) {
        case "wait" -> now = now.plusSeconds(30);
        case "check" -> entries.add(new Moment.LastCheck(now, List.of(node)));
        case "prompt" -> entries.add(new Moment.PromptClosed(now, ""));
        case "resume" -> entries.add(new Entry.Began(now, "resume", "", "", 0));
        case "done" -> entries.add(new Entry.Node(now, node, Entry.Node.State.DONE, false));
        default -> {
          var key = Place.parse("0[" + node + "]/" + entries.size() + "/" + event + "~0/0#0");
          entries.add(new Entry.Intent(now, key, Optional.of("admin"), event, "", Optional.empty(), List.of(), 0, "",
              Optional.empty(), Optional.empty(), Optional.empty(), new ChangeMeaning(CHANGES.get(event), true),
              Optional.empty()));
          entries.add(new Entry.Result(now, key, new Answer.OfCommand(0, "", "", false)));
        }
      }
    }
    return entries;
  }
}
