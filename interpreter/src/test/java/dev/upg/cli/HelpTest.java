package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HelpTest {
  private static final Path EXPECTED = Path.of("src/test/resources/cli");

  @TempDir
  private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"run", "plan", "rehearse", "resume", "rollback", "abort", "runs", "show", "report", "lint",
      "fmt", "doc",
      "explain", "test",
      "new", "playbooks",
      "fetch", "inventory",
      "lsp", "version", "completion"})
  void eachCommandHasHelpWithAnExample(String command) {
    var help = new Session(folder).run(command, "--help");
    assertEquals(Exit.FINE, help.code());
    assertTrue(help.out().contains("Examples:\n  upg " + command), help.out());
    assertTrue(help.out().lines().allMatch(line -> line.length() <= 80), help.out());
    Golden.compare(EXPECTED.resolve("help-" + command + ".txt"), help.out());
  }

  @Test
  void upgItselfListsItsCommands() {
    var help = new Session(folder).run("--help");
    assertEquals(Exit.FINE, help.code());
    Golden.compare(EXPECTED.resolve("help.txt"), help.out());
  }

  /** Completion lists what picocli parses, whatever the headings say. */
  @Test
  void eachCommandAndOptionIsListedOnceUnderAHeading() {
    var session = new Session(folder);
    var commands = new ArrayList<String>();
    var completed = Pattern.compile("(\\w+):-\\*\\) _upg_words '(.*)'")
        .matcher(session.run("completion", "bash").out());
    while (completed.find()) {
      commands.add(completed.group(1));
      var help = session.run("help", completed.group(1)).out();
      assertEquals(sorted(matches("(--\\S+)", completed.group(2))),
          sorted(matches("(?m)^  (?:-\\w, |    )(--[\\w-]+)", help)));
      assertFalse(headings(help).contains("Other"), "Add the new option to `Headings`:\n" + help);
    }
    var help = session.run("help").out();
    assertEquals(sorted(commands), sorted(matches("(?m)^  ([a-z]+)  ", help)));
    assertFalse(headings(help).contains("Other"), "Add the new command to `Headings`:\n" + help);
    assertTrue(help.lines().allMatch(line -> line.length() <= 80), help);
  }

  @Test
  void manPagesHaveTheHeadingsOfTheHelp() throws IOException {
    var session = new Session(folder);
    assertEquals(Exit.FINE, session.run("man", ".").code());
    assertEquals(headings(session.run("help").out()), subsections("upg.1"));
    for (var command : List.of("run", "plan", "resume", "rollback", "abort", "rehearse")) {
      var headings = headings(session.run("help", command).out());
      assertEquals("Shared stores and fleets", headings.getLast());
      assertEquals(headings, subsections("upg-" + command + ".1"));
    }
    assertEquals(List.of(), subsections("upg-show.1"));
  }

  private List<String> subsections(String page) throws IOException {
    return matches("(?m)^\\.SS (.*)", Files.readString(folder.resolve(page)));
  }

  private static List<String> headings(String help) {
    return matches("(?m)^(?!Arguments|Options|Examples)(\\w.*):$", help);
  }

  private static List<String> matches(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1)).toList();
  }

  private static List<String> sorted(List<String> names) {
    return names.stream().sorted().toList();
  }

  @Test
  void helpMayStandBeforeTheCommand() {
    var session = new Session(folder);
    assertEquals(session.run("run", "--help"), session.run("help", "run"));
    assertEquals(session.run("--help"), session.run("help"));
  }

  @Test
  void withoutACommandTheHelpIsAnError() {
    var none = new Session(folder).run();
    assertEquals(Exit.REFUSED, none.code());
    assertEquals("", none.out());
    assertTrue(none.err().startsWith("Usage: upg COMMAND"), none.err());
  }
}
