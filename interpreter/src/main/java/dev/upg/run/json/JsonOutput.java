package dev.upg.run.json;

import java.io.PrintWriter;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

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
    try (var parser = tree.traverse(ObjectReadContext.empty());
        var json = FACTORY.createGenerator(ObjectWriteContext.empty(), out)) {
      parser.nextToken();
      json.copyCurrentStructure(parser);
      json.writeRaw('\n');
    }
  }
}
