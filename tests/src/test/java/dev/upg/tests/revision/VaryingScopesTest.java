package dev.upg.tests.revision;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.run.event.RunEvent.Outcome;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Resumes in which the list of a scope, or its {@code enter if}, has another value. */
final class VaryingScopesTest {
  private static final String SCOPE = """
      scope out(name: string) {
        enter if name != "" { remote kv[0] "out ${name}" }
        leave on failure skip { remote kv[0] "in ${name}" }
      }
      """;
  private static final String WORK = " { remote kv[0] \"stop\"; remote kv[0] \"start\" }\nremote kv[0] \"verify\"\n";

  private EditedRun run;

  @BeforeEach
  void begin(@TempDir Path folder) {
    run = new EditedRun(folder);
  }

  @Test
  void whatWasEnteredKeepsItsOrderAndNewItemsFollow() {
    failAt("start", list("\"a\", \"b\", \"c\""));
    assertResume(list("\"d\", \"c\", \"a\""), "out d", "start", "in d", "in c", "in b", "in a", "verify");
  }

  @Test
  void anEmptiedListIsStillLeft() {
    failAt("start", list("\"a\", \"a\""));
    assertResume(list(""), "start", "in a", "in a", "verify");
  }

  @Test
  void aFailedEnterLeavesTheEarlierItems() {
    failAt("out b", list("\"a\", \"b\", \"c\""));
    assertRan("out a", "out b", "in b", "in a");
    assertResume(list("\"b\""), "out b", "stop", "start", "in b", "verify");
  }

  @Test
  void nothingNewIsEnteredAfterTheBlock() {
    failAt("in a", list("\"a\", \"b\""));
    assertResume(list("\"a\", \"b\", \"c\""), "in a", "verify");
  }

  @Test
  void itemsMoveWithTheirStatement() {
    var with = "out(peer.name) foreach peer in kv";
    failAt("start", "with " + with);
    assertResume("say \"new\"\nwith out(\"\"), " + with, "start", "in n2", "in n1", "verify");
  }

  @Test
  void aScopeThatIsSetIsLeftThoughItsConditionIsNowFalse() {
    failAt("start", single("a"));
    assertResume(single(""), "start", "in a", "verify");
  }

  @Test
  void aScopeThatNowAppliesIsEnteredForTheRestOfItsBlock() {
    failAt("start", single(""));
    assertRan("stop", "start");
    assertResume(single("a"), "out a", "start", "in a", "verify");
  }

  @Test
  void itIsNotEnteredForABlockThatHasEnded() {
    failAt("verify", single(""));
    assertResume(single("a"), "verify");
  }

  @ParameterizedTest
  @CsvSource({"'## @current hooks', hooks, fixed", "'', hooks, typo",
      "'## @current hooks', hooks.with(count: 2), typo"})
  void onlyAMarkedSetOfParametersReachesALeaveThatHasFailed(String mark, String argument, String sent) {
    var playbook = """
        record Hooks { last: string = "typo"; count: int = 1 }
        param hooks from Hooks
        %s
        scope around(hooks: Hooks) {
          enter { remote kv[0] "first" }
          leave { remote kv[0] "${hooks.last}" }
        }
        with around(%s) { remote kv[0] "work" }
        """.formatted(mark, argument);
    run.failing.add("n1 typo");
    assertEquals(Outcome.FAILED, run.run(playbook));
    run.run(playbook.replace("typo", "fixed"));
    assertRan(sent);
  }

  private static String list(String items) {
    return "let names = [" + items + "]\nwith out(name) foreach name in names";
  }

  private static String single(String name) {
    return "let name = \"" + name + "\"\nwith out(name)";
  }

  private void failAt(String command, String with) {
    run.failing.add("n1 " + command);
    assertEquals(Outcome.FAILED, run.run(SCOPE + with + WORK));
    run.failing.clear();
  }

  private void assertResume(String with, String... commands) {
    assertEquals(Outcome.SUCCEEDED, run.run(SCOPE + with + WORK));
    assertRan(commands);
  }

  private void assertRan(String... commands) {
    assertEquals(List.of(commands), run.ran.stream().map(line -> line.substring("n1 ".length())).toList());
  }
}
