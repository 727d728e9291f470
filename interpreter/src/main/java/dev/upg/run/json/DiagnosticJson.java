package dev.upg.run.json;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Label;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A diagnostic as a JSON object:
 *
 * <pre>
 * severity   error, warning or failed
 * code       UPG2001
 * title      one sentence
 * file line column endLine endColumn label    where it is; left out when there is no text to point at.
 *            Lines and columns count from 1, columns in UTF-16 units; the end is the first place after it
 * related    [{file line column endLine endColumn label}]
 * notes      [{name text}]
 * </pre>
 */
public final class DiagnosticJson {
  private DiagnosticJson() {}

  public static JsonNode tree(Diagnostic diagnostic) {
    var json = JsonNodeFactory.instance.objectNode().put("severity", diagnostic.severity().word())
        .put("code", diagnostic.code().id()).put("title", diagnostic.title());
    diagnostic.at().ifPresent(label -> place(json, label));
    var related = json.putArray("related");
    diagnostic.related().forEach(label -> place(related.addObject(), label));
    var notes = json.putArray("notes");
    diagnostic.notes().forEach(note -> notes.addObject().put("name", note.name()).put("text", note.text()));
    return json;
  }

  private static void place(ObjectNode json, Label label) {
    var span = label.span();
    json.put("file", span.file().name()).put("line", span.line()).put("column", span.column());
    json.put("endLine", span.file().line(span.end())).put("endColumn", span.file().column(span.end()));
    json.put("label", label.text());
  }
}
