package dev.upg.transport.ssh;

import dev.upg.transport.host.HostFailure;
import dev.upg.transport.shell.CommandRunner;
import dev.upg.transport.shell.KeptConnection;
import dev.upg.transport.shell.Sessions;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The connection along one route: made when first wanted, shared by all who want it, made anew when it has broken. Thread-safe. */
final class SharedConnection extends KeptConnection<SshConnection> {
  /** OpenSSH's server allows ten sessions by default: for so many commands side by side, */
  private static final int COMMANDS_AT_ONCE = 6;
  /** so many in shells that were started ahead, and one that ends commands. */
  private static final int SHELLS_AHEAD = 3;

  /** A machine that has returned is logged in to within this time, unless it is far away or busy. */
  private static final Duration GRACE = Duration.ofSeconds(1);
  /** An attempt that has failed longer ago says nothing about the machine. */
  private static final Duration MEMORY = Duration.ofSeconds(10);

  /** An attempt to connect that took longer than the grace period to fail. */
  private record Silence(HostFailure.Unreachable failure, long endNanos) {}

  /** A connection with what its machine's shell can do. */
  private record Ready(SshConnection connection, Sessions sessions, CommandRunner runner) {}

  private final HostSettings settings;
  private final Optional<SharedConnection> through;
  private final ConnectionOpener opener;
  /** What is being connected for whoever wants it next. */
  private Optional<CompletableFuture<Ready>> ahead = Optional.empty();
  private long aheadNanos;
  /** Empty unless that was the outcome of the last attempt. */
  private volatile Optional<Silence> silence = Optional.empty();

  SharedConnection(HostSettings settings, Optional<SharedConnection> through, ConnectionOpener opener,
      Executor threads) {
    super(threads, COMMANDS_AT_ONCE, SHELLS_AHEAD);
    this.settings = settings;
    this.through = through;
    this.opener = opener;
  }

  /** Connects in the background, unless that is done, or somebody does it. */
  @Override
  public void approach() {
    if (!lock.tryLock()) {
      return;
    }
    try {
      if (connection == null && ahead.isEmpty()) {
        var coming = new CompletableFuture<Ready>();
        ahead = Optional.of(coming);
        aheadNanos = System.nanoTime();
        threads.execute(() -> approach(coming));
      }
    } finally {
      lock.unlock();
    }
  }

  private void approach(CompletableFuture<Ready> coming) {
    try {
      var made = connect();
      var over = sessions(made);
      boolean wanted = false;
      try {
        wanted = coming.complete(new Ready(made, over, CommandRunner.on(over, threads)));
      } finally {
        if (!wanted) {
          over.close();
        }
      }
    } catch (HostFailure | InterruptedException | RuntimeException e) {
      coming.completeExceptionally(e);
    }
  }

  /** Whether this connection, or one that it goes through, has broken since it was made. */
  @Override
  public boolean hasBroken() {
    return super.hasBroken() || through.map(SharedConnection::hasBroken).orElse(false);
  }

  @Override
  protected SshConnection alive() throws HostFailure, InterruptedException {
    // The machine may have returned since that attempt began.
    if (silence.isPresent() && ahead.isPresent() && ahead.get().cancel(false)) {
      ahead = Optional.empty();
    }
    if (ahead.isPresent()) {
      awaitAhead(ahead.get());
    }
    return super.alive();
  }

  @Override
  protected SshConnection connect() throws HostFailure, InterruptedException {
    long start = System.nanoTime();
    var outcome = Optional.<Silence>empty();
    var jump = Optional.<SshConnection>empty();
    try {
      if (through.isPresent()) {
        jump = Optional.of(through.get().connection());
      }
      return opener.open(settings, jump);
    } catch (HostFailure.Unreachable failure) {
      // A broken connection to the jump host says nothing about this machine.
      if (System.nanoTime() - start > GRACE.toNanos() && jump.map(SshConnection::isAlive).orElse(true)) {
        outcome = Optional.of(new Silence(failure, System.nanoTime()));
      }
      throw failure;
    } finally {
      silence = outcome;
    }
  }

  /**
   * Connects, but a machine that has just timed out doesn't cost that time again: the next attempt runs in the background.
   *
   * @return the failure to report, if that attempt has had its grace period in vain
   */
  Optional<HostFailure> connectUnlessSilent() throws HostFailure, InterruptedException {
    lock.lockInterruptibly();
    try {
      var last = silence;
      ahead = ahead.filter(coming -> !coming.isCompletedExceptionally());
      if (last.isPresent() && System.nanoTime() - last.get().endNanos() < MEMORY.toNanos()) {
        approach();
      }
      if (last.isPresent() && ahead.isPresent() && outlastsGrace(ahead.get())) {
        var failure = last.get().failure();
        return Optional.of(new HostFailure.Unreachable(settings.name(), settings.ssh(),
            failure.getMessage() + "; the next attempt hasn't succeeded yet", failure.getCause()));
      }
      alive();
      return Optional.empty();
    } finally {
      lock.unlock();
    }
  }

  private boolean outlastsGrace(CompletableFuture<Ready> coming) throws HostFailure, InterruptedException {
    try {
      coming.get(aheadNanos + GRACE.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      // After a login, only the detection of the shell remains.
      return silence.isPresent();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof HostFailure failure) {
        throw failure;
      }
    }
    return false;
  }

  /** A failure of a while ago says nothing of now; one that was waited for does. */
  private void awaitAhead(CompletableFuture<Ready> coming) throws HostFailure, InterruptedException {
    boolean isOver = coming.isDone();
    try {
      var ready = coming.get();
      connection = ready.connection;
      sessions = ready.sessions;
      runner = ready.runner;
    } catch (ExecutionException e) {
      if (!isOver && e.getCause() instanceof HostFailure failure) {
        ahead = Optional.empty();
        throw failure;
      }
    }
    ahead = Optional.empty();
  }

  @Override
  protected void retire() {
    // One that comes to its end later closes what it made.
    ahead.filter(coming -> !coming.cancel(false) && !coming.isCompletedExceptionally())
        .ifPresent(coming -> coming.join().sessions.close());
    ahead = Optional.empty();
    super.retire();
  }
}
