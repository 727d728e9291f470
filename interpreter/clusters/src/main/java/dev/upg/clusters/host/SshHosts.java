package dev.upg.clusters.host;

import dev.upg.practice.CommandWatcher;
import dev.upg.practice.DirectHost;
import dev.upg.practice.FreePorts;
import dev.upg.practice.SshHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.sshd.common.NamedFactory;
import org.apache.sshd.common.channel.Channel;
import org.apache.sshd.common.channel.ChannelListener;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.kex.BuiltinDHFactories;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.common.util.threads.CloseableExecutorService;
import org.apache.sshd.common.util.threads.ThreadUtils;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.ServerBuilder;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.channel.ChannelSessionFactory;
import org.apache.sshd.server.forward.AcceptAllForwardingFilter;

/** The SSH servers of a practice cluster: one a host, on loopback, each with its own host key, all with one client key. */
public final class SshHosts implements AutoCloseable {
  static {
    // With one polling thread, the JDK leaves events in its queue when the last of a batch belongs to a socket that was just closed
    // (EPollPort.poll, JDK 25.0.3). A connection then hangs after a tunnel's end. A second thread takes those events.
    System.setProperty("sun.nio.ch.internalThreadPoolSize", "2");
  }

  private final List<SshHost> hosts = new ArrayList<>();
  private final List<SshServer> servers = new ArrayList<>();
  private final Collection<ProcessHandle> leftBehind = new ConcurrentLinkedQueue<>();
  private final List<DirectHost> direct = new ArrayList<>();
  private final CloseableExecutorService threads = ThreadUtils.newCachedThreadPool("practice-command");
  private final Map<String, CompletableFuture<Void>> hanging = new ConcurrentHashMap<>();
  private final Map<Integer, Integer> redirects = new ConcurrentHashMap<>();
  private final Path config;

  /** A host to start: its loopback address, and extra variables for its commands. */
  public record Spec(String name, String address, Map<String, String> environment) {
    public Spec(String name) {
      this(name, "127.0.0.1", Map.of());
    }
  }

  /** Starts hosts that all listen on 127.0.0.1. */
  public SshHosts(Path work, List<String> names, CommandWatcher watcher) throws IOException {
    this(names.stream().map(Spec::new).toList(), work, watcher, false);
  }

  /**
   * Starts them. {@code work} gets a folder for each host, the client key, {@code known_hosts} and {@code ssh_config}.
   *
   * @param isDirect whether the hosts are reached through {@link #direct}; then no server starts, and the ports only tell them apart
   * @throws IOException when a port can't be opened or a file can't be written; nothing is left running then
   */
  public SshHosts(List<Spec> specs, Path work, CommandWatcher watcher, boolean isDirect) throws IOException {
    config = work.resolve("ssh_config");
    if (isDirect) {
      for (var spec : specs) {
        hosts.add(new SshHost(spec.name(), folder(work, spec), spec.address(), hosts.size() + 1));
        direct.add(new DirectHost(hosts.getLast(), spec.environment()));
      }
      return;
    }
    try {
      var client = SshKeys.generate();
      var known = new ArrayList<String>();
      for (var spec : specs) {
        var key = SshKeys.generate();
        var host = start(spec, folder(work, spec), key, client, watcher);
        hosts.add(host);
        known.add("[" + host.address() + "]:" + host.port() + " " + PublicKeyEntry.toString(key.getPublic()));
      }
      SshKeys.writePrivate(client, work.resolve("client_key"));
      Files.write(work.resolve("known_hosts"), known);
      writeConfig(hosts, work, config);
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  private static Path folder(Path work, Spec spec) throws IOException {
    return Files.createDirectories(work.resolve("hosts").resolve(spec.name()));
  }

  public List<DirectHost> direct() {
    return List.copyOf(direct);
  }

  private SshHost start(Spec spec, Path folder, KeyPair key, KeyPair client, CommandWatcher watcher)
      throws IOException {
    // Only what the JDK does by itself and quickly: the server would otherwise offer key exchanges that cost a client 100 ms.
    var server = ServerBuilder.builder()
        .keyExchangeFactories(NamedFactory.setUpTransformedFactories(true,
            List.of(BuiltinDHFactories.curve25519, BuiltinDHFactories.ecdhp256), ServerBuilder.DH2KEX))
        .build();
    servers.add(server);
    server.setHost(spec.address());
    int port = FreePorts.next();
    server.setPort(port);
    server.setKeyPairProvider(KeyPairProvider.wrap(key));
    server.setPublickeyAuthenticator((user, offered, session) -> KeyUtils.compareKeys(offered, client.getPublic()));
    server.setForwardingFilter(AcceptAllForwardingFilter.INSTANCE);
    server.setChannelFactories(List.of(ChannelSessionFactory.INSTANCE, new RedirectingTunnels(redirects)));
    server.setPasswordAuthenticator(null);
    server.setKeyboardInteractiveAuthenticator(null);
    CoreModuleProperties.TCP_NODELAY.set(server, true);
    CoreModuleProperties.IDLE_TIMEOUT.set(server, Duration.ZERO);
    CoreModuleProperties.NIO_WORKERS.set(server, 1);
    CoreModuleProperties.MAX_CONCURRENT_CHANNELS.set(server, 200);
    server.addChannelListener(new ChannelListener() {
      @Override
      public void channelInitialized(Channel channel) {
        // This blocks the only thread that reads the host's connections.
        Optional.ofNullable(hanging.get(spec.name())).ifPresent(CompletableFuture::join);
      }
    });
    var host = new SshHost(spec.name(), folder, spec.address(), port);
    server.setCommandFactory(
        (channel, text) -> new HostCommand(host, spec.environment(), List.of("sh", "-c", text), watcher,
            threads, leftBehind::addAll));
    server.setShellFactory(
        channel -> new HostCommand(host, spec.environment(), List.of("sh", "-s"), CommandWatcher.NONE, threads,
            leftBehind::addAll));
    FreePorts.open(port, address -> {
      server.start();
      return server;
    });
    return host;
  }

  /**
   * From now on the hosts' tunnels and {@code curl} reach {@code actual} when they ask for {@code port} of loopback. That lets clusters on one machine
   * have the same ports.
   */
  public void redirect(int port, int actual) throws IOException {
    redirects.put(port, actual);
    direct.forEach(host -> host.redirect(port, actual));
    for (var host : hosts) {
      Files.writeString(host.folder().resolve(".curlrc"), "connect-to = \":" + port + "::" + actual + "\"\n",
          StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
  }

  /** Makes a host stop responding at its next command or tunnel, without closing a connection. Returns what ends that. */
  public Runnable hang(String host) {
    var end = hanging.compute(host, (name, earlier) -> new CompletableFuture<>());
    return () -> end.complete(null);
  }

  public List<SshHost> hosts() {
    return List.copyOf(hosts);
  }

  /** The home folders by the hosts' names. */
  public Map<String, Path> homes() {
    return hosts.stream().collect(Collectors.toMap(SshHost::name, SshHost::folder));
  }

  /** @throws IllegalArgumentException when there is no such host */
  public SshHost host(String name) {
    return hosts.stream().filter(host -> host.name().equals(name)).findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no host " + name));
  }

  /** The OpenSSH configuration for all of them. */
  public Path config() {
    return config;
  }

  /** Cuts all connections and ends their commands. */
  @Override
  public void close() {
    hanging.values().forEach(end -> end.complete(null));
    direct.forEach(DirectHost::close);
    try {
      for (var server : servers) {
        server.stop(true);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("can't stop an SSH server of the practice cluster", e);
    } finally {
      leftBehind.stream().filter(ProcessHandle::isAlive)
          .flatMap(process -> Stream.concat(process.descendants(), Stream.of(process))).toList()
          .forEach(ProcessHandle::destroyForcibly);
      threads.shutdownNow();
    }
  }

  /** The address stands among the patterns for those who connect by it and the port, as Ansible does. */
  private static void writeConfig(List<SshHost> hosts, Path work, Path file) throws IOException {
    var text = new StringBuilder();
    for (var host : hosts) {
      text.append("Host ").append(host.name()).append("\n  HostName ").append(host.address()).append("\n  Port ")
          .append(host.port())
          .append('\n');
    }
    text.append("Host ").append(hosts.stream().map(SshHost::name).collect(Collectors.joining(" ")))
        .append(hosts.stream().map(SshHost::address).distinct().collect(Collectors.joining(" ", " ", "\n")));
    text.append("  User ").append(System.getProperty("user.name")).append('\n');
    text.append("  IdentityFile ").append(quoted(work.resolve("client_key"))).append('\n');
    text.append("  IdentitiesOnly yes\n");
    text.append("  UserKnownHostsFile ").append(quoted(work.resolve("known_hosts"))).append('\n');
    text.append("  StrictHostKeyChecking yes\n");
    Files.writeString(file, text);
  }

  private static String quoted(Path path) {
    return path.toString().contains(" ") ? '"' + path.toString() + '"' : path.toString();
  }
}
