package dev.upg.machines.openssh;

import dev.upg.machines.host.HostFailure;
import dev.upg.machines.host.Way;
import dev.upg.machines.local.Relay;
import dev.upg.machines.shell.SessionSource;
import dev.upg.machines.shell.StartedCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** A connection over which somebody is logged in. Thread-safe. */
final class Connection implements SessionSource {
  private final Destination destination;
  private final Path socket;
  private final Link link;
  private final long process;
  private final String hostKey;
  private final Map<String, String> environment;

  /**
   * @param socket of the master, for those who go through it
   * @param process the master's
   */
  Connection(Destination destination, Path socket, Link link, long process, String hostKey) {
    this.hostKey = hostKey;
    this.destination = destination;
    this.socket = socket;
    this.link = link;
    this.process = process;
    this.environment = destination.environment(System.getenv());
  }

  String name() {
    return destination.name();
  }

  Path socket() {
    return socket;
  }

  /** The fingerprint of the key that the server presented; empty before OpenSSH 8.5. */
  String hostKey() {
    return hostKey;
  }

  boolean isAlive() {
    return link.isAlive();
  }

  @Override
  public Session open() throws Refused, HostFailure, InterruptedException {
    try {
      return new OpenedSession(name(), link.open("session", UnaryOperator.identity()), environment);
    } catch (OpenRefused e) {
      throw new Refused(e.getMessage());
    } catch (IOException e) {
      throw new HostFailure.Unreachable(name(), destination.byHand(),
          "The connection to `" + name() + "` was lost before the command was sent: " + e.getMessage(), e);
    }
  }

  Way way(String host, int port) throws HostFailure, InterruptedException {
    try {
      var channel = link.open("direct-tcpip",
          open -> open.text(host).number(port).text("127.0.0.1").number(0));
      try {
        return new Relay(channel.stdout(), channel.output(), channel::letGo);
      } catch (IOException e) {
        channel.letGo();
        throw e;
      }
    } catch (OpenRefused e) {
      if (e.isProhibited()) {
        throw new HostFailure.CannotRun(name(), "`" + name() + "` doesn't allow port forwarding: " + e.getMessage(),
            "Enable `AllowTcpForwarding` in its sshd_config, or connect directly.");
      }
      throw new HostFailure.Unreachable(name(), destination.byHand() + " -W " + host + ":" + port,
          "`" + name() + "` can't connect to " + host + ":" + port
              + ": nothing is listening on that port, or a firewall blocks it",
          e);
    } catch (IOException e) {
      throw new HostFailure.Unreachable(name(), destination.byHand(),
          "Can't open a tunnel through `" + name() + "` to " + host + ":" + port + ": " + e.getMessage(), e);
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
        return new OpenedCommand(channel);
      } catch (IOException e) {
        throw new HostFailure.ConnectionLost(host,
            "The connection to `" + host + "` was lost while sending the command: " + e.getMessage(), e);
      }
    }

    @Override
    public CompletableFuture<Void> closed() {
      return channel.closed();
    }
  }
}
