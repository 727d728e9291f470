package dev.upg.practice;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Executable;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.OutputListener;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ProbeShellTest {
  @TempDir
  Path home;

  @ParameterizedTest
  @ValueSource(strings = {"echo \"$# $*\"; echo err >&2; exit 3", "set -e; false; echo unreachable", "basename \"$0\"",
      "trap 'echo end' EXIT; cd /; echo \"${x-unset}\"; x=1", "cat; exec echo replaced",
      "kill -0 $$ && tr '\\0' ' ' </proc/$$/cmdline"})
  void aScriptBehavesAsInAShellOfItsOwn(String text) throws Exception {
    Executable.make(Files.writeString(home.resolve("script"), "#!/bin/sh\n" + text + "\n"));
    var command = Command.of("./script one two", Duration.ofMinutes(1));
    try (var host = new DirectHost(new SshHost("kv-1", home, "127.0.0.1", 0), Map.of())) {
      host.shareProbeShell(home);
      var expected = host.connection().runner().execute(command, OutputListener.NONE);
      for (int repeat = 0; repeat < 2; repeat++) {
        var found = host.connection().probe(command, OutputListener.NONE);
        assertEquals(List.of(expected.code(), expected.stdout(), expected.stderr()),
            List.of(found.code(), found.stdout(), found.stderr()));
      }
    }
  }
}
