package dev.upg.clusters.model;

import java.time.Instant;

/** The process of one server, over all its restarts. Changed by the model only. */
public abstract class ServerProcess<R extends ServerRole, V> {
  private final String name;
  private final R role;
  private V version;
  private boolean running;
  private Instant since = Instant.MIN;
  private int starts;

  protected ServerProcess(String name, R role, V version) {
    this.name = name;
    this.role = role;
    this.version = version;
  }

  protected final void started(V newVersion, Instant now) {
    version = newVersion;
    running = true;
    since = now;
    starts++;
  }

  protected final void ended(Instant now) {
    running = false;
    since = now;
  }

  public final String name() {
    return name;
  }

  public final R role() {
    return role;
  }

  /** Of the process that runs, or ran last. */
  public final V version() {
    return version;
  }

  public final boolean running() {
    return running;
  }

  /** When the process started or ended. */
  public final Instant since() {
    return since;
  }

  /** How often it was started, the first time included. */
  public final int starts() {
    return starts;
  }

  /** Whether it counts as up. */
  public abstract boolean serves();

  /** The version without its date or commit. */
  public abstract String versionNumber();
}
