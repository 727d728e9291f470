package dev.upg.practice.pegasus;

import dev.upg.machines.clock.Clock;
import dev.upg.practice.host.SshHosts;
import dev.upg.practice.pegasus.model.PegasusModel;
import dev.upg.practice.pegasus.model.ServerVersion;
import dev.upg.practice.pegasus.shell.AdminShell;
import dev.upg.practice.pegasus.shell.ShellRequest;
import dev.upg.practice.script.ProcessTable;
import dev.upg.practice.script.Request;
import dev.upg.practice.script.ScriptServer;
import dev.upg.practice.script.Spool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Serves the scripts of the hosts: admin shells and server processes. Ticks the model and notices by itself which processes
 * have ended. Its state is guarded by the model's monitor.
 */
final class ProcessController implements AutoCloseable {
  /** What an admin shell takes before it asks anything: with what this machine needs 0.7 s, the median of an upgrade of nine real servers. */
  private static final Duration SHELL_START = Duration.ofMillis(550);

  private final PegasusModel model;
  private final Clock clock;
  private final PegasusFaults faults;
  private final AdminShell shell;
  private final ScriptServer scripts;
  private final ProcessTable serving = new ProcessTable();
  private final Set<String> startedOnce = new HashSet<>();
  private final Supervisor supervisor;

  /** @param nodes those whose servers are about to start for the first time */
  ProcessController(PegasusModel model, Clock clock, PegasusFaults faults, Spool spool, List<PegasusLayout.Node> nodes,
      SshHosts hosts) {
    this.model = model;
    this.clock = clock;
    this.faults = faults;
    this.supervisor = new Supervisor(nodes, hosts);
    this.shell = new AdminShell(model, clock, faults);
    this.scripts = new ScriptServer(spool, nodes.size());
    scripts.begin(clock, this::serve, this::look, this::servers);
  }

  private void serve(Request request) throws IOException, InterruptedException {
    scripts.keep(request);
    switch (request.words().getFirst()) {
      case "shell" -> runShell(request);
      case "server" -> startServer(request);
      default -> request.answer("1");
    }
  }

  private void runShell(Request request) throws IOException, InterruptedException {
    var words = request.words();
    var input = request.input();
    var lines = input.isEmpty() ? List.<String>of() : List.of(input.split("\n", -1));
    var complete = input.endsWith("\n") ? lines.subList(0, lines.size() - 1) : lines;
    boolean starts = Boolean.parseBoolean(words.get(6));
    if (starts) {
      clock.sleepAtWork(SHELL_START);
    }
    var answer = shell
        .run(new ShellRequest(new ServerVersion(words.get(1), words.get(2)), words.get(3), Path.of(words.get(4)),
            request.pid(), words.get(5), complete), starts, Boolean.parseBoolean(words.get(7)));
    request.write("out", answer.stdout());
    request.write("err", answer.stderr());
    request.answer(String.valueOf(answer.code()));
  }

  private void startServer(Request request) throws IOException {
    var name = request.words().get(1);
    var version = new ServerVersion(request.words().get(3), request.words().get(4));
    synchronized (model) {
      catchUp();
      var process = model.process(name);
      var failure = startedOnce.contains(name)
          ? faults.startFails(process, version).or(() -> process.refuses(version))
          : Optional.<String>empty();
      if (!process.role().word().equals(request.words().get(2))) {
        request.answer("config.ini of " + name + " has no app " + request.words().get(2));
      } else if (serving.has(name)) {
        request.answer("network server start failed: bind " + process.address() + ": Address already in use");
      } else if (failure.isPresent()) {
        request.answer(failure.get());
      } else {
        serving.add(name, request);
        Files.writeString(pidFile(request), request.pid() + "\n");
        if (startedOnce.add(name)) {
          scripts.started();
        } else {
          model.serverStarted(name, faults.versionOf(process, version));
          for (var meta : model.metas()) {
            if (meta.process() == process) {
              meta.configure(Files.readString(
                  Installation.home(Path.of(request.words().get(5)).getParent()).resolve("bin/config.ini")));
            }
          }
          faults.restarted(process);
        }
        request.answer("serve");
      }
    }
  }

  /** Waits for the first start of all servers. */
  void awaitServers() throws IOException {
    scripts.awaitStarts("servers");
  }

  ProcessTable table() {
    return serving;
  }

  private int servers() {
    synchronized (model) {
      return serving.names().size();
    }
  }

  private void look() {
    synchronized (model) {
      catchUp();
      endThoseOfFaults();
    }
  }

  /** Brings the model to the present: its time, and the processes that have ended. */
  void catchUp() {
    model.advanceTo(clock.now());
    serving.reap((name, process) -> {
      deletePidFile(process);
      model.serverStopped(name);
    });
  }

  /** A server that a fault ends is started again after some time, unless somebody has done it before. */
  private void endThoseOfFaults() {
    serving.names().forEach(name -> faults.ends(model.process(name), model.now()).ifPresent(down -> {
      supervisor.startsLater(name, model.now().plus(down));
      serving.kill(name);
    }));
    supervisor.step(model.now(), name -> !serving.has(name));
  }

  /** Tells `run.sh` which server runs; kept here, as a killed server can't remove it. */
  private static Path pidFile(Request request) {
    return Path.of(request.words().get(5)).resolve("server.pid");
  }

  private static void deletePidFile(Request request) {
    try {
      Files.deleteIfExists(pidFile(request));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ends all scripts and servers. */
  @Override
  public void close() {
    scripts.close();
    serving.close();
  }

  /** Starts servers again that a fault has ended, from the files that are there by then. Guarded by the model's monitor. */
  private static final class Supervisor {
    private final List<PegasusLayout.Node> nodes;
    private final SshHosts hosts;
    private final Map<String, Instant> due = new HashMap<>();

    Supervisor(List<PegasusLayout.Node> nodes, SshHosts hosts) {
      this.nodes = nodes;
      this.hosts = hosts;
    }

    void startsLater(String name, Instant at) {
      due.put(name, at);
    }

    /** @param down whether this server is still down: somebody else may have started it */
    void step(Instant now, Predicate<String> down) {
      for (var node : nodes) {
        var at = due.get(node.name());
        if (at != null && !at.isAfter(now)) {
          due.remove(node.name());
          if (down.test(node.name())) {
            start(node);
          }
        }
      }
    }

    private void start(PegasusLayout.Node node) {
      try {
        Installation.start(Installation.home(hosts.host(node.name()).folder()), node);
      } catch (IOException e) {
        throw new UncheckedIOException("can't start the server of " + node.name() + " again", e);
      }
    }
  }
}
