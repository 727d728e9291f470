package dev.upg.tests.harm;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Executable;
import dev.upg.language.compile.Compiler;
import dev.upg.language.library.Library;
import dev.upg.language.source.SourceFile;
import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.tests.library.LibraryCase;
import dev.upg.tests.library.PreludeConnector;
import dev.upg.transport.ssh.MachineConnector;
import dev.upg.transport.ssh.SshOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs a private function of the library on this machine.
 *
 * @param file of the library, such as {@code etcd/settings.upg}
 * @param entry public declarations that are added to that file, and call the function
 * @param title the first line of the function's script
 */
record LibraryScript(String file, String entry, String title) {
  /**
   * Returns what the playbook says, or how it fails. The inventory is {@code hosts.ini} in {@code home}.
   *
   * @param prelude shell code that runs right before the script
   */
  String run(Path home, String playbook, String prelude) throws IOException {
    var files = new HashMap<>(Library.standard().files());
    files.merge(Library.PREFIX + file, entry, String::concat);
    var compilation = new Compiler(Library.of(files)).compile(new SourceFile("case.upg", playbook),
        home.resolve("case.upg"));
    var program = compilation.program().orElseThrow(() -> new AssertionError(compilation.diagnostics()));
    var reached = home.resolve("reached");
    var before = ": > '" + reached + "'\n" + prelude + "\n";
    try (var connector = new PreludeConnector(new MachineConnector(SshOptions.ofUser()), before, title)) {
      var outcome = LibraryCase.run(LibraryCase.bind(program, home.resolve("hosts.ini"), Map.of()), Natives.all(),
          connector, Clock.system());
      var text = String.join("\n", outcome.failed().isEmpty() ? outcome.said() : outcome.failed());
      assertTrue(prelude.isEmpty() || Files.deleteIfExists(reached), () -> "the script didn't run: " + text);
      return text;
    }
  }

  static void program(Path file, String script) throws IOException {
    Files.createDirectories(file.getParent());
    Executable.make(Files.writeString(file, "#!/bin/sh\n" + script + "\n"));
  }

  static List<String> names(Path directory) throws IOException {
    try (var files = Files.list(directory)) {
      return files.map(one -> one.getFileName().toString()).sorted().toList();
    }
  }
}
