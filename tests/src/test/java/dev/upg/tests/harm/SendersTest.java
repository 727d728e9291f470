package dev.upg.tests.harm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.language.library.Library;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Only the functions in {@code harm/requests.txt} name a request that is known to hurt a server. That includes compat and the playbooks. */
final class SendersTest {
  private static final Pattern FUNCTION = Pattern.compile("^(?:native )?(?:fun|probe|action|scope) (\\w+)");

  @Test
  void onlyTheListedFunctionsNameAHarmfulRequest() throws IOException {
    var sources = sources();
    var rows = Files.readAllLines(Programs.RESOURCES.resolve("harm/requests.txt")).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
    var found = new ArrayList<String>();
    for (var row : rows) {
      var request = row.substring(0, row.indexOf(" =>"));
      found.add((request + " => " + String.join(", ", namedBy(Pattern.compile(request), sources))).strip());
    }
    assertEquals(String.join("\n", rows), String.join("\n", found));
  }

  /** Returns the places as {@code FILE FUNCTION}. Comments don't count. */
  private static List<String> namedBy(Pattern request, Map<String, String> sources) {
    var places = new ArrayList<String>();
    for (var source : sources.entrySet()) {
      var place = source.getKey();
      for (var line : source.getValue().lines().filter(text -> !text.strip().startsWith("#")).toList()) {
        var function = FUNCTION.matcher(line);
        if (function.find()) {
          place = source.getKey() + " " + function.group(1);
        }
        if (request.matcher(line).find()) {
          places.add(place);
        }
      }
    }
    return places.stream().distinct().toList();
  }

  private static Map<String, String> sources() throws IOException {
    var sources = new TreeMap<String, String>();
    Library.standard().files().forEach((file, text) -> sources.put(file.substring(Library.PREFIX.length()), text));
    try (var files = Files.walk(Programs.ROOT.resolve("playbooks"))) {
      for (var file : files.filter(one -> one.toString().endsWith(".upg")).toList()) {
        sources.put(Programs.ROOT.relativize(file).toString(), Files.readString(file));
      }
    }
    return sources;
  }
}
