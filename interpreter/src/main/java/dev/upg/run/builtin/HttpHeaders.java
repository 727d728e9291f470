package dev.upg.run.builtin;

import dev.upg.language.value.Value;
import dev.upg.run.effect.NativeFailure;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates the {@code headers} of an {@code http.Server}. */
final class HttpHeaders {
  /** RFC 9110, sections 5.1 and 5.5. */
  private static final Pattern NAME = Pattern.compile("[-\\w!#$%&'*+.^`|~]+");
  private static final Pattern NOT_IN_VALUE = Pattern.compile("[\\p{Cntrl}&&[^\\t]]");

  /** These determine where a request and its response end. */
  private static final Set<String> RESERVED = Set.of("connection", "content-length", "transfer-encoding");

  private HttpHeaders() {}

  /**
   * Returns the revealed values, in a map that ignores the case of names.
   *
   * @param field null for a server of an older library
   */
  static Map<String, String> of(@Nullable Value field, String site) throws NativeFailure {
    var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
    if (!(field instanceof Value.Entries given)) {
      return headers;
    }
    for (var entry : given.values().entrySet()) {
      var name = entry.getKey().show();
      var value = entry.getValue().revealed().show().strip();
      var header = "The header `" + name + "` of a request to " + site;
      if (!NAME.matcher(name).matches()) {
        throw new NativeFailure(header + " has an invalid name", "Use letters, digits and `-`, without a colon.");
      }
      if (RESERVED.contains(name.toLowerCase(Locale.ROOT))) {
        throw new NativeFailure(header + " is reserved", "Remove it: upg determines where a request ends.");
      }
      if (NOT_IN_VALUE.matcher(value).find()) {
        throw new NativeFailure(header + " contains a line break or a control character", "Pass one line of text.");
      }
      if (headers.put(name, value) != null) {
        throw new NativeFailure(header + " is set twice", "Remove one: the case of a name doesn't matter.");
      }
    }
    return headers;
  }
}
