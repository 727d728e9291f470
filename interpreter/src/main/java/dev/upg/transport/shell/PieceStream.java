package dev.upg.transport.shell;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;

/** A stream that asks for its bytes one piece at a time, such as the requests for a program that stays open. */
public abstract class PieceStream extends InputStream {
  static final byte[] END = {};

  private ByteArrayInputStream current = new ByteArrayInputStream(END);

  /** Waits for the next piece. An empty one is the end of the stream. */
  protected abstract byte[] next() throws IOException, InterruptedException;

  @Override
  public int read() throws IOException {
    return current().read();
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    return length == 0 ? 0 : current().read(buffer, offset, length);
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
