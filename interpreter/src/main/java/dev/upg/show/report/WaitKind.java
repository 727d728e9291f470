package dev.upg.show.report;

import dev.upg.show.evidence.Evidence;
import dev.upg.show.evidence.Span;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Waits that share a chart: they have the same title, or the same condition and a title that differs only in part, as by a node's name. */
record WaitKind(List<Evidence.Wait> waits) {
  /** Blanks are kept as words. Chinese has none, so each of its characters is one. */
  private static final Pattern WORD_BOUNDARY = Pattern.compile("(?<=[ \\p{IsHan}])|(?=[ \\p{IsHan}])");

  /** Keeps the order of the waits. */
  static List<WaitKind> of(List<Evidence.Wait> waits) {
    var kinds = new ArrayList<WaitKind>();
    for (var wait : waits) {
      kinds.stream().filter(kind -> kind.waits.stream().anyMatch(other -> isAlike(other.span(), wait.span())))
          .findFirst().ifPresentOrElse(kind -> kind.waits.add(wait),
              () -> kinds.add(new WaitKind(new ArrayList<>(List.of(wait)))));
    }
    return kinds;
  }

  private static boolean isAlike(Span one, Span other) {
    return one.title().equals(other.title()) || (one.source().equals(other.source())
        && words(one.title()).stream().anyMatch(word -> !word.isBlank() && words(other.title()).contains(word)));
  }

  /** What the titles have in common: {@code waiting for … to exit}. */
  String heading() {
    var titles = waits.stream().map(wait -> words(wait.span().title())).distinct().toList();
    return Collections.max(titles, Comparator.comparingInt(List::size)).stream()
        .map(word -> word.isBlank() || titles.stream().allMatch(title -> title.contains(word)) ? word : "…")
        .collect(Collectors.joining()).replaceAll("…( ?…)++", "…");
  }

  private static List<String> words(String title) {
    return WORD_BOUNDARY.splitAsStream(title).toList();
  }
}
