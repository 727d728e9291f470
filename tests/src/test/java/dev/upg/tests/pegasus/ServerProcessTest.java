package dev.upg.tests.pegasus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Executable;
import dev.upg.clusters.script.ScriptFiles;
import dev.upg.tests.library.LocalRun;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Module {@code pegasus_server} with real processes and addresses of this machine. */
class ServerProcessTest {
  @TempDir
  private Path folder;

  @Test
  void knowsItsOwnAddressesFromThoseOfOthers() throws IOException {
    assertEquals(List.of("[true, true, false, false]"),
        said("""
            let names = ["127.0.0.1", "localhost", "203.0.113.7", "no-such-host.invalid"]
            say "${names.map(name -> server.has_address(here, name))}"
            """));
  }

  @Test
  void seesWhoKeepsAProcessRunning() throws IOException {
    var supervisor = folder.resolve("supervisord");
    var source = Files.writeString(folder.resolve("source"), "#!/bin/sh\nsleep 60 &\necho $!\nwait\n");
    ScriptFiles.run("install", source.toString(), supervisor.toString());
    var process = new ProcessBuilder(supervisor.toString()).redirectError(Redirect.DISCARD).start();
    try (var lines = process.inputReader()) {
      var child = lines.readLine();
      assertEquals(List.of("supervisord"), said("say server.supervisor(here, \"" + child + "\")"));
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  /** As typed through {@code ssh HOST '…'}: a shell that stayed would look like a second server to a person. */
  @Test
  void theAdvisedCommandLeavesOnlyTheServer() throws Exception {
    var bin = Files.createDirectories(folder.resolve("home/bin"));
    var program = Files.writeString(bin.resolve("pegasus_server"),
        "#!/bin/sh\necho $$ >pid.new && mv pid.new pid\nexec sleep 60\n");
    Executable.make(program);
    var command = said("say server.start_command(\"" + bin + "\", \"replica\")").getFirst();
    var shell = new ProcessBuilder("bash", "-c", command).redirectError(Redirect.DISCARD).start();
    try (var output = shell.inputReader()) {
      assertEquals("", output.lines().collect(Collectors.joining()));
    }
    while (!Files.exists(bin.resolve("pid"))) {
      Thread.sleep(10);
    }
    var server = ProcessHandle.of(Long.parseLong(Files.readString(bin.resolve("pid")).trim())).orElseThrow();
    try {
      assertEquals(List.of(), ProcessHandle.allProcesses().map(process -> process.info().commandLine().orElse(""))
          .filter(line -> line.contains(bin.toString())).toList());
    } finally {
      server.destroyForcibly();
    }
  }

  private List<String> said(String statements) throws IOException {
    var run = new LocalRun(folder).run(folder, folder, statements);
    assertEquals(List.of(), run.failures());
    return run.said();
  }
}
