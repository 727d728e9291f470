package dev.upg.rehearse.inject;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.ShellQuote;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Pauses a real job on its node until upg asks for it again, so that a strike "during" a command never depends on how long that takes. */
record HeldJobs(Path directory) {
  private static final Duration POLL = Duration.ofMillis(5);

  Command held(Command command) {
    var marker = ShellQuote.word(marker(command.job().orElseThrow()).toString());
    return command.withText(": >" + marker + "; while [ -e " + marker + " ]; do sleep 0.05; done\n" + command.text());
  }

  /** Returns false if the command ended without getting that far. */
  boolean awaitHeld(String job, BooleanSupplier ended) {
    while (Files.notExists(marker(job))) {
      if (ended.getAsBoolean()) {
        return false;
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
    return true;
  }

  /** Lets the job continue once upg has found it running. */
  OutputListener releasing(String job, OutputListener output) {
    return new OutputListener() {
      @Override
      public void begun() {
        marker(job).toFile().delete();
        output.begun();
      }

      @Override
      public void line(OutputListener.Stream stream, String line) {
        output.line(stream, line);
      }
    };
  }

  private Path marker(String job) {
    return directory.resolve("held-" + job);
  }
}
