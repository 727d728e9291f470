package dev.upg.tests.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Thorough;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The values of {@code enter} and a loop's positions, wherever the run is killed. */
@Thorough
final class KeptValuesTest {
  private static final String HEAD = "playbook \"Kept\"\ninventory { group web { nodes 2; home: path } }\n";

  @TempDir
  private Path folder;

  @ParameterizedTest
  @CsvSource({"'', false", "'', true", "on resume ensure true, false"})
  void leaveRemovesWhatEnterCreated(String clause, boolean aborts) throws IOException {
    EveryKill.of(
        HEAD + """
            action create(node: node { home: path }) -> string { return (remote node in node.home "mktemp -p .").stdout.trim() }
            scope held(node: node { home: path }) {
              enter %s {
                let reply = remote node in node.home "mktemp -p ."
                let first = reply.stdout.trim()
                let second = create(node)
                let both = true
              }
              leave {
                require (both == none) == (second == none)
                if first != none { remote node in node.home "rm ${first}" }
                if second != none { remote node in node.home "rm ${second}" }
              }
            }
            with held(web[0]) { remote web[0] in web[0].home "test $(ls | wc -l) = 2" }
            """
            .formatted(clause),
        folder, aborts, run -> assertEquals(List.of(), List.of(run.resolve("a").toFile().list())));
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void eachItemOfAScopeIsRestoredInReverseOrder(boolean aborts) throws IOException {
    EveryKill.of(HEAD + """
        scope marked(node: node { home: path }, mark: string) {
          let before = (probe node in node.home "cat mark || true").stdout
          enter { remote node in node.home "printf %s ${mark} >> mark" }
          leave { remote node in node.home "printf %s ${before} > mark" }
        }
        with marked(web[0], peer.name) foreach peer in web { remote web[0] in web[0].home "grep -x ab mark" }
        """, folder, aborts, run -> assertEquals(0, run.resolve("a/mark").toFile().length()));
  }

  @Test
  void positionsStay() throws IOException {
    EveryKill.of(
        HEAD + """
            foreach node in web where (probe node in node.home "ls").stdout == "" order by node.name == "a" {
              foreach word in ["x", "x"] { remote node in node.home "echo ${position(node)}${word}${position(word)} >> log" }
            }
            """,
        folder, false,
        run -> assertEquals("1x1\n1x2\n2x1\n2x2\n",
            Files.readString(run.resolve("b/log")) + Files.readString(run.resolve("a/log"))));
  }
}
