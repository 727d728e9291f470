package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Runs the Pegasus playbooks on the command line, with its journal and its cluster lock, and takes advice from the output. */
abstract class PegasusAdvice {
  static final String NODE = "replica-2";

  @TempDir
  Path folder;
  Upgrade cluster;

  @AfterEach
  void end() {
    cluster.close();
  }

  Path config(String node) {
    return cluster.home(node).resolve("bin/config.ini");
  }

  /** Takes a file of {@code playbooks/pegasus}, or a ready-made name, which it types as it is. */
  Session.Result run(String playbook, String... options) {
    if (!playbook.startsWith("pegasus/")) {
      return cluster.session(folder).run(cluster.command(Upgrade.playbook(playbook), options));
    }
    var command = cluster.command(Upgrade.playbook(playbook.substring("pegasus/".length()) + ".upg"), options);
    command[1] = playbook;
    return cluster.session(folder).run(command);
  }

  Session.Result statements(String text) throws IOException {
    return cluster.session(folder).run(cluster.command(cluster.leave(text)));
  }

  /** Runs the `upg` command that follows these words in the output. */
  Session.Result follow(String output, String words) {
    return cluster.session(folder).run(quoted(output, words).substring("upg ".length()).split(" ", -1));
  }

  static String quoted(String output, String words) {
    return Pattern.compile(Pattern.quote(words) + " `([^`]+)`").matcher(output).results().findFirst()
        .orElseThrow(() -> new AssertionError("no advice after \"" + words + "\":\n" + output)).group(1);
  }

  /** Reads the copy of a replaced {@code config.ini} that the output names first. */
  static String replacedFile(String output) throws IOException {
    return Files.readString(Path.of(Pattern.compile("file is\\s+(\\S+)").matcher(output).results().findFirst()
        .orElseThrow(() -> new AssertionError("no copy is named:\n" + output)).group(1)));
  }

  static void sh(Path directory, String command) throws IOException, InterruptedException {
    assertEquals(0, new ProcessBuilder("sh", "-c", command).directory(directory.toFile()).start().waitFor());
  }

  static String fails(Session.Result result, String pattern) {
    assertNotEquals(0, result.code(), result::seen);
    assertTrue(Pattern.compile("failed\\[UPG\\d+]: (?s:.*)" + pattern).matcher(result.seen()).find(), result::seen);
    return result.seen();
  }

  static String succeeds(Session.Result result) {
    assertEquals(0, result.code(), result::seen);
    return result.seen();
  }

  void assertUpgraded(String node) {
    assertEquals("2.5.0", cluster.now().node(node).version());
    assertTrue(cluster.now().node(node).running());
    assertEquals(HighAvailabilityTest.settings(cluster.before()), HighAvailabilityTest.settings(cluster.now()));
  }
}
