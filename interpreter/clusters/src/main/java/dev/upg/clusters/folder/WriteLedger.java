package dev.upg.clusters.folder;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.source.FileErrors;
import dev.upg.practice.PracticeException;
import dev.upg.run.clock.TimeText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Runs {@code write}, records each key that it prints as acknowledged, and compares them with what {@code read} finds at the end. */
public final class WriteLedger {
  private static final int READ_ATTEMPTS = 3;

  private final ScriptHost host;
  private final Path errors;
  private final Process writer;
  private final Set<String> keys = new LinkedHashSet<>();
  private final CountDownLatch firstLine = new CountDownLatch(1);
  private long lastWrite;
  private long longestGap;
  private boolean stopped;

  /**
   * @param lost empty if the keys couldn't be read back
   * @param failure writes were lost, or nobody can tell
   */
  public record Report(int acknowledged, OptionalInt lost, Duration longestGap, Optional<Diagnostic> failure) {
    String text() {
      return "Writes: " + acknowledged + " acknowledged, "
          + (lost.isPresent() ? lost.getAsInt() + " lost" : "not verified") + ".";
    }
  }

  /** Returns after the first write. */
  WriteLedger(ScriptHost host) throws IOException {
    this.host = host;
    errors = host.workspace().path().resolve("write.err");
    writer = host.command("write").redirectError(errors.toFile()).start();
    Thread.ofPlatform().daemon().name("practice-ledger").start(this::follow);
    try {
      boolean inTime = firstLine.await(host.timeout().toMillis(), TimeUnit.MILLISECONDS);
      synchronized (this) {
        if (keys.isEmpty()) {
          throw new PracticeException(
              writerFailure((inTime ? "exited" : "timed out after " + TimeText.whole(host.timeout()))
                  + " without printing a key"));
        }
      }
    } catch (InterruptedException e) {
      throw Workspace.interrupted();
    }
  }

  private void follow() {
    try (var lines = writer.inputReader(StandardCharsets.UTF_8)) {
      lines.lines().map(String::strip).filter(key -> !key.isEmpty()).forEach(this::acknowledge);
    } catch (IOException | UncheckedIOException e) {
      // finish() reports a writer that is gone.
      Workspace.kill(writer);
    } finally {
      firstLine.countDown();
    }
  }

  private synchronized void acknowledge(String key) {
    if (!stopped) {
      closeGap();
      keys.add(key);
      firstLine.countDown();
    }
  }

  private void closeGap() {
    long now = System.nanoTime();
    longestGap = keys.isEmpty() ? 0 : Math.max(longestGap, now - lastWrite);
    lastWrite = now;
  }

  /** Recording stops before the writer is killed, so half a line never counts. A gap that is still open counts. */
  Report finish() {
    synchronized (this) {
      stopped = true;
      closeGap();
    }
    boolean wasRunning = writer.isAlive();
    Workspace.kill(writer);
    try {
      return wasRunning ? verify() : unverified(writerFailure("exited before the run finished"));
    } catch (IOException e) {
      return unverified(Diagnostic.error(Code.PRACTICE, "Can't verify the writes: " + FileErrors.reason(e)));
    }
  }

  private Report verify() throws IOException {
    var read = host.run("read", host.timeout());
    // A replica that is read right after the last write may not have it yet.
    for (int attempt = 1; attempt < READ_ATTEMPTS && !(read.succeeded() && missing(read).isEmpty()); attempt++) {
      ScriptHost.pause();
      read = host.run("read", host.timeout());
    }
    if (!read.succeeded()) {
      return unverified(read.diagnostic("Can't verify the writes: `read`"));
    }
    var lost = missing(read);
    var failure = Diagnostic.error(Code.PRACTICE, "Lost " + lost.size() + " of " + keys.size() + " acknowledged writes")
        .with(new Note("keys", Names.of(lost))).help("Find the cause before you run this playbook in production.");
    return new Report(keys.size(), OptionalInt.of(lost.size()), Duration.ofNanos(longestGap),
        lost.isEmpty() ? Optional.empty() : Optional.of(failure));
  }

  private Set<String> missing(Workspace.Result read) {
    var missing = new LinkedHashSet<>(keys);
    read.out().lines().map(String::strip).forEach(missing::remove);
    return missing;
  }

  private Report unverified(Diagnostic why) {
    return new Report(keys.size(), OptionalInt.empty(), Duration.ofNanos(longestGap), Optional.of(why));
  }

  private Diagnostic writerFailure(String how) throws IOException {
    return new Workspace.Result(Optional.of(how), "", Workspace.text(errors)).diagnostic("`write`")
        .help("It must run until it is killed, retry after errors, and print and flush each acknowledged key.");
  }
}
