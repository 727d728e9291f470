package dev.upg.run.store.postgres;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** Forwards TCP connections to a port of 127.0.0.1, and breaks them on request. */
public final class FaultyRelay implements AutoCloseable {
  private enum Mode { FORWARD, REFUSE, HANG }

  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final Set<Link> links = ConcurrentHashMap.newKeySet();
  private final AtomicInteger refused = new AtomicInteger();
  private final AtomicInteger lostReplies = new AtomicInteger();
  private final int target;
  private volatile Mode mode = Mode.FORWARD;
  private volatile Predicate<String> losesReply = request -> false;

  public FaultyRelay(int target) throws IOException {
    this.target = target;
    Thread.ofPlatform().daemon().start(this::accept);
  }

  public int port() {
    return listener.getLocalPort();
  }

  /** Closes the open connections. New ones work. */
  public void cut() {
    links.forEach(Link::close);
  }

  /** Closes the open connections, and every new one until {@link #restore}. */
  public void refuse() {
    mode = Mode.REFUSE;
    cut();
    set(Mode.REFUSE);
  }

  /** Holds back all data and disconnects until {@link #restore}, as a network partition does. */
  public void hang() {
    set(Mode.HANG);
  }

  public void restore() {
    set(Mode.FORWARD);
  }

  /** Delivers the next request that contains the text, and closes its connection when the server replies. */
  public void cutBeforeReplyTo(String text) {
    var armed = new AtomicBoolean(true);
    cutBeforeReplyTo(request -> request.contains(text) && armed.getAndSet(false));
  }

  /** Does the same for every request that matches. A prepared statement's SQL is sent only the first few times. */
  public void cutBeforeReplyTo(Predicate<String> requests) {
    losesReply = requests;
  }

  public int lostReplies() {
    return lostReplies.get();
  }

  /** How many new connections were refused. */
  public int refused() {
    return refused.get();
  }

  @Override
  public void close() throws IOException {
    listener.close();
    refuse();
  }

  private synchronized void set(Mode next) {
    mode = next;
    notifyAll();
  }

  private synchronized void awaitNetwork() throws InterruptedException {
    while (mode == Mode.HANG) {
      wait();
    }
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        new Link(listener.accept()).open();
      } catch (IOException e) {
        // The relay was closed.
      }
    }
  }

  private final class Link {
    private final Socket client;
    private final Socket server = new Socket();
    private volatile boolean dropsReply;

    Link(Socket client) {
      this.client = client;
    }

    void open() {
      links.add(this);
      if (mode == Mode.REFUSE) {
        refused.incrementAndGet();
        close();
        return;
      }
      try {
        server.connect(new InetSocketAddress(listener.getInetAddress(), target));
        Thread.ofPlatform().daemon().start(() -> forward(client, server));
        Thread.ofPlatform().daemon().start(() -> forward(server, client));
      } catch (IOException e) {
        refused.incrementAndGet();
        close();
      }
    }

    private void forward(Socket from, Socket to) {
      var buffer = new byte[65_536];
      try {
        to.setTcpNoDelay(true);
        while (true) {
          int count = from.getInputStream().read(buffer);
          awaitNetwork();
          if (count < 0) {
            return;
          }
          if (from == client) {
            dropsReply |= losesReply.test(new String(buffer, 0, count, ISO_8859_1));
          } else if (dropsReply) {
            lostReplies.incrementAndGet();
            return;
          }
          to.getOutputStream().write(buffer, 0, count);
        }
      } catch (IOException | InterruptedException e) {
        // One side is gone. Closing tells the other.
      } finally {
        close();
      }
    }

    void close() {
      try (client; server) {
        links.remove(this);
      } catch (IOException e) {
        // The connection was already broken.
      }
    }
  }
}
