package dev.upg.tests.resume;

import dev.upg.tests.resume.Event.Outcome;
import dev.upg.tests.resume.Event.Request;
import dev.upg.tests.resume.Node.Job;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Nodes that understand the commands of generated playbooks. Callers synchronize on it while upg runs. */
final class Cluster {
  static final String PASSWORD = "hunter2-xyz";
  private static final Set<String> PROBES = Set.of("version", "role", "leader", "pid", "up", "awaited", "healthy",
      "fixed", "drained", "get", "read", "tasks", "turn", "problems");

  /** A command without its {@code kv}. */
  record Words(String verb, String key, String value, boolean edited) {
    boolean isProbe() {
      return PROBES.contains(verb);
    }
  }

  final Log log = new Log();
  /** The commands that fail until the cause is fixed. */
  final Set<String> failing = new HashSet<>();
  /** The commands that this process has sent with the uncorrected parameter. */
  final Set<String> sentWithOldFlag = new TreeSet<>();
  /** The stops that hit a running server. */
  final Set<Request> outages = new HashSet<>();
  String leader;
  String login = "alice";
  boolean unhealthy;
  boolean hadOutage;
  boolean nextStartFails;
  /** The nodes that this process has started, and not yet waited for. */
  final Set<String> justStarted = new HashSet<>();
  /** The longest timeout of a wait's first probe. Later ones may come from the health check at the end of the run. */
  Duration longestAwaited = Duration.ZERO;
  private final Map<String, Node> nodes = new LinkedHashMap<>();
  private final Story story;

  Cluster(Story story) {
    this.story = story;
    story.nodes().forEach(name -> nodes.put(name, new Node(name)));
    leader = "n" + story.leader();
  }

  Node node(String name) {
    return nodes.get(name);
  }

  Collection<Node> nodes() {
    return nodes.values();
  }

  static String zone(String node) {
    return node.equals("n1") || node.equals("n2") ? "east" : "west";
  }

  /** Fixes every cause of a failure. A server that upg stopped is left for upg to start. */
  void fix() {
    failing.clear();
    unhealthy = false;
    nextStartFails = false;
    for (var node : nodes()) {
      node.unreachable = false;
      node.diskFull = false;
      node.crashed &= node.dead;
    }
  }

  /** A node goes first as long as a setting of its work may be in force. If it must not lead then, only the operator can help. */
  void moveLeaderOffSetting() {
    // A new machine has no record of whether an interrupted command ran.
    boolean isUnknown = log.requests().stream().anyMatch(request -> request.verb().equals("set")
        && request.outcome() == Outcome.INTERRUPTED && request.items().contains(leader)
        && node(request.node()).machine > 0);
    if (isUnknown || nodes().stream().flatMap(node -> node.settings.entrySet().stream())
        .anyMatch(setting -> setting.getValue().equals(Node.OFF) && setting.getKey().contains("/" + leader))) {
      nodes().stream().filter(node -> node.isUp() && !node.dead && !node.name.equals(leader))
          .reduce((first, last) -> last).ifPresent(node -> leader = node.name);
      log.note(Event.Topic.FIX, leader + " leads");
    }
  }

  Job.Exited probe(Node node, Words words, Duration timeout) {
    if (words.verb.equals("role") && node.stopped) {
      log.note(Event.Topic.PROBE, node.name + " is stopped and can't tell its role");
      return new Job.Exited(1, "");
    }
    if (words.verb.equals("awaited") && justStarted.remove(node.name) && timeout.compareTo(longestAwaited) > 0) {
      longestAwaited = timeout;
    }
    node.involved |= words.verb.equals("get");
    return new Job.Exited(0, switch (words.verb) {
      case "version" -> node.upgraded ? "2" : "1";
      case "role" -> leader.equals(node.name) ? "leader" : "follower";
      case "leader" -> leader;
      case "pid" -> Integer.toString(node.pid);
      case "up", "awaited" -> yes(node.isUp());
      case "healthy" -> yes(!unhealthy);
      case "problems" ->
        words.key.isEmpty() && nodes().stream().allMatch(other -> other.isUp() || other.dead) ? "" : "degraded";
      case "fixed" -> yes(node.marks.contains(words.key));
      case "drained" -> yes(node.drained.contains(words.key));
      case "get" -> node.setting(words.key);
      case "read" -> node.file(words.key, !words.value.isEmpty());
      // Like the list of tables of a real server, it comes in no fixed order.
      case "tasks" -> node.pid % 2 == 0 ? "flush\ncompact" : "compact\nflush";
      case "turn" -> yes(nodes().stream().allMatch(other -> other.name.equals(node.name) || other.dead
          || !story.selects(other.name) || other.marks.contains(words.key + "/" + other.name)));
      default -> throw new IllegalArgumentException("unknown probe: " + words);
    });
  }

  private static String yes(boolean holds) {
    return holds ? "yes" : "no";
  }

  Job.Exited change(Node node, Words words) {
    if (failing.contains(words.verb + " " + words.key)) {
      record(node, words, Outcome.FAILED);
      return new Job.Exited(1, "");
    }
    record(node, words, Outcome.APPLIED);
    var output = words.verb.equals("take") ? node.file(words.key, !words.value.isEmpty()) : "";
    switch (words.verb) {
      case "stop" -> stop(node);
      case "start" -> {
        node.stopped = false;
        node.crashed = nextStartFails;
        nextStartFails = false;
        node.upgrade();
        justStarted.add(node.name);
      }
      case "revert" -> {
        node.stopped = false;
        node.crashed = nextStartFails;
        nextStartFails = false;
        node.upgraded = false;
      }
      case "undo" -> {
        node.stopped = false;
        node.crashed = false;
        node.upgraded = false;
      }
      case "set" -> {
        node.settings.put(words.key, Node.OFF);
        node.expiring.addAll(words.value.isEmpty() ? List.of() : List.of(words.key));
      }
      case "restore" -> {
        node.settings.put(words.key, words.value);
        node.drained.remove(words.key);
      }
      case "drain" -> node.drained.add(words.key);
      case "take", "clear" -> node.files.put(words.key, Node.CLEARED);
      case "write" -> node.files.put(words.key, words.value);
      case "fix", "done" -> node.marks.add(words.key);
      case "work", "insert", "upload", "rescue", "always" -> {
      }
      default -> throw new IllegalArgumentException("unknown change: " + words);
    }
    return new Job.Exited(0, output);
  }

  private void stop(Node node) {
    if (node.isUp()) {
      outages.add(log.requests().getLast());
    }
    node.stopped = true;
    if (leader.equals(node.name)) {
      elect();
    }
  }

  void elect() {
    leader = nodes().stream().filter(node -> node.isUp() && !node.dead).map(node -> node.name).findFirst()
        .orElse(leader);
  }

  void record(Node target, Words words, Outcome outcome) {
    target.involved = true;
    var inForce = new HashSet<String>();
    var down = new TreeSet<String>();
    for (var node : nodes()) {
      node.settings.forEach((key, value) -> {
        if (value.equals(Node.OFF)) {
          inForce.add("set " + key + " " + node.name);
        }
      });
      node.drained.forEach(key -> inForce.add("drain " + key + " " + node.name));
      if (!node.isUp() && !node.name.equals(target.name)) {
        down.add(node.name);
      }
    }
    log.add(time -> new Request(time, target.name, words.verb, words.key, words.value, words.edited, outcome, inForce,
        down));
  }
}
