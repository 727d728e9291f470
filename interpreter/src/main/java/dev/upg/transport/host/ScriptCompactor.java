package dev.upg.transport.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The build step that turns each {@link NodeScript} into one line. To allow that, a script keeps comments on lines of their own, has no string that
 * spans lines, and puts a {@code case} pattern on one line with its commands. A line {@code . ./FILE} is replaced by that file, the first time only.
 *
 * <p>Names start with {@code upg_}, so they never overwrite the user's environment. They are shortened, which also keeps a command such as
 * {@code pkill -f keeper} from matching them. Names of one letter are shared with Java and stay.
 */
public final class ScriptCompactor {
  private static final String INCLUDE = ". ./";
  /** A line that no semicolon may follow. */
  private static final Pattern CONTINUED = Pattern.compile(".*([{(|&;]|; then|; do)|else|case .* in|for \\w+ do");
  private static final Pattern NAME = Pattern.compile("upg_[a-z_]{2,}");

  private ScriptCompactor() {}

  /** @param arguments the directory of the scripts, and that of the compiled classes */
  public static void main(String[] arguments) throws IOException {
    for (var script : NodeScript.values()) {
      var names = new HashMap<String, String>();
      var text = NAME.matcher(joined(Path.of(arguments[0], script.file()), new HashSet<>()))
          .replaceAll(name -> names.computeIfAbsent(name.group(), any -> "upg_" + names.size()));
      var target = Path.of(arguments[1], script.resource());
      Files.createDirectories(target.getParent());
      Files.writeString(target, text);
    }
  }

  private static String joined(Path file, Set<Path> included) throws IOException {
    if (!included.add(file)) {
      return "";
    }
    var script = new StringBuilder();
    for (var line : Files.readAllLines(file).stream().map(String::strip).toList()) {
      if (line.startsWith(INCLUDE)) {
        script.append(joined(file.resolveSibling(line.substring(INCLUDE.length())), included));
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        script.append(terminated(line));
      }
    }
    return script.toString();
  }

  private static String terminated(String line) {
    if (line.endsWith("\\")) {
      return line.substring(0, line.length() - 1);
    }
    return line + (CONTINUED.matcher(line).matches() ? " " : ";");
  }
}
