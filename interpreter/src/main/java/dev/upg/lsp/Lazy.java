package dev.upg.lsp;

import java.util.function.Supplier;

/** A value that is computed on first use. Not thread-safe. */
final class Lazy<T> {
  private final Supplier<T> compute;
  private T value;

  Lazy(Supplier<T> compute) {
    this.compute = compute;
  }

  T get() {
    if (value == null) {
      value = compute.get();
    }
    return value;
  }
}
