package dev.upg.run.session;

import dev.upg.run.journal.RunFiles;
import dev.upg.run.lock.Holder;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;

/**
 * That a person took the cluster from a run, in a file of that run's folder: nobody is kept out by it any more, until it goes on.
 *
 * @param run that got the cluster
 * @param user who began that one
 */
public record TakenOver(String run, String user, String host, Instant at) {
  private static final int LINES = 4;
  private static final String FILE = "taken-over";

  public static boolean isSaid(RunFiles from) {
    try {
      return from.exists(FILE);
    } catch (IOException e) {
      return false;
    }
  }

  /** Empty when nobody took it, or nobody knows who. */
  public static Optional<TakenOver> of(RunFiles from) {
    try (var in = from.open(FILE)) {
      var lines = new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
      return lines.size() < LINES
          ? Optional.empty()
          : Optional.of(new TakenOver(lines.get(0), lines.get(1), lines.get(2), Instant.parse(lines.get(3))));
    } catch (IOException | DateTimeException e) {
      return Optional.empty();
    }
  }

  static void say(RunFiles from, Holder by) {
    try {
      from.write(FILE,
          String.join("\n", by.run(), by.user(), by.host(), by.since(), "").getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      // Then the next run has to be told it, too.
    }
  }

  /** The run goes on: from now on it may leave something again. */
  static void end(RunFiles from) throws IOException {
    from.remove(FILE);
  }
}
