package dev.upg.clusters.host;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;

/** What a practice cluster is made of, closed in reverse order; one that fails to close doesn't keep the others open. */
public final class OpenParts implements AutoCloseable {
  private final Deque<AutoCloseable> parts = new ArrayDeque<>();

  public <T extends AutoCloseable> T keep(T part) {
    parts.push(part);
    return part;
  }

  /** A pending interrupt doesn't cut this short, and stays pending. */
  @Override
  public void close() {
    boolean interrupted = Thread.interrupted();
    var failures = new ArrayList<Exception>();
    while (!parts.isEmpty()) {
      try {
        parts.pop().close();
      } catch (Exception e) {
        failures.add(e);
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    if (!failures.isEmpty()) {
      var failure = new IllegalStateException("the practice cluster couldn't be closed", failures.getFirst());
      failures.stream().skip(1).forEach(failure::addSuppressed);
      throw failure;
    }
  }
}
