package dev.upg.cases;

/** A test that can't be run or recorded. The message says why and what to do. */
public final class InvalidCase extends RuntimeException {
  InvalidCase(String message) {
    super(message);
  }
}
