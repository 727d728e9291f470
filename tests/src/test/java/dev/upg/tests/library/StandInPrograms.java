package dev.upg.tests.library;

import dev.upg.Executable;
import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.transport.host.ShellQuote;
import dev.upg.transport.ssh.MachineConnector;
import dev.upg.transport.ssh.SshOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Runs the library on this machine, the node {@code host-1}, with the scripts in {@code home} first on the PATH. Waits take no time.
 *
 * @param playbook with {@code %s} where the statements stand
 */
record StandInPrograms(Path home, String playbook) {
  void file(String name, String text) throws IOException {
    Files.writeString(home.resolve(name), text + "\n");
  }

  void program(String name, String script) throws IOException {
    file(name, "#!/bin/sh\ncd \"$(dirname \"$0\")\"\n" + script);
    Executable.make(home.resolve(name));
  }

  /** What the statements say, or else how they fail. */
  String run(String statements) throws IOException {
    var inventory = Files.writeString(home.resolve("hosts.ini"),
        "[host]\nhost-1 ansible_connection=local home='" + home + "'\n");
    var program = new LibraryCase(inventory, playbook).program(statements, statements);
    var path = "PATH=" + ShellQuote.word(home.toString()) + ":$PATH HOME=" + ShellQuote.word(home.toString()) + "\n";
    try (var connector = new PreludeConnector(new MachineConnector(SshOptions.ofUser()), path, "")) {
      var outcome = LibraryCase.run(LibraryCase.bind(program, inventory, Map.of()), Natives.all(), connector,
          Clock.leaping());
      return String.join("\n", outcome.failed().isEmpty() ? outcome.said() : outcome.failed());
    }
  }
}
