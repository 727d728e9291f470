package dev.upg.run.event;

import dev.upg.language.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The secrets a run knows, for hiding them in texts. Thread-safe. */
final class Secrets {
  /** A shorter line, a brace say, is not a secret by itself. A whole secret that short is refused before a run. */
  static final int SHORTEST_LINE = 4;
  /** Fewer characters of Base64 would be found in texts that have nothing to do with it. */
  private static final int SHORTEST_BASE64 = 5;

  private final TreeSet<String> texts = new TreeSet<>();
  private final TreeSet<String> base64 = new TreeSet<>();
  /** Made when it is first needed after a new secret. */
  private volatile Optional<Occurrences> occurrences = Optional.empty();

  synchronized void keep(Value value) {
    collect(value);
    occurrences = Optional.empty();
  }

  /** Without its single lines. */
  synchronized void keepWhole(String secret) {
    add(secret);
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

  /** As it is, in hexadecimal, and in Base64. {@link Escapes} covers JSON, shells and URLs. */
  private void add(String secret) {
    var hex = HexFormat.of().formatHex(secret.getBytes(StandardCharsets.UTF_8));
    var encoded = base64(secret);
    texts.addAll(List.of(secret, hex, hex.toUpperCase(Locale.ROOT)));
    texts.addAll(encoded);
    base64.addAll(encoded);
  }

  /** Alone, and as a part of something longer. */
  private static Set<String> base64(String text) {
    var found = new TreeSet<String>();
    var bytes = text.getBytes(StandardCharsets.UTF_8);
    if (text.length() >= SHORTEST_BASE64) {
      found.add(Base64.getEncoder().encodeToString(bytes));
      // What `echo "$PASSWORD" | base64` prints.
      found.add(Base64.getEncoder().encodeToString((text + "\n").getBytes(StandardCharsets.UTF_8)));
    }
    for (int before = 0; before < 3; before++) {
      var base64 = base64(text, before);
      if (base64.length() >= SHORTEST_BASE64) {
        found.add(base64);
        found.add(base64.replace('+', '-').replace('/', '_'));
      }
    }
    return found;
  }

  /** The characters that depend on nothing but the text, when {@code before} bytes (modulo 3) stand before it. */
  private static String base64(String text, int before) {
    var bytes = text.getBytes(StandardCharsets.UTF_8);
    var shifted = new byte[before + bytes.length];
    System.arraycopy(bytes, 0, shifted, before, bytes.length);
    var encoded = Base64.getEncoder().withoutPadding().encodeToString(shifted);
    int first = (before * 8 + 5) / 6;
    int last = shifted.length * 8 / 6;
    return encoded.substring(first, last);
  }

  synchronized boolean isEmpty() {
    return texts.isEmpty();
  }

  String hide(String text) {
    return occurrences.orElseGet(this::prepare).replaceIn(text, "<hidden>");
  }

  int safeCut(String text) {
    return occurrences.orElseGet(this::prepare).safeCut(text);
  }

  private synchronized Occurrences prepare() {
    var all = new Occurrences(texts, base64);
    occurrences = Optional.of(all);
    return all;
  }
}
