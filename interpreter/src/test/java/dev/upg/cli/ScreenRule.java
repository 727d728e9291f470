package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.language.library.Library;
import dev.upg.run.event.RunEvent;
import dev.upg.show.view.Screen;
import dev.upg.show.view.TextView;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Without {@code -v}, a failure fits 24 lines, and no failure, question, health line or plan has the library's source. */
public final class ScreenRule {
  private static final int ROWS = 24;
  private static final Set<String> COMMANDS = Set.of("run", "plan", "resume", "abort", "rollback", "show");
  private static final Pattern ASKS_FOR_ALL = Pattern.compile("-v+|--verbose|--log|--follow|(--format=)?json");
  private static final Pattern LIVE_LINES = Pattern.compile("(?m)^.*\u001b\\[K\n?|\r|\u001b\\[[0-9;]*[A-Za-z]");
  private static final Pattern CAUSE = Pattern.compile("(failed|waiting)\\[UPG");
  private static final Pattern COMMAND = Pattern
      .compile("(note|now|continue|or|rollback|abandon|changes|batch size)?  |The run would fail|retry[, ]");
  private static final Pattern CHECK = Pattern.compile("^health check |check still fails|^Override | guard ");
  private static final Pattern FRAME = Pattern.compile("stdlib/\\S+\\.upg:\\d");
  /** A call of a private function, or a quoted condition. */
  private static final Pattern SOURCE = Pattern.compile(
      "(?<!\\w)_[a-z]\\w*\\(|(?<== value: {1,20}`)[^`]+|(?<=check still fails: ).+|(?<=`)[^`]+(?=` still holds)");
  private static final String LIBRARY = String.join("\n", Library.standard().files().values());

  private ScreenRule() {}

  /** Checks a command's output. The files in {@code folder} are the user's, whose source may be shown. */
  public static void assertOn(List<String> arguments, String output, Path folder) {
    if (arguments.stream().noneMatch(COMMANDS::contains)
        || arguments.stream().anyMatch(ASKS_FOR_ALL.asMatchPredicate())) {
      return;
    }
    var lines = LIVE_LINES.matcher(output).replaceAll("").lines().toList();
    var checked = new ArrayList<String>();
    for (int i = 0; i < lines.size(); i++) {
      if (CAUSE.matcher(lines.get(i)).lookingAt()) {
        var failure = lines.subList(i, end(lines, i));
        assertTrue(failure.size() <= ROWS, () -> "a failure is too long:\n" + String.join("\n", failure));
        checked.addAll(failure);
      } else if (arguments.contains("plan") || CHECK.matcher(lines.get(i)).find()) {
        checked.add(lines.get(i));
      }
    }
    for (var line : checked) {
      boolean hasSource = SOURCE.matcher(line).results().anyMatch(match -> isOnlyInLibrary(match.group(), folder));
      assertFalse(hasSource || FRAME.matcher(line).find(), () -> "library source in: " + line + "\n\n" + output);
    }
  }

  /** Checks what a run with these events prints. */
  public static void assertOn(List<RunEvent> events, Path playbook) {
    var out = new StringWriter();
    events.forEach(new TextView(new PrintWriter(out), Screen.plain(true), ZoneOffset.UTC, 0)::on);
    assertOn(List.of("run"), out.toString(), playbook.toAbsolutePath().getParent());
  }

  /** Where a failure ends: after its facts and the commands that follow them. */
  private static int end(List<String> lines, int cause) {
    int end = cause + 1;
    while (end < lines.size() && lines.get(end).startsWith(" ")) {
      end++;
    }
    if (end < lines.size() && lines.get(end).isEmpty()) {
      for (int i = end + 1; i < lines.size() && COMMAND.matcher(lines.get(i)).lookingAt(); i++) {
        end = i + 1;
        if (lines.get(i).startsWith("retry")) {
          break;
        }
      }
    }
    return end;
  }

  private static boolean isOnlyInLibrary(String source, Path folder) {
    return LIBRARY.contains(source) && !isWrittenIn(folder, source)
        && !isWrittenIn(Path.of(System.getProperty("upg.root"), "playbooks"), source);
  }

  /** Running servers may remove files meanwhile, which {@code Files.walk} doesn't tolerate. */
  private static boolean isWrittenIn(Path path, String source) {
    var children = Files.isSymbolicLink(path) ? null : path.toFile().listFiles();
    if (children != null) {
      return Stream.of(children).anyMatch(child -> isWrittenIn(child.toPath(), source));
    }
    try {
      return path.toString().endsWith(".upg") && Files.isReadable(path) && Files.readString(path).contains(source);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
