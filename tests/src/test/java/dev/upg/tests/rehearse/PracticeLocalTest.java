package dev.upg.tests.rehearse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.cli.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With a practice cluster, {@code this_machine()} is used only on request. */
final class PracticeLocalTest {
  @TempDir
  private Path folder;

  private Session.Result upg(String line, String statements) throws IOException {
    Files.writeString(folder.resolve("p.upg"),
        Files.readString(Path.of("src/test/resources/rehearse/engine/preamble.txt")).replaceFirst("\n", "\nuse http\n")
            + statements);
    var practice = folder.relativize(new ToyRehearsal(folder).file(""));
    return new Session(folder).run((line + " p.upg --practice " + practice).split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"run | remote this_machine() \"touch DIR/ran\"",
      "rehearse | remote this_machine() \"touch DIR/ran\"", "plan | probe this_machine() \"touch DIR/ran\"",
      "plan | require http.Server(this_machine(), \"127.0.0.1\", 0, way: \"direct\").get(\"/\") != none"})
  void itIsRefused(String command, String statement) throws IOException {
    var result = upg(command, statement.replace("DIR", folder.toString()));
    assertNotEquals(0, result.code(), result.seen());
    assertTrue(result.seen().contains("--practice-local"), result.seen());
    assertFalse(Files.exists(folder.resolve("ran")));
  }

  @Thorough
  @ParameterizedTest
  @ValueSource(strings = {"run", "rehearse --seed 1 --points 12 --jobs 1 --only kill,abort,fail"})
  void itRunsInTheGivenDirectory(String command) throws IOException {
    var log = Files.createDirectory(folder.resolve("stand-ins")).resolve("log");
    var result = upg(command + " --practice-local stand-ins --limit kv-1", """
        scope drained(node: node) {
          enter { remote this_machine() "echo drain ${node.name} >> log" }
          leave { remote this_machine() "echo enable ${node.name} >> log" }
        }
        foreach node in kv {
          with drained(node) {
            restart(node)
            wait until healthy(kv) every 200ms timeout 1m
          }
        }
        """);
    assertEquals(0, result.code(), result.seen());
    assertTrue(Files.readString(log).startsWith("drain kv-1\nenable kv-1\n"));
  }
}
