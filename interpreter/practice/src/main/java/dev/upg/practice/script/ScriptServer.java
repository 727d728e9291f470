package dev.upg.practice.script;

import dev.upg.machines.clock.Clock;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Where the scripts of a practice cluster's hosts are served, each by a thread of its own, and where somebody looks again and again at what
 * has become of their processes.
 */
public final class ScriptServer implements AutoCloseable {
  /** Of the machine's time: processes come and go this fast whatever the speed of the cluster's clock. */
  private static final long POLL_MILLIS = 15;
  private static final long START_SECONDS = 60;

  @FunctionalInterface
  public interface Handler { void serve(Request request) throws IOException, InterruptedException; }

  private final Spool spool;
  private final int servers;
  private final BlockingQueue<CountDownLatch> looks = new LinkedBlockingQueue<>();
  private final OpenRequests open = new OpenRequests();
  private final CountDownLatch starts;
  private final CountDownLatch closing = new CountDownLatch(1);
  private Thread listener;
  private Thread watcher;

  /** @param servers how many are about to start for the first time */
  public ScriptServer(Spool spool, int servers) {
    this.spool = spool;
    this.servers = servers;
    this.starts = new CountDownLatch(servers);
  }

  /**
   * @param look is called every 15 ms of the machine's time, and before the cluster's clock leaps
   * @param serving how many servers there are now
   */
  public void begin(Clock clock, Handler handler, Runnable look, IntSupplier serving) {
    clock.beforeLeap(() -> {
      if (serving.getAsInt() < servers) {
        giveTimeToStart();
      }
      lookNow();
    });
    listener = Thread.ofPlatform().daemon().name("practice-listener")
        .start(() -> spool.listen(name -> accept(name, handler)));
    watcher = Thread.ofPlatform().daemon().name("practice-watcher").start(() -> watch(look));
  }

  private void accept(String name, Handler handler) {
    Thread.ofPlatform().daemon().name("practice-request-" + name).start(() -> {
      try {
        handler.serve(spool.open(name));
      } catch (IOException e) {
        // The script was killed and its folder is gone; nobody waits for an answer.
        return;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    });
  }

  private void watch(Runnable look) {
    try {
      while (closing.getCount() > 0) {
        var asked = Optional.ofNullable(looks.poll(POLL_MILLIS, TimeUnit.MILLISECONDS));
        look.run();
        open.closeAbandoned();
        asked.ifPresent(CountDownLatch::countDown);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void lookNow() throws InterruptedException {
    var done = new CountDownLatch(1);
    looks.put(done);
    while (watcher.isAlive() && !done.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
      // The cluster may be closed at this moment; then nobody looks any more.
      continue;
    }
  }

  /**
   * A command that starts a server in the background ends before the server is there. Before time leaps on, this machine begins as many processes as
   * that takes, however slow it is.
   */
  private static void giveTimeToStart() throws InterruptedException {
    try {
      new ProcessBuilder("sh", "-c", "sh -c 'sh -c :; :'; :").start().waitFor();
    } catch (IOException e) {
      throw new UncheckedIOException("can't start a process", e);
    }
  }

  /** Lets go of the request when its script has ended, and interrupts the calling thread, should it still serve it. */
  public void keep(Request request) {
    open.add(request);
  }

  /** Counts the first start of a server. */
  public void started() {
    starts.countDown();
  }

  /** @throws IOException when not all servers have started for the first time within a minute */
  public void awaitStarts(String servers) throws IOException {
    try {
      if (!starts.await(START_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException(
            "the " + servers + " of the practice cluster didn't start within " + START_SECONDS + " s");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while the " + servers + " of the practice cluster started", e);
    }
  }

  /** Ends all scripts, servers included. */
  @Override
  public void close() {
    closing.countDown();
    spool.close();
    try {
      listener.join();
      watcher.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    spool.pids().forEach(Processes::kill);
    open.closeAll();
  }

  /** Requests of scripts that are being served, each by a thread of its own. Thread-safe. */
  private static final class OpenRequests {
    private final Map<Request, Thread> threads = new ConcurrentHashMap<>();

    /** The thread that calls this serves it. */
    void add(Request request) {
      threads.put(request, Thread.currentThread());
    }

    /** Lets go of requests whose scripts have ended, and removes what killed ones left. */
    void closeAbandoned() {
      for (var entry : threads.entrySet()) {
        if (!entry.getKey().isOpen()) {
          threads.remove(entry.getKey());
          entry.getValue().interrupt();
          entry.getKey().discard();
        }
      }
    }

    void closeAll() {
      threads.forEach((request, thread) -> {
        thread.interrupt();
        request.close();
      });
    }
  }
}
