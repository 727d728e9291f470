package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.Thorough;
import dev.upg.cli.ManyCommands;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The tutorial as its reader does it: a block behind a line {@code `NAME`:} is written to that file, each {@code $ command} is run,
 * and what it prints is what the page says. Times, processes and names of runs are any. {@code -Dgolden.update=true} writes the page anew.
 */
class TutorialTest {
  private static final Path ROOT = Path.of(System.getProperty("upg.root"));
  private static final Path PAGE = ROOT.resolve("playbooks/docs/tutorial.md");
  private static final Path CHINESE = ROOT.resolve("playbooks/docs/zh/tutorial.md");
  private static final Pattern BLOCK = Pattern.compile("(?m)(?:^`([\\w.-]+)`[:：]\\n)?^```([^`\\n]*)\\n(.*?)^```$",
      Pattern.DOTALL);

  @TempDir
  Path folder;

  private Process upg;
  private BufferedReader printed;

  /** Its commands are those of one process in the reader's folder: starting a process for each is held elsewhere. */
  @BeforeEach
  void start() throws IOException {
    Files.createDirectory(folder.resolve("work"));
    Files.createDirectory(folder.resolve("tmp"));
    upg = process(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"), ManyCommands.class.getName());
    printed = new BufferedReader(new InputStreamReader(upg.getInputStream(), StandardCharsets.UTF_8));
  }

  @AfterEach
  void stop() throws IOException {
    upg.getOutputStream().close();
    upg.destroyForcibly();
  }

  @Thorough
  @Test
  void whatThePageShowsIsWhatHappens() throws Exception {
    follow(PAGE);
  }

  @Test
  @Thorough
  void yourOwnDatabaseWorksAsShown() throws Exception {
    follow(ROOT.resolve("playbooks/docs/your-database.md"));
    LastCheckRule.assertOnRuns(folder.resolve("work"));
  }

  @Test
  void yourOwnDatabaseHasFourJobsInAHundredLines() {
    var lines = BLOCK.matcher(Golden.read(ROOT.resolve("playbooks/docs/your-database.md"))).results()
        .filter(block -> block.group(2).startsWith("upg")).mapToLong(block -> block.group(3).lines().count()).sum();
    assertTrue(lines > 0 && lines <= 100, lines + " lines");
  }

  private void follow(Path file) throws Exception {
    var page = Golden.read(file);
    var seen = new StringBuilder();
    var matcher = BLOCK.matcher(page);
    while (matcher.find()) {
      matcher.appendReplacement(seen, "");
      seen.append(page, matcher.start(), matcher.start(3)).append(done(matcher.toMatchResult())).append("```");
    }
    matcher.appendTail(seen);
    if (Boolean.getBoolean("golden.update") && !anyTime(page).equals(anyTime(seen.toString()))) {
      Files.writeString(file, seen.toString());
      if (file.equals(PAGE)) {
        Files.writeString(CHINESE, withBlocksOf(seen.toString(), Golden.read(CHINESE)));
      }
    }
    assertEquals(anyTime(page), anyTime(seen.toString()));
  }

  @Test
  void theChinesePagesShowTheSameBlocks() {
    assertEquals(blocks(Golden.read(PAGE)), blocks(Golden.read(CHINESE)));
    assertEquals(blocks(Golden.read(ROOT.resolve("README.md"))),
        blocks(Golden.read(ROOT.resolve("playbooks/docs/zh/README.md"))));
  }

  private String done(MatchResult block) throws IOException, InterruptedException {
    if (block.group(1) != null) {
      Files.writeString(folder.resolve("work").resolve(block.group(1)), block.group(3));
      return block.group(3);
    }
    if (!block.group(2).equals("console")) {
      return block.group(3);
    }
    var said = new StringBuilder();
    for (var line : block.group(3).lines().filter(line -> line.startsWith("$ ")).toList()) {
      said.append(line).append('\n').append(run(line.substring(2)));
    }
    return said.toString();
  }

  private String run(String command) throws IOException, InterruptedException {
    if (command.startsWith("upg ") && command.contains(" | ")) {
      var pipeline = command.split(" \\| ", 2);
      Files.writeString(folder.resolve("output"), run(pipeline[0]));
      // A file, because the arguments of a process depend on the locale.
      Files.writeString(folder.resolve("filter"), pipeline[1]);
      return run("sh ../filter < ../output");
    }
    if (command.startsWith("upg ")) {
      // No shell reads this line, and the process's two streams are merged already.
      var words = command.substring(4).replace(" 2>&1", "");
      upg.getOutputStream().write((words + "\n").getBytes(StandardCharsets.UTF_8));
      upg.getOutputStream().flush();
      var said = new StringBuilder();
      for (var line = printed.readLine(); !line.equals(ManyCommands.END); line = printed.readLine()) {
        said.append(line).append('\n');
      }
      // A terminal erases the progress lines of a rehearsal. In a pipe, their number depends on the machine's speed.
      return said.toString().replaceAll("(?m)^\\[[0-9hms ]+] .*\n", "");
    }
    var shell = process("sh", "-c", command);
    shell.getOutputStream().close();
    var said = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    shell.waitFor();
    return said;
  }

  private Process process(String... line) throws IOException {
    var builder = new ProcessBuilder(line).directory(folder.resolve("work").toFile()).redirectErrorStream(true);
    builder.environment().put("LC_ALL", "C.UTF-8");
    builder.environment().put("UPG", ROOT.toString());
    // Keeps the downloads of practice clusters.
    builder.environment().putIfAbsent("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
    builder.environment().put("HOME", folder.toString());
    builder.environment().put("TMPDIR", folder.resolve("tmp").toString());
    builder.environment().put("UPG_LOCK_DIR", folder.resolve("tmp").toString());
    return builder.start();
  }

  /** What two runs of the same commands have in common. */
  private static String anyTime(String text) {
    return text.replaceAll("\\d+ acknowledged", "N acknowledged")
        .replaceAll("\\b(of|remaining) \\d+ disasters", "$1 N disasters")
        .replaceAll("(disasters \\(|Tried )[\\d.]+%", "$1SHARE")
        .replaceAll("would take about [^\\n]*", "would take about SPAN")
        .replaceAll("\\d\\d:\\d\\d:\\d\\d", "TIME")
        .replaceAll("\\d{8}-\\d{6}-[0-9a-f]{4}", "RUN")
        .replaceAll("\\d{4}-\\d\\d-\\d\\d( \\d\\d:\\d\\d)?", "DAY").replaceAll("\\S+@\\S+, process \\d+", "WHO")
        .replaceAll("\\b(\\d+m )?\\d+(\\.\\d+)?(ms|s|m)\\b", "SPAN").replaceAll(" +", " ").replaceAll("(?m) +$", "");
  }

  private static String blocks(String page) {
    var found = BLOCK.matcher(page).results().map(MatchResult::group).collect(Collectors.joining("\n"));
    assertTrue(!found.isEmpty(), "the blocks weren't found");
    return found.replace("：", ":");
  }

  private static String withBlocksOf(String page, String other) {
    var blocks = BLOCK.matcher(page).results().map(block -> block.group(3)).iterator();
    return BLOCK.matcher(other).replaceAll(block -> {
      var name = block.group(1) == null ? "" : "`" + block.group(1) + "`：\n";
      return Matcher.quoteReplacement(name + "```" + block.group(2) + "\n" + blocks.next() + "```");
    });
  }
}
