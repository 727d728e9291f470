package dev.upg.transport.openssh;

import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Endpoint;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JumpHosts;
import dev.upg.transport.shell.KeptConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Reaches machines by the system's {@code ssh}: one master per address, kept and shared, those to jump over too. Thread-safe. */
public final class OpenSshConnector implements Connector {
  /**
   * Where to, and how.
   *
   * @param jumps the first one first; if there are none, the configuration's count
   */
  private record Route(HostAddress address, List<HostAddress> jumps) {}

  private final class OpenSshHost extends KeptConnection<Connection> {
    /** And one more that ends them: OpenSSH's server allows ten sessions by default. */
    private static final int COMMANDS_AT_ONCE = 8;
    /** One would take a command that is sent right after its master has died; a channel that can't be opened takes none. */
    private static final int SHELLS_AHEAD = 0;

    private final Route route;

    OpenSshHost(Route route) {
      super(OpenSshConnector.this.threads, COMMANDS_AT_ONCE, SHELLS_AHEAD);
      this.route = route;
    }

    @Override
    protected Connection connect() throws HostFailure, InterruptedException {
      return open(route);
    }
  }

  private final OpenSshOptions options;
  private final ExecutorService threads = Executors
      .newCachedThreadPool(Thread.ofPlatform().daemon().name("upg-openssh-", 0).factory());
  private final SshProgram program;
  private final Map<Route, OpenSshHost> hosts = new ConcurrentHashMap<>();
  private final PrivateFolder folder = new PrivateFolder();

  public OpenSshConnector(OpenSshOptions options) {
    this.options = options;
    this.program = new SshProgram(options, threads);
  }

  @Override
  public Endpoint endpoint(HostAddress address) throws InterruptedException {
    try {
      var destination = program.destination(address);
      return new Endpoint(destination.hostName(), Integer.parseInt(destination.port()));
    } catch (HostFailure e) {
      return Endpoint.of(address);
    }
  }

  @Override
  public Host host(HostAddress address) {
    return host(new Route(address, List.of()));
  }

  /** Ends every master. */
  @Override
  public void close() {
    hosts.values().forEach(OpenSshHost::close);
    threads.shutdown();
    folder.close();
  }

  private OpenSshHost host(Route route) {
    return hosts.computeIfAbsent(route, OpenSshHost::new);
  }

  private Connection open(Route route) throws HostFailure, InterruptedException {
    var destination = program.destination(route.address());
    var jumps = route.jumps().isEmpty() ? jumps(destination) : route.jumps();
    var through = Optional.<Connection>empty();
    if (!jumps.isEmpty()) {
      refuseCircle(destination.name(), jumps.getFirst());
      through = Optional.of(host(new Route(jumps.getLast(), jumps.subList(0, jumps.size() - 1))).connection());
    }
    return new Login(options, program, route.address(), destination, through, nextFile(destination.name())).open();
  }

  /** Without the host itself, which is among them where {@code ProxyJump} is under {@code Host *}. */
  private List<HostAddress> jumps(Destination destination) throws HostFailure, InterruptedException {
    var others = new ArrayList<HostAddress>();
    for (var jump : destination.jumps()) {
      if (!jump.host().equalsIgnoreCase(destination.name()) || !program.destination(jump).isSameServer(destination)) {
        others.add(jump);
      }
    }
    return others;
  }

  /** Of a chain, only the first host is reached by its own ProxyJump; each other one through the one before it. */
  private void refuseCircle(String name, HostAddress first) throws HostFailure, InterruptedException {
    var next = first;
    for (int way = 0; way < JumpHosts.LONGEST; way++) {
      var jumps = jumps(program.destination(next));
      if (jumps.isEmpty()) {
        return;
      }
      next = jumps.getFirst();
    }
    throw JumpHosts.loop(name);
  }

  private Path nextFile(String name) throws HostFailure {
    try {
      return folder.next();
    } catch (IOException e) {
      throw new HostFailure.CannotConnect(name, "Can't create a directory for ssh control sockets on this machine: "
          + e.getMessage(),
          "The temporary directory (`TMPDIR` or /tmp) must be writable and have a short path.");
    }
  }
}
