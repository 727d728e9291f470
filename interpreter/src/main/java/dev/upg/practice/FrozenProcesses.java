package dev.upg.practice;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The servers of a practice host, suspended with SIGSTOP. They keep their processes and ports, and respond to nothing. */
public final class FrozenProcesses {
  private final List<ProcessHandle> processes;

  private FrozenProcesses(List<ProcessHandle> processes) {
    this.processes = processes;
  }

  /** Suspends the background processes that run in a host's directory. It reads no PID file, and spares upg's own children and a person's shell. */
  public static FrozenProcesses in(Path directory) throws IOException {
    var frozen = new FrozenProcesses(HostProcesses.detachedIn(directory));
    frozen.signal("STOP");
    return frozen;
  }

  public boolean isEmpty() {
    return processes.isEmpty();
  }

  /** Continues them, even if this thread has been interrupted. */
  public void thaw() throws IOException {
    signal("CONT");
  }

  /** A handle knows its start time, so one whose ID is another program's by now is not alive. */
  private void signal(String name) throws IOException {
    var command = new ArrayList<>(List.of("sh", "-c", "for pid; do kill -s \"$0\" \"$pid\"; done", name));
    processes.stream().filter(ProcessHandle::isAlive).forEach(process -> command.add(String.valueOf(process.pid())));
    HostProcesses.inOwnSession(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start().onExit().join();
  }
}
