package dev.upg.tests.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.language.check.CheckedProgram;
import dev.upg.language.command.Invocation;
import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.meaning.Changes;
import dev.upg.language.meaning.CheckMeaning;
import dev.upg.language.meaning.Checks;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Statement;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the classifier says of checks and changes. */
final class MeaningTest {
  private static final String HEAD = """
      playbook "Meanings"
      use service
      inventory { group db { nodes 1.. } }
      probe ask(node: node, what: string) -> string { return (probe node "db ${what}").stdout.trim() }
      probe running(node: node) -> bool { return ask(node, "running") == "1" }
      probe healthy(node: node) -> bool { return ask(node, "healthy") == "1" }
      probe stopped(node: node) -> bool { return ask(node, "stopped") == "1" }
      probe drained(node: node) -> bool { return ask(node, "drained") == "1" }
      probe lagging(node: node) -> bool { return ask(node, "lagging") == "1" }
      probe leads(node: node) -> bool { return ask(node, "leads") == "1" }
      probe odd(node: node) -> bool { return ask(node, "odd") == "1" }
      probe jobs_running(node: node) -> bool { return ask(node, "jobs") == "1" }
      probe over(node: node) -> bool { return not running(node) }
      probe pids(node: node) -> list<string> { return (probe node "db pids").lines }
      record Ring { down: list<string>; running: bool }
      probe ring(node: node) -> Ring { return Ring((probe node "db ring").lines, true) }
      fun dead(ring: Ring) -> int { return ring.down.size() }
      let node = db[0]
      """;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      STOPPED | not running(node)
      STOPPED | running(node) == false
      STOPPED | true != running(node)
      STOPPED | not not stopped(node)
      STOPPED | over(node)
      STOPPED | db.all(one -> not running(one))
      STOPPED | not db.any(one -> running(one))
      STOPPED | pids(node).is_empty()
      STOPPED | pids(node).size() == 0
      STOPPED | ask(node, "state") == "stopped"
      STOPPED | not ("running" == ask(node, "state"))
      STOPPED | (probe node accept [0, 1] "pgrep db").code != 0
      STOPPED | (probe node accept [0, 3] "systemctl is-active db").code == 3
      STOPPED | healthy(db[1]) and not running(node)
      STOPPED | db.count(one -> running(one)) == 0
      STOPPED | db.where(one -> running(one)).is_empty()
      STOPPED | not ring(node).running
      ABSENT  | drained(node)
      ABSENT  | not leads(node)
      ABSENT  | not healthy(node)
      ABSENT  | not jobs_running(node)
      ABSENT  | odd(node) == false
      ABSENT  | not running(node) or healthy(node)
      HEALTHY | healthy(node)
      HEALTHY | not stopped(node)
      HEALTHY | lagging(node) == false
      HEALTHY | not db.any(one -> not healthy(one))
      HEALTHY | healthy(node) and not leads(node)
      HEALTHY | db.count(one -> stopped(one)) == 0
      UNKNOWN | ring(node).down.is_empty()
      UNKNOWN | dead(ring(node)) == 0
      UNKNOWN | odd(node)
      UNKNOWN | (probe node accept [0, 1] "pgrep db").code == 0
      UNKNOWN | not pids(node).is_empty()
      UNKNOWN | ask(node, "version") != "1.0"
      NONE    | node.name == "stopped"
      """)
  void aCheck(CheckMeaning expected, String condition) {
    var program = compile(HEAD + "require " + condition);
    var check = (Statement.Require) program.unit().statements().getLast();
    assertEquals(expected, Checks.meaning(Term.of(check.condition(), program.module()), true));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      STOPS         | sudo systemctl stop db
      STOPS         | cp a b; ./run.sh stop_server
      STOPS         | ./db start; sleep 1; pkill db
      RESTARTS      | ./db stop && ./db start
      RESTARTS      | docker compose up -d
      REBOOTS       | reboot
      STARTS        | cd /opt; bin/start.sh
      DRAINS        | kubectl cordon db-1
      FINALIZES     | kafka-features.sh upgrade --release-version 4.1
      DESTROYS_DATA | redis-cli flushall
      HARMLESS      | systemctl stop node_exporter
      UNKNOWN       | systemctl stop node_exporter; ./deploy
      UNKNOWN       | echo start >> log
      UNKNOWN       | rm pid
      """)
  void anUnmarkedCommand(ChangeMeaning.Kind expected, String script) {
    assertEquals(new ChangeMeaning(expected, false), meaning("", "work", script));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      STOPS         | true  | @disrupts  | work  | true
      HARMLESS      | false | @disrupts  | other | systemctl stop node_exporter
      UNKNOWN       | false | @disrupts  | other | ./deploy
      STOPS         | false | @disrupts  | other | systemctl stop db
      FINALIZES     | false | @finalizes | work  | ./deploy
      DESTROYS_DATA | false | @destroys  | work  | ./deploy
      """)
  void aCommandInAFileWithMarks(ChangeMeaning.Kind kind, boolean isMarked, String mark, String caller, String script) {
    assertEquals(new ChangeMeaning(kind, isMarked), meaning("## " + mark + "\n", caller, script));
  }

  @Test
  void deeplyNestedSubstitutionsAreNotRead() {
    assertEquals(ChangeMeaning.UNKNOWN, meaning("", "work", "echo " + "$(echo ".repeat(5000) + ")".repeat(5000)));
  }

  private static ChangeMeaning meaning(String mark, String caller, String script) {
    var program = compile(HEAD + mark + "action work(one: node) { remote one \"true\" }\nwork(node)");
    var meaning = new Changes(program.module()).of(program.module().function(caller).stream().toList(),
        program.unit().statements().getLast().span(),
        () -> Invocation.in(script, word -> word, ""));
    return new ChangeMeaning(meaning.kind(), meaning.isMarked());
  }

  private static CheckedProgram compile(String text) {
    var compiled = Programs.compile(text + "\n", Path.of("a.upg"));
    return compiled.program().orElseThrow(() -> new AssertionError(Programs.rendered(compiled.diagnostics())));
  }
}
