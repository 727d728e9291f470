package dev.upg.clusters.pegasus.shell;

import tools.jackson.core.JacksonException;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/** JSON as the shells print it. A server's reply that is JSON itself becomes part of it, with its keys sorted; any other is a string. */
final class ReplyJson {
  /** Numbers keep their digits. */
  private static final JsonMapper JSON = JsonMapper.builder()
      .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
      .enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
      .build();
  private static final Separators SEPARATORS = Separators.createDefaultInstance()
      .withObjectNameValueSpacing(Separators.Spacing.AFTER).withObjectEmptySeparator("").withArrayEmptySeparator("");

  private ReplyJson() {}

  /** The value that the text is, or else the text as a string. */
  static Object value(String text) {
    try {
      return JSON.readValue(text, JsonNode.class);
    } catch (JacksonException notJson) {
      return text;
    }
  }

  /** As the shells after 2.5 print replies. */
  static String print(Object value) {
    return print(value, "  ");
  }

  static String print(Object value, String indent) {
    var lines = new DefaultIndenter(indent, "\n");
    var printer = new DefaultPrettyPrinter(SEPARATORS).withObjectIndenter(lines).withArrayIndenter(lines);
    return JSON.writer().with(printer).writeValueAsString(value);
  }
}
