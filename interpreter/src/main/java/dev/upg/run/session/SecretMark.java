package dev.upg.run.session;

import dev.upg.language.value.Value;
import dev.upg.run.bind.Bound;
import dev.upg.run.bind.SecretVariables;
import dev.upg.run.journal.RunKey;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Tells other secret parameters from those of a run, without telling those: two bytes of one slow hash of all of them, with a salt of the
 * run's own.
 *
 * <p>One hash of all of them, so that a weak secret beside a strong one can't be guessed alone. The rounds take a tenth of a second, which would be felt if they were more. Two
 * bytes, since rounds alone don't protect a weak secret: of ten million guesses, 150 fit as well as the right one. The price is that one mistyped secret in 65,536 goes
 * unnoticed. Secrets among the variables of nodes aren't compared: they come from files, and nobody types them again.
 *
 * @param names of the parameters
 */
record SecretMark(List<String> names, int rounds, String salt, String digest) {
  /** A tenth of a second on a core. */
  private static final int ROUNDS = 40_000;
  private static final int SALT_BYTES = 16;
  /** So few that a journal alone can't tell which of many guesses is right. */
  private static final int DIGEST_BITS = 16;
  private static final String HASH = "PBKDF2WithHmacSHA256";
  /** The parts of its text before the names. */
  private static final int HEAD = 4;

  /** @return empty when there are no secrets */
  static Optional<SecretMark> of(Bound bound, Map<String, String> facts) {
    var salt = new byte[SALT_BYTES];
    new SecureRandom().nextBytes(salt);
    return Optional.of(names(bound)).filter(names -> !names.isEmpty())
        .map(names -> of(names, Optional.ofNullable(facts.get(RunKey.ROUNDS)).map(Integer::parseInt).orElse(ROUNDS),
            HexFormat.of()
                .formatHex(salt),
            bound));
  }

  private static SecretMark of(List<String> names, int rounds, String salt, Bound bound) {
    var secrets = new StringBuilder();
    names.forEach(name -> add(bound.parameters().get(name), secrets.append(name).append('=')));
    var digest = RunKey.slowHash(HASH, secrets.toString(), HexFormat.of().parseHex(salt), rounds, DIGEST_BITS);
    return new SecretMark(names, rounds, salt, HexFormat.of().formatHex(digest));
  }

  /** What has another value than when this was made; a parameter that is new or gone is told by {@link RunIdentity}. */
  Optional<String> difference(Bound bound) {
    if (!names.equals(names(bound)) || equals(of(names, rounds, salt, bound))) {
      return Optional.empty();
    }
    return Optional.of((names.size() == 1
        ? "secret parameter " + names.getFirst() + " has a different value"
        : "one of the secret parameters " + String.join(", ", names) + " has a different value")
        + " (mistyped or rotated?)");
  }

  private static List<String> names(Bound bound) {
    return new TreeSet<>(bound.parameters().keySet()).stream().filter(name -> SecretVariables.isSecret(name, bound
        .program())).toList();
  }

  /** With lengths before texts, so that no other values give the same. */
  private static void add(Value value, StringBuilder text) {
    switch (value) {
      case Value.Secret(var secret) -> text.append('s').append(secret.length()).append(':').append(secret);
      case Value.Items(var items) -> {
        text.append('l').append(items.size()).append(':');
        items.forEach(item -> add(item, text));
      }
      case Value.Entries(var entries) -> {
        text.append('m').append(entries.size()).append(':');
        entries.forEach((key, item) -> {
          add(key, text);
          add(item, text);
        });
      }
      default -> text.append('v').append(value.show().length()).append(':').append(value.show());
    }
  }

  /** For a journal: hash, rounds, salt, digest, names. */
  String text() {
    return String.join(" ", HASH, Integer.toString(rounds), salt, digest, String.join(" ", names));
  }

  /** @return empty for one that is made in another way */
  static Optional<SecretMark> parse(String text) {
    var parts = List.of(text.split(" "));
    return parts.size() > HEAD && parts.getFirst().equals(HASH)
        ? Optional.of(new SecretMark(parts.subList(HEAD, parts.size()), Integer.parseInt(parts.get(1)), parts.get(2),
            parts.get(3)))
        : Optional.empty();
  }
}
