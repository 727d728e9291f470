package dev.upg.show.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.run.event.JsonEvents;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

class JsonEventsTest {
  private static final Path EXPECTED = Path.of("src/test/resources/view");

  private final StringWriter written = new StringWriter();
  private final JsonEvents view = new JsonEvents(new PrintWriter(written));

  @Test
  void oneOfEachEventHasTheDocumentedFields() throws IOException {
    view.logIsIn(Path.of("run.log"));
    Recorded.failing().forEach(view::on);
    Recorded.stopped().forEach(view::on);
    view.diagnostic(Recorded.at(0), Recorded.failure());
    var first = new TreeMap<String, String>();
    for (var line : written.toString().lines().toList()) {
      first.putIfAbsent(new ObjectMapper().readTree(line).get("event").asString(), line);
    }
    Golden.compare(EXPECTED.resolve("events.jsonl"), String.join("\n", first.values()));
  }

  @Test
  void onlyTheFirstEventTellsTheVersion() throws IOException {
    Recorded.failing().forEach(view::on);
    var versions = new HashSet<Integer>();
    int line = 0;
    for (var text : written.toString().lines().toList()) {
      if (new ObjectMapper().readTree(text).has("version")) {
        versions.add(line);
      }
      line++;
    }
    assertEquals(Set.of(0), versions);
    assertEquals(Recorded.failing().size(), line);
  }

  @Test
  void everythingIsAscii() {
    Recorded.stopped().forEach(view::on);
    assertTrue(written.toString().chars().allMatch(c -> c < 128));
    assertTrue(written.toString().contains("\\u5347\\u7EA7"));
  }
}
