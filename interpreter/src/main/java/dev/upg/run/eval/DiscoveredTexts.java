package dev.upg.run.eval;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A node's discovered values as text: which of them are guesses, and their form in the journal. */
final class DiscoveredTexts {
  /** Has the names of the values that are only guessed. No variable can have this name. */
  static final String GUESSES = "@guessed";

  private DiscoveredTexts() {}

  static List<String> words(String text) {
    return Stream.of(text.split("\\s+", -1)).filter(word -> !word.isEmpty()).toList();
  }

  static List<String> guesses(Map<String, String> texts) {
    return words(texts.getOrDefault(GUESSES, ""));
  }

  static void setGuesses(Map<String, String> texts, List<String> names) {
    if (names.isEmpty()) {
      texts.remove(GUESSES);
    } else {
      texts.put(GUESSES, String.join(" ", names));
    }
  }

  static String encode(Stream<Map.Entry<String, String>> texts, UnaryOperator<String> hideSecrets) {
    return texts.map(text -> text.getKey() + "=" + URLEncoder.encode(hideSecrets.apply(text.getValue()), UTF_8))
        .collect(joining(" "));
  }

  static Map<String, String> decode(String note) {
    var texts = new LinkedHashMap<String, String>();
    Stream.of(note.split(" ", -1)).map(pair -> pair.split("=", 2)).filter(pair -> pair.length == 2)
        .forEach(pair -> texts.put(pair[0], URLDecoder.decode(pair[1], UTF_8)));
    return texts;
  }
}
