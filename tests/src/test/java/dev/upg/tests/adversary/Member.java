package dev.upg.tests.adversary;

import dev.upg.transport.host.CommandResult;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One server and its node. */
final class Member {
  enum State { CURRENT, BEHIND, OUTSIDE, HUNG, DEAD, STOPPED }

  final String name;
  final Map<String, String> locks = new HashMap<>();
  final Map<String, CommandResult> jobs = new HashMap<>();
  State state = State.CURRENT;
  String installed = Cluster.OLD;
  String running = Cluster.OLD;
  /** The newest version that has run. */
  String data = Cluster.OLD;
  /** What upg has recorded on the node. */
  final List<String> pastVersions = new ArrayList<>();
  /** The state in which the new version comes up. */
  State withRelease = State.CURRENT;
  int pid = 100;
  Instant catchesUp = Instant.MAX;
  Instant crashed = Instant.MIN;
  boolean isDrained;
  boolean hasUnsafeOption;
  /** The request that fails until the cluster is repaired. */
  Optional<Verb> failing = Optional.empty();

  Member(String name) {
    this.name = name;
  }

  /** Takes the state of a member that has no fault. */
  void copy(Member other) {
    locks.putAll(other.locks);
    jobs.putAll(other.jobs);
    state = other.state;
    installed = other.installed;
    running = other.running;
    data = other.data;
    pastVersions.addAll(other.pastVersions);
    pid = other.pid;
    isDrained = other.isDrained;
  }

  boolean isCurrent() {
    return state == State.CURRENT;
  }

  boolean votes() {
    return isCurrent() || state == State.BEHIND;
  }

  boolean responds() {
    return votes() || state == State.OUTSIDE;
  }

  boolean hasProcess() {
    return responds() || state == State.HUNG;
  }

  void start() {
    pid++;
    running = installed;
    data = running.compareTo(data) > 0 ? running : data;
    state = running.equals(Cluster.NEW) ? withRelease : State.CURRENT;
  }

  @Override
  public String toString() {
    return name + " (" + state + ", " + running + (isDrained ? ", drained)" : ")");
  }
}
