package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.cli.Session;
import dev.upg.clusters.script.ScriptFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code service.find} on real processes. The server is a copy of Python. */
final class InspectTest {
  private static final String SERVER = """
      import socket, sys
      listener = socket.create_server(("127.0.0.1", 0))
      print(listener.getsockname()[1], flush=True)
      sys.stdin.read()
      """;
  private static final String PLAYBOOK = """
      playbook "Found"
      use proc
      use service
      inventory { group kv { nodes 1; home: path; port: int?; discover node -> inspect(node) } }
      probe inspect(node: service.Host) -> map<string, string?> {
        return { home: service.find(node, ["inspected"], "* MARK *")?.program?.find("^(.+)/inspected$") }
      }
      say "${proc.find(kv[0], kv[0].home, "the server", ["inspected"]).size()} in ${kv[0].home}"
      """;

  @TempDir
  private Path folder;
  private Path program;
  private final List<Process> servers = new ArrayList<>();

  @BeforeEach
  void install() throws IOException {
    program = Files.createDirectory(folder.resolve("home")).resolve("inspected");
    // A file that this process writes stays open in other tests' new children for a moment, and can't be executed meanwhile.
    ScriptFiles.run("cp", "/usr/bin/python3", program.toString());
    Files.writeString(folder.resolve("a.upg"), PLAYBOOK.replace("MARK", folder.getFileName().toString()));
  }

  @AfterEach
  void stop() {
    servers.forEach(Process::destroyForcibly);
  }

  /** Returns the port. */
  private String start(String... command) throws IOException {
    var words = new ArrayList<>(List.of(command));
    words.addAll(List.of("-c", SERVER, folder.getFileName().toString()));
    servers.add(new ProcessBuilder(words).directory(folder.toFile()).start());
    return servers.getLast().inputReader().readLine();
  }

  private String assertSays(String variables, String... parts) throws IOException {
    Files.writeString(folder.resolve("hosts.ini"), "[kv]\nm1 ansible_connection=local " + variables + "\n");
    var seen = new Session(folder).run("run", "a.upg", "-i", "hosts.ini").seen().replaceAll("\\s+", " ");
    for (var part : parts) {
      assertTrue(seen.contains(part), part + " in " + seen);
    }
    return seen;
  }

  @Test
  void severalServersAreNamedByTheirPorts() throws IOException {
    var one = start(program.toString());
    var other = start(program.toString());
    var seen = assertSays("", "`m1` has 2 servers", "port " + one, "port " + other,
        "`m1-2 ansible_host=localhost port=…`");
    assertFalse(seen.contains("is down"), seen);
    assertSays("home=" + program.getParent(), "found on m1: several servers", "port " + one, "Succeeded");
    assertSays("port=" + other, "Succeeded");
  }

  @Test
  void anErlangCookieIsLeftOutOfTheArguments() throws IOException {
    var mark = folder.getFileName().toString();
    servers.add(new ProcessBuilder(program.toString(), "-c", SERVER, "-setcookie", "hunter2", mark).start());
    servers.getLast().inputReader().readLine();
    Files.writeString(folder.resolve("a.upg"), """
        playbook "Arguments"
        use service
        inventory { group kv { nodes 1 } }
        say service.find(kv[0], ["inspected"], "* MARK *")?.arguments?.join(" ") ?? "not found"
        """.replace("MARK", mark));
    assertSays("", "sys.stdin.read() " + mark);
  }

  @Test
  void aReplacedProgramMayHaveATemporaryName() throws IOException {
    start(program.toString());
    Files.delete(Files.move(program, program.resolveSibling("inspected.dpkg-new")));
    assertSays("", "1 in " + program.getParent());
  }

  @Test
  void aReplacedProgramThatWasMountedByItselfHasNoName() throws IOException {
    var link = Files.createSymbolicLink(folder.resolve("inspected"), program);
    var port = start("unshare", "--mount", "sh", "-c", "mount --bind \"$0\" \"$0\" && exec \"$0\" \"$@\"",
        link.toString());
    assumeTrue(port != null, "needs the right to mount");
    Files.delete(program);
    ScriptFiles.run("cp", "/usr/bin/python3", program.toString());
    assertSays("", "1 in " + program.getParent());
  }
}
