package dev.upg.transport.shell;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import org.jspecify.annotations.Nullable;

/** What the streams of all transports need. */
public final class Streams {
  private Streams() {}

  /** {@link InputStream#read()} for a stream that implements reading into an array. */
  static int readOne(InputStream stream) throws IOException {
    var one = new byte[1];
    return stream.read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  /** {@link Object#wait()} where only an {@link IOException} may be thrown. The caller holds the monitor. */
  @SuppressWarnings("WaitNotInLoop") // The caller has the loop.
  public static void await(Object monitor, String activity) throws InterruptedIOException {
    try {
      monitor.wait();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while " + activity);
    }
  }

  public static void closeQuietly(@Nullable Closeable connection) {
    try {
      if (connection != null) {
        connection.close();
      }
    } catch (IOException e) {
      // It was broken already, which is as good as closed.
    }
  }
}
