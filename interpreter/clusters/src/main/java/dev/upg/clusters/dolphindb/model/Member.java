package dev.upg.clusters.dolphindb.model;

import dev.upg.clusters.model.ServerProcess;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** One node of the cluster: what its process is at. Guarded by the model's monitor. */
public final class Member extends ServerProcess<Mode, String> {
  /** Of a process: there is none, it starts, it serves, it was told to end and works off what it has. */
  public enum State {
    DOWN, STARTING, UP, STOPPING
  }

  private final String host;
  private final int port;
  private final List<String> topics = new ArrayList<>();
  private State state = State.DOWN;
  private Instant stateSince;
  private Instant ready;
  private boolean recoverySuspended;
  private int restartInterval;

  /** @param host the name of the practice host; all are on 127.0.0.1 for each other */
  public Member(String alias, Mode mode, String host, int port) {
    super(alias, mode, "");
    this.host = host;
    this.port = port;
  }

  void start(String newVersion, Instant now, Duration untilReady) {
    started(newVersion, now);
    state = State.STARTING;
    stateSince = now;
    ready = now.plus(untilReady);
  }

  void stop(Instant now, Duration untilGone) {
    state = State.STOPPING;
    stateSince = now;
    ready = now.plus(untilGone);
  }

  void up(Instant now) {
    state = State.UP;
    stateSince = now;
  }

  void down(Instant now) {
    ended(now);
    state = State.DOWN;
    stateSince = now;
    // These are only in the process's memory.
    recoverySuspended = false;
    topics.clear();
  }

  public void subscribe(String topic) {
    topics.add(topic);
  }

  /** What it has subscribed to since its start. */
  public List<String> topics() {
    return List.copyOf(topics);
  }

  public void suspendRecovery(boolean suspended) {
    recoverySuspended = suspended;
  }

  public void restartInterval(int seconds) {
    restartInterval = seconds;
  }

  public String host() {
    return host;
  }

  public int port() {
    return port;
  }

  /** As the cluster writes it. */
  public String site() {
    return "127.0.0.1:" + port + ":" + name();
  }

  public State state() {
    return state;
  }

  /** When the state began. */
  public Instant stateSince() {
    return stateSince;
  }

  /** When it will be up, or gone. */
  Instant ready() {
    return ready;
  }

  public boolean recoverySuspended() {
    return recoverySuspended;
  }

  /** After how many seconds this controller, if it leads, starts a data node again that is down; 0: never. */
  public int restartInterval() {
    return restartInterval;
  }

  @Override
  public String versionNumber() {
    return version().split(" ")[0];
  }

  @Override
  public boolean serves() {
    return state == State.UP;
  }

  /** Whether the rest of the cluster counts on it: {@code state} 1 of {@code getClusterPerf}. */
  public boolean isAlive() {
    return state == State.UP || state == State.STARTING;
  }
}
