package dev.upg.clusters.pegasus.shell;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;

/** JSON as the shells print it. A server's reply that is JSON itself becomes part of it, with its keys sorted; any other is a string. */
final class ReplyJson {
  /** Numbers keep their digits. */
  private static final JsonMapper JSON = JsonMapper.builder()
      .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
      .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES).enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
      .build();
  private static final Separators SEPARATORS = Separators.createDefaultInstance()
      .withObjectFieldValueSpacing(Separators.Spacing.AFTER).withObjectEmptySeparator("").withArrayEmptySeparator("");

  private ReplyJson() {}

  /** The value that the text is, or else the text as a string. */
  static Object value(String text) {
    try {
      return JSON.readValue(text, JsonNode.class);
    } catch (JsonProcessingException notJson) {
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
    try {
      return JSON.writer(printer).writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }
}
