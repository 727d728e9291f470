package dev.upg.practice;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds and kills the processes of a practice host through Linux's {@code /proc} (proc_pid_stat(5), proc_pid_cwd(5)). */
public final class HostProcesses {
  private static final String SETSID = "/usr/bin/setsid";
  public static final boolean HAS_SESSIONS = Files.isExecutable(Path.of(SETSID));
  private static final Path PROC = Path.of("/proc");
  private static final boolean SUPPORTED = Files.isDirectory(PROC.resolve("self"));
  private static final int PASSES = 100;

  private record Stat(long pid, long parent, long session, boolean hasTerminal) {}

  private HostProcesses() {}

  public static boolean isSupported() {
    return SUPPORTED;
  }

  /** A command that leads a session of its own where the machine can do that, so that Ctrl-C doesn't reach it. */
  public static ProcessBuilder inOwnSession(List<String> words) {
    return new ProcessBuilder(Stream.concat(Stream.of(HAS_SESSIONS ? SETSID : "env"), words.stream()).toList());
  }

  /** A zombie is dead: in a container nobody may be there to reap it. */
  public static boolean isAlive(long pid) {
    if (!SUPPORTED) {
      return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isPresent();
    }
    // Only a live process has a working directory, and that is much cheaper to ask for than its state.
    return new File(PROC + "/" + pid + "/cwd").exists() || stat(pid).isPresent();
  }

  /** Kills a process only if it runs in the directory: a PID from a file may be another program's by now. */
  public static void killIn(Path directory, long pid) {
    ProcessHandle.of(pid).filter(process -> runsIn(pid, directory)).ifPresent(ProcessHandle::destroyForcibly);
  }

  /** Kills the servers and abandoned jobs that run in a directory. It spares upg's own children, and a person's shell. */
  public static void killDetached(Path directory) {
    killAll(() -> detached(directory));
  }

  /** The processes that {@link #killDetached} would kill. */
  static List<ProcessHandle> detachedIn(Path directory) {
    return detached(directory).flatMap(stat -> ProcessHandle.of(stat.pid).stream()).toList();
  }

  private static Stream<Stat> detached(Path directory) {
    return pids().filter(pid -> runsIn(pid, directory)).flatMap(pid -> stat(pid).stream())
        .filter(stat -> !stat.hasTerminal && !isOurs(stat));
  }

  static List<ProcessHandle> runningIn(Path directory) {
    return pids().filter(pid -> runsIn(pid, directory)).flatMap(pid -> ProcessHandle.of(pid).stream()).toList();
  }

  /** Kills processes and the sessions that they lead. A job has a session of its own, and survives. */
  static void killSessions(List<ProcessHandle> leaders) {
    if (leaders.isEmpty()) {
      return;
    }
    leaders.forEach(ProcessHandle::destroyForcibly);
    killAll(() -> pids().flatMap(pid -> stat(pid).stream())
        .filter(stat -> leaders.stream().anyMatch(leader -> stat.session == leader.pid())));
  }

  /** It takes several passes, because a process may fork just before it is killed. */
  private static void killAll(Supplier<Stream<Stat>> search) {
    for (int pass = 0; pass < PASSES; pass++) {
      var found = search.get().toList();
      if (found.isEmpty()) {
        return;
      }
      found.forEach(stat -> ProcessHandle.of(stat.pid).ifPresent(ProcessHandle::destroyForcibly));
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2L + pass));
    }
  }

  private static boolean isOurs(Stat stat) {
    return stat.pid == ProcessHandle.current().pid() || stat(stat.parent).filter(HostProcesses::isOurs).isPresent();
  }

  private static Stream<Long> pids() {
    return Stream.ofNullable(PROC.toFile().list()).flatMap(Stream::of).filter(name -> Character.isDigit(name.charAt(0)))
        .map(Long::valueOf);
  }

  private static boolean runsIn(long pid, Path directory) {
    try {
      return Files.readSymbolicLink(PROC.resolve(pid + "/cwd")).startsWith(directory);
    } catch (IOException goneOrAnotherUsers) {
      return false;
    }
  }

  /** Empty for a process that has exited. A stream is used because an interrupt would close a channel. */
  private static Optional<Stat> stat(long pid) {
    try (var in = new FileInputStream(PROC + "/" + pid + "/stat")) {
      var text = new String(in.readNBytes(256), StandardCharsets.ISO_8859_1);
      var fields = text.substring(text.lastIndexOf(')') + 1).strip().split(" ", 6);
      return fields.length < 6 || "ZX".contains(fields[0])
          ? Optional.empty()
          : Optional.of(new Stat(pid, Long.parseLong(fields[1]), Long.parseLong(fields[3]), !fields[4].equals("0")));
    } catch (IOException gone) {
      return Optional.empty();
    }
  }
}
