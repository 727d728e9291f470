package dev.upg.run.journal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.upg.run.json.RecordCodec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Entries as JSON: {@code entry} is the record's name, the other fields are its components; empty ones are left out. A {@link Moment} is the field
 * {@code typed} of its {@link OlderMoment}.
 */
final class EntryCodec {
  /** What can be written must be readable, however long it is. */
  static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
      .streamReadConstraints(StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build()).build())
      .enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();
  private static final String KIND = "entry";
  private static final String MOMENT = "moment";
  private static final String TYPED = "typed";
  private static final Map<String, Class<? extends Entry>> KINDS = RecordCodec.kinds(Entry.class);
  private static final RecordCodec CODEC = new RecordCodec(false,
      List.of(new RecordCodec.Form<>(Answer.class, ValueCodec::write, ValueCodec::readAnswer), new RecordCodec.Form<>(
          Place.class, place -> TextNode.valueOf(place.toString()), json -> Place.parse(json.asText())),
          new RecordCodec.Form<>(Reason.class, why -> TextNode.valueOf(why.word()), json -> Reason.of(json.asText())
              .orElseThrow(() -> new IllegalArgumentException("unknown reason " + json))),
          new RecordCodec.Form<>(Entry.class, EntryCodec::json, EntryCodec::entry)));

  private EntryCodec() {}

  /** One line, pure ASCII. */
  static String write(Entry entry) {
    try {
      return MAPPER.writeValueAsString(json(entry));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("an entry that isn't JSON: " + entry, e);
    }
  }

  /** @throws IllegalArgumentException when it isn't an entry, with what is wrong */
  static Entry read(String text) {
    return entry(tree(text));
  }

  private static JsonNode json(Entry entry) {
    var json = CODEC.write(KIND, entry);
    if (entry instanceof Moment moment) {
      return CODEC.addFields(MAPPER.createObjectNode().put(KIND, MOMENT), OlderMoment.of(moment)).set(TYPED, json);
    }
    return json;
  }

  private static Entry entry(JsonNode json) {
    if (json.path(KIND).asText().equals(MOMENT)) {
      var typed = json.path(TYPED);
      return KINDS.containsKey(typed.path(KIND).asText()) ? entry(typed) : CODEC.read(json, OlderMoment.class).typed();
    }
    var kind = KINDS.get(json.path(KIND).asText());
    if (kind == null) {
      throw new IllegalArgumentException("unknown entry type `" + json.path(KIND).asText() + "`");
    }
    return CODEC.read(OlderFormats.withMeaning((ObjectNode) json, kind), kind);
  }

  /** The format's version in a first line; empty when it isn't one. */
  static Optional<Integer> formatOf(String text) {
    try {
      var format = tree(text).path("format");
      return format.isInt() ? Optional.of(format.asInt()) : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static JsonNode tree(String text) {
    try {
      return MAPPER.readTree(text);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("invalid JSON", e);
    }
  }
}
