package dev.upg.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.ActivityLine;
import dev.upg.cli.terminal.Environment;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** What a silent terminal shows. In the expected texts, {@code |} erases the line. */
final class ActivityLineTest extends CommandsInFolder {
  private final ByteArrayOutputStream terminal = new ByteArrayOutputStream();
  private Instant now = Instant.EPOCH;
  private boolean isOwn = true;
  private final ActivityLine line = new ActivityLine(terminal, () -> now, () -> 30, () -> isOwn);

  private void begin(String activity) {
    line.show(activity);
    line.start();
  }

  private void pass(int millis) {
    now = now.plusMillis(millis);
    line.tick();
  }

  private void print(String text) throws IOException {
    line.watching(terminal).write(text.getBytes(UTF_8));
  }

  private String seen() {
    return terminal.toString(UTF_8).replace("\r\u001b[K", "|");
  }

  @Test
  void itAppearsAfterASecondAndOutputErasesIt() throws IOException {
    begin("Compiling");
    pass(999);
    assertEquals("", seen());
    pass(1);
    line.show("Locking");
    pass(1000);
    print("done\n");
    pass(999);
    assertEquals("|Compiling  1s |Locking  2s |done\n", seen());
  }

  @Test
  void itFitsOneRowAndIsGoneAtTheEnd() {
    begin("Connecting to kv-1, kv-2, kv-3");
    pass(1000);
    line.stop();
    pass(5000);
    assertEquals("|Connecting to kv-1, kv-2  1s |", seen());
  }

  @Test
  void itWaitsForTheAnswerToAPrompt() throws IOException {
    begin("Locking");
    print("Continue? ");
    pass(5000);
    line.inputEnded();
    pass(1000);
    assertEquals("Continue? |Locking  1s ", seen());
  }

  @Test
  void itLeavesTheTerminalToTheOperatorAndToOtherPrograms() {
    begin("Locking");
    pass(1000);
    line.awaitInput();
    pass(5000);
    line.inputEnded();
    isOwn = false;
    pass(5000);
    assertEquals("|Locking  1s |", seen());
  }

  @Test
  void aCommandHasItOnlyInATerminalThatAPersonReads() throws IOException {
    write("a.upg", "playbook \"A\"\nsay \"hello\"\n");
    runSlowly(new Session(folder), "plan", "a.upg");
    runSlowly(new Session(folder).onTerminal().with("TERM", "dumb"), "plan", "a.upg");
    runSlowly(new Session(folder).onTerminal(), "plan", "a.upg", "--format", "json");
    assertEquals("", seen());
    runSlowly(new Session(folder).onTerminal(), "plan", "a.upg");
    assertTrue(seen().contains("|Compiling a.upg") && seen().endsWith("|"), seen());
  }

  /** A second passes whenever the command reads an environment variable. */
  private void runSlowly(Session session, String... arguments) {
    var nowhere = new PrintWriter(Writer.nullWriter());
    var usual = session.environment(nowhere, nowhere);
    Function<String, Optional<String>> variable = name -> {
      pass(1000);
      return usual.variable().apply(name);
    };
    assertEquals(0, Main.execute(new Environment(nowhere, nowhere, folder, variable, usual.outIsTerminal(),
        usual.errIsTerminal(), true, usual.size(), usual.person(), usual.in(), line), arguments));
  }
}
