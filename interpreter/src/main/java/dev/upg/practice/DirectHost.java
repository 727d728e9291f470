package dev.upg.practice;

import dev.upg.machines.host.HostAddress;
import dev.upg.machines.host.HostFailure;
import dev.upg.machines.shell.CommandRunner;
import dev.upg.machines.shell.Ending;
import dev.upg.machines.shell.Machine;
import dev.upg.machines.shell.StartedCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;

/**
 * A practice host that is reached without SSH. It runs the same scripts and jobs as a real node; a child process takes the place of each SSH channel.
 * Thread-safe.
 */
public final class DirectHost implements AutoCloseable {
  /** Like sshd, it doesn't pass on the caller's environment, which may hold credentials for real systems. */
  private static final Pattern INHERITED = Pattern.compile("PATH|USER|LOGNAME|TZ|LANG|LC_\\w+|JAVA_HOME");
  private static final Path SETSID = Path.of("/usr/bin/setsid");
  private static final ExecutorService THREADS = Executors
      .newCachedThreadPool(Thread.ofPlatform().daemon().name("practice-channel-", 0).factory());

  private final SshHost host;
  private final Map<String, String> variables;
  private Connection connection = new Connection();

  public DirectHost(SshHost host, Map<String, String> variables) {
    this.host = host;
    this.variables = variables;
  }

  public String name() {
    return host.name();
  }

  public Path home() {
    return host.folder();
  }

  public boolean isAt(HostAddress address) {
    return !address.local() && address.host().equals(host.address()) && address.port().equals(Optional.of(host.port()));
  }

  /** The current connection. It is shared until it is cut, which saves starting its shells for each run. */
  public synchronized Connection connection() {
    if (connection.cut) {
      connection = new Connection();
    }
    return connection;
  }

  /** Kills the host's commands and jobs, and the servers that they started. */
  public void powerOff() {
    connection().cut();
    HostProcesses.killDetached(home());
  }

  @Override
  public void close() {
    powerOff();
  }

  public final class Connection implements Machine {
    private final Set<Channel> channels = ConcurrentHashMap.newKeySet();
    private final ReentrantLock connecting = new ReentrantLock();
    private volatile boolean cut;
    private CommandRunner runner;

    public CommandRunner runner() throws HostFailure, InterruptedException {
      connecting.lockInterruptibly();
      try {
        if (runner == null) {
          runner = CommandRunner.on(this, THREADS);
        }
        return runner;
      } finally {
        connecting.unlock();
      }
    }

    /** Nothing more gets through in either direction. Jobs keep running. */
    public synchronized void cut() {
      cut = true;
      var open = List.copyOf(channels);
      open.forEach(Channel::close);
      open.forEach(channel -> channel.process.onExit().join());
    }

    @Override
    public String name() {
      return host.name();
    }

    @Override
    public boolean isFar() {
      return true;
    }

    @Override
    public synchronized StartedCommand start(String commandLine, Purpose purpose) throws HostFailure {
      if (cut) {
        throw new HostFailure.ConnectionLost(name(), "The connection to `" + name() + "` was lost", null);
      }
      var builder = new ProcessBuilder(Files.isExecutable(SETSID) ? SETSID.toString() : "env", "/bin/sh", "-c",
          commandLine)
          .directory(home().toFile());
      var environment = builder.environment();
      environment.keySet().removeIf(INHERITED.asMatchPredicate().negate());
      environment.put("SHELL", "/bin/sh");
      environment.putAll(host.environment());
      environment.putAll(variables);
      try {
        var channel = new Channel(builder.start());
        channels.removeIf(other -> !other.process.isAlive());
        channels.add(channel);
        return channel;
      } catch (IOException e) {
        throw new HostFailure.CannotRun(name(), "Can't start a process on this machine: " + e.getMessage(),
            "Check the process limit and free memory, or use fewer `--jobs`.");
      }
    }
  }

  private static final class Channel implements StartedCommand {
    private final Process process;
    private final CompletableFuture<Ending> ended = new CompletableFuture<>();

    Channel(Process process) {
      this.process = process;
      // Process.onExit would start a thread for each process on a machine with few cores.
      THREADS.submit(() -> ended.complete(new Ending.Exited(process.waitFor())));
    }

    @Override
    public void send(InputStream input) throws IOException {
      try (var stdin = process.getOutputStream()) {
        StartedCommand.copy(input, stdin);
      }
    }

    @Override
    public InputStream stdout() {
      return process.getInputStream();
    }

    @Override
    public InputStream stderr() {
      return process.getErrorStream();
    }

    @Override
    public CompletableFuture<Ending> ended() {
      return ended;
    }

    @Override
    public Optional<Ending> ending() {
      return Optional.ofNullable(ended.exceptionally(lost -> null).getNow(null));
    }

    @Override
    public void close() {
      if (ended.completeExceptionally(new IOException("connection closed"))) {
        HostProcesses.killSession(process.toHandle());
      }
    }
  }
}
