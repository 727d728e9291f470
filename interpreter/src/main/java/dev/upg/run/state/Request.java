package dev.upg.run.state;

import dev.upg.run.journal.Entry;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The identity of an effect.
 *
 * @param what for people, in one line and with secrets masked
 * @param digest a hash of the node and the masked request. It is all that identifies a probe
 * @param keyed if the request holds a secret, the name of the run's key and a keyed hash of the whole, each after a dot. It may wait for the key
 */
public record Request(String node, String what, String digest, Supplier<String> keyed) {
  /** Identifies a change. */
  public String fingerprint() {
    return digest + keyed.get();
  }

  /** Whether a recorded change is this one. */
  public boolean is(Entry.Intent change) {
    return isOn(change) && change.request().map(other -> isLike(other) && other.equals(fingerprint()))
        .orElseGet(() -> what.equals(change.what()));
  }

  /** Whether nothing shows a difference: formats 1 and 2 have no fingerprint, and hashes of two keys can't be compared. */
  public boolean mayBe(Entry.Intent change) {
    return isOn(change)
        && change.request().map(other -> isLike(other) && !key(other).equals(key(fingerprint()))).orElse(true);
  }

  private static String key(String fingerprint) {
    return fingerprint.substring(0, fingerprint.lastIndexOf('.') + 1);
  }

  /** The same, even if a secret was rotated. */
  public boolean isLike(Entry.Intent change) {
    return change.request().map(this::isLike).orElseGet(() -> is(change));
  }

  boolean isLike(String other) {
    return digest.equals(digestOf(other));
  }

  /** For finding a change among many: one that {@link #isLike} a request has one of its {@link #likenesses}. */
  public static String likeness(Entry.Intent change) {
    return change.request().map(Request::digestOf).orElse(change.what());
  }

  public Stream<String> likenesses() {
    return Stream.of(digest, what);
  }

  public boolean isOn(Entry.Intent change) {
    return change.node().equals(Optional.of(node));
  }

  /** The part of a fingerprint that needs no key. Up to 0.2.0, those of probes had more too. */
  public static String digestOf(String fingerprint) {
    int dot = fingerprint.indexOf('.');
    return dot < 0 ? fingerprint : fingerprint.substring(0, dot);
  }
}
