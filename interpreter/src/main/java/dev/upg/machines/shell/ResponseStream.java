package dev.upg.machines.shell;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** One response on a stream that carries many: the bytes before a marker. Nothing follows the marker's line until the next request is sent. */
final class ResponseStream extends InputStream {
  private final InputStream source;
  private final byte[] marker;
  private final CompletableFuture<Optional<String>> trailer = new CompletableFuture<>();
  private final byte[] buffer = new byte[32 * 1024];
  private int start;
  private int end;

  ResponseStream(InputStream source, String marker) {
    this.source = source;
    this.marker = marker.getBytes(StandardCharsets.US_ASCII);
  }

  /** Completes when the response has been read: with the rest of the marker's line, or empty if the source ended first. */
  CompletableFuture<Optional<String>> trailer() {
    return trailer;
  }

  @Override
  public int read() throws IOException {
    var one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    while (!trailer.isDone()) {
      int count = 0;
      while (count < length && start < end && !mayBeAtMarker()) {
        into[offset + count++] = buffer[start++];
      }
      if (count > 0) {
        return count;
      }
      if (end - start > marker.length && buffer[end - 1] == '\n') {
        var line = new String(buffer, start, end - start, StandardCharsets.US_ASCII);
        trailer.complete(Optional.of(line.substring(marker.length).strip()));
      } else {
        fill();
      }
    }
    return -1;
  }

  private boolean mayBeAtMarker() {
    int known = Math.min(marker.length, end - start);
    return buffer[start] == marker[0] && Arrays.equals(buffer, start, start + known, marker, 0, known);
  }

  private void fill() throws IOException {
    System.arraycopy(buffer, start, buffer, 0, end - start);
    end -= start;
    start = 0;
    int count = -1;
    try {
      count = source.read(buffer, end, buffer.length - end);
    } finally {
      if (count > 0) {
        end += count;
      } else {
        trailer.complete(Optional.empty());
      }
    }
  }
}
