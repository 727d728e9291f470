package dev.upg.transport.openssh;

import java.util.Optional;

/** What {@code ssh} wants of a person while it logs in. Thread-safe. */
public interface Questions {
  /** When nobody is, {@code ssh} is told not to ask. */
  boolean isSomebodyThere();

  /**
   * @param question as {@code ssh} asks it: for a passphrase, a PIN, a password, a code
   * @param again whether the same login has asked this before, so that the answer was wrong
   * @return empty: no answer; the login goes on without
   */
  Optional<char[]> answer(String question, boolean again);

  /** Something to be done elsewhere, as touching a security key. */
  void tell(String text);
}
