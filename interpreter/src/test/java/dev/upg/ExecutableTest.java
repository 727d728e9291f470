package dev.upg;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExecutableTest {
  @Test
  void aProgramRunsWhileTheWrittenFileIsStillOpen(@TempDir Path folder) throws IOException {
    var file = folder.resolve("program");
    try (var open = Files.newOutputStream(file)) {
      open.write("#!/bin/sh\necho up\n".getBytes(StandardCharsets.UTF_8));
      var program = new ProcessBuilder(Executable.make(file).toString()).start();
      assertEquals("up\n", new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    }
  }
}
