package dev.upg.language.library;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Groups the library's files by the module that each declares. In a result, the file with the module's name comes first. */
final class ModuleFiles {
  private static final Pattern DECLARATION = Pattern.compile("(?m)^module (\\w+)");

  private ModuleFiles() {}

  /** @param list what the build writes: a line {@code ./PATH:module NAME} for each file */
  static Map<String, List<String>> listed(String list) {
    var headers = new TreeMap<String, String>();
    list.lines().map(line -> line.split(":", 2))
        .forEach(line -> headers.put(line[0].substring("./".length()), line[1]));
    return of(headers);
  }

  /** @param texts by the paths in the library's folder */
  static Map<String, List<String>> of(Map<String, String> texts) {
    var paths = new TreeMap<String, List<String>>();
    new TreeMap<>(texts).forEach((path, text) -> {
      var module = DECLARATION.matcher(text);
      if (path.endsWith(".upg") && module.find()) {
        paths.computeIfAbsent(module.group(1), any -> new ArrayList<>()).add(path);
      }
    });
    paths.forEach((name, files) -> files.sort(Comparator.comparing((String file) -> file.startsWith("compat/"))
        .thenComparing(file -> !file.endsWith("/" + name + ".upg"))));
    return paths;
  }
}
