package dev.upg.tests.library;

import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.transport.ssh.MachineConnector;
import dev.upg.transport.ssh.SshOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Scripts of the library in a real shell on this machine, which is the only node, {@code host-1}.
 *
 * @param playbook with {@code %s} where statements stand
 */
public record OnThisMachine(String playbook, Map<String, Object> parameters) {
  public OnThisMachine(String playbook) {
    this(playbook, Map.of());
  }

  /** What statements say, and how they fail. */
  public List<String> said(Path home, String statements) throws IOException {
    return said(home, "", statements);
  }

  /** The same with shell code before each script. */
  public List<String> said(Path home, String prelude, String statements) throws IOException {
    var inventory = Files.writeString(home.resolve("hosts.ini"),
        "[host]\nhost-1 ansible_connection=local home='" + home + "'\n");
    var written = new LibraryCase(inventory, playbook);
    var program = written.compile(statements).program().orElseThrow(() -> new AssertionError(statements));
    try (var connector = new PreludeConnector(new MachineConnector(SshOptions.ofUser()), prelude)) {
      var told = LibraryCase.run(LibraryCase.bind(program, inventory, parameters), Natives.all(), connector,
          Clock.system());
      return told.failed().isEmpty() ? told.said() : told.failed();
    }
  }
}
