package dev.upg.run.journal;

import dev.upg.run.json.RecordCodec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.exc.JsonNodeException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Entries as JSON: {@code entry} is the record's name, the other fields are its components; empty ones are left out. A {@link Moment} is the field
 * {@code typed} of its {@link OlderMoment}.
 */
final class EntryCodec {
  /** What can be written must be readable, however long or deep it is. */
  static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
      .streamReadConstraints(
          StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).maxNestingDepth(Integer.MAX_VALUE).build())
      .streamWriteConstraints(StreamWriteConstraints.builder().maxNestingDepth(Integer.MAX_VALUE).build()).build())
      .enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();
  private static final String KIND = "entry";
  private static final String MOMENT = "moment";
  private static final String TYPED = "typed";
  private static final Map<String, Class<? extends Entry>> KINDS = RecordCodec.kinds(Entry.class);
  private static final RecordCodec CODEC = new RecordCodec(false,
      List.of(new RecordCodec.Form<>(Answer.class, ValueCodec::write, ValueCodec::readAnswer), new RecordCodec.Form<>(
          Place.class, place -> StringNode.valueOf(place.toString()), json -> Place.parse(json.asString())),
          new RecordCodec.Form<>(Reason.class, why -> StringNode.valueOf(why.word()), json -> Reason.of(json.asString())
              .orElseThrow(() -> new IllegalArgumentException("unknown reason " + json))),
          new RecordCodec.Form<>(Entry.class, EntryCodec::json, EntryCodec::entry)));

  private EntryCodec() {}

  /** One line, pure ASCII. */
  static String write(Entry entry) {
    return MAPPER.writeValueAsString(json(entry));
  }

  /** @throws IllegalArgumentException when it isn't an entry, with what is wrong */
  static Entry read(String text) {
    try {
      return entry(tree(text));
    } catch (JsonNodeException e) {
      throw new IllegalArgumentException("a field has the wrong type", e);
    }
  }

  private static JsonNode json(Entry entry) {
    var json = CODEC.write(KIND, entry);
    if (entry instanceof Moment moment) {
      return CODEC.addFields(MAPPER.createObjectNode().put(KIND, MOMENT), OlderMoment.of(moment)).set(TYPED, json);
    }
    return json;
  }

  private static Entry entry(JsonNode json) {
    if (json.path(KIND).asString().equals(MOMENT)) {
      var typed = json.path(TYPED);
      return KINDS.containsKey(typed.path(KIND).asString())
          ? entry(typed)
          : CODEC.read(json, OlderMoment.class).typed();
    }
    var kind = KINDS.get(json.path(KIND).asString());
    if (kind == null) {
      throw new IllegalArgumentException("unknown entry type `" + json.path(KIND).asString() + "`");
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
    } catch (JacksonException e) {
      throw new IllegalArgumentException("invalid JSON", e);
    }
  }
}
