package dev.upg.inventory.vault;

import org.jspecify.annotations.Nullable;

/** Something secret that is fetched when it is first needed. A failure is kept too, so that nobody is asked twice. Thread-safe. */
public final class Once<T> {
  /** May read a file, run a program, or prompt. */
  @FunctionalInterface
  public interface Source<T> { T fetch() throws VaultFailure; }

  private final Source<T> source;
  private @Nullable T value;
  private @Nullable VaultFailure failure;

  public Once(Source<T> source) {
    this.source = source;
  }

  public synchronized T get() throws VaultFailure {
    if (failure != null) {
      throw failure;
    }
    if (value == null) {
      try {
        value = source.fetch();
      } catch (VaultFailure e) {
        failure = e;
        throw e;
      }
    }
    return value;
  }
}
