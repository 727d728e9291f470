package dev.upg.transport.shell;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** What has arrived on one stream of a channel and isn't read yet; the channel's window keeps it small. Thread-safe. */
public final class ChannelInput extends InputStream {
  private final ArrayDeque<ByteBuffer> pieces = new ArrayDeque<>();
  private final IntConsumer taken;
  private volatile boolean ended;
  private @Nullable IOException failure;

  /** Reports to {@code taken} how many bytes were read, as long as more may come. */
  ChannelInput(IntConsumer taken) {
    this.taken = taken;
  }

  public synchronized void add(byte[] piece) {
    if (piece.length > 0 && !ended) {
      pieces.add(ByteBuffer.wrap(piece));
      notifyAll();
    }
  }

  synchronized void end(@Nullable IOException why) {
    if (!ended) {
      ended = true;
      failure = why;
      notifyAll();
    }
  }

  @Override
  public int read() throws IOException {
    return Streams.readOne(this);
  }

  @Override
  public int read(byte[] buffer, int at, int length) throws IOException {
    int read = length == 0 ? 0 : take(buffer, at, length);
    if (read > 0 && !ended) {
      // Not under the lock: a connection that stands still must be able to end.
      taken.accept(read);
    }
    return read;
  }

  private synchronized int take(byte[] buffer, int at, int length) throws IOException {
    while (pieces.isEmpty()) {
      if (failure != null) {
        throw failure;
      }
      if (ended) {
        return -1;
      }
      Streams.await(this, "waiting for output");
    }
    int read = 0;
    while (read < length && !pieces.isEmpty()) {
      var piece = pieces.element();
      int part = Math.min(length - read, piece.remaining());
      piece.get(buffer, at + read, part);
      read += part;
      if (!piece.hasRemaining()) {
        pieces.remove();
      }
    }
    return read;
  }
}
