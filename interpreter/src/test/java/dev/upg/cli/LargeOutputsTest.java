package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import dev.upg.run.history.History;
import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.RunFolder;
import dev.upg.transport.host.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A large output takes little room in the journal, and a resume gets exactly what the run has read. */
final class LargeOutputsTest extends CommandsInFolder {
  private static final String LOUD = "remote web[0] in folder \"echo ran >> log; cat out\"";
  private static final String BARRIER = "remote web[0] in folder \"test -e mended\"";
  private static final String COPY = "remote web[0] in folder stdin %s \"cat > copy\"";
  private static final String TEXT = "ü\0😀 \"x\"\r\n".repeat(4_000);

  @ParameterizedTest
  @ValueSource(strings = {"%s", "let code = (%s).code", "let result = %s\nrequire result.code == 0"})
  void outputThatIsNotReadIsNotRecorded(String statement) throws IOException {
    fail(TEXT, statement.formatted(LOUD), "");
    assertEquals(new Answer.OnlyCode(0, Answer.OnlyCode.Why.NOT_READ), recorded());
    assertEnds(run("resume"), Exit.FINE);
    assertEquals("ran", changes());
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', value = {"let result = %s; result.stdout", "let all = [%s]; all[0].stdout",
      "let result = %s|let other = result|require result.code == 0; other.stdout",
      "action loud() -> command_result { return %s }|let result = loud(); result.stdout"})
  void aResumeGetsOutputThatIsRead(String statements, String value) throws IOException {
    fail(TEXT, statements.replace('|', '\n').formatted(LOUD), COPY.formatted(value));
    assertTrue(((Answer.Compressed) recorded()).data().length() < 1_000);
    assertEnds(run("resume"), Exit.FINE);
    assertEquals(TEXT, Files.readString(folder.resolve("copy")));
    assertEquals("ran", changes());
  }

  @Test
  void soDoesOneWithASecret() throws IOException {
    fail(TEXT + "open-sesame", "let result = " + LOUD, COPY.formatted("result.stdout"));
    assertEquals(new Answer.OnlyCode(0, Answer.OnlyCode.Why.NOT_READ), ((Answer.Masked) recorded()).shown());
    assertEnds(run("resume"), Exit.FINE);
    assertEquals(TEXT + "open-sesame", Files.readString(folder.resolve("copy")));
  }

  @Test
  void leaveGetsALargeSavedValue() throws IOException {
    fail(TEXT, """
        scope kept() {
          enter { let old = (probe web[0] in folder "cat out").stdout
            remote web[0] in folder "rm out" }
          leave { remote web[0] in folder stdin (old ?? "") "test -e mended && cat > copy" }
        }
        with kept() { say "inside" }""", "");
    assertEnds(run("abort"), Exit.FINE);
    assertEquals(TEXT, Files.readString(folder.resolve("copy")));
  }

  @Test
  void anEditCantReadWhatWasNotRecorded() throws IOException {
    fail(TEXT, "let result = " + LOUD + "\nrequire result.code == 0", "");
    var original = Files.readString(folder.resolve("a.upg"));
    write("a.upg", original + COPY.formatted("result.stdout"));
    assertEnds(run("resume", "--accept-changes"), Exit.STOPPED, "The output from `web-1` was not recorded");
    assertFalse(Files.exists(folder.resolve("copy")));
    write("a.upg", original);
    assertEnds(run("resume", "--accept-changes"), Exit.FINE);
    assertEquals("ran", changes());
  }

  @Test
  void ofOutputThatIsTooLargeToReadOnlyTheCodeIsRecorded() throws IOException {
    fail("x".repeat(CommandResult.KEPT_CHARACTERS + 1), "let result = " + LOUD, "say result.stdout");
    assertEquals(new Answer.OnlyCode(0, Answer.OnlyCode.Why.TOO_LARGE), recorded());
    assertEnds(run("resume"), Exit.STOPPED, "The output is too large to use");
    assertEquals("ran", changes());
  }

  /** Leaves a run that has failed between the two parts, with the cause fixed. */
  private void fail(String output, String before, String after) throws IOException {
    write("out", output);
    write("hosts.ini", "[web]\nweb-1 ansible_connection=local\n");
    write("values.yml", "token: open-sesame\nfolder: " + folder + "\n");
    write("a.upg", String.join("\n", "playbook \"Loud\"", "param folder: path", "param token: secret",
        "inventory { group web { nodes 1.. } }", before, BARRIER, after, ""));
    assertEnds(run("run", "a.upg", "-i", "hosts.ini", "--set-file", "values.yml"), Exit.STOPPED);
    write("mended", "");
  }

  private Answer recorded() throws IOException {
    return History.of(RunFolder.all(folder).getFirst().contents().entries()).all(Entry.Result.class).findFirst()
        .orElseThrow().answer();
  }
}
