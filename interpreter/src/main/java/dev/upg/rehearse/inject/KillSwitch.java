package dev.upg.rehearse.inject;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Does to a run in this process what {@code kill -9} does to a process. Its threads still unwind, but every way out passes through here and is closed:
 * nothing reaches the journal, the log, a host or a lock any more. Thread-safe.
 */
public final class KillSwitch {
  private final Set<Runnable> open = new HashSet<>();
  private volatile boolean killed;

  public boolean isKilled() {
    return killed;
  }

  public synchronized void kill() {
    killed = true;
    List.copyOf(open).forEach(Runnable::run);
    open.clear();
  }

  /** Registers what a kill has to close. Returns false if the kill has happened already. */
  public synchronized boolean register(Runnable close) {
    return !killed && open.add(close);
  }

  public synchronized void unregister(Runnable close) {
    open.remove(close);
  }

  void requireAlive() throws IOException {
    if (killed) {
      throw new IOException("upg was killed");
    }
  }
}
