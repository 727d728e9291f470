package dev.upg.tests.resume;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The state of one machine and its server. Guarded by its {@link Cluster}. */
final class Node {
  static final String OFF = "off";
  static final String CLEARED = "packaged-default";

  /** How a job ended. */
  sealed interface Job {
    record Exited(int code, String output, boolean isHuge) implements Job {
      Exited(int code, String output) {
        this(code, output, false);
      }
    }

    record Rebooted() implements Job {}

    /** Somebody asked for it before it arrived, so it may not start any more. */
    record Cancelled() implements Job {}
  }

  final String name;
  /** The settings and files that have been written, by key. */
  final Map<String, String> settings = new HashMap<>();
  final Map<String, String> files = new HashMap<>();
  final Set<String> expiring = new HashSet<>();
  final Set<String> drained = new HashSet<>();
  /** The keys of {@code fix} and {@code done}. */
  final Set<String> marks = new HashSet<>();
  final Map<String, Job> jobs = new HashMap<>();
  final Map<String, String> locks = new HashMap<>();
  boolean stopped;
  /** Started, but not serving. */
  boolean crashed;
  boolean upgraded;
  boolean everUpgraded;
  boolean unreachable;
  boolean dead;
  boolean diskFull;
  /** Whether upg has tried to change it or to read one of its settings. */
  boolean involved;
  int pid = 100;
  /** Counts its replacements. */
  int machine;

  Node(String name) {
    this.name = name;
  }

  boolean isUp() {
    return !stopped && !crashed;
  }

  boolean answers() {
    return !unreachable && !dead;
  }

  void upgrade() {
    upgraded = true;
    everUpgraded = true;
    pid++;
  }

  void startByHand() {
    stopped = false;
    crashed = false;
    upgrade();
  }

  /** Differs between nodes, so that a value on the wrong node shows. */
  static String originalSetting(String node) {
    return "weight-of-" + node;
  }

  static String originalFile(String node, boolean withPassword) {
    return "conf-of-" + node + (withPassword ? ",password=" + Cluster.PASSWORD : "");
  }

  String setting(String key) {
    return settings.getOrDefault(key, originalSetting(name));
  }

  String file(String key, boolean withPassword) {
    return files.getOrDefault(key, originalFile(name, withPassword));
  }
}
