package dev.upg.show.notify;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where notices go. The address may hold a token, so that only its host is ever shown.
 *
 * @param address {@code http} or {@code https}
 */
public record Target(Form form, URI address) {
  private static final int SHORTEST_TOKEN = 16;
  private static final int SHORTEST_PASSWORD = 8;

  /**
   * Reads {@code URL} or {@code FORM=URL}.
   *
   * @throws IllegalArgumentException when it is neither; the message is for the user
   */
  public static Target of(String text) {
    int equals = text.indexOf('=');
    // Any other text before `=` may be part of a URL, which errors must not quote.
    boolean hasForm = equals > 0 && text.substring(0, equals).strip().matches("[\\w-]+");
    var form = hasForm ? form(text.substring(0, equals)) : Form.JSON;
    URI address;
    try {
      address = URI.create((hasForm ? text.substring(equals + 1) : text).strip());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("the webhook URL contains an invalid character", e);
    }
    var named = Optional.ofNullable(address.getScheme()).map(word -> word.toLowerCase(Locale.ROOT)).orElse("");
    if (!(named.equals("https") || named.equals("http")) || address.getHost() == null) {
      throw new IllegalArgumentException("the webhook URL must start with https:// or http:// and include a host");
    }
    return new Target(form, address);
  }

  private static Form form(String word) {
    return Stream.of(Form.values()).filter(form -> form.word().equals(word.strip().toLowerCase(Locale.ROOT)))
        .findFirst().orElseThrow(() -> new IllegalArgumentException(
            "unknown webhook type `" + word.strip() + "`; expected one of "
                + String.join(", ", Stream.of(Form.values()).map(Form::word).toList())));
  }

  /** The login in the URL, as curl sends it. */
  Optional<String> authorization() {
    return Optional.ofNullable(address.getUserInfo()).map(login -> login.contains(":") ? login : login + ":")
        .map(login -> "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
  }

  /** What to mask in output: the URL's login and path, and each part that is too long to be an ordinary word. */
  public List<String> secrets() {
    var rest = address.getPath() + Optional.ofNullable(address.getQuery()).map(query -> "?" + query).orElse("");
    var secrets = new ArrayList<String>();
    if (rest.length() > 1) {
      secrets.add(host() + (address.getPort() < 0 ? "" : ":" + address.getPort()) + rest);
    }
    Stream.of(rest.split("[/?&=:]")).filter(part -> part.length() >= SHORTEST_TOKEN).forEach(secrets::add);
    Optional.ofNullable(address.getUserInfo()).ifPresent(login -> {
      secrets.add(login + "@" + host());
      Stream.of(login.substring(login.indexOf(':') + 1)).filter(password -> password.length() >= SHORTEST_PASSWORD)
          .forEach(secrets::add);
    });
    return secrets;
  }

  @Override
  public String toString() {
    return form.word() + "=" + host();
  }

  String host() {
    return address.getHost();
  }
}
