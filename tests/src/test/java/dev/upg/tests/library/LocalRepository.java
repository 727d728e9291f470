package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.transport.host.ShellQuote;
import dev.upg.transport.ssh.MachineConnector;
import dev.upg.transport.ssh.SshOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Real apt or dnf, with a database, a repository and installed files below one directory. The script {@code packages/MANAGER.sh} builds them. */
public record LocalRepository(String manager, Path root) {
  public static LocalRepository create(String manager, Path root) throws IOException, InterruptedException {
    assumeTrue("root".equals(System.getProperty("user.name")), "package managers need root");
    assumeTrue(Files.isExecutable(Path.of("/usr/bin", manager)), manager + " isn't installed");
    var repository = new LocalRepository(manager, root);
    repository.run("create");
    return repository;
  }

  /** Shell code that points the package manager at this directory, and defines the script's functions. */
  public String prelude() {
    var script = Path.of("src/test/resources/packages", manager + ".sh").toAbsolutePath();
    return "root=" + ShellQuote.word(root.toString()) + "; . " + ShellQuote.word(script.toString()) + "\n";
  }

  Path lock() {
    return root.resolve(manager.equals("apt") ? "dpkg/lock-frontend" : ".rpmdb/.rpm.lock");
  }

  public String run(String commands) throws IOException, InterruptedException {
    var process = new ProcessBuilder("sh", "-ec", prelude() + commands).directory(root.toFile())
        .redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output.strip();
  }

  /** Runs statements at the {@code %s} of a playbook with this package manager. Returns what they say, or else how they fail. */
  public List<String> play(Path inventory, String playbook, String statements) throws IOException {
    return play(inventory, playbook, statements, Map.of());
  }

  List<String> play(Path inventory, String playbook, String statements, Map<String, Object> parameters)
      throws IOException {
    var program = new LibraryCase(inventory, playbook).compile(statements).program().orElseThrow();
    try (var connector = VisibleProcesses.below(root, new PreludeConnector(
        new PreludeConnector(new MachineConnector(SshOptions.ofUser()), prelude(), ""),
        "systemctl() { :; }; cat() { :; }\n", "# list the services"))) {
      var outcome = LibraryCase.run(LibraryCase.bind(program, inventory, parameters), Natives.all(), connector,
          Clock.leaping());
      return outcome.failed().isEmpty() ? outcome.said() : outcome.failed();
    }
  }
}
