package dev.upg.run.builtin;

import dev.upg.language.value.Value;
import dev.upg.run.eval.NativeCall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the line of a local file that a server's log complains about. The file may hold secrets, so only the number is returned. */
final class BlamedLine {
  private BlamedLine() {}

  /** {@code service._blamed_line}. */
  static Value find(NativeCall call) {
    var file = Path.of(call.text(0));
    try {
      if (!LocalFiles.OF_PROCESS.sha256(file).equals(call.text(1))) {
        return Value.NONE;
      }
      var name = call.text(2).substring(call.text(2).lastIndexOf('/') + 1);
      return in(Files.readAllLines(file), name, call.list(3).stream().map(Value::show).toList())
          .<Value>map(Value.Int::new).orElse(Value.NONE);
    } catch (IOException goneOrNoText) {
      return Value.NONE;
    }
  }

  /**
   * A number counts if it follows the file's name or the word "line", and the log ties it to this file: it quotes that line, or has named the
   * file at most one line earlier.
   */
  static Optional<Integer> in(List<String> lines, String name, List<String> log) {
    var numbers = Pattern.compile("(?i)(?:\\bline:? |" + Pattern.quote(name) + ":)([1-9]\\d{0,6})\\b");
    for (int at = 0; at < log.size(); at++) {
      var named = String.join("\n", log.subList(Math.max(0, at - 1), at + 1));
      var quoted = String.join("\n", log.subList(at, Math.min(log.size(), at + 2)));
      var found = numbers.matcher(log.get(at)).results().map(match -> Integer.valueOf(match.group(1)))
          .filter(number -> number <= lines.size())
          .filter(number -> named.contains(name) || isQuoted(lines.get(number - 1), quoted)).findFirst();
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /** A brace or a short word would be found in any text. */
  private static boolean isQuoted(String line, String text) {
    return line.strip().length() > 3 && text.contains(line.strip());
  }
}
