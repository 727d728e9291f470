package dev.upg.transport.shell;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A command on a session channel of either SSH client. The connection's reading thread hands it what arrives. Thread-safe. */
@SuppressWarnings("this-escape") // The streams call back only when they are read.
public abstract class ChannelCommand implements StartedCommand, SessionSource.Session {
  private final CompletableFuture<Ending> ended = new CompletableFuture<>();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private final ChannelInput stdout = new ChannelInput(this::taken);
  private final ChannelInput stderr = new ChannelInput(this::taken);
  private final AtomicInteger freed = new AtomicInteger();
  private final int windowStep;
  private volatile @Nullable Ending ending;

  /** Both streams share one window, which is given back whenever {@code windowStep} bytes have been read. */
  protected ChannelCommand(int windowStep) {
    this.windowStep = windowStep;
  }

  /** Lets the server send so many more bytes. */
  protected abstract void allow(int bytes);

  protected final void taken(int bytes) {
    if (freed.addAndGet(bytes) >= windowStep) {
      allow(freed.getAndSet(0));
    }
  }

  public final void endedBy(Ending reported) {
    ending = reported;
  }

  /** No more output comes. Readers get the failure, if there is one, after all that has arrived. The first call counts. */
  public final void endOutput(@Nullable IOException failure) {
    stdout.end(failure);
    stderr.end(failure);
  }

  /** The channel is closed, or its connection is gone with this failure. */
  public final void finish(@Nullable IOException failure) {
    endOutput(failure);
    ending().ifPresentOrElse(ended::complete, () -> ended.completeExceptionally(
        failure != null ? failure : new IOException("the server closed the channel without an exit status")));
    closed.complete(null);
  }

  @Override
  public final ChannelInput stdout() {
    return stdout;
  }

  @Override
  public final ChannelInput stderr() {
    return stderr;
  }

  @Override
  public final CompletableFuture<Ending> ended() {
    return ended;
  }

  @Override
  public final Optional<Ending> ending() {
    return Optional.ofNullable(ending);
  }

  @Override
  public final CompletableFuture<Void> closed() {
    return closed;
  }
}
