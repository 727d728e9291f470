package dev.upg.run.journal;

import dev.upg.language.value.Value;
import dev.upg.language.value.Version;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Values as JSON: an object whose first field is the kind. A node is written without its secrets; others must be encrypted by the caller. */
final class ValueCodec {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  private static final ObjectMapper PLAIN = new ObjectMapper();

  private ValueCodec() {}

  static JsonNode write(Answer answer) {
    return switch (answer) {
      case Answer.OfCommand(var code, var stdout, var stderr, var truncated) -> {
        var json = JSON.objectNode().put("code", code).put("stdout", stdout).put("stderr", stderr);
        yield truncated ? json.put("truncated", true) : json;
      }
      // To 0.2.0, these two are truncated output, which it refuses to use.
      case Answer.OnlyCode(var code, var why) ->
        JSON.objectNode().put("code", code).put("truncated", true).put("why", why.name());
      case Answer.Compressed(var code, var data) ->
        JSON.objectNode().put("code", code.orElse(null)).put("truncated", true).put("deflated", data);
      case Answer.OfValue(var value) -> JSON.objectNode().set("value", write(value));
      case Answer.Masked(var shown, var encrypted) ->
        JSON.objectNode().put("encrypted", encrypted.orElse("")).set("masked", write(shown));
    };
  }

  static Answer readAnswer(JsonNode json) {
    if (json.has("masked")) {
      return new Answer.Masked(readAnswer(json.get("masked")),
          Optional.of(json.path("encrypted").asString()).filter(text -> !text.isEmpty()));
    }
    if (json.has("why")) {
      return new Answer.OnlyCode(json.path("code").asInt(), Answer.OnlyCode.Why.valueOf(json.get("why").asString()));
    }
    if (json.has("deflated")) {
      return new Answer.Compressed(Optional.of(json.path("code")).filter(JsonNode::isInt).map(JsonNode::asInt),
          json.get("deflated").asString());
    }
    return json.has("value")
        ? new Answer.OfValue(read(json.get("value")))
        : new Answer.OfCommand(json.path("code").asInt(), json.path("stdout").asString(),
            json.path("stderr").asString(),
            json.path("truncated").asBoolean());
  }

  private static ObjectNode write(Value value) {
    var json = JSON.objectNode();
    switch (value) {
      case Value.Bool(var bool) -> json.put("bool", bool);
      case Value.Int(var number) -> json.put("int", Long.toString(number));
      case Value.Float(var number) -> json.put("float", Double.toString(number));
      case Value.Str(var text) -> json.put("text", text);
      case Value.Time(var duration) -> json.put("duration", duration.toString());
      case Value.Size(var bytes) -> json.put("size", Long.toString(bytes));
      case Value.Percent(var share) -> json.put("percent", share.toString());
      case Value.VersionNumber(var version) -> json.put("version", version.toString());
      case Value.Items(var items) -> {
        var array = json.putArray("list");
        items.forEach(item -> array.add(write(item)));
      }
      case Value.Entries(var entries) -> {
        var array = json.putArray("map");
        entries.forEach((key, item) -> array.add(JSON.arrayNode().add(write(key)).add(write(item))));
      }
      case Value.Fields(var type, var fields) -> {
        var object = json.put("record", type).putObject("fields");
        fields.forEach((name, item) -> object.set(name, write(item)));
      }
      case Value.Json(var content, var path) ->
        json.put("path", path).set("json", PLAIN.valueToTree(content.orElse(null)));
      case Value.None none -> json.put("none", true);
      case Value.Nothing nothing -> json.put("nothing", true);
      case Value.Secret(var secret) -> json.put("secret", secret);
      case Value.NodeRef node -> {
        var variables = json.put("node", node.name()).put("host", node.host()).putObject("fields");
        node.variables().forEach((name, item) -> variables.set(name,
            write(item.parts().anyMatch(Value.Secret.class::isInstance) ? Value.NONE : item)));
      }
      case Value.Function function -> throw new IllegalArgumentException("a function");
    }
    return json;
  }

  private static Value read(JsonNode json) {
    var kind = json.propertyNames().stream().findFirst().orElse("");
    var content = json.path(kind);
    return switch (kind) {
      case "bool" -> Value.bool(content.asBoolean());
      case "int" -> new Value.Int(Long.parseLong(content.asString()));
      case "float" -> new Value.Float(Double.parseDouble(content.asString()));
      case "text" -> Value.text(content.asString());
      case "duration" -> new Value.Time(Duration.parse(content.asString()));
      case "size" -> new Value.Size(Long.parseLong(content.asString()));
      case "percent" -> new Value.Percent(new BigDecimal(content.asString()));
      case "version" -> new Value.VersionNumber(Version.parse(content.asString()));
      case "list" -> new Value.Items(content.valueStream().map(ValueCodec::read).toList());
      case "map" -> {
        var entries = new LinkedHashMap<Value, Value>();
        content.forEach(pair -> entries.put(read(pair.get(0)), read(pair.get(1))));
        yield new Value.Entries(entries);
      }
      case "record" -> new Value.Fields(content.asString(), fields(json));
      case "node" ->
        new Value.NodeRef(content.asString(), json.path("host").asString(), Optional.empty(), fields(json));
      case "secret" -> new Value.Secret(content.asString());
      case "path" -> new Value.Json(Optional.ofNullable(plain(json.path("json"))), content.asString());
      case "none" -> Value.NONE;
      case "nothing" -> Value.NOTHING;
      default -> throw new IllegalArgumentException("unknown value type `" + kind + "`");
    };
  }

  private static Map<String, Value> fields(JsonNode json) {
    var fields = new LinkedHashMap<String, Value>();
    json.path("fields").properties().forEach(field -> fields.put(field.getKey(), read(field.getValue())));
    return fields;
  }

  /** As the parser of {@code json.parse} makes them: whole numbers are long, or larger. */
  private static Object plain(JsonNode json) {
    return switch (json.getNodeType()) {
      case STRING -> json.asString();
      case BOOLEAN -> json.asBoolean();
      case NUMBER -> json.isBigInteger()
          ? json.bigIntegerValue()
          : json.isIntegralNumber() ? (Object) json.asLong() : (Object) json.asDouble();
      case ARRAY -> json.valueStream().map(ValueCodec::plain).toList();
      case OBJECT -> {
        var fields = new LinkedHashMap<String, Object>();
        json.properties().forEach(field -> fields.put(field.getKey(), plain(field.getValue())));
        yield fields;
      }
      default -> null;
    };
  }
}
