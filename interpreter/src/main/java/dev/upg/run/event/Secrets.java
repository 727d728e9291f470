package dev.upg.run.event;

import dev.upg.language.value.Value;

import java.util.Optional;
import java.util.TreeSet;

/** The secrets a run knows, for hiding them in texts. Thread-safe. */
final class Secrets {
  /** A shorter line, a brace say, is not a secret by itself. A whole secret that short is refused before a run. */
  private static final int SHORTEST_LINE = 4;

  private final TreeSet<String> texts = new TreeSet<>();
  private final TreeSet<String> base64 = new TreeSet<>();
  /** Made when it is first needed after a new secret. */
  private volatile Optional<Occurrences> occurrences = Optional.empty();

  synchronized void keep(Value value) {
    collect(value);
    occurrences = Optional.empty();
  }

  private void collect(Value value) {
    value.parts().forEach(part -> {
      if (part instanceof Value.Secret(var secret)) {
        collect(secret);
      } else if (part instanceof Value.NodeRef node) {
        node.variables().values().forEach(this::collect);
      }
    });
  }

  private void collect(String secret) {
    if (!secret.isEmpty()) {
      add(secret);
      // Output comes line by line, so a secret of many lines is never seen whole.
      secret.lines().map(String::strip).filter(line -> line.length() >= SHORTEST_LINE).forEach(this::add);
    }
  }

  private void add(String secret) {
    texts.add(secret);
    texts.addAll(Encodings.of(secret));
    base64.addAll(Encodings.base64(secret));
  }

  String hide(String text) {
    return occurrences.orElseGet(this::prepare).replaceIn(text, "<hidden>");
  }

  int safeCut(String text) {
    return occurrences.orElseGet(this::prepare).safeCut(text);
  }

  private synchronized Occurrences prepare() {
    var all = Occurrences.of(texts, base64);
    occurrences = Optional.of(all);
    return all;
  }
}
