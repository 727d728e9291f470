package dev.upg.practice;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the processes that listen on TCP ports, through Linux's {@code /proc} (proc_pid_fd(5), proc_pid_net(5)). */
public final class Listeners {
  private static final String LISTEN = "0A";

  private Listeners() {}

  /** The process on each port, of those that run in the directory. A child that has inherited its parent's socket doesn't count. */
  public static Map<Integer, ProcessHandle> in(Path directory) {
    var ports = portsBySocket();
    var listeners = new HashMap<Integer, ProcessHandle>();
    for (var process : HostProcesses.runningIn(directory)) {
      var inherited = process.parent().map(Listeners::descriptors).orElse(List.of());
      for (var target : descriptors(process)) {
        var port = ports.get(target);
        if (port != null && !inherited.contains(target)) {
          listeners.putIfAbsent(port, process);
        }
      }
    }
    return listeners;
  }

  /** The keys are written like the target of a descriptor. */
  private static Map<String, Integer> portsBySocket() {
    var ports = new HashMap<String, Integer>();
    for (var line : (table("tcp") + table("tcp6")).lines().toList()) {
      var fields = line.strip().split(" +", -1);
      if (fields.length > 9 && fields[3].equals(LISTEN)) {
        ports.put("socket:[" + fields[9] + "]", Integer.parseInt(fields[1].substring(fields[1].indexOf(':') + 1), 16));
      }
    }
    return ports;
  }

  /** A stream is used because an interrupt would close a channel. */
  private static String table(String protocol) {
    try (var in = new FileInputStream("/proc/net/" + protocol)) {
      return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
    } catch (IOException unsupported) {
      return "";
    }
  }

  private static List<String> descriptors(ProcessHandle process) {
    var directory = Path.of("/proc/" + process.pid() + "/fd");
    return Stream.ofNullable(directory.toFile().list()).flatMap(Stream::of).map(name -> target(directory.resolve(name)))
        .toList();
  }

  private static String target(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor).toString();
    } catch (IOException closed) {
      return "";
    }
  }
}
