package dev.upg.transport.openssh;

import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.Way;
import dev.upg.transport.local.Relay;
import dev.upg.transport.shell.LoggedIn;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A connection over which somebody is logged in. Thread-safe.
 *
 * @param environment the variables that each session sends
 * @param socket of the master, for those who go through it
 * @param process the master's
 */
record Connection(String name, String byHand, Map<String, String> environment, Path socket, Link link, long process,
    String hostKey) implements LoggedIn {
  @Override
  public boolean isAlive() {
    return link.isAlive();
  }

  @Override
  public Session open() throws Refused, HostFailure, InterruptedException {
    try {
      var channel = link.open("session", UnaryOperator.identity());
      channel.output().export(environment);
      return channel;
    } catch (Link.OpenRefused e) {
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
      return new Relay(channel.stdout(), channel.output(), channel::close);
    } catch (Link.OpenRefused e) {
      throw tunnelRefused(host, port, e.isProhibited, e);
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
}
