package dev.upg.tests.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cases.ListJournal;
import dev.upg.language.diagnostic.Renderer;
import dev.upg.run.builtin.Natives;
import dev.upg.run.eval.Program;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.execute.Cluster;
import dev.upg.run.execute.Operator;
import dev.upg.run.execute.Run;
import dev.upg.run.history.OpenScope;
import dev.upg.run.journal.Entry;
import dev.upg.run.state.Recording;
import dev.upg.tests.library.JoblessHost;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scopes that end by themselves, and those that remain when their block failed. A server is a few values in memory. */
final class ScopesAfterFailureTest {
  private static final String HEAD = """
      playbook "Scopes"

      inventory { group web { nodes 1.. } }

      probe value(node: node, key: string) -> string { return (probe node "get ${key}").stdout.trim() }

      scope drained(node: node) {
        let weight = value(node, "weight")
        enter { remote node "set weight 0" }
        leave on failure skip { remote node "set weight ${weight}" }
      }

      scope silenced(node: node) {
        let before = value(node, "alerts")
        enter on resume rerun { remote node "set alerts off" }
        leave { remote node "set alerts ${before}" }
      }

      scope quiet(node: node) {
        let before = value(node, "alerts")
        enter on resume ensure value(node, "alerts") == "off" { remote node "set alerts off" }
        leave { remote node "set alerts ${before}" }
      }

      action restart(node: node) {
        remote node "restart"
        wait until value(node, "up") == "yes" every 1s timeout 10s
      }

      """;

  @TempDir
  private Path folder;

  private final Map<String, String> values = new ConcurrentHashMap<>();
  /** Servers that don't come up again. */
  private final Set<String> broken = ConcurrentHashMap.newKeySet();
  private final List<String> sent = new CopyOnWriteArrayList<>();
  private ListJournal journal = new ListJournal();
  /** All that is told, with failures as people see them. */
  private final List<String> told = new CopyOnWriteArrayList<>();
  /** The machine of the run dies when this is sent. */
  private Optional<String> deadly = Optional.empty();
  private List<Entry> survived = List.of();
  private Map<String, String> left = Map.of();
  private int processes;

  @BeforeEach
  void servers() {
    for (int i = 1; i <= 3; i++) {
      values.putAll(Map.of("web-" + i + " weight", i + "00", "web-" + i + " alerts", "on", "web-" + i + " up", "yes"));
    }
  }

  @Test
  void whatMayHaveEndedIsEnteredAgain() throws IOException {
    killed("foreach node in web { with silenced(node) { restart(node) } }", "web-2: get up");
    values.put("web-2 alerts", "on");
    assertEquals(Outcome.SUCCEEDED, resume());
    assertEquals(List.of("web-2: set alerts off", "web-2: get up", "web-2: set alerts on"), about("web-2"));
    assertEquals("on", values.get("web-2 alerts"));
  }

  @Test
  void aScopeInAWaitIsLeftWhenTheWaitStartsOver() throws IOException {
    killed("""
        wait until value(web[0], "up") == "new" every 1s timeout 10s
          repeating { with silenced(web[0]) { remote web[0] "set up new"; remote web[0] "work" } }
        remote web[0] "after"
        """, "web-1: work");
    assertEquals(Outcome.SUCCEEDED, resume());
    assertEquals(List.of("web-1: set alerts on", "web-1: get up", "web-1: after"), about("web-1"));
  }

  @Test
  void aScopeInALaterRoundOfAWaitIsLeftAndEnteredAnew() throws IOException {
    killed(
        """
            scope marked(node: node, mark: string) {
              enter { remote node "set alerts ${mark}" }
              leave { wait until value(node, "alerts") == "on" every 1s timeout 5s repeating { remote node "set alerts on" } }
            }
            wait until value(web[0], "up") == "new" every 1s timeout 10s
              repeating {
                with marked(web[0], value(web[0], "weight")) {
                  if value(web[0], "weight") == "1" { remote web[0] "work"; remote web[0] "set up new" }
                  remote web[0] "set weight 1"
                }
              }
            """,
        "web-1: work");
    values.put("web-1 weight", "2");
    assertEquals(Outcome.SUCCEEDED, resume());
    assertEquals(List.of("on", "2", "on", "1", "on"),
        about("web-1").stream().filter(line -> line.contains("set alerts"))
            .map(line -> line.replace("web-1: set alerts ", "")).toList());
  }

  @Test
  void anAbortEntersAScopeOfAnInterruptedLeaveAgain() throws IOException {
    killed("""
        scope outer(node: node) {
          enter { remote node "set weight 0" }
          leave { with plain(node) { remote node on resume rerun "work" } }
        }
        with outer(web[0]) { say "inside" }
        scope plain(node: node) {
          enter { remote node "set alerts off" }
          leave { remote node "set alerts on" }
        }
        """, "web-1: work");
    sent.clear();
    assertEquals(Outcome.ABORTED, process(true));
    assertEquals(List.of("web-1: set alerts on", "web-1: set alerts off", "web-1: work", "web-1: set alerts on"),
        about("web-1"));
  }

  /** What it finds the second time is its own value. */
  @Test
  void whatWasLookedUpBeforeStaysAsItWasFound() throws IOException {
    killed("with silenced(web[0]) { restart(web[0]) }", "web-1: get up");
    assertEquals(Outcome.SUCCEEDED, resume());
    assertEquals(List.of("web-1: set alerts off", "web-1: get up", "web-1: set alerts on"), about("web-1"));
  }

  @Test
  void whatHoldsStillIsNotEnteredAgain() throws IOException {
    killed("with quiet(web[0]) { restart(web[0]) }", "web-1: get up");
    assertEquals(Outcome.SUCCEEDED, resume());
    assertEquals(List.of("web-1: get alerts", "web-1: get up", "web-1: set alerts on"), about("web-1"));
  }

  @Test
  void whatIsFoundGoneIsEnteredAgain() throws IOException {
    killed("with quiet(web[0]) { restart(web[0]) }", "web-1: get up");
    values.put("web-1 alerts", "on");
    assertEquals(Outcome.SUCCEEDED, resume());
    assertEquals(List.of("web-1: get alerts", "web-1: set alerts off", "web-1: get up", "web-1: set alerts on"),
        about("web-1"));
  }

  /** The machine died right after the scope was left: the journal has the command, and not that the scope is over. */
  @Test
  void whatIsEnteredAgainIsLeftAgain() throws IOException {
    killed("with quiet(web[0]) { restart(web[0]) }\nremote web[1] \"after\"", "web-2: after");
    keepUntil(Entry.ScopeLeft.class);
    assertEquals(Outcome.SUCCEEDED, resume());
    assertEquals(List.of("web-1: get alerts", "web-1: set alerts off", "web-1: get up", "web-1: set alerts on"), about(
        "web-1"));
    assertEquals("on", values.get("web-1 alerts"));
  }

  /** The same, and the next process dies between the two. */
  @Test
  void whoeverComesNextLeavesItToo() throws IOException {
    whatIsEnteredAgainIsLeftAgain();
    keepUntil(Entry.ScopeLeaving.class);
    values.put("web-1 alerts", "off");
    assertEquals(Outcome.SUCCEEDED, resume());
    assertEquals(List.of("web-1: get alerts", "web-1: get up", "web-1: set alerts on"), about("web-1"));
  }

  @Test
  void anAbortEntersNothingAgain() throws IOException {
    killed("with silenced(web[0]), quiet(web[1]) { restart(web[0]) }", "web-1: get up");
    assertEquals(Outcome.ABORTED, abort());
    assertEquals(List.of("web-2: set alerts on", "web-1: set alerts on"), sent);
  }

  @Test
  void aServerThatNeverComesBackStaysDrained() throws IOException {
    broken.add("web-2");
    assertEquals(Outcome.FAILED, run("foreach node in web { with drained(node) { restart(node) } }"));
    assertWeights("100", "0", "300");
    assertTold("still set:  drained(node) (on web-2, weight was 200)");
    assertStillSet("drained(node) (on web-2, weight was 200)");
  }

  @Test
  void resumeSettlesIt() throws IOException {
    aServerThatNeverComesBackStaysDrained();
    assertEquals(Outcome.FAILED, resume());
    assertWeights("100", "0", "300");
    assertStillSet("drained(node) (on web-2, weight was 200)");
    values.put("web-2 up", "yes");
    assertEquals(Outcome.SUCCEEDED, resume());
    assertWeights("100", "200", "300");
    assertEquals(List.of("web-2: get up", "web-2: set weight 200"), about("web-2"));
    assertStillSet();
  }

  @Test
  void abortSettlesIt() throws IOException {
    aServerThatNeverComesBackStaysDrained();
    assertEquals(Outcome.ABORTED, abort());
    assertWeights("100", "200", "300");
    assertEquals(List.of("web-2: set weight 200"), sent);
    assertTold("left drained(node)");
    assertStillSet();
  }

  @Test
  void aBlockThatFailsBeforeAnyChangeIsLeft() throws IOException {
    assertEquals(Outcome.FAILED, run("""
        with drained(web[0]) {
          with silenced(web[0]) { require value(web[0], "up") == "no" }
          restart(web[0])
        }
        """));
    assertWeights("100", "200", "300");
    assertStillSet();
  }

  @Test
  void ofABatchOnlyTheOneThatFailedStaysDrained() throws IOException {
    broken.add("web-2");
    assertEquals(Outcome.FAILED, run("foreach node in web batch 2 { with drained(node) { restart(node) } }"));
    assertEquals("0", values.get("web-2 weight"));
    assertEquals("300", values.get("web-3 weight"));
    values.put("web-2 up", "yes");
    assertEquals(Outcome.SUCCEEDED, resume());
    assertWeights("100", "200", "300");
  }

  /** The run went on after each of them, and has ended everything around them. */
  @Test
  void allThatALoopWentPastAreSettledByAbort() throws IOException {
    broken.addAll(List.of("web-1", "web-3"));
    assertEquals(Outcome.FAILED, run("""
        step "all" {
          foreach node in web stop after 3 failures { with drained(node) { restart(node) } }
        }
        """));
    assertWeights("0", "200", "0");
    assertStillSet("drained(node) (on web-1, weight was 100)", "drained(node) (on web-3, weight was 300)");
    assertEquals(Outcome.ABORTED, abort());
    assertWeights("100", "200", "300");
  }

  @Test
  void allThatALoopWentPastAreSettledByResume() throws IOException {
    broken.addAll(List.of("web-1", "web-3"));
    assertEquals(Outcome.FAILED, run("""
        with silenced(web[1]) {
          foreach node in web stop after 3 failures { with drained(node) { restart(node) } }
        }
        """));
    values.putAll(Map.of("web-1 up", "yes", "web-3 up", "yes"));
    assertEquals(Outcome.SUCCEEDED, resume());
    assertWeights("100", "200", "300");
    assertEquals("web-2: set alerts off", about("web-2").get(1));
    assertEquals("on", values.get("web-2 alerts"));
  }

  @Test
  void aRunThatWentOnInARescueComesBackToIt() throws IOException {
    broken.add("web-1");
    assertEquals(Outcome.FAILED, run("""
        try { with drained(web[0]) { restart(web[0]) } } rescue failure { say failure }
        with drained(web[1]) { restart(web[1]) }
        """));
    assertWeights("0", "200", "300");
    assertTold("Temporary settings are still in place");
    values.put("web-1 up", "yes");
    assertEquals(Outcome.SUCCEEDED, resume());
    assertWeights("100", "200", "300");
    assertEquals(List.of("web-2: get up"), about("web-2"), "only looked at");
  }

  @ParameterizedTest
  @ValueSource(strings = {"require value(node, \"up\") == \"yes\"",
      "wait until value(node, \"up\") == \"yes\" every 1s timeout 3s",
      "ensure value(node, \"up\") == \"yes\" timeout 3s { say \"waiting\" }"})
  void aLeaveThatFailsAgainRepeatsNothingOfAFailedBlock(String check) throws IOException {
    broken.add("web-1");
    assertEquals(Outcome.FAILED, run("""
        scope paused(node: node) {
          enter { remote node "set alerts off" }
          leave { %s; remote node "set alerts on" }
        }
        with paused(web[0]) {
          remote web[0] on resume rerun "restart"
          fail "the block fails"
        }
        """.formatted(check)));
    assertEquals(Outcome.FAILED, resume());
    assertFalse(sent.contains("web-1: restart"), sent::toString);
    assertTold("the block fails");
    values.put("web-1 up", "yes");
    assertEquals(Outcome.FAILED, resume());
    assertEquals("on", values.get("web-1 alerts"));
  }

  @Test
  void anEnterThatFailsAgainRepeatsNothingOfItsBlock() throws IOException {
    broken.add("web-1");
    assertEquals(Outcome.FAILED, run("""
        scope paused(node: node) {
          enter { remote node on resume rerun "set alerts off"; require value(node, "up") == "yes" }
          leave { remote node "set alerts on" }
        }
        with paused(web[0]) {
          remote web[0] on resume rerun "restart"
          fail "the block fails"
        }
        """));
    assertEquals(Outcome.FAILED, resume());
    assertEquals(Outcome.FAILED, resume());
    values.put("web-1 up", "yes");
    assertEquals(Outcome.FAILED, resume());
    assertTold("the block fails");
    assertFalse(sent.contains("web-1: restart"), sent::toString);
  }

  @Test
  void aScopeStaysWhileItsBlockKeepsAServerStopped() throws IOException {
    assertEquals(Outcome.FAILED, run("""
        ## @disrupts
        action halt(node: node) { remote node "set up no" }
        with drained(web[0]) {
          halt(web[1])
          restart(web[0])
          fail "the block fails"
        }
        """));
    assertWeights("0", "200", "300");
  }

  private void assertWeights(String... weights) {
    assertEquals(List.of(weights), List.of(values.get("web-1 weight"), values.get("web-2 weight"), values.get(
        "web-3 weight")));
  }

  private void assertTold(String text) {
    assertTrue(told.stream().anyMatch(line -> line.contains(text)), () -> String.join("\n", told));
  }

  private void assertStillSet(String... scopes) {
    assertEquals(List.of(scopes),
        journal.history().scopes().stream().map(OpenScope::of).map(OpenScope::text).toList());
  }

  private List<String> about(String node) {
    return sent.stream().filter(line -> line.startsWith(node + ":")).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"require value(node, \"weight\") != \"0\"",
      "if value(node, \"weight\") == \"0\" { fail \"drained\" }",
      "with silenced(node) { require value(node, \"alerts\") == \"off\" }"})
  void aFailedStartInALeaveIsRepeatedAlthoughACheckOfItsBlockPassesAgain(String check) throws IOException {
    broken.add("web-1");
    assertEquals(Outcome.FAILED, run("""
        probe alive(node: node) -> bool {
          require value(node, "up") == "yes" else "it has exited"
          return true
        }
        scope stopped(node: node) {
          enter { remote node "set up no" }
          leave { remote node on resume rerun "restart"; wait until alive(node) timeout 10s }
        }
        foreach node in web {
          with stopped(one) foreach one in [node] { remote node "work"; %s }
        }
        """.formatted(check)));
    broken.clear();
    assertEquals(Outcome.SUCCEEDED, resume(), told::toString);
    assertTrue(sent.contains("web-1: restart"), sent::toString);
  }

  private Outcome run(String statements) throws IOException {
    Files.writeString(folder.resolve("scopes.upg"), HEAD + statements);
    return process(false);
  }

  /** The machine dies when this command is sent, and nothing of what the run would do then happens. */
  private void killed(String statements, String command) throws IOException {
    deadly = Optional.of(command);
    run(statements);
    assertFalse(survived.isEmpty());
    journal = new ListJournal(survived);
    values.putAll(left);
    deadly = Optional.empty();
  }

  /** The disk has nothing from the last entry of this kind on. */
  private void keepUntil(Class<? extends Entry> kind) throws IOException {
    var entries = journal.entries();
    int last = entries.size() - 1;
    while (!kind.isInstance(entries.get(last))) {
      last--;
    }
    journal = new ListJournal(entries.subList(0, last));
  }

  private Outcome resume() throws IOException {
    return process(false);
  }

  private Outcome abort() throws IOException {
    return process(true);
  }

  private Outcome process(boolean aborting) throws IOException {
    sent.clear();
    told.clear();
    var clock = new HandClock();
    return new Run(
        new Program(RunTest.bound(folder.resolve("scopes.upg"), Case.read(folder.resolve("none"))), Natives.all()),
        Cluster.of(new Servers()), clock, event -> {
          told.add(event instanceof RunEvent.Failed failed
              ? new Renderer(false).render(failed.diagnostic())
              : event instanceof RunEvent.ScopeLeft scope ? "left " + scope.scope() : event.toString());
        }, Operator.answering(question -> {
          throw new AssertionError(question);
        }), new Recording(journal, journal.history(), "test-" + ++processes, aborting)).execute();
  }

  private final class Servers implements Connector {
    @Override
    public Host host(HostAddress address) {
      return new JoblessHost((command, output) -> {
        var text = answer(address.host(), command.text());
        return new CommandResult(0, text, "", false, Duration.ZERO);
      });
    }

    private String answer(String node, String command) {
      var line = node + ": " + command;
      if (deadly.filter(line::equals).isPresent() && survived.isEmpty()) {
        survived = journal.entries();
        left = Map.copyOf(values);
      }
      sent.add(line);
      var words = command.split(" ");
      return switch (words[0]) {
        case "get" -> values.get(node + " " + words[1]) + "\n";
        case "set" -> {
          values.put(node + " " + words[1], words[2]);
          yield "";
        }
        default -> {
          values.put(node + " up", broken.contains(node) ? "no" : "yes");
          yield "";
        }
      };
    }

    @Override
    public void close() {
      // There is nothing to close.
    }
  }
}
