package dev.upg.clusters.host;

import dev.upg.practice.CommandWatcher;
import dev.upg.practice.CommandWatcher.Moment;
import dev.upg.practice.HostProcesses;
import dev.upg.practice.SshHost;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.sshd.common.util.threads.CloseableExecutorService;
import org.apache.sshd.server.Environment;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.server.command.AbstractCommandSupport;

/**
 * A command in a real shell, in the folder of its host. As with a real server it is the leader of a session of its own where
 * the machine can do that; unlike there, all of that session is ended when the channel is. Who has made a session of his
 * own lives on, as there, and is ended with the server.
 */
final class HostCommand extends AbstractCommandSupport {
  private static final int BUFFER = 32 * 1024;

  private final SshHost host;
  private final Map<String, String> variables;
  private final List<String> shell;
  private final CommandWatcher watcher;
  private final Consumer<List<ProcessHandle>> leftBehind;

  private volatile Process process;
  private final AtomicBoolean hasPrinted = new AtomicBoolean();

  /** @param leftBehind is told who might live on when the channel is closed before the command has ended */
  HostCommand(SshHost host, Map<String, String> variables, List<String> shell, CommandWatcher watcher,
      CloseableExecutorService threads, Consumer<List<ProcessHandle>> leftBehind) {
    super(shell.getLast(), threads);
    this.host = host;
    this.variables = variables;
    this.shell = shell;
    this.watcher = watcher;
    this.leftBehind = leftBehind;
  }

  @Override
  public void start(ChannelSession channel, Environment environment) throws IOException {
    if (isCut(Moment.ARRIVED)) {
      return;
    }
    var builder = HostProcesses.inOwnSession(shell).directory(host.folder().toFile());
    builder.environment().putAll(host.environment());
    builder.environment().putAll(variables);
    builder.environment().putAll(environment.getEnv());
    process = builder.start();
    environment.addSignalListener((source, signal) -> signalAll(signal.name()));
    executorService.execute(this);
  }

  /** Waits for the output as well, like a real server: a process in the background that keeps it open holds the channel. */
  @Override
  public void run() {
    executorService.execute(() -> pump(getInputStream(), process.getOutputStream(), true));
    var output = executorService.submit(() -> pump(process.getInputStream(), getOutputStream(), false));
    var errors = executorService.submit(() -> pump(process.getErrorStream(), getErrorStream(), false));
    try {
      var code = process.waitFor();
      output.get();
      errors.get();
      if (!isCut(Moment.ENDED)) {
        getExitCallback().onExit(code);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      throw new IllegalStateException("the output of a command of " + host.name() + " couldn't be passed on",
          e.getCause());
    }
  }

  private boolean isCut(Moment moment) {
    boolean cut = watcher.cutsConnection(host, getCommand(), moment);
    if (cut) {
      getServerSession().close(true);
    }
    return cut;
  }

  /** upg's {@code resident.sh} runs many commands on one channel. Each of them has the same moments as a command on its own channel. */
  private boolean isCutAt(String piece, OutputStream to) {
    if (to == getOutputStream() || to == getErrorStream()) {
      return !hasPrinted.getAndSet(true) && isCut(Moment.RUNS)
          || to == getOutputStream() && piece.contains("\u0001upg-end ") && isCut(Moment.ENDED);
    }
    // The first request arrived with the channel, before anything was printed.
    return piece.stripLeading().startsWith("upg-request ") && hasPrinted.getAndSet(false) && isCut(Moment.ARRIVED);
  }

  private void pump(InputStream from, OutputStream to, boolean isInput) {
    var buffer = new byte[BUFFER];
    try {
      for (var count = from.read(buffer); count >= 0; count = from.read(buffer)) {
        if (isCutAt(new String(buffer, 0, count, StandardCharsets.ISO_8859_1), to)) {
          return;
        }
        to.write(buffer, 0, count);
        to.flush();
      }
      if (isInput) {
        to.close();
      }
    } catch (IOException e) {
      // One side has ended: the command stopped reading, or the channel was closed. The exit status or destroy tells the rest.
      return;
    }
  }

  private void signalAll(String name) {
    var target = HostProcesses.HAS_SESSIONS ? "-" + process.pid() : String.valueOf(process.pid());
    try {
      new ProcessBuilder("kill", "-s", name, "--", target).redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start().waitFor();
    } catch (IOException e) {
      process.destroy();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void destroy(ChannelSession channel) {
    if (process != null && process.isAlive()) {
      leftBehind.accept(process.descendants().toList());
      signalAll("KILL");
      process.destroyForcibly();
    }
  }
}
