package dev.upg.tests.ci;

import dev.upg.clusters.script.ScriptFiles;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A directory with some of this project's files, in which a test runs the scripts of {@code .ci}. */
record ProjectCopy(Path root) {
  /** The output has both streams. */
  record Result(int code, String output) {}

  /** Uses {@code cp}: a file that this JVM has open for writing can't be executed while another test forks. */
  ProjectCopy copy(String... names) throws IOException {
    for (var name : names) {
      Files.createDirectories(root.resolve(name).getParent());
      ScriptFiles.run("cp", Programs.ROOT.resolve(name).toString(), root.resolve(name).toString());
    }
    return this;
  }

  Path write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    return Files.writeString(root.resolve(name), text);
  }

  /** A shell writes it, for the same reason as in {@link #copy}. */
  void script(String name, String commands) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    ScriptFiles.run("sh", "-c", "printf '#!/bin/sh\\n%s\\n' \"$1\" > \"$0\" && chmod +x \"$0\"",
        root.resolve(name).toString(), commands);
  }

  Result run(String... command) throws IOException, InterruptedException {
    var process = start(command);
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), output);
  }

  /** Programs in {@code bin} come first on the PATH. {@code CI} is not inherited. */
  Process start(String... command) throws IOException {
    var builder = new ProcessBuilder(List.of(command)).directory(root.toFile()).redirectErrorStream(true);
    builder.environment().merge("PATH", root.resolve("bin").toString(), (all, first) -> first + ":" + all);
    builder.environment().remove("CI");
    var process = builder.start();
    process.getOutputStream().close();
    return process;
  }
}
