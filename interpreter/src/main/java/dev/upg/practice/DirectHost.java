package dev.upg.practice;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.local.ChildProcess;
import dev.upg.transport.local.LocalHost;
import dev.upg.transport.shell.ShellProfile;
import dev.upg.transport.shell.StartedCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A practice host that is reached without SSH. It runs the same scripts and jobs as a real node; a child process takes the place of each SSH channel.
 * Thread-safe.
 */
public final class DirectHost implements AutoCloseable {
  /** Like sshd, it doesn't pass on the caller's environment, which may hold credentials for real systems. */
  private static final Pattern INHERITED = Pattern.compile("PATH|USER|LOGNAME|TZ|LANG|LC_\\w+|JAVA_HOME");

  private final SshHost host;
  private final Map<String, String> variables;
  private final ModelLock lock;
  private final Map<Integer, Integer> redirects = new ConcurrentHashMap<>();
  private Connection connection = new Connection();
  /** For the cluster's own scripts, which no disaster may cut off. */
  private final Connection console = new Connection();
  private volatile Optional<Path> probeFiles = Optional.empty();

  public DirectHost(SshHost host, Map<String, String> variables) {
    this.host = host;
    this.variables = variables;
    this.lock = new ModelLock(host.folder());
  }

  public String name() {
    return host.name();
  }

  public Path home() {
    return host.folder();
  }

  /** From now on a tunnel to {@code port} reaches the port {@code actual} of this machine. */
  public void redirect(int port, int actual) {
    redirects.put(port, actual);
  }

  public int actualPort(int port) {
    return redirects.getOrDefault(port, port);
  }

  public boolean hasJobs() {
    return Stream.ofNullable(home().resolve(".upg/jobs").toFile().list()).anyMatch(names -> names.length > 0);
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

  /** From now on probes share a {@link ProbeShell}, which keeps its files in this directory, and a {@link ModelLock} answers lock requests. */
  public void shareProbeShell(Path directory) {
    probeFiles = Optional.of(directory);
  }

  public Connection console() {
    return console;
  }

  /** Kills the host's commands and jobs, and the servers that they started. */
  public void powerOff() {
    connection().cut();
    HostProcesses.killDetached(home());
  }

  @Override
  public void close() {
    console.cut();
    powerOff();
  }

  public final class Connection extends LocalHost {
    private final Set<Channel> channels = ConcurrentHashMap.newKeySet();
    private volatile boolean cut;
    private ProbeShell probes;

    /** Runs a change or one of upg's own commands. */
    @Override
    public CommandResult execute(Command command, OutputListener output) throws HostFailure, InterruptedException {
      return probeFiles.isPresent() && ModelLock.canRun(command)
          ? lock.run(command)
          : runner().execute(command, output);
    }

    /** Runs a read-only command in the cheapest way that this host allows. */
    public CommandResult probe(Command command, OutputListener output) throws HostFailure, InterruptedException {
      var profile = console.runner().profile();
      return probeFiles.isPresent() && profile.failsPipelines() && ProbeShell.canRun(command)
          ? probes(profile).run(command, output)
          : runner().execute(command, output);
    }

    private synchronized ProbeShell probes(ShellProfile profile) throws HostFailure {
      if (probes == null || probes.isClosed()) {
        var channel = open("exec /bin/sh -s 2>/dev/null");
        probes = new ProbeShell(name(), home(), profile.shell(), channel, channel.process().getOutputStream(),
            probeFiles.orElseThrow().resolve("stderr-" + channel.process().pid()));
      }
      return probes;
    }

    /** Nothing more gets through in either direction. Jobs keep running. */
    public synchronized void cut() {
      cut = true;
      var open = List.copyOf(channels);
      HostProcesses
          .killSessions(open.stream().filter(Channel::abandon).map(channel -> channel.process().toHandle()).toList());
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
    public StartedCommand start(String commandLine, Purpose purpose) throws HostFailure {
      return open(commandLine);
    }

    private synchronized Channel open(String commandLine) throws HostFailure {
      if (cut) {
        throw new HostFailure.ConnectionLost(name(), "The connection to `" + name() + "` was lost", null);
      }
      var builder = HostProcesses.inOwnSession(List.of("/bin/sh", "-c", commandLine)).directory(home().toFile());
      var environment = builder.environment();
      environment.keySet().removeIf(INHERITED.asMatchPredicate().negate());
      if (probeFiles.isPresent()) {
        // A model runs many tiny programs, and each would load the locale. upg doesn't send one to real nodes either.
        environment.keySet().removeIf(name -> name.equals("LANG") || name.startsWith("LC_"));
      }
      environment.put("SHELL", "/bin/sh");
      environment.putAll(host.environment());
      environment.putAll(variables);
      try {
        var channel = new Channel(builder.start(), THREADS);
        channels.removeIf(other -> !other.process().isAlive());
        channels.add(channel);
        return channel;
      } catch (IOException e) {
        throw new HostFailure.CannotRun(name(), "Can't start a process on this machine: " + e.getMessage(),
            "Check the process limit and free memory, or use fewer `--jobs`.");
      }
    }
  }

  private static final class Channel extends ChildProcess {
    Channel(Process process, ExecutorService threads) {
      super(process, threads);
    }

    @Override
    public void close() {
      if (abandon()) {
        HostProcesses.killSessions(List.of(process().toHandle()));
      }
    }

    /** Returns whether it was still running. */
    boolean abandon() {
      return !ended().isDone() && ended().completeExceptionally(new IOException("connection closed"));
    }
  }
}
