package dev.upg.clusters.openmldb.client;

import dev.upg.clusters.openmldb.model.Build;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A call of {@code bin/openmldb}.
 *
 * @param build of the program that was called
 * @param flags by name, without dashes
 */
public record Invocation(Build build, Map<String, String> flags) {
  /** @param words as given to the program; {@code --name=value}, or {@code --name} for true */
  public static Invocation of(Build build, List<String> words) {
    var flags = new HashMap<String, String>();
    for (var word : words) {
      var parts = word.replaceFirst("^--?", "").split("=", 2);
      flags.put(parts[0], parts.length > 1 ? parts[1] : "true");
    }
    return new Invocation(build, flags);
  }

  String flag(String name) {
    return flags.getOrDefault(name, "");
  }

  /** The words of a command; there may be more than one blank between them. */
  static List<String> words(String command) {
    return List.of(command.strip().split(" +"));
  }
}
