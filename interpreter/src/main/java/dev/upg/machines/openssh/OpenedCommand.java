package dev.upg.machines.openssh;

import dev.upg.machines.shell.Ending;
import dev.upg.machines.shell.StartedCommand;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A command line in a channel of a connection. */
record OpenedCommand(Channel channel) implements StartedCommand {
  @Override
  public void send(InputStream input) throws IOException {
    try (var stdin = channel.output()) {
      StartedCommand.copy(input, stdin);
    }
  }

  @Override
  public InputStream stdout() {
    return channel.stdout();
  }

  @Override
  public InputStream stderr() {
    return channel.stderr();
  }

  @Override
  public CompletableFuture<Ending> ended() {
    return channel.ended();
  }

  @Override
  public Optional<Ending> ending() {
    return channel.ending();
  }

  @Override
  public void close() {
    channel.letGo();
  }
}
