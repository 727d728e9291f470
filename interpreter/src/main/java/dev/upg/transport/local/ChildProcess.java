package dev.upg.transport.local;

import dev.upg.transport.shell.Ending;
import dev.upg.transport.shell.StartedCommand;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;

/** A command that runs as a child of this process. Java reports its death by signal n as exit status 128+n, like a shell. */
public class ChildProcess implements StartedCommand {
  private final Process process;
  private final CompletableFuture<Ending> ended = new CompletableFuture<>();

  public ChildProcess(Process process, ExecutorService threads) {
    this.process = process;
    var ending = ended;
    // Process.onExit would start a thread for each process on a machine with few cores.
    threads.submit(() -> ending.complete(new Ending.Exited(process.waitFor())));
  }

  public Process process() {
    return process;
  }

  @Override
  public void send(InputStream input) throws IOException {
    try (var stdin = process.getOutputStream()) {
      StartedCommand.copy(input, stdin);
    }
  }

  @Override
  public InputStream stdout() {
    return process.getInputStream();
  }

  @Override
  public InputStream stderr() {
    return process.getErrorStream();
  }

  @Override
  public CompletableFuture<Ending> ended() {
    return ended;
  }

  @Override
  public Optional<Ending> ending() {
    return process.isAlive() || ended.isCompletedExceptionally()
        ? Optional.empty()
        : Optional.of(new Ending.Exited(process.exitValue()));
  }

  /** The streams close themselves when the last process that holds them has exited. */
  @Override
  public void close() {}
}
