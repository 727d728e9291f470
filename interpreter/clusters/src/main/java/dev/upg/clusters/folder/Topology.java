package dev.upg.clusters.folder;

import dev.upg.clusters.host.OpenParts;
import dev.upg.clusters.host.SshHosts;
import dev.upg.practice.FreePorts;
import dev.upg.practice.PracticeException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Assigns addresses, ports and variables to the hosts, and writes the inventory. */
final class Topology {
  private Topology() {}

  static List<SshHosts.Spec> hosts(ClusterFile file, Workspace workspace, Map<String, String> software,
      OpenParts reservations)
      throws IOException {
    var names = file.hosts();
    var addresses = file.ports().isEmpty() ? Collections.nCopies(names.size(), "127.0.0.1") : addresses(names.size());
    var shared = new HashMap<>(workspace.variables());
    shared.putAll(software);
    shared.putAll(ports(file.ports(), reservations));
    shared.put("HOSTS", String.join(" ", names));
    shared.put("ADDRESSES", String.join(" ", addresses));
    // Clients must not send requests for these hosts to the user's proxy.
    shared.put("no_proxy", "localhost,127.0.0.1," + String.join(",", addresses));
    var hosts = new ArrayList<SshHosts.Spec>();
    for (var name : names) {
      var address = addresses.get(hosts.size());
      var home = workspace.directory("hosts/" + name);
      var values = new HashMap<>(shared);
      values.putAll(ports(file.hostPorts(), reservations));
      values.putAll(
          Map.of("HOST", name, "INDEX", String.valueOf(hosts.size() + 1), "ADDRESS", address, "HOME", home.toString(),
              "PATH", home.resolve("bin") + ":" + shared.get("PATH")));
      values.put("HOST_GROUPS", file.groups().keySet().stream().filter(group -> file.groups().get(group).contains(name))
          .collect(Collectors.joining(" ")));
      file.environment().forEach((key, template) -> values.put(key, Variables.expand(template, values)));
      hosts.add(new SshHosts.Spec(name, address, values));
    }
    return hosts;
  }

  static String inventory(ClusterFile file, List<SshHosts.Spec> hosts, SshHosts servers) {
    var text = new StringBuilder();
    file.groups().forEach((group, names) -> {
      text.append('[').append(group).append("]\n");
      for (var name : names) {
        var host = hosts.get(file.hosts().indexOf(name));
        var values = new TreeMap<>(Map.of("ansible_host", host.address(), "ansible_port",
            String.valueOf(servers.host(name).port()), "home", servers.host(name).folder().toString()));
        values.putAll(Variables.expand(file.variables(), host.environment()));
        text.append(name);
        values.forEach((key, value) -> text.append(' ').append(key).append('=').append(quoted(value)));
        text.append('\n');
      }
    });
    return text.toString();
  }

  /** Ansible's INI format would read 15.20 as a number, so that gets a second pair of quotes. */
  private static String quoted(String value) {
    return "'" + (value.matches("\\d+\\.\\d+") ? '"' + value + '"' : value.replace("'", "'\"'\"'")) + "'";
  }

  /** A random network keeps clusters that run at the same time apart. */
  private static List<String> addresses(int count) throws PracticeException {
    var random = ThreadLocalRandom.current();
    var network = "127." + random.nextInt(1, 255) + "." + random.nextInt(1, 255) + ".";
    try (var socket = new Socket()) {
      socket.bind(new InetSocketAddress(network + 1, 0));
    } catch (IOException e) {
      throw new PracticeException("Can't listen on " + network + "1: " + e.getMessage(),
          "Each server needs its own loopback address. Run this practice cluster on Linux, which has all of 127.0.0.0/8.");
    }
    return IntStream.rangeClosed(1, count).mapToObj(index -> network + index).toList();
  }

  private static Map<String, String> ports(List<String> names, OpenParts reservations) throws IOException {
    var ports = new HashMap<String, String>();
    for (var name : names) {
      ports.put(name, String.valueOf(reservations.keep(FreePorts.reserve()).port()));
    }
    return ports;
  }
}
