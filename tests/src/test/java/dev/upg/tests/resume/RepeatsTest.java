package dev.upg.tests.resume;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The operator's yes excuses only the repeat that upg asked about, and a rollback only what it may have undone. */
final class RepeatsTest {
  @ParameterizedTest(name = "{1}")
  @CsvSource(quoteCharacter = '"', textBlock = """
      1, Can't tell whether this ran on n1: kv work s2 Run it again?
      1, n1: kv work s2 exited with status 0 at 02:13. Run the command again?
      1, `n1` may be another machine now. Start its work over?
      2, Can't tell whether this ran on n2: kv work s2 Run it again?
      2, Can't tell whether this ran on n1: kv work s21 Run it again?
      2, Can't tell whether this ran on n1: kv work s2/flush Run it again?
      2, Can't tell whether this ran on n1: send archive (generated.upg:5) Run it again?
      2, n1: kv start s2 exited with status 0 at 02:13. Run the command again?
      2, `n2` may be another machine now. Start its work over?
      """)
  void aYesCountsForItsNodeAndCommand(int unexcused, String question) {
    var log = new Log();
    work(log);
    log.note(Event.Topic.YES, question);
    work(log);
    assertEquals(unexcused, Repeats.of(log).unexcused(log.requests()));
  }

  @ParameterizedTest
  @CsvSource({"1, s5/n2/n1, false", "2, s5/n2/n1, true", "2, s5/n2, false"})
  void onlyARequestThatMayHaveRunBesideARollbackMayBeRepeated(int unexcused, String key, boolean cameLater) {
    var log = new Log();
    send(log, "n1", "rescue", "s6/n1");
    if (cameLater) {
      send(log, "n2", "work", "s4/n2");
    }
    send(log, "n1", "work", key);
    log.note(Event.Topic.COMMAND, "upg resume");
    send(log, "n1", "work", key);
    var repeated = log.requests().stream().filter(request -> request.key().equals(key)).toList();
    assertEquals(unexcused, Repeats.of(log).unexcused(repeated));
  }

  private static void work(Log log) {
    send(log, "n1", "work", "s2");
  }

  private static void send(Log log, String node, String verb, String key) {
    log.add(time -> new Event.Request(time, node, verb, key, "", false, Event.Outcome.APPLIED, Set.of(), Set.of()));
  }
}
