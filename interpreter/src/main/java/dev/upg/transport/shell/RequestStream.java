package dev.upg.transport.shell;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;

/** The stdin of a program that stays open and gets its requests one at a time. */
abstract class RequestStream extends InputStream {
  static final byte[] END = {};

  private ByteArrayInputStream current;

  RequestStream(byte[] first) {
    current = new ByteArrayInputStream(first);
  }

  /** Waits for the next request, or for {@link #END}. */
  abstract byte[] next() throws InterruptedException;

  @Override
  public int read() throws IOException {
    return current().read();
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    return current().read(buffer, offset, length);
  }

  private InputStream current() throws IOException {
    try {
      if (current.available() == 0) {
        current = new ByteArrayInputStream(next());
      }
      return current;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }
}
