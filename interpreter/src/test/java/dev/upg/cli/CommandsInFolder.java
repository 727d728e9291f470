package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;

/** A test of several commands in one folder, whose output is held by a golden file. */
abstract class CommandsInFolder {
  @TempDir
  Path folder;

  final List<String> shown = new ArrayList<>();

  final Session.Result run(String... arguments) {
    return new Session(folder).run(arguments);
  }

  /** The same, for {@link #compare}. */
  final void show(String... arguments) {
    shown.add(Scrubbed.text(run(arguments).shown(String.join(" ", arguments)), folder));
  }

  final void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }

  /** The lines of the file {@code log}, in one. */
  final String changes() throws IOException {
    return String.join(" ", Files.readAllLines(folder.resolve("log")));
  }

  static void assertEnds(Session.Result result, int status, String... parts) {
    assertEquals(status, result.code(), result.seen());
    List.of(parts).forEach(part -> assertTrue(result.seen().contains(part), part + " in\n" + result.seen()));
  }

  /** Holds what was shown against the golden file. */
  final void compare(Path expected) {
    Golden.compare(expected, String.join("\n", shown));
  }
}
