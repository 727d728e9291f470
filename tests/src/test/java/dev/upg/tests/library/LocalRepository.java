package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.transport.host.ShellQuote;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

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
}
