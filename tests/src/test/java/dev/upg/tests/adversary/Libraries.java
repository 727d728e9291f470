package dev.upg.tests.adversary;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.language.library.Library;
import dev.upg.run.session.PinnedLibrary;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.ZipInputStream;

/**
 * The libraries under test. Two long shell scripts that inspect a process are cut down to their first lines: no shell runs here, and quoting them
 * would take a third of the time.
 */
final class Libraries {
  private static final Pattern SCRIPT = Pattern
      .compile("(?s)(# (?:find the server's process|read what the process was started with)\n[^\n]*\n).*?( *\"\"\")");
  private static final Map<String, String> FILES = shortened(Library.standard().files());
  static final Library CURRENT = Library.of(FILES);

  private Libraries() {}

  static Library released(String version) throws IOException {
    var files = new HashMap<String, String>();
    try (var archive = new ZipInputStream(PinnedLibrary.class.getResourceAsStream("/library/" + version + ".zip"))) {
      for (var entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
        files.put(Library.PREFIX + entry.getName(), new String(archive.readAllBytes(), UTF_8));
      }
    }
    return Library.of(shortened(files));
  }

  static Library without(Safeguard safeguard) {
    var files = new HashMap<>(FILES);
    files.replaceAll((name, text) -> name.startsWith(Library.PREFIX + "rolling/") ? safeguard.removeFrom(text) : text);
    assertEquals(1, files.keySet().stream().filter(name -> !files.get(name).equals(FILES.get(name))).count(),
        "`rolling` has changed: update Safeguard." + safeguard);
    return Library.of(files);
  }

  private static Map<String, String> shortened(Map<String, String> files) {
    var result = new HashMap<>(files);
    result.replaceAll((name, text) -> SCRIPT.matcher(text).replaceAll("$1$2"));
    return result;
  }
}
