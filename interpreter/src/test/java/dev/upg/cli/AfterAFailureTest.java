package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Executable;
import dev.upg.Gate;
import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The world changes between a failure and {@code upg resume}: a cause is mended, or a person has done the work. The server is a file,
 * {@code up}; its start script ends well whatever happens, and tells each start.
 */
@Gate
final class AfterAFailureTest extends CommandsInFolder {
  private static final String HEAD = """
      playbook "Start"
      inventory { group db { nodes 1..; home: path } }
      probe up(node: node { home: path }) -> bool {
        return (probe node in node.home accept [0, 1] timeout 5s "test -e up").code == 0
      }
      """;
  private static final String START = "remote node in node.home on resume rerun timeout 5s \"./start.sh\"\n";
  private static final String ASKED = "remote node in node.home timeout 5s \"./start.sh\"\n";

  @BeforeEach
  void aServerThatDiesAtOnce() throws IOException {
    write("hosts.ini", "[db]\na ansible_connection=local home=" + folder + "\n");
    write("start.sh", "#!/bin/sh\necho started >> starts\n[ -e broken ] || touch up\n");
    Executable.make(folder.resolve("start.sh"));
    write("broken", "");
    write("starts", "");
  }

  @ParameterizedTest
  @ValueSource(strings = {"wait until up(node) every 20ms timeout 40ms",
      "wait until up(node) every 20ms timeout 40ms else { fail \"it isn't up\" }",
      "require up(node) else \"it isn't up\"", "ensure up(node) { say \"it isn't up\" }",
      "if not up(node) { fail \"it isn't up\" }", "step \"check\" { require up(node) }"})
  void whatTheGateDoesNotConfirmIsDoneAgain(String gate) throws IOException {
    failing(START + gate);
    mended();
    var resumed = run("resume");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertEquals(2, starts());
  }

  @ParameterizedTest
  @ValueSource(strings = {"wait until up(node) every 20ms timeout 40ms", "require up(node)",
      "ensure up(node) { say \"it isn't up\" }", "if not up(node) { fail \"it isn't up\" }"})
  void whoHasStartedItByHandIsLeftAlone(String gate) throws IOException {
    failing(ASKED + gate);
    write("up", "");
    assertEquals(Exit.FINE, run("resume").code());
    assertEquals(1, starts());
  }

  @Test
  void theBlockOfAnEnsureRunsAnew() throws IOException {
    failing("ensure up(node) timeout 40ms { " + ASKED.strip() + " }");
    mended();
    assertEquals(Exit.FINE, run("resume").code());
    assertEquals(2, starts());
  }

  @Test
  void withoutAPersonACommandThatIsNotSafeToRepeatIsKeptUntilSomebodySaysSo() throws IOException {
    failing(ASKED + "wait until up(node) every 20ms timeout 40ms");
    mended();
    var kept = run("resume");
    assertEquals(Exit.STOPPED, kept.code());
    assertEquals(1, starts());
    assertTrue(kept.out().contains("= not repeated: a: ./start.sh exited with status 0 at "), kept.out());
    assertTrue(kept.out().contains("upg resume --rerun"), kept.out());
    assertEquals(Exit.FINE, run("resume", "--rerun").code());
    assertEquals(2, starts());
  }

  @Test
  void aPersonIsAskedWithWhatIsKnown() throws IOException {
    failing(ASKED + "wait until up(node) every 20ms timeout 40ms");
    mended();
    var no = new Session(folder).answering("n", "stop").run("resume");
    assertEquals(Exit.STOPPED, no.code(), no.toString());
    assertEquals(1, starts());
    var yes = new Session(folder).answering("y").run("resume");
    assertEquals(Exit.FINE, yes.code(), yes.toString());
    assertTrue(yes.out().contains("a: ./start.sh exited with status 0 at "), yes.out());
    assertTrue(yes.out().contains("This check still fails: up(node)"), yes.out());
    assertEquals(2, starts());
  }

  @Test
  void aRepeatedStopSignalsTheProcessThatRunsNow() throws Exception {
    write("a.upg",
        """
            playbook "Stop"
            use service
            inventory { group db { nodes 1..; home: path } }
            foreach node in db {
              service.stop(service.Service(node: node, name: "kv", home: node.home, programs: ["sh"], pattern: "* kv-server "), limit: 2s)
            }
            """);
    var server = startServer("trap '' TERM");
    try {
      var stuck = run("run", "a.upg", "-i", "hosts.ini");
      assertEquals(Exit.STOPPED, stuck.code(), stuck.toString());
      server.destroyForcibly().waitFor();
      server = startServer("true");
      var resumed = run("resume");
      assertTrue(server.waitFor(2, TimeUnit.MINUTES), resumed.toString());
    } finally {
      server.destroyForcibly();
    }
  }

  private Process startServer(String setup) throws IOException {
    var server = new ProcessBuilder("sh", "-c", setup + "; echo; read line", "kv-server").directory(folder.toFile())
        .start();
    assertEquals('\n', server.getInputStream().read());
    return server;
  }

  @Test
  void aRetryAsksTheSame() throws IOException {
    playbook(START + "wait until up(node) every 20ms timeout 40ms");
    write("start.sh", "#!/bin/sh\necho started >> starts\n[ $(wc -l < starts) = 1 ] || touch up\n");
    var result = run("run", "a.upg", "-i", "hosts.ini", "--on-failure", "retry=1");
    assertEquals(Exit.FINE, result.code(), result.toString());
    assertEquals(2, starts());
  }

  @Test
  void whatAGateHasConfirmedIsNotDoneAgain() throws IOException {
    failing(
        "remote node in node.home on resume rerun \"echo first >> log\"\nwait until (probe node in node.home \"wc -l < log\").stdout"
            + ".trim() == \"1\" timeout 1s\n" + START + "require up(node)");
    mended();
    assertEquals(Exit.FINE, run("resume").code());
    assertEquals("first\n", Files.readString(folder.resolve("log")));
    assertEquals(2, starts());
  }

  /** That a script ended well says nothing of the server it started. */
  @Test
  void aConditionOnAnAnswerConfirmsNothing() throws IOException {
    failing("let said = " + START + "  require said.code == 0\n  wait until up(node) every 20ms timeout 40ms");
    mended();
    assertEquals(Exit.FINE, run("resume").code());
    assertEquals(2, starts());
  }

  /** The scope is left by the failure, and entered again. */
  @Test
  void aChangeInAScopeIsDoneAgainInThatScope() throws IOException {
    write("a.upg", HEAD + """
        scope quiet(node: node { home: path }) {
          enter { remote node in node.home "echo quiet >> log" }
          leave { remote node in node.home "echo loud >> log" }
        }
        foreach node in db {
          with quiet(node) { remote node in node.home on resume rerun "./start.sh; echo start >> log" }
          wait until up(node) every 20ms timeout 40ms
        }
        """);
    assertEquals(Exit.STOPPED, run("run", "a.upg", "-i", "hosts.ini").code());
    mended();
    assertEquals(Exit.FINE, run("resume").code());
    assertEquals("quiet start loud quiet start loud", String.join(" ", Files.readAllLines(folder.resolve("log"))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"require said.code == 0",
      "if said.code != 0 { fail \"it ended with ${said.code}\" }",
      "let ended = said.code\n  require ended == 0", "check(said.code)"})
  void anAnswerThatWasFoundWantingIsAskedForAnew(String gate) throws IOException {
    write("a.upg",
        HEAD + "action check(code: int) { require code == 0 }\nforeach node in db {\n  let said = remote node in "
            + "node.home accept [0, 1] \"./start.sh; test -e up\"\n  " + gate + "\n}\n");
    assertEquals(Exit.STOPPED, run("run", "a.upg", "-i", "hosts.ini").code());
    mended();
    var resumed = run("resume");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertEquals(2, starts());
  }

  @Test
  void soIsOneThatCannotBeRead() throws IOException {
    failing("let up = (remote node in node.home \"./start.sh; cat up || true\").stdout.trim().int()\n  say \"${up}\"");
    mended();
    write("start.sh", "#!/bin/sh\necho started >> starts; echo 1 > up\n");
    assertEquals(Exit.FINE, run("resume", "--rerun").code());
    assertEquals(2, starts());
  }

  @Test
  void aTryWhoseRescueHasChangedSomethingRunsAnew() throws IOException {
    write("version", "old\n");
    failing("""
        try { remote node in node.home "echo new > version"; remote node in node.home "test ! -e broken" }
        rescue e { remote node in node.home "echo old > version"; fail "rolled back: ${e}" }
        """);
    mended();
    assertEquals(Exit.FINE, run("resume").code());
    assertEquals("new\n", Files.readString(folder.resolve("version")));
  }

  @Test
  void aTryWhoseRescueHasChangedNothingKeepsWhatItHadFinished() throws IOException {
    failing(
        "try { remote node in node.home \"./start.sh\"; remote node in node.home \"test ! -e broken\" } rescue e { fail e }");
    mended();
    assertEquals(Exit.FINE, run("resume").code());
    assertEquals(1, starts());
  }

  @Test
  void alwaysRunsAgainAfterABodyThatRunsAgain() throws IOException {
    failing("""
        try { remote node in node.home "echo stop >> log"; remote node in node.home "test ! -e broken" }
        always { remote node in node.home "echo start >> log" }
        """);
    mended();
    assertTrue(run("resume").out().contains("Can't tell whether an `always` block has undone a completed command"));
    assertEquals(Exit.FINE, run("resume", "--rerun").code());
    assertEquals("stop start stop start", String.join(" ", Files.readAllLines(folder.resolve("log"))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"fail \"x\"", "ensure up(node) { say \"no\" }", "require up(node)",
      "ensure up(node) { remote node in node.home \"./start.sh\" }",
      "let number = (remote node in node.home \"echo x\").stdout.int()\n  say \"${number}\"",
      "wait until up(node) every 20ms timeout 40ms"})
  void anAbortEndsIt(String gate) throws IOException {
    failing("remote node \"true\"\n" + gate);
    var aborted = run("abort");
    assertEquals(Exit.FINE, aborted.code(), aborted.toString());
    assertTrue(run("runs").out().contains("  aborted  "));
  }

  private void playbook(String body) throws IOException {
    write("a.upg", HEAD + "foreach node in db {\n" + body + "\n}\n");
  }

  private void failing(String body) throws IOException {
    playbook(body);
    var result = run("run", "a.upg", "-i", "hosts.ini");
    assertEquals(Exit.STOPPED, result.code(), result.toString());
  }

  private void mended() throws IOException {
    Files.delete(folder.resolve("broken"));
  }

  private long starts() throws IOException {
    return Files.readAllLines(folder.resolve("starts")).size();
  }
}
