package dev.upg.transport.local;

import dev.upg.transport.host.Way;
import dev.upg.transport.shell.StartedCommand;
import dev.upg.transport.shell.Streams;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Passes on the bytes between the first connection to a free port of this machine and another one that is open already. */
public final class Relay implements Way {
  private final InputStream from;
  private final OutputStream to;
  private final Closeable other;
  private final ServerSocket port;
  private volatile Socket taken;

  /** @param other closes the connection of {@code from} and {@code to}, also if this fails */
  public Relay(InputStream from, OutputStream to, Closeable other) throws IOException {
    this.from = from;
    this.to = to;
    this.other = other;
    try {
      this.port = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
    } catch (IOException e) {
      Streams.closeQuietly(other);
      throw e;
    }
    Thread.ofPlatform().daemon().name("upg-relay-" + port.getLocalPort()).start(this::passOn);
  }

  @Override
  public int port() {
    return port.getLocalPort();
  }

  private void passOn() {
    try (port; var socket = port.accept()) {
      taken = socket;
      port.close();
      socket.setTcpNoDelay(true);
      Thread.ofPlatform().daemon().name("upg-relay-answers").start(() -> copy(from, socket));
      StartedCommand.copy(socket.getInputStream(), to);
    } catch (IOException e) {
      // One of both sides is gone, or the way was closed; closing tells the other one.
    } finally {
      close();
    }
  }

  private void copy(InputStream answers, Socket socket) {
    try {
      StartedCommand.copy(answers, socket.getOutputStream());
    } catch (IOException e) {
      // The same.
    } finally {
      close();
    }
  }

  @Override
  public void close() {
    Streams.closeQuietly(port);
    Streams.closeQuietly(taken);
    Streams.closeQuietly(other);
  }
}
