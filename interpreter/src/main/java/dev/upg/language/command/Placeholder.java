package dev.upg.language.command;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A value as Jinja has it in a text: {@code {{ version }}}, {@code {{ node.home | default('x') }}}. Templates of Go look alike, as in
 * {@code docker ps --format '{{.Names}}'}: their values begin with a dot or a {@code $}.
 *
 * @param start where its first brace stands in the text
 * @param value what stands for it in upg, without filters
 */
public record Placeholder(int start, int end, String name, String value, boolean isWhole) {
  private static final Pattern JINJA = Pattern
      .compile("\\{\\{-?\\s*(([A-Za-z_]\\w*)(?:\\.\\w+|\\[[^\\]{}]*\\])*+)\\s*(\\|[^{}]*)?-?\\}\\}");
  /** Words of Go's templates, by the page of its package text/template. */
  private static final Set<String> OF_GO = Set.of("end", "else", "break", "continue");

  public static List<Placeholder> in(String text) {
    return text.contains("{{")
        ? JINJA.matcher(text).results().filter(found -> !OF_GO.contains(found.group(2)))
            .map(found -> new Placeholder(found.start(), found.end(), found.group(2), found.group(1),
                found.group(3) == null))
            .toList()
        : List.of();
  }

  public boolean covers(int place) {
    return start <= place && place < end;
  }
}
