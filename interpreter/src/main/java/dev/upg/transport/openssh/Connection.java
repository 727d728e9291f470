package dev.upg.transport.openssh;

import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.Way;
import dev.upg.transport.local.Relay;
import dev.upg.transport.shell.LoggedIn;
import dev.upg.transport.shell.SessionSource;
import dev.upg.transport.shell.StartedCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * A connection over which somebody is logged in. Thread-safe.
 *
 * @param socket of the master, for those who go through it
 * @param process the master's
 */
record Connection(Destination destination, Path socket, Link link, long process, String hostKey) implements LoggedIn {
  @Override
  public String name() {
    return destination.name();
  }

  @Override
  public String byHand() {
    return destination.byHand();
  }

  @Override
  public boolean isAlive() {
    return link.isAlive();
  }

  @Override
  public Session open() throws Refused, HostFailure, InterruptedException {
    try {
      return new OpenedSession(name(), link.open("session", UnaryOperator.identity()),
          destination.environment(System.getenv()));
    } catch (OpenRefused e) {
      throw new Refused(e.getMessage());
    } catch (IOException e) {
      throw lostBeforeCommand(e);
    }
  }

  @Override
  public Way way(String host, int port) throws HostFailure, InterruptedException {
    try {
      var channel = link.open("direct-tcpip",
          open -> open.text(host).number(port).text("127.0.0.1").number(0));
      try {
        return new Relay(channel.stdout(), channel.output(), channel::close);
      } catch (IOException e) {
        channel.close();
        throw e;
      }
    } catch (OpenRefused e) {
      throw tunnelRefused(host, port, e.isProhibited(), e);
    } catch (IOException e) {
      throw tunnelFailed(host, port, e);
    }
  }

  /** While the link is alive the process is the master's and nobody else's. */
  @Override
  public void close() {
    if (link.isAlive()) {
      ProcessHandle.of(process).ifPresent(ProcessHandle::destroy);
    }
    link.close();
  }

  /** An open channel that waits for its command line. */
  private record OpenedSession(String host, Channel channel,
      Map<String, String> environment) implements SessionSource.Session {
    @Override
    public StartedCommand start(String commandLine) throws HostFailure {
      try {
        channel.output().run(commandLine, environment);
        return channel;
      } catch (IOException e) {
        throw LoggedIn.lostWhileSending(host, e);
      }
    }

    @Override
    public CompletableFuture<Void> closed() {
      return channel.closed();
    }
  }
}
