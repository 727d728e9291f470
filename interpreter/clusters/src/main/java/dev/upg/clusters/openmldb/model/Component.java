package dev.upg.clusters.openmldb.model;

import dev.upg.clusters.model.ServerProcess;
import java.time.Instant;

/** A process of the cluster and its node in ZooKeeper. Changed by the model only. */
public final class Component extends ServerProcess<Role, Build> {
  private final String endpoint;
  private boolean serving;
  private boolean registered;
  private Instant connected;
  private Instant nodeEnds = Instant.MAX;
  private int sequence;
  private String companion = "";

  /** @param name of the practice cluster: {@code tablet-2} */
  public Component(String name, Role role, String endpoint, Build build) {
    super(name, role, build);
    this.endpoint = endpoint;
  }

  void start(Build build, Instant now) {
    started(build, now);
  }

  /** Its port is open from now on. */
  void serve() {
    serving = true;
  }

  /** Makes its ZooKeeper node; its session is that of the process. */
  void register(int number, Instant now) {
    registered = true;
    connected = now;
    sequence = number;
    nodeEnds = Instant.MAX;
  }

  /** The process is gone; nobody tells ZooKeeper. */
  void end(Instant now, Instant sessionEnds) {
    ended(now);
    serving = false;
    nodeEnds = registered ? sessionEnds : Instant.MAX;
  }

  void loseExpiredNode(Instant now) {
    if (registered && !nodeEnds.isAfter(now)) {
      registered = false;
    }
  }

  public String endpoint() {
    return endpoint;
  }

  /** Of the Spark distribution that a taskmanager found, as that tells it; empty: none. */
  public String companion() {
    return companion;
  }

  void companion(String told) {
    companion = told;
  }

  @Override
  public String versionNumber() {
    return version().number();
  }

  /** Whether its port answers. */
  @Override
  public boolean serves() {
    return serving;
  }

  /** Whether it has a node in ZooKeeper: for some time also when the process is gone. */
  public boolean isRegistered() {
    return registered;
  }

  /** When the node was made. */
  public Instant connected() {
    return connected;
  }

  /** Of the node, among those of its kind. */
  int sequence() {
    return sequence;
  }
}
