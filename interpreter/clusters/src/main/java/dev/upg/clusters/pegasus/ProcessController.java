package dev.upg.clusters.pegasus;

import dev.upg.clusters.pegasus.model.MetaServer;
import dev.upg.clusters.pegasus.model.PegasusModel;
import dev.upg.clusters.pegasus.model.ServerVersion;
import dev.upg.clusters.pegasus.shell.AdminShell;
import dev.upg.clusters.pegasus.shell.ShellRequest;
import dev.upg.clusters.script.Request;
import dev.upg.clusters.script.ScriptServer;
import dev.upg.clusters.script.Spool;
import dev.upg.run.clock.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Serves the scripts of the hosts: admin shells and server processes. Ticks the model and notices by itself which processes
 * have ended. Its state is guarded by the model's monitor.
 */
final class ProcessController extends ScriptServer {
  /** What an admin shell takes before it asks anything: with what this machine needs 0.7 s, the median of an upgrade of nine real servers. */
  private static final Duration SHELL_START = Duration.ofMillis(550);

  private final PegasusModel model;
  private final PegasusFaults faults;
  private final AdminShell shell;
  private final Set<String> startedOnce = new HashSet<>();
  private final Launcher launcher;

  ProcessController(PegasusModel model, Clock clock, PegasusFaults faults, Spool spool, Launcher launcher) {
    super(model, clock, spool);
    this.model = model;
    this.faults = faults;
    this.launcher = launcher;
    this.shell = new AdminShell(model, clock, faults);
    begin();
  }

  @Override
  protected void serve(Request request) throws IOException, InterruptedException {
    keep(request);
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
    request.finish(answer.stdout(), answer.stderr(), answer.code());
  }

  private void startServer(Request request) throws IOException {
    var name = request.words().get(1);
    var version = new ServerVersion(request.words().get(3), request.words().get(4));
    synchronized (model) {
      catchUp();
      var process = model.server(name);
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
          countStart();
        } else {
          model.serverStarted(name, faults.versionOf(process, version));
          if (process instanceof MetaServer meta) {
            meta.configure(Files.readString(
                Installation.home(Path.of(request.words().get(5)).getParent()).resolve("bin/config.ini")));
          }
          faults.restarted(process);
        }
        request.answer("serve");
      }
    }
  }

  /** A server that a fault ends is started again after some time, unless somebody has done it before. */
  @Override
  protected void look() {
    serving.names().forEach(name -> faults.ends(model.server(name), model.now()).ifPresent(down -> {
      startLater(name, model.now().plus(down));
      serving.kill(name);
    }));
    startDue(model.now(), launcher);
  }

  /** Tells `run.sh` which server runs; kept here, as a killed server can't remove it. */
  private static Path pidFile(Request request) {
    return Path.of(request.words().get(5)).resolve("server.pid");
  }

  @Override
  protected void cleanUp(String server, Request request) {
    try {
      Files.deleteIfExists(pidFile(request));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
