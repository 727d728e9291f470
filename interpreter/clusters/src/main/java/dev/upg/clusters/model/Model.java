package dev.upg.clusters.model;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A whole cluster. Guarded by its own monitor; its time passes only by {@link #advanceTo}. */
public abstract class Model<R extends ServerRole, S extends ServerProcess<R, ?>> {
  protected static final Duration STEP = Duration.ofMillis(100);

  private final List<S> servers;
  private final Set<R> counted;
  private final List<String> harms = new ArrayList<>();
  private Instant now;
  private int mostDown;

  /** {@link #mostDown} counts the servers of the {@code counted} roles. */
  protected Model(List<S> servers, Set<R> counted, Instant now) {
    this.servers = List.copyOf(servers);
    this.counted = counted;
    this.now = now;
  }

  /** Runs the timers for the {@link #STEP} that ends at this time. */
  protected abstract void step(Instant time);

  /** A server's process has exited, for whatever reason. */
  public abstract void ended(String name);

  public final void advanceTo(Instant until) {
    if (servers.stream().anyMatch(server -> server.starts() == 0)) {
      // The cluster is being brought up: nobody is missed yet.
      now = until;
    }
    while (!now.plus(STEP).isAfter(until)) {
      now = now.plus(STEP);
      step(now);
      countDown();
    }
  }

  protected final void countDown() {
    long down = servers.stream().filter(server -> counted.contains(server.role()) && !server.serves()).count();
    mostDown = Math.max(mostDown, (int) down);
  }

  /** The largest number of servers that were down at the same time. */
  public final int mostDown() {
    return mostDown;
  }

  /** Records that a request has hurt a server or its data. The cluster may recover, or be repaired, before anybody checks it. */
  public final void harmed(String description) {
    harms.add(description);
  }

  public final List<String> harms() {
    return List.copyOf(harms);
  }

  /** Returns the {@link #harms}, and forgets them. */
  public final List<String> takeHarms() {
    var taken = harms();
    harms.clear();
    return taken;
  }

  public final Instant now() {
    return now;
  }

  public final List<S> servers() {
    return servers;
  }

  public final List<S> of(R role) {
    return servers.stream().filter(server -> server.role().equals(role)).toList();
  }

  public final Optional<S> find(String name) {
    return servers.stream().filter(server -> server.name().equals(name)).findFirst();
  }

  public final S server(String name) {
    return find(name).orElseThrow(() -> new IllegalArgumentException("no server " + name));
  }
}
