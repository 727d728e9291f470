package dev.upg.transport.shell;

import dev.upg.transport.host.HostFailure;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** One connection to a machine, on which its server opens sessions for command lines. Thread-safe. */
public interface SessionSource extends AutoCloseable {
  /**
   * @throws Refused by the server; the connection itself is well
   * @throws HostFailure when the connection is gone; nothing was sent then
   */
  Session open() throws Refused, HostFailure, InterruptedException;

  /** Commands that run now lose their connection. */
  @Override
  void close();

  /** Room for one command line. */
  interface Session {
    StartedCommand start(String commandLine) throws IOException;

    /** Completes when both sides have closed it, or the connection is gone; until then the server counts it. */
    CompletableFuture<Void> closed();
  }

  /** The server opens no session now, and says why. */
  final class Refused extends Exception {
    public Refused(String message) {
      super(message);
    }
  }
}
