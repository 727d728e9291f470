package dev.upg.clusters.folder;

import dev.upg.practice.Measurement;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** One entry of {@code measure}: runs its command on each host about twice a second, and adds up the time during which it fails. */
final class Sampler implements AutoCloseable {
  private final String title;
  private final Map<String, Duration> failing = new ConcurrentHashMap<>();
  private final Map<String, CompletableFuture<Void>> firstSamples = new HashMap<>();
  private final ExecutorService threads = Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().factory());

  Sampler(String title, String command, List<ScriptHost> hosts) {
    this.title = title;
    hosts.forEach(host -> firstSamples.put(host.name(),
        new CompletableFuture<Void>().completeOnTimeout(null, 10, TimeUnit.SECONDS)));
    hosts.forEach(host -> threads.submit(() -> sample(host, command)));
    // Otherwise a short run could finish without a sample.
    firstSamples.values().forEach(CompletableFuture::join);
  }

  /** Runs until it is interrupted. */
  private Void sample(ScriptHost host, String command) throws IOException {
    long previous = System.nanoTime();
    while (true) {
      boolean succeeded = host.shell(command).succeeded();
      long now = System.nanoTime();
      if (!succeeded) {
        failing.merge(host.name(), Duration.ofNanos(now - previous), Duration::plus);
      }
      previous = now;
      firstSamples.get(host.name()).complete(null);
      ScriptHost.pause();
    }
  }

  Measurement measurement() {
    return new Measurement(title.replace(' ', '-'), title, new TreeMap<>(failing));
  }

  @Override
  public void close() {
    threads.shutdownNow();
    threads.close();
  }
}
