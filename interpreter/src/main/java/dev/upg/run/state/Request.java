package dev.upg.run.state;

import dev.upg.run.journal.Entry;
import java.util.Optional;

/**
 * The identity of an effect.
 *
 * @param what for people, in one line and with secrets masked
 * @param fingerprint a hash of the node and the masked request. If that holds a secret, the name of the run's key and a keyed hash of the whole follow, each after a dot
 */
public record Request(String node, String what, String fingerprint) {
  /** Whether a recorded change is this one. */
  public boolean is(Entry.Intent change) {
    return isOn(change) && change.request().map(fingerprint::equals).orElseGet(() -> what.equals(change.what()));
  }

  /** Whether nothing shows a difference: formats 1 and 2 have no fingerprint, and hashes of two keys can't be compared. */
  public boolean mayBe(Entry.Intent change) {
    return isOn(change)
        && change.request().map(other -> isLike(other) && !key(other).equals(key(fingerprint))).orElse(true);
  }

  private static String key(String fingerprint) {
    return fingerprint.substring(0, fingerprint.lastIndexOf('.') + 1);
  }

  /** The same, even if a secret was rotated. */
  public boolean isLike(Entry.Intent change) {
    return is(change) || change.request().filter(this::isLike).isPresent();
  }

  boolean isLike(String other) {
    return masked(fingerprint).equals(masked(other));
  }

  public boolean isOn(Entry.Intent change) {
    return change.node().equals(Optional.of(node));
  }

  private static String masked(String fingerprint) {
    int dot = fingerprint.indexOf('.');
    return dot < 0 ? fingerprint : fingerprint.substring(0, dot);
  }
}
