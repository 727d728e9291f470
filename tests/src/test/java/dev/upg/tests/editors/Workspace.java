package dev.upg.tests.editors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.Executable;
import dev.upg.Golden;
import dev.upg.tests.check.Programs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A temporary directory in which editors and their tools run, with this build's upg on PATH. */
record Workspace(Path directory) {
  static final Path EDITORS = Programs.ROOT.resolve(".editors");
  static final Path RESOURCES = Programs.RESOURCES.resolve("editors");

  static Workspace in(Path directory, String requiredProgram) throws IOException {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(":")).anyMatch(bin -> Files.isExecutable(Path.of(bin, requiredProgram))),
        requiredProgram + " isn't installed");
    var workspace = new Workspace(directory);
    var upg = workspace.write("bin/upg", """
        #!/bin/sh
        exec "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC dev.upg.cli.Main "$@"
        """);
    Executable.make(upg);
    return workspace;
  }

  /** Returns the first code block under a heading of the install instructions. */
  static String instructions(String heading) {
    return Pattern.compile("(?s)\n## " + heading + "\n.*?```\\w+\n(.*?)```")
        .matcher(Golden.read(EDITORS.resolve("README.md")))
        .results().findFirst().orElseThrow().group(1).replace("/path/to/upg", Programs.ROOT.toString());
  }

  Path write(String name, String text) throws IOException {
    var file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  /** Runs a shell script, which must succeed, and returns its output. */
  String run(String script) throws IOException, InterruptedException {
    var output = Files.createTempFile(directory, "output", ".log");
    var builder = new ProcessBuilder("sh", "-ec", script).directory(directory.toFile()).redirectErrorStream(true)
        .redirectOutput(output.toFile());
    var environment = builder.environment();
    environment.put("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"));
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.put("CLASSPATH", System.getProperty("java.class.path"));
    environment.put("LC_ALL", "C.UTF-8");
    environment.put("EDITORS", EDITORS.toString());
    environment.put("RESOURCES", RESOURCES.toString());
    for (var kind : List.of("CONFIG", "CACHE", "DATA", "STATE")) {
      environment.put("XDG_" + kind + "_HOME", directory.resolve(kind).toString());
    }
    var process = builder.start();
    process.getOutputStream().close();
    if (!process.waitFor(15, TimeUnit.MINUTES)) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
      fail("Timed out: " + script + "\n" + Golden.read(output));
    }
    assertEquals(0, process.exitValue(), () -> script + "\n" + Golden.read(output));
    return Golden.read(output);
  }
}
