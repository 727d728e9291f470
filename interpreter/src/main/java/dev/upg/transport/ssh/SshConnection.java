package dev.upg.transport.ssh;

import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.Way;
import dev.upg.transport.local.Relay;
import dev.upg.transport.shell.LoggedIn;
import dev.upg.transport.shell.Streams;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import net.schmizz.concurrent.Event;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.SSHException;
import net.schmizz.sshj.connection.ConnectionException;
import net.schmizz.sshj.connection.channel.Channel;
import net.schmizz.sshj.connection.channel.OpenFailException;

/** A connection over which somebody is logged in. Thread-safe. */
record SshConnection(String name, String byHand, String hostKey, SSHClient client,
    AtomicBoolean broken) implements LoggedIn {
  @Override
  public boolean isAlive() {
    return !broken.get() && client.isConnected() && client.isAuthenticated();
  }

  @Override
  public Session open() throws Refused, HostFailure, InterruptedException {
    var channel = new ExecChannel(client.getConnection());
    try {
      channel.open();
      return channel.command();
    } catch (OpenFailException e) {
      client.getConnection().forget(channel);
      throw new Refused(e.getMessage());
    } catch (SSHException e) {
      if (Thread.interrupted()) {
        abandon(channel, channel.opened());
        throw new InterruptedException();
      }
      client.getConnection().forget(channel);
      // sshj may not have noticed yet; nobody is to try this connection again.
      broken.set(true);
      throw lostBeforeCommand(e);
    }
  }

  /** A way to another host through this one. */
  Tunnel tunnel(String host, int port) throws IOException {
    var tunnel = new Tunnel(client, host, port);
    try {
      tunnel.open();
      return tunnel;
    } catch (OpenFailException e) {
      throw e;
    } catch (IOException e) {
      if (Thread.currentThread().isInterrupted()) {
        abandon(tunnel, tunnel.opened());
      } else {
        broken.set(true);
      }
      throw e;
    }
  }

  /**
   * Closes a channel that nobody waits for any more, once the server has answered. It must stay known until then: sshj 0.50 ends the
   * whole connection over an answer for an unknown channel (ConnectionImpl.getChannel).
   */
  private static void abandon(Channel channel, Event<ConnectionException> opened) {
    Thread.ofVirtual().name("upg-abandoned-channel").start(() -> {
      try {
        opened.await();
        channel.close();
      } catch (SSHException e) {
        // It was refused, or the connection is gone: nothing is left to close.
      }
    });
  }

  /** The same as a port of this machine. */
  @Override
  public Way way(String host, int port) throws HostFailure, InterruptedException {
    try {
      var tunnel = tunnel(host, port);
      return new Relay(tunnel.getInputStream(), tunnel.getOutputStream(), tunnel);
    } catch (OpenFailException e) {
      throw tunnelRefused(host, port, e.getReason() == OpenFailException.Reason.ADMINISTRATIVELY_PROHIBITED, e);
    } catch (IOException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      throw tunnelFailed(host, port, e);
    }
  }

  @Override
  public void close() {
    Streams.closeQuietly(client);
  }
}
