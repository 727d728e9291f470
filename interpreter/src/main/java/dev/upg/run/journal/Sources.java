package dev.upg.run.journal;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.ObjectMapper;

/** The files that a run started with, by name: the user's, to report what differs on resume, and the library's, to resume with. */
public record Sources(Map<String, String> texts) {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  public Sources {
    texts = Map.copyOf(texts);
  }

  /** @param revision how many changes had been accepted; 0 for the files that the run started with */
  static String file(int revision) {
    return revision == 0 ? "sources.json" : "sources-" + revision + ".json";
  }

  public void write(RunFiles run, int revision) throws IOException {
    run.write(file(revision), MAPPER.writeValueAsBytes(texts));
  }

  /** A missing or damaged file counts as empty. An unavailable store doesn't: it still has the right sources. */
  public static Sources read(RunFiles run, int revision) throws StoreException {
    try (var in = run.open(file(revision))) {
      return new Sources(MAPPER.readValue(in.readAllBytes(), new TypeReference<>() {}));
    } catch (StoreException e) {
      throw e;
    } catch (IOException | JacksonException unreadable) {
      return new Sources(Map.of());
    }
  }

  /** The first line of a file that differs: {@code line 12 was `a`, is `b`}; empty when that isn't known. */
  public Optional<String> difference(String name, String text) {
    var before = texts.getOrDefault(name, text).lines().toList();
    var now = text.lines().toList();
    int line = Arrays.mismatch(before.toArray(), now.toArray());
    return line < 0
        ? Optional.empty()
        : Optional.of("line " + (line + 1) + " was " + shown(before, line) + ", is now " + shown(now, line));
  }

  private static String shown(List<String> lines, int line) {
    return line < lines.size() ? "`" + lines.get(line).strip() + "`" : "the end of the file";
  }
}
