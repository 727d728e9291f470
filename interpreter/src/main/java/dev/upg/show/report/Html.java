package dev.upg.show.report;

import dev.upg.language.diagnostic.Cells;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes HTML, and SVG within it. Every text and every value of an attribute is escaped here, and nowhere else. */
final class Html {
  /** A label of this width is never cut off. */
  private static final int SHORT = 24;

  private final StringBuilder out = new StringBuilder();
  private final Deque<String> open = new ArrayDeque<>();
  /** The titles of its sections, by their IDs. */
  private final Map<String, String> sections = new LinkedHashMap<>();

  /** @param attributes names and values in turn; one with an empty value is left out, so that it may be decided where it is written */
  Html open(String name, Object... attributes) {
    start(name, attributes);
    open.push(name);
    return this;
  }

  /** Opens a section of the page with its heading. */
  Html section(String id, String title) {
    sections.put(id, title);
    return open("section", "id", id).text("h2", title);
  }

  /** Writes the main part of the page, after a link to each of its sections. */
  void withLinks(Html main) {
    open("nav", "aria-label", "Sections");
    main.sections.forEach((id, title) -> text("a", title, "href", "#" + id));
    close().open("main").out.append(main);
    close();
  }

  /** Writes a table that may scroll sideways. */
  Html table(List<String> heads, Runnable rows) {
    open("div", "class", "wide").open("table").open("thead").open("tr");
    heads.forEach(head -> text("th", head, "scope", "col"));
    close().close().open("tbody");
    rows.run();
    return close().close().close();
  }

  /** Writes a row of a table. */
  Html row(String... cells) {
    open("tr");
    List.of(cells).forEach(cell -> label("td", cell));
    return close();
  }

  /** Text that stays on one line. If it is long it may be cut off; then pointing at it or selecting it shows all. */
  Html label(String name, String text) {
    return Cells.width(text) <= SHORT
        ? text(name, text)
        : text(name, text, "class", "clip", "title", text, "tabindex", 0);
  }

  Html note(String text) {
    return text("p", text, "class", "note");
  }

  /** Says that so many are omitted, if any are. */
  Html more(long count, String noun) {
    return count <= 0
        ? this
        : note(RunReport.count(count, "more " + noun) + " not shown; use `--format json` for the full list.");
  }

  Html close() {
    out.append("</").append(open.pop()).append(">\n");
    return this;
  }

  /** An element without an end tag, or of SVG without content. */
  Html empty(String name, Object... attributes) {
    start(name, attributes);
    out.setLength(out.length() - 1);
    out.append("/>");
    return this;
  }

  Html text(String name, String text, Object... attributes) {
    start(name, attributes);
    write(text);
    out.append("</").append(name).append('>');
    return this;
  }

  /** Text of several lines, as it is. */
  Html write(String text) {
    out.append(escaped(text));
    return this;
  }

  /** Written by us: the style sheet. */
  Html style(String css) {
    out.append("<style>\n").append(css).append("</style>\n");
    return this;
  }

  Html line() {
    out.append('\n');
    return this;
  }

  private void start(String name, Object... attributes) {
    out.append('<').append(name);
    for (int i = 0; i < attributes.length; i += 2) {
      var value = attributes[i + 1].toString();
      if (!value.isEmpty()) {
        out.append(' ').append(attributes[i]).append("=\"").append(escaped(value).replace("\n", "&#10;")).append('"');
      }
    }
    out.append('>');
  }

  private static String escaped(String text) {
    return text.lines().map(Plain::text).collect(Collectors.joining("\n")).replace("&", "&amp;").replace("<", "&lt;")
        .replace(">", "&gt;").replace("\"", "&quot;").replace("'", "&#39;");
  }

  @Override
  public String toString() {
    if (!open.isEmpty()) {
      throw new IllegalStateException("still open: " + open);
    }
    return out.toString();
  }
}
