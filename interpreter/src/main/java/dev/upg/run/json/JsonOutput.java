package dev.upg.run.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;

/** JSON for other programs. */
public final class JsonOutput {
  /** Of all that {@code --format json} prints. Within a version, names never change; new ones may be added. */
  public static final int VERSION = 1;
  /** ASCII only, so the charset of stdout doesn't matter. */
  private static final JsonFactory FACTORY = JsonFactory.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII)
      .disable(StreamWriteFeature.AUTO_CLOSE_TARGET).build();

  private JsonOutput() {}

  /** A new object that begins with the {@link #VERSION}. */
  public static ObjectNode document() {
    return JsonNodeFactory.instance.objectNode().put("version", VERSION);
  }

  /** Prints a tree as one line, and flushes it. An {@code ObjectMapper} would be slow to start. */
  public static void println(JsonNode tree, PrintWriter out) {
    try (var parser = tree.traverse(); var json = FACTORY.createGenerator(out)) {
      parser.nextToken();
      json.copyCurrentStructure(parser);
      json.writeRaw('\n');
    } catch (IOException e) {
      // A PrintWriter doesn't throw, so this is a bug.
      throw new UncheckedIOException(e);
    }
  }
}
