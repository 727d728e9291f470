package dev.upg.lsp;

import com.github.difflib.DiffUtils;
import dev.upg.Golden;
import dev.upg.language.source.SourceFile;
import java.net.URI;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Shows responses the way an editor would, for golden files. */
final class Transcript {
  private final Path file;
  private final String text;

  Transcript(Path file, String text) {
    this.file = file;
    this.text = text;
  }

  static Stream<JsonNode> items(JsonNode list) {
    return IntStream.range(0, list.size()).mapToObj(list::get);
  }

  String show(String method, JsonNode result) {
    return result.isNull() ? "nothing" : switch (method) {
      case "completion" -> join(result.get("items"), " | ", item -> item.get("label").asString());
      case "hover" -> result.at("/contents/value").asString().replaceAll("(?s)(#+ [^\n]*).*", "$1 …");
      case "signatureHelp" -> {
        var active = result.at("/signatures/0/parameters/" + result.get("activeParameter") + "/label");
        yield new StringBuilder(result.at("/signatures/0/label").asString()).insert(active.path(1).asInt(), '»')
            .insert(active.path(0).asInt(), '«').toString();
      }
      case "definition" -> location(result);
      case "references" -> join(result, "\n", this::location);
      case "prepareRename" -> covered(result);
      case "rename" -> changes(result);
      case "codeAction" ->
        join(result, "\n", action -> action.get("title").asString() + "\n" + changes(action.get("edit")));
      case "formatting", "rangeFormatting" -> difference(text, result);
      case "documentSymbol" -> join(result, " ", symbol -> symbol.get("name").asString()
          + (symbol.get("children").isEmpty() ? "" : "(" + show(method, symbol.get("children")) + ")"));
      case "selectionRange" -> Stream.iterate(result.get(0), one -> one.has("parent"), one -> one.get("parent"))
          .map(one -> covered(one.get("range"))).collect(Collectors.joining("\n"));
      case "inlayHint" -> join(result, "\n", hint -> hint.get("label").asString());
      case "semanticTokens/full" -> tokens(result.get("data"));
      default -> result.toString();
    };
  }

  private String tokens(JsonNode data) {
    var lines = text.lines().toList();
    var shown = new StringBuilder();
    for (int i = 0, line = 0, column = 0; i < data.size(); i += 5) {
      int down = data.get(i).asInt();
      line += down;
      column = data.get(i + 1).asInt() + (down == 0 ? column : 0);
      shown.append(down == 0 ? ' ' : '\n').append(Annotations.TYPES.get(data.get(i + 3).asInt())).append('«')
          .append(lines.get(line), column, column + data.get(i + 2).asInt()).append('»');
    }
    return shown.toString().strip();
  }

  private String location(JsonNode location) {
    var path = Client.path(location.get("uri"));
    var line = new StringBuilder(text(path).lines().toList().get(location.at("/range/start/line").asInt()));
    return path.getFileName() + ": " + line.insert(location.at("/range/end/character").asInt(), '»')
        .insert(location.at("/range/start/character").asInt(), '«');
  }

  private String changes(JsonNode edit) {
    return edit.get("changes").properties().stream()
        .map(change -> difference(text(Path.of(URI.create(change.getKey()))), change.getValue()))
        .collect(Collectors.joining("\n"));
  }

  private static String difference(String before, JsonNode edits) {
    return DiffUtils.diff(before.lines().toList(), apply(before, edits).lines().toList()).getDeltas().stream()
        .flatMap(delta -> Stream.concat(delta.getSource().getLines().stream().map(line -> "- " + line),
            delta.getTarget().getLines().stream().map(line -> "+ " + line)))
        .map(String::stripTrailing).collect(Collectors.joining("\n"));
  }

  static String apply(String text, JsonNode edits) {
    var result = new StringBuilder(text);
    items(edits).sorted(Comparator.comparingInt(edit -> offset(text, edit.at("/range/start")))).toList().reversed()
        .forEach(edit -> result.replace(offset(text, edit.at("/range/start")), offset(text, edit.at("/range/end")),
            edit.get("newText").asString()));
    return result.toString();
  }

  private String text(Path path) {
    return path.equals(file) ? text : Golden.read(path);
  }

  private String covered(JsonNode range) {
    return text.substring(offset(text, range.get("start")), offset(text, range.get("end")));
  }

  private static int offset(String text, JsonNode position) {
    return new SourceFile("", text).lineStart(position.get("line").asInt() + 1) + position.get("character").asInt();
  }

  private static String join(JsonNode list, String separator, Function<JsonNode, String> show) {
    return list.isEmpty() ? "nothing" : items(list).map(show).collect(Collectors.joining(separator));
  }
}
