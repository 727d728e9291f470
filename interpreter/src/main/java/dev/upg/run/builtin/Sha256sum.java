package dev.upg.run.builtin;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * SHA-256 computed by this machine's {@code sha256sum}. That is at least twice as fast as Java's own, which uses the processor's instructions for
 * it only with the optimizing compiler, and the launcher turns that off.
 */
final class Sha256sum extends MessageDigest implements AutoCloseable {
  private final Process process;
  private boolean failed;

  Sha256sum(String program) throws IOException {
    super("SHA-256");
    process = new ProcessBuilder(program).redirectError(ProcessBuilder.Redirect.DISCARD).start();
  }

  @Override
  protected void engineUpdate(byte input) {
    engineUpdate(new byte[]{input}, 0, 1);
  }

  @Override
  protected void engineUpdate(byte[] input, int offset, int length) {
    try {
      process.getOutputStream().write(input, offset, length);
    } catch (IOException e) {
      failed = true;
    }
  }

  /** Empty if the program has failed. */
  @Override
  protected byte[] engineDigest() {
    try {
      process.getOutputStream().close();
      var sum = new String(process.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).split(" ", 2)[0];
      return !failed && sum.matches("[0-9a-f]{64}") ? HexFormat.of().parseHex(sum) : new byte[0];
    } catch (IOException e) {
      return new byte[0];
    }
  }

  @Override
  protected void engineReset() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
