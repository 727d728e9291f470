package dev.upg.run.builtin;

import dev.upg.language.value.Value;
import dev.upg.run.effect.NativeFailure;
import dev.upg.run.effect.RemoteRequest;
import dev.upg.run.eval.NativeCall;
import dev.upg.transport.host.ShellQuote;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads a file on a node, with probes whose output is neither logged nor journaled. All must end by the deadline. */
record NodeFile(NativeCall call, Value.NodeRef node, Optional<String> user, String path, Instant deadline) {
  /** In Base64, so many bytes fit into a command's output. */
  static final int PIECE = 4 << 20;

  private static final int BLOCK = 64 << 10;

  /** Empty if it is known not to exist. */
  Optional<byte[]> start(int bytes) throws NativeFailure {
    var output = run("""
        above=$file
        until [ -e "$above" ] || [ "$above" = . ]; do above=$(dirname -- "$above"); done
        if [ "$above" != "$file" ] && [ -x "$above" ]; then echo -; exit; fi
        [ -f "$file" ] && head -c %s < "$file" | base64
        """.formatted(bytes));
    return output.equals("-") ? Optional.empty() : Optional.of(decoded(output));
  }

  long size() throws NativeFailure {
    try {
      return Long.parseLong(run("wc -c < \"$file\""));
    } catch (NumberFormatException e) {
      throw damaged();
    }
  }

  /** The offset is a multiple of {@link #PIECE}. */
  byte[] piece(long offset) throws NativeFailure {
    return decoded(run("dd bs=" + BLOCK + " skip=" + (offset / BLOCK) + " count=" + (PIECE / BLOCK)
        + " < \"$file\" | base64"));
  }

  boolean startsWith(long bytes, String sha256) throws NativeFailure {
    return run("head -c " + bytes + " < \"$file\" | sha256sum").startsWith(sha256);
  }

  private byte[] decoded(String output) throws NativeFailure {
    try {
      return Base64.getDecoder().decode(output.replace("\n", ""));
    } catch (IllegalArgumentException e) {
      throw damaged();
    }
  }

  private NativeFailure damaged() {
    return new NativeFailure("Reading " + path + " on " + node.name() + " gave unexpected output");
  }

  private String run(String script) throws NativeFailure {
    var left = Duration.between(call.now(), deadline);
    if (!left.isPositive()) {
      throw new NativeFailure("Reading " + path + " on " + node.name() + " timed out", "Pass a longer `timeout`.");
    }
    // Whole seconds, so that a plan which probes ahead asks the same.
    return call.readPrivately(new RemoteRequest(node, "# read a file\nfile=" + ShellQuote.word(path) + "\n" + script,
        user, Optional.empty(), Map.of(), Optional.empty(), Optional.empty(),
        Duration.ofSeconds(Math.ceilDiv(left.toNanos(), 1_000_000_000L)), Set.of(0), Optional.empty())).strip();
  }
}
