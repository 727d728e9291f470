package dev.upg.transport.ssh;

import dev.upg.transport.host.HostFailure.CannotConnect;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces {@code %h} and the like, and <code>${NAME}</code>, in values of an OpenSSH configuration (ssh_config(5), TOKENS).
 *
 * @param values by the token's letter, for those that depend on the host
 */
record Tokens(OpenSshConfig config, Map<Character, String> values, Map<String, String> environment) {
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{([A-Za-z_][A-Za-z0-9_]*)}");

  /** @throws CannotConnect when there is a token that upg doesn't know */
  String replaced(ConfigLine line, String text) throws CannotConnect {
    var result = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c != '%') {
        result.append(c);
        continue;
      }
      var value = i + 1 < text.length() ? value(text.charAt(++i)) : Optional.<String>empty();
      result.append(value.orElseThrow(
          () -> config.unsupported(line.place(), "a `%` token in `" + line.spelling() + "`")));
    }
    return VARIABLE.matcher(result)
        .replaceAll(found -> Matcher.quoteReplacement(environment.getOrDefault(found.group(1), "")));
  }

  private Optional<String> value(char letter) {
    return switch (letter) {
      case '%' -> Optional.of("%");
      case 'i' -> Optional.of(said("id", "-u"));
      case 'l' -> Optional.of(said("uname", "-n"));
      case 'L' -> Optional.of(said("uname", "-n").replaceFirst("\\..*", ""));
      default -> Optional.ofNullable(values.get(letter));
    };
  }

  /** What a program of every Unix says about this machine and its user. */
  private static String said(String... command) {
    try {
      var process = new ProcessBuilder(command).start();
      process.getOutputStream().close();
      return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
