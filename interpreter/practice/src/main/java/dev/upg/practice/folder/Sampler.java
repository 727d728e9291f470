package dev.upg.practice.folder;

import dev.upg.practice.Measurement;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** One entry of {@code measure}: runs its command on each host about twice a second, and adds up the time during which it fails. */
final class Sampler implements AutoCloseable {
  private final String title;
  private final Map<String, Duration> failing = new ConcurrentHashMap<>();
  private final ExecutorService threads = Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().factory());

  Sampler(String title, String command, List<ScriptHost> hosts) {
    this.title = title;
    hosts.forEach(host -> threads.submit(() -> sample(host, command)));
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
