package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class EnterValuesTest extends ServersInFolders {
  private static final String WORK = "with held(db[0]) { remote db[0] in db[0].home \"./db work; test ! -e broken-2\" }";

  private static String scope(String enter, String leave) {
    return """
        scope held(node: node { home: path }) {
          enter %s { let id = (remote node in node.home "./db take; grep -c take log").stdout.trim() }
          leave %s { remote node in node.home "test ! -e broken-2 && ./db drop-${id ?? "none"}" }
        }
        """.formatted(enter, leave) + WORK;
  }

  @ParameterizedTest
  @CsvSource({"'', '', resume, take work drop-1 take work drop-2", "'', '', abort, take work drop-1",
      "'', on failure skip, resume, take work work drop-1",
      "on resume rerun, on failure skip, resume, take work take work drop-2"})
  void aLaterProcessHasTheValue(String enter, String leave, String command, String expected) throws IOException {
    var failed = failing(scope(enter, leave));
    assertTrue(failed.seen().contains("id was 1"), failed.seen());
    Files.delete(folder.resolve("a/broken-2"));
    var ended = run(command);
    assertEquals(Exit.FINE, ended.code(), ended.seen());
    assertEquals(expected, log("a"));
  }

  @Test
  void aFailedEnterPassesWhatItHas() throws IOException {
    failing("""
        scope held(node: node { home: path }) {
          enter { let early = "x"; let late = (remote node "false").stdout }
          leave { remote node in node.home "./db ${early ?? "none"} ${late ?? "none"}" }
        }
        """ + WORK);
    assertEquals("x none", log("a"));
  }

  @Test
  void aPlanShowsTheLeave() throws IOException {
    write("a.upg", HEAD + scope("", ""));
    var plan = run("plan", "a.upg", "-i", "hosts.ini");
    assertTrue(plan.out().contains("drop-") && !plan.out().contains("drop-none"), plan.seen());
  }

  @ParameterizedTest
  @ValueSource(strings = {"resume", "abort"})
  void aSecretIsKeptEncrypted(String command) throws IOException {
    write("a.upg", HEAD + """
        param token: secret
        scope held(node: node { home: path }) {
          enter { let lease = "${token}-${(remote node "echo 7").stdout.trim()}" }
          leave on failure skip { if lease != none { remote node in node.home stdin lease "cat > released" } }
        }
        """ + WORK);
    assertEquals(Exit.STOPPED, run("run", "a.upg", "-i", "hosts.ini", "--set", "token=open-sesame").code());
    Files.delete(folder.resolve("a/broken-2"));
    var wrong = run(command, "--set", "token=another", "--accept-changes");
    assertTrue(wrong.code() != Exit.FINE && wrong.seen().contains("can't be decrypted"), wrong.seen());
    var ended = run(command, "--set", "token=open-sesame", "--accept-changes");
    assertEquals(Exit.FINE, ended.code(), ended.seen());
    assertEquals("open-sesame-7", read("a/released"));
    assertFalse((Files.readString(journal()) + ended.seen()).contains("open-sesame"));
  }

  @Test
  void namesKeepTheirOwnMeaning() throws IOException {
    failing("""
        fun position(of: int) -> int { return of + 1 }
        scope held(node: node { home: path }) {
          enter { let id = "in"; let json = 1; let item = 2; let position = 3 }
          leave {
            let id = "out"
            let haproxy = json.write([1].map(item -> position(item)))
            remote node in node.home "./db ${id} ${haproxy}"
          }
        }
        """ + WORK);
    assertEquals("work out [2]", log("a"));
  }
}
