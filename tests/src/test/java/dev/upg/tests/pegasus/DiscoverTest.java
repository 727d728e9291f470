package dev.upg.tests.pegasus;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.Session;
import dev.upg.clusters.script.ScriptFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code pegasus.discover} with a process that stands in for a meta server. Its port tells it from those of other tests. */
final class DiscoverTest {
  private static final String SERVER = """
      #!/usr/bin/python3
      import socket, sys
      if sys.argv[1] == "-v":
          print("Pegasus Server VERSION (0) Release")
      else:
          listener = socket.create_server(("127.0.0.1", 0))
          print(listener.getsockname()[1], flush=True)
          sys.stdin.read()
      """;

  @TempDir
  private Path folder;

  @ParameterizedTest
  @CsvSource({"2.5.0, 127.0.0.1", "2.6.0-SNAPSHOT, localhost"})
  void findsTheHomeTheToolsAndTheAddress(String version, String address) throws IOException {
    var bin = Files.createDirectories(folder.resolve("meta/bin"));
    var tools = Files.createDirectories(folder.resolve("pegasus-tools-2.5.0"));
    assertTrue(Files.createFile(tools.resolve("run.sh")).toFile().setExecutable(true));
    var program = bin.resolve("pegasus_server");
    var source = Files.writeString(folder.resolve("source"), SERVER.replace("VERSION", version));
    ScriptFiles.run("install", source.toString(), program.toString());
    Files.writeString(bin.resolve("config.ini"), """
        [apps.meta]
          ports = 1
        [network]
          primary_interface =
          explicit_host_address = localhost ; a name
        """);
    var playbook = Files.writeString(folder.resolve("found.upg"), """
        playbook "Found"
        use pegasus
        inventory { group meta: pegasus.Server { nodes 1; discover node -> pegasus.discover(node, "meta") } }
        say "${meta[0].home} ${pegasus.cluster(meta, [], "").tools} ${pegasus.endpoint(meta[0])}"
        """);
    var server = new ProcessBuilder(program.toString(), "config.ini", "-app_list", "meta").directory(bin.toFile())
        .start();
    try (var output = server.inputReader()) {
      var port = output.readLine();
      var hosts = Files.writeString(folder.resolve("hosts.ini"),
          "[meta]\nlocalhost ansible_connection=local port=" + port + "\n");
      var seen = new Session(folder).run("run", playbook.toString(), "-i", hosts.toString()).seen();
      assertTrue(seen.contains(bin.getParent() + " " + tools + " " + address + ":" + port), seen);
    } finally {
      server.destroyForcibly();
    }
  }
}
