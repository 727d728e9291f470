package dev.upg.transport.ssh;

import dev.upg.transport.host.Awake;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.shell.Streams;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import net.schmizz.keepalive.KeepAliveRunner;
import net.schmizz.sshj.Config;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.transport.TransportException;

/** Connects, checks the host's key and logs in. Thread-safe. */
final class ConnectionOpener {
  /** For the key exchange, beyond the time to connect. */
  private static final int HANDSHAKE_SECONDS = 30;
  /** OpenSSH's server begins to turn away connections by chance when ten aren't logged in yet ({@code MaxStartups}); others connect, too. */
  private static final int LOGINS_AT_A_SERVER = 6;
  /** Hundreds at once would starve each other of processor time, until all of them take too long. */
  private static final int LOGINS_AT_ONCE = 32;
  /** The longest piece of output that a server may send at once: each stream of each command has room for one. */
  private static final int LONGEST_PACKET = 8 * 1024;

  private final Map<CryptoPolicy, Config> algorithms = new ConcurrentHashMap<>();
  private final PassphraseSource passphrases;
  private final Executor threads;
  private final Semaphore turns = new Semaphore(LOGINS_AT_ONCE);
  /** By server. */
  private final Map<String, Semaphore> logins = new ConcurrentHashMap<>();

  ConnectionOpener(PassphraseSource passphrases, Executor threads) {
    this.passphrases = passphrases;
    this.threads = threads;
  }

  /** @param through the last host to jump over */
  SshConnection open(HostSettings settings, Optional<SshConnection> through) throws HostFailure, InterruptedException {
    var atServer = logins.computeIfAbsent(settings.hostName() + ":" + settings.port(), server -> new Semaphore(
        LOGINS_AT_A_SERVER));
    atServer.acquire();
    try {
      turns.acquire();
      try {
        return opened(settings, through);
      } finally {
        turns.release();
      }
    } finally {
      atServer.release();
    }
  }

  private SshConnection opened(HostSettings settings, Optional<SshConnection> through)
      throws HostFailure, InterruptedException {
    var check = new HostKeyCheck(settings);
    var client = new Client(algorithms.computeIfAbsent(settings.crypto(), Algorithms::config));
    boolean open = false;
    try {
      client.addHostKeyVerifier(check);
      client.getConnection().setMaxPacketSize(LONGEST_PACKET);
      client.setConnectTimeout((int) settings.connectTimeout().toMillis());
      client.setTimeout((int) settings.connectTimeout().toMillis());
      if (client.getConnection().getKeepAlive() instanceof KeepAliveRunner keepAlive) {
        keepAlive.setKeepAliveInterval((int) settings.aliveInterval().toSeconds());
        keepAlive.setMaxAliveCount(settings.aliveCount());
      }
      connect(client, settings, through, check);
      logIn(client, settings);
      open = true;
      return new SshConnection(settings.name(), settings.ssh(), check.hostKey(), client, new AtomicBoolean());
    } finally {
      if (!open) {
        Streams.closeQuietly(client);
      }
    }
  }

  /** On a thread of its own: sshj's waits end neither by interruption nor, through another host, by time. */
  private void connect(Client client, HostSettings settings, Optional<SshConnection> through, HostKeyCheck check)
      throws HostFailure, InterruptedException {
    var connected = new FutureTask<Void>(() -> {
      if (through.isPresent()) {
        client.connectVia(through.get().tunnel(settings.hostName(), settings.port()));
      } else {
        client.connectToAny(InetAddress.getAllByName(settings.hostName()), settings.port());
      }
      return null;
    });
    threads.execute(connected);
    try {
      Awake.get(connected, settings.connectTimeout().toSeconds() + HANDSHAKE_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      if (check.failure().isPresent()) {
        throw check.failure().get();
      }
      throw unreachable(settings, through, e.getCause());
    } catch (TimeoutException e) {
      throw unreachable(settings, through, e);
    }
  }

  private void logIn(SSHClient client, HostSettings settings) throws HostFailure, InterruptedException {
    var authentication = new Authentication(client, settings, passphrases);
    try {
      authentication.logIn();
    } catch (TransportException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      throw authentication
          .refused("`" + settings.name() + "` closed the connection during authentication: " + e.getMessage());
    }
  }

  private static HostFailure unreachable(HostSettings settings, Optional<SshConnection> through, Throwable cause) {
    var place = "`" + settings.name() + "` (" + settings.hostName() + " port " + settings.port()
        + through.map(jump -> ", through `" + jump.name() + "`").orElse("") + ")";
    var reason = switch (cause) {
      case UnknownHostException unknown -> "unknown host name";
      case SocketTimeoutException timeout -> "timed out after " + settings.connectTimeout().toSeconds() + "s";
      case TimeoutException timeout -> "the key exchange timed out";
      case TransportException e when String.valueOf(e.getMessage()).startsWith("Unable to reach a settlement") ->
        "no common algorithm; `--transport openssh` supports more. " + e.getMessage();
      default -> cause.getMessage() == null ? cause.toString() : cause.getMessage();
    };
    return new HostFailure.Unreachable(settings.name(), settings.ssh(), "Can't connect to " + place + ": " + reason,
        cause);
  }

  /** sshj's own client tries only a host's first address, and its socket delays small packets. */
  static class Client extends SSHClient {
    /** Why the connection has ended. sshj's reader may end it before the key exchange begins, which then reports only "Not connected". */
    private final AtomicReference<Optional<TransportException>> ended = new AtomicReference<>(Optional.empty());
    private boolean isAccepted;

    Client(Config config) {
      super(config);
      getTransport()
          .setDisconnectListener((reason, message) -> ended.set(Optional.of(new TransportException(reason, message))));
    }

    /** Uses the first address that accepts the connection. If none does, the first failure is reported. */
    void connectToAny(InetAddress[] addresses, int port) throws IOException {
      var failures = new ArrayList<IOException>();
      for (var address : addresses) {
        try {
          // Given an InetAddress, sshj would look up its name.
          connect(address.getHostAddress(), port);
          return;
        } catch (IOException e) {
          if (isAccepted) {
            throw e;
          }
          failures.add(e);
        }
      }
      throw failures.getFirst();
    }

    /** Without TCP_NODELAY each command waits 40 ms for an acknowledgement that the other side delays. */
    @Override
    protected void onConnect() throws IOException {
      isAccepted = true;
      // A connection through another host has no socket.
      if (getSocket() != null) {
        getSocket().setTcpNoDelay(true);
      }
      super.onConnect();
    }

    @Override
    protected void doKex() throws TransportException {
      try {
        super.doKex();
      } catch (TransportException | IllegalStateException e) {
        var cause = ended.get();
        if (cause.isPresent()) {
          throw cause.get();
        }
        throw e;
      }
    }
  }
}
