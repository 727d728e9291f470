package dev.upg.run.effect;

import dev.upg.run.clock.TimeText;
import dev.upg.transport.host.Awake;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.Way;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Opens connections within a request's timeout. SSH alone takes about a minute to give up on a host that hangs. Thread-safe. */
final class Ways {
  private record Route(HostAddress through, String host, int port) {}

  private record Pending(long start, CompletableFuture<?> end) {}

  private final Connector connector;
  private final Set<HostAddress> tried = ConcurrentHashMap.newKeySet();
  /**
   * Attempts that timed out. They continue, so that a slow SSH login still completes. Meanwhile, their time counts against the next request's
   * limit, so a host that hangs doesn't delay each request again.
   */
  private final Map<Route, Pending> overdue = new ConcurrentHashMap<>();

  Ways(Connector connector) {
    this.connector = connector;
  }

  /**
   * The first tunnel through a host has no limit, because it may include the login.
   *
   * @throws HostFailure.Unreachable with a {@link TimeoutException} as its cause, if the limit is over
   */
  Way open(HostAddress through, String host, int port, Duration limit) throws HostFailure, InterruptedException {
    var route = new Route(through, host, port);
    try {
      if (!through.local() && !tried.contains(through)) {
        return connector.host(through).way(host, port);
      }
      long start = Awake.nanoTime();
      var earlier = overdue.get(route);
      if (earlier != null) {
        Awake.get(earlier.end, earlier.start + limit.toNanos() - start, TimeUnit.NANOSECONDS);
      }
      return attempt(route, start, limit);
    } catch (TimeoutException e) {
      throw new HostFailure.Unreachable(through.host(),
          through.local() ? "nc " + host + " " + port : "ssh " + through.host() + " -W " + host + ":" + port,
          "timed out after " + TimeText.of(limit) + " connecting from `" + through.host() + "`", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof HostFailure failure) {
        throw failure;
      }
      throw new IllegalStateException(e.getCause());
    } finally {
      tried.add(through);
    }
  }

  private Way attempt(Route route, long start, Duration limit)
      throws ExecutionException, TimeoutException, InterruptedException {
    var opening = new CompletableFuture<Way>();
    var thread = Thread.ofVirtual().name("upg-connect").start(() -> {
      try {
        opening.complete(connector.host(route.through).way(route.host, route.port));
      } catch (HostFailure | InterruptedException | RuntimeException | Error e) {
        opening.completeExceptionally(e);
      }
    });
    try {
      return Awake.get(opening, start + limit.toNanos() - Awake.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException | InterruptedException e) {
      var closed = opening.thenAccept(Way::close).exceptionally(failure -> null);
      if (e instanceof TimeoutException) {
        overdue.put(route, new Pending(start, closed));
      } else {
        thread.interrupt();
      }
      throw e;
    }
  }
}
