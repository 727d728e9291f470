package dev.upg.transport.ssh;

import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Endpoint;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.Way;
import dev.upg.transport.shell.CommandRunner;
import dev.upg.transport.shell.RunnerHost;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Reaches machines by SSH: one connection per host, port and user, kept and shared. Thread-safe. */
public final class SshConnector implements Connector {
  private final SshOptions options;
  private final ExecutorService threads = Executors
      .newCachedThreadPool(Thread.ofPlatform().daemon().name("upg-ssh-", 0).factory());
  private final Optional<Connector> fallback;
  private final ConnectionOpener opener;
  private final Map<HostAddress, Host> hosts = new ConcurrentHashMap<>();
  private final Map<HostAddress, SharedConnection> byAddress = new ConcurrentHashMap<>();
  private final Map<Route, SharedConnection> byRoute = new ConcurrentHashMap<>();

  public SshConnector(SshOptions options) {
    this(options, Optional.empty());
  }

  /** @param fallback for hosts with an {@link #unsupported} setting, which fail without one; it is closed with this connector */
  public SshConnector(SshOptions options, Optional<Connector> fallback) {
    this.options = options;
    this.fallback = fallback;
    this.opener = new ConnectionOpener(options.passphrases(), threads);
  }

  /** The first setting of a host or its jump hosts that needs the system's {@code ssh}. Only reads files. */
  public static Optional<HostFailure.NeedsOpenSsh> unsupported(HostAddress address, SshOptions options) {
    try {
      Route.to(address, options);
      return Optional.empty();
    } catch (HostFailure.CannotRun e) {
      // The first command reports any other failure.
      return e instanceof HostFailure.NeedsOpenSsh reason ? Optional.of(reason) : Optional.empty();
    }
  }

  @Override
  public Endpoint endpoint(HostAddress address) throws InterruptedException {
    try {
      var target = Route.to(address, options).target();
      return new Endpoint(target.hostName(), target.port());
    } catch (HostFailure.CannotRun e) {
      return fallback.isPresent() ? fallback.get().endpoint(address) : Endpoint.of(address);
    }
  }

  @Override
  public Host host(HostAddress address) {
    return hosts.computeIfAbsent(address, wanted -> fallback.isPresent() && unsupported(wanted, options).isPresent()
        ? fallback.get().host(wanted)
        : new SshHost(wanted));
  }

  @Override
  public void close() {
    byRoute.values().forEach(SharedConnection::close);
    fallback.ifPresent(Connector::close);
    threads.shutdown();
  }

  /** The configuration is read once per address. */
  SharedConnection connection(HostAddress address) throws HostFailure {
    var known = byAddress.get(address);
    if (known != null) {
      return known;
    }
    var connection = connection(Route.to(address, options));
    byAddress.put(address, connection);
    return connection;
  }

  private SharedConnection connection(Route route) {
    Optional<SharedConnection> through = route.through().map(this::connection);
    return byRoute.computeIfAbsent(route, wanted -> new SharedConnection(wanted.target(), through, opener, threads));
  }

  /** Finds its connection on first use, so that a wrong configuration fails a command. */
  final class SshHost extends RunnerHost {
    private final HostAddress address;

    SshHost(HostAddress address) {
      this.address = address;
    }

    @Override
    public void approach() {
      try {
        connection(address).approach();
      } catch (HostFailure e) {
        // Whoever uses the host finds the same.
      }
    }

    @Override
    public void failIfSilent() throws HostFailure, InterruptedException {
      // Thrown outside of `over`, which would wait for the attempt to reach a jump host.
      var silent = over(connection(address)::connectUnlessSilent);
      if (silent.isPresent()) {
        throw silent.get();
      }
    }

    @Override
    public Way way(String host, int port) throws HostFailure, InterruptedException {
      return connection(address).way(host, port);
    }

    @Override
    protected CommandRunner runner() throws HostFailure, InterruptedException {
      return connection(address).runner();
    }

    @Override
    protected String hostKey() throws HostFailure, InterruptedException {
      return connection(address).hostKey();
    }

    @Override
    protected boolean hasBroken() throws HostFailure {
      return connection(address).hasBroken();
    }

    @Override
    public void close() {
      Optional.ofNullable(byAddress.get(address)).ifPresent(SharedConnection::close);
    }
  }
}
