package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.run.clock.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The window lasts an hour. Each line that a command writes to the file {@code work} takes 25 minutes. */
class WindowTest extends CommandsInFolder {
  private static final String HOURS = "--window=23:30-00:30 UTC";
  private static final String HEAD = """
      playbook "Upgrade"
      inventory { group kv { nodes 4.. } }
      action sh(node: node, verb: string) { remote node timeout 1h "false ${verb} || true" }
      action work(node: node) { remote node timeout 1h "cd DIR; test ! -e broken-${node.name} && echo ${node.name} >> work" }
      probe ok(node: node) -> bool { return (probe node timeout 1h "true").code == 0 }
      scope quiet() {
        enter { remote kv[0] timeout 1h "touch DIR/quiet" }
        leave { remote kv[0] timeout 1h "rm DIR/quiet" }
      }
      """;
  private static final String ROLLING = "with quiet() { foreach n in kv { work(n) } }";

  private void playbook(String text) throws IOException {
    write("hosts.ini", "[kv]\na\nb\nc\nd\n[kv:vars]\nansible_connection=local\n");
    write("a.upg", (HEAD + text.replace("; ", "\n")).replace("DIR", folder.toString()));
    write("work", "");
  }

  private Duration worked() {
    return Duration.ofMinutes(folder.resolve("work").toFile().length() / 2 * 25);
  }

  private Session.Result at(String time, String... arguments) {
    var start = new AtomicReference<>(Instant.parse("2027-01-" + time + ":00Z").minus(worked()));
    return new Session(folder).on(new Clock() {
      @Override
      public Instant now() {
        return start.get().plus(worked());
      }

      @Override
      public void sleep(Duration duration) {
        start.updateAndGet(before -> before.plus(duration));
      }
    }).run(arguments);
  }

  private Session.Result begin(String text) throws IOException {
    playbook(text);
    return at("10T23:30", "run", "a.upg", "-i", "hosts.ini", HOURS);
  }

  private void expect(Session.Result result, int code, String nodes, String said) throws IOException {
    assertEquals(code + " " + nodes,
        result.code() + " "
            + Files.readAllLines(folder.resolve("work")).stream().sorted().collect(Collectors.joining()),
        result.seen());
    assertTrue(result.seen().contains(said), result.seen());
    assertFalse(Files.exists(folder.resolve("quiet")));
  }

  @Test
  void stopsInTimeAndContinuesTheNextNight() throws IOException {
    expect(begin(ROLLING), 3, "ab", "closes in 10m, and c may take 25m");
    expect(at("11T12:00", "resume"), 2, "ab", "closed until 2027-01-11 23:30 UTC");
    expect(at("12T00:15", "resume"), 3, "ab", "closes in 15m, and c may take 25m");
    expect(at("12T23:30", "resume"), 0, "abcd", "1h left");
  }

  @Test
  void itStopsTheLoopOfAnImportedPlaybook() throws IOException {
    playbook("action roll(nodes: list<node>) { foreach n in nodes { work(n) } }");
    write("b.upg", "playbook \"b\"\nuse \"./a.upg\" as a\ninventory { group kv { nodes 4.. } }\na.roll(kv)\n");
    expect(at("10T23:30", "run", "b.upg", "-i", "hosts.ini", HOURS), 3, "ab", "closes in 10m, and c may take 25m");
    expect(at("11T23:30", "resume"), 0, "abcd", "1h left");
  }

  @Gate
  @Test
  void anOverrideIsKeptToo() throws IOException {
    begin(ROLLING);
    expect(at("11T12:00", "resume", "--window=12:00-12:20 UTC"), 3, "ab", "c may take 25m");
    expect(at("11T23:30", "resume"), 2, "ab", "closed until 2027-01-12 12:00");
    expect(at("12T12:00", "resume", "--node-time=5m"), 3, "abc", "window is closed");
    expect(at("12T15:00", "resume", "--window=none"), 0, "abcd", "Succeeded");
  }

  @Gate
  @Test
  void aSavedPlanKeepsItAndAbortIgnoresIt() throws IOException {
    playbook(ROLLING);
    expect(at("10T12:00", "run", "a.upg", "-i", "hosts.ini", "--window=22:00-05:00"), 2, "", "time zone");
    expect(at("10T12:00", "run", "a.upg", "-i", "hosts.ini", "--node-time=5m"), 2, "", "add `--window`");
    expect(at("10T12:00", "plan", "a.upg", "-i", "hosts.ini", HOURS, "--node-time=40m", "--out=a.upgplan"), 0, "",
        "whole run");
    expect(at("10T12:00", "run", "a.upgplan"), 2, "", "Not started");
    expect(at("11T00:00", "run", "a.upgplan"), 2, "", "closes in 30m, and `--node-time` is 40m");
    expect(at("11T23:30", "run", "a.upgplan"), 3, "a", "b may take 40m");
    expect(at("12T00:00", "resume"), 2, "a", "`--node-time` is 40m");
    expect(at("12T12:00", "abort"), 0, "a", "Aborted");
    expect(at("12T13:00", "run", "a.upgplan", "--window=none"), 0, "aabcd", "Succeeded");
  }

  @Gate
  @ParameterizedTest
  @ValueSource(strings = {"", "parallel 2", "batch [1, 2]"})
  void aBegunNodeIsFinishedOutsideTheWindow(String clause) throws IOException {
    write("broken-a", "");
    expect(begin("foreach n in kv " + clause + " { work(n) }"), 3, "", "Failed");
    Files.delete(folder.resolve("broken-a"));
    expect(at("11T12:00", "resume"), 3, "a", "only work in progress");
  }

  @Gate
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      foreach n in kv batch 3 { work(n) } | abc
      foreach n in kv parallel 2 { if n.name == "a" { work(n); work(n) } else { work(n) } } | aa
      foreach n in kv { foreach other in kv { work(other) } } | abcd
      foreach one in kv.map(n -> [n]) { foreach i in [1, 2, 3] { work(one[0]) } } | aaa
      foreach rack in [[kv[0], kv[1]], [kv[2], kv[3]]] { foreach n in rack batch 2 { work(n) } } | ab
      foreach rack in [kv] { foreach n in rack { work(n) } } | ab
      foreach rack in [kv, kv] { foreach n in rack { sh(n, "stop") }; foreach n in rack { work(n); sh(n, "start") } } | abcd
      foreach n in kv { sh(n, "copy") }; foreach n in kv { sh(n, "stop"); work(n); sh(n, "on"); wait until ok(n) timeout 1m } | ab
      ; ## @disrupts; action cycle(n: node) { work(n) }; foreach n in kv { cycle(n); wait until ok(n) timeout 1m } | ab
      foreach n in [kv[0], kv[1]] { work(n) }; foreach n in kv { work(n) } | ab
      if kv.is_empty() { say "none" } else { foreach n in kv { work(n) } } | ab
      """)
  void stopsOnlyBetweenWholeNodes(String text, String nodes) throws IOException {
    expect(begin(text), 3, nodes, "The maintenance window");
    assertEquals(0, at("11T12:00", "resume", "--window=none").code());
  }

  @Gate
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      foreach n in kv { work(n); sh(n, "stop"); require ok(n) else "no" }; foreach n in kv { sh(n, "start") } | d may be down
      sh(kv[0], "stop"); foreach n in kv { work(n) }; sh(kv[0], "start") | a may be down
      sh(kv[0], "stop"); sh(kv[0], "start"); foreach n in kv { work(n) } | a may be down
      foreach n in kv { sh(n, "stop"); work(n); wait until ok(n) timeout 1m }; foreach n in kv { sh(n, "start") } | d may be down
      ; ## @disrupts; action off(n: node) { work(n) }; foreach n in kv { off(n); wait until ok(n) timeout 1m }; foreach n in kv { sh(n, "on") } | d may be down
      ; ## @disrupts; action off(n: node) { work(n) }; foreach n in kv { off(n) }; foreach n in kv { sh(n, "on"); require ok(n) else "no" } | d may be down
      try { require not ok(kv[0]) else "no" } rescue e { foreach n in kv { work(n) } } | handles a failure
      wait until not ok(kv[0]) every 1s timeout 2s else { foreach n in kv { work(n) } } | handles a failure
      try { say "hi" } always { foreach n in kv { work(n) } } | Succeeded
      """)
  void overrunsRatherThanLeaveAServerDown(String text, String said) throws IOException {
    expect(begin(text), 0, "abcd", said);
  }
}
