package dev.upg.clusters.port;

import dev.upg.practice.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A port on loopback that serves each connection on a thread of its own. Closing it cuts them. */
public final class TcpPort implements AutoCloseable {
  /** Serves one connection, which is closed afterwards. */
  public interface Service {
    void serve(Socket connection) throws IOException, InterruptedException;
  }

  private final ServerSocket socket;
  private final Service service;
  private final Set<Socket> connections = ConcurrentHashMap.newKeySet();

  /** Throws if the port is in use. With 0, the system picks one. */
  public TcpPort(int port, Service service) throws IOException {
    this.socket = FreePorts.open(port, address -> new ServerSocket(port, 50, address.getAddress()));
    this.service = service;
    Thread.ofPlatform().daemon().name("practice-port-" + socket.getLocalPort()).start(this::listen);
  }

  /** Accepts connections and says nothing: playbooks only check that ZooKeeper can be reached. */
  public static TcpPort zookeeper() throws IOException {
    return new TcpPort(0, connection -> {});
  }

  public int number() {
    return socket.getLocalPort();
  }

  /** The address as {@code HOST:PORT}. */
  public String address() {
    return "127.0.0.1:" + socket.getLocalPort();
  }

  private void listen() {
    while (!socket.isClosed()) {
      try {
        var connection = socket.accept();
        connections.add(connection);
        Thread.ofPlatform().daemon().name("practice-session").start(() -> serve(connection));
      } catch (IOException e) {
        // It was closed, or the client has gone already.
      }
    }
  }

  private void serve(Socket connection) {
    try (connection) {
      connection.setTcpNoDelay(true);
      service.serve(connection);
    } catch (IOException e) {
      // The client has gone, or the server; nobody is left to report it to.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      connections.remove(connection);
    }
  }

  @Override
  public void close() {
    try {
      socket.close();
      for (var connection : connections) {
        connection.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
