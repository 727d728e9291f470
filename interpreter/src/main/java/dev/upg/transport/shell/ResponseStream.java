package dev.upg.transport.shell;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** One response on a stream that carries many: the bytes before a marker. */
final class ResponseStream extends PieceStream {
  private final InputStream source;
  private final byte[] marker;
  private final CompletableFuture<Optional<String>> trailer = new CompletableFuture<>();
  private final byte[] buffer = new byte[32 * 1024];
  private int start;
  private int end;
  private boolean isExhausted;

  ResponseStream(InputStream source, String marker) {
    this.source = source;
    this.marker = marker.getBytes(StandardCharsets.US_ASCII);
  }

  /** Completes when the response has been read: with the rest of the marker's line, or empty if the source ended first. */
  CompletableFuture<Optional<String>> trailer() {
    return trailer;
  }

  /** What follows the marker's line. Reading it blocks until this stream has been read. */
  InputStream rest() {
    return new PieceStream() {
      @Override
      protected byte[] next() throws IOException {
        if (trailer.join().isEmpty()) {
          return END;
        }
        if (start == end) {
          fill();
        }
        var piece = Arrays.copyOfRange(buffer, start, end);
        start = end;
        return piece;
      }
    };
  }

  @Override
  protected byte[] next() throws IOException {
    while (!trailer.isDone()) {
      int first = start;
      while (start < end && (isExhausted || !mayBeAtMarker())) {
        start++;
      }
      if (start > first) {
        return Arrays.copyOfRange(buffer, first, start);
      }
      var pending = new String(buffer, start, end - start, StandardCharsets.ISO_8859_1);
      int newline = pending.indexOf('\n');
      if (newline >= 0) {
        start += newline + 1;
        trailer.complete(Optional.of(pending.substring(marker.length, newline).strip()));
      } else if (isExhausted) {
        trailer.complete(Optional.empty());
      } else {
        fill();
      }
    }
    return END;
  }

  private boolean mayBeAtMarker() {
    int known = Math.min(marker.length, end - start);
    return buffer[start] == marker[0] && Arrays.equals(buffer, start, start + known, marker, 0, known);
  }

  private void fill() throws IOException {
    System.arraycopy(buffer, start, buffer, 0, end - start);
    end -= start;
    start = 0;
    try {
      int count = source.read(buffer, end, buffer.length - end);
      isExhausted = count <= 0;
      end += Math.max(0, count);
    } catch (IOException | RuntimeException e) {
      trailer.complete(Optional.empty());
      throw e;
    }
  }
}
