package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.Gate;
import dev.upg.Thorough;
import dev.upg.cli.Session;
import dev.upg.clusters.script.ScriptFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An archive that has another version than {@code version} is refused before any stop. */
class StagedVersionTest extends ToyServers {
  private static final String PRINTED = """
      probe staged_version(trial: service.Trial) -> version? { return trial.printed_version(["tool", "--version"], "tool (\\\\S+)") }""";
  private static final String NAMED = """
      probe staged_version(trial: service.Trial) -> version? { return trial.named_version("/toy-[0-9.]+[.]jar$") }""";
  private static final String ONLY_A_TRIAL = """
      probe check_program(trial: service.Trial) -> list<report.Finding> { return trial.check_start(["tool", "--version"]) }""";

  @BeforeEach
  void installTheTool() throws IOException {
    for (var node : List.of("a", "b", "c")) {
      tool(node, "echo libc 2.36, tool 1.0");
    }
  }

  @Gate
  @Test
  void anArchiveThatIsReplacedUnderItsNameIsReadAgain() throws IOException {
    declare(PRINTED);
    assertEnds(install(archive("2.1")), FAILED, "expected version 2.0, but the archive 2.0.tgz has 2.1",
        "[wrong-version]");
    assertEquals("", events());
    archive("2.0");
    assertEnds(session.run("resume", "--accept-changes", "--approve", "finalize"), 0);
  }

  @Thorough
  @ParameterizedTest
  @ValueSource(strings = {NAMED, ONLY_A_TRIAL})
  void anOlderVersionIsRefusedHoweverTheModuleReadsIt(String member) throws IOException {
    declare(member);
    assertEnds(install(archive("0.9.1")), FAILED, "has 0.9.1", "[wrong-version]");
    assertEquals("", events());
  }

  @Thorough
  @Test
  void aServerThatIsDownIsNotStartedWithIt() throws IOException {
    declare(PRINTED);
    kill("c");
    assertEnds(install(archive("2.1")), FAILED, "has 2.1", "[wrong-version]");
    assertEquals("1.0\n", Files.readString(folder.resolve("c/installed")));
    assertFalse(events().contains("start-c"), events());
  }

  @Thorough
  @Test
  void aWrongCorrectionAfterAStopIsNotInstalled() throws IOException {
    declare(PRINTED);
    Files.createFile(folder.resolve("b/broken-2.0"));
    assertEnds(install(archive("2.0")), FAILED, "toyd on b didn't start");
    Files.move(archive("2.1"), folder.resolve("other.tgz"));
    assertEnds(session.run("resume", "--set", "archive=" + folder.resolve("other.tgz"), "--accept-changes"), FAILED,
        "has 2.1", "[wrong-version]");
    assertEquals("2.0\n", Files.readString(folder.resolve("b/installed")));
  }

  @Thorough
  @Test
  void aVersionThatCannotBeReadIsReported() throws IOException {
    declare(PRINTED.replace("tool (", "other ("));
    assertEnds(install(archive("2.0"), "--approve", "finalize"), 0, "can't read which version the archive 2.0.tgz has");
  }

  @Thorough
  @Test
  void anArchiveIsInstalledAgainIfItsVersionHasBeenReplaced() throws IOException {
    declare("""
        probe version_in(node: Member, directory: path) -> version? {
          return (probe node in directory timeout 30s "cat installed").stdout.trim().version()
        }""");
    var broken = Files.createFile(folder.resolve("b/broken-2.0"));
    assertEnds(install(archive("2.0")), FAILED, "toyd on b didn't start");
    Files.writeString(folder.resolve("b/installed"), "1.0\n");
    Files.delete(broken);
    assertEnds(session.run("resume", "--approve", "finalize"), 0);
    assertEquals("2.0\n", Files.readString(folder.resolve("b/installed")));
  }

  private void declare(String member) throws IOException {
    editModule("action hand_over", member + "\n\naction hand_over");
  }

  private void tool(String directory, String script) throws IOException {
    ScriptFiles.run("sh", "-ec", "mkdir -p \"$0\"; cd \"$0\"; printf '#!/bin/sh\\n%s\\n' \"$1\" > tool; chmod +x tool",
        folder.resolve(directory).resolve("bin").toString(), script);
  }

  private Path archive(String version) throws IOException {
    tool("2.0", "echo libc 2.36, tool " + version);
    ScriptFiles.run("sh", "-ec", """
        cd "$0"; echo "$1" > 2.0/installed; rm -f 2.0/bin/toy-*; touch "2.0/bin/toy-$1.jar"; tar czf 2.0.tgz 2.0""",
        folder.toString(), version);
    return folder.resolve("2.0.tgz");
  }

  private Session.Result install(Path archive, String... options) {
    return run("upgrade.upg",
        Stream.concat(Stream.of("--set", "version=2.0", "--set", "archive=" + archive), Stream.of(options))
            .toArray(String[]::new));
  }
}
