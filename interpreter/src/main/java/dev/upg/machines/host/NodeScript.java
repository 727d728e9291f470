package dev.upg.machines.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The POSIX scripts that run on a node, from the resource directory {@code node}. Each is compacted to one line on first use. To allow that, a script
 * keeps comments on lines of their own, has no string that spans lines, and puts a {@code case} pattern on one line with its commands. A line
 * {@code . ./FILE} is replaced by that file.
 *
 * <p>Names start with {@code upg_}, so they never overwrite the user's environment. They are shortened, which also keeps a command such as
 * {@code pkill -f keeper} from matching them. Names of one letter are shared with Java and stay.
 */
public enum NodeScript {
  DETECT, RESIDENT, SINGLE, KEEPER, STATUS, FOLLOW, FORGET, PROCESSES, LOCK;

  private static final String INCLUDE = ". ./";
  /** A line that no semicolon may follow. */
  private static final Pattern CONTINUED = Pattern.compile(".*([{|&;]|; then|; do)|else|case .* in|for \\w+ do");
  private static final Pattern NAME = Pattern.compile("upg_[a-z_]{2,}");

  private String text;

  public String file() {
    return name().toLowerCase(Locale.ROOT) + ".sh";
  }

  public synchronized String text() {
    if (text == null) {
      var script = new StringBuilder();
      lines(file()).forEach(line -> script.append(terminated(line)));
      var names = new HashMap<String, String>();
      text = NAME.matcher(script).replaceAll(name -> names.computeIfAbsent(name.group(), any -> "upg_" + names.size()));
    }
    return text;
  }

  private static String terminated(String line) {
    if (line.endsWith("\\")) {
      return line.substring(0, line.length() - 1);
    }
    return line + (CONTINUED.matcher(line).matches() ? " " : ";");
  }

  private static Stream<String> lines(String file) {
    try (var source = NodeScript.class.getResourceAsStream("/node/" + file)) {
      return new String(source.readAllBytes(), StandardCharsets.UTF_8).lines().map(String::strip)
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .flatMap(line -> line.startsWith(INCLUDE) ? lines(line.substring(INCLUDE.length())) : Stream.of(line));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
