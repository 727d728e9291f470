package dev.upg.cli.terminal;

/** A mistake in the command line that picocli can't see. It is reported like those that it finds. */
public final class InvalidArguments extends RuntimeException {
  public InvalidArguments(String message) {
    super(message, null, false, false);
  }
}
