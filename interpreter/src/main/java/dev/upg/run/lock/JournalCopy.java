package dev.upg.run.lock;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.NodeScript;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The journal of a run without a store, on the nodes that keep its lock, so that another machine can roll the run back. Only the run's login can read
 * it. It is kept in parts, each a line with its offset and its compressed bytes. A journal only grows, so the parts of all nodes and processes fit
 * together. Thread-safe.
 */
public final class JournalCopy {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  /** How long a change waits for a slow node, once another has the copy. */
  private static final Duration PATIENCE = Duration.ofSeconds(1);
  /** A journal comes from a node, and must not fill the memory. */
  private static final int LARGEST_PART = 256 * 1024 * 1024;

  /** The journal's file. */
  @FunctionalInterface
  public interface Source { byte[] from(long offset) throws IOException; }

  private record Part(long offset, String text) {}

  private final Collection<LockNode> nodes;
  private final String run;
  private final Source source;
  private final ReentrantLock sending = new ReentrantLock();
  private final Map<LockNode, Long> saved = new ConcurrentHashMap<>();
  private final Map<LockNode, Thread> requests = new ConcurrentHashMap<>();
  /** Never 0, which in a lock means that there is no copy. */
  private volatile long size = 1;

  public JournalCopy(List<LockNode> keepers, String run, Source source) {
    this.nodes = oneForEachName(keepers);
    this.run = run;
    this.source = source;
  }

  /** How many bytes a whole copy has. */
  public long size() {
    return size;
  }

  /** Sends what the nodes lack. The run goes on even if none takes it: its lock then has a larger {@link #size} than the copy. */
  public void update() throws InterruptedException {
    sending.lockInterruptibly();
    try {
      var sent = new ArrayList<Thread>();
      for (var node : nodes) {
        var last = requests.get(node);
        if (last == null || !last.isAlive()) {
          send(node).ifPresent(sent::add);
        }
      }
      for (var request : sent) {
        do {
          request.join(PATIENCE);
        } while (request.isAlive() && !saved.containsValue(size));
      }
    } finally {
      sending.unlock();
    }
  }

  private Optional<Thread> send(LockNode node) {
    long offset = saved.getOrDefault(node, 0L);
    try {
      var bytes = source.from(offset);
      size = offset + bytes.length;
      if (bytes.length == 0) {
        return Optional.empty();
      }
      var line = offset + " " + compressed(bytes);
      var request = Thread.ofPlatform().daemon().name("upg-copy-" + node.name())
          .start(() -> save(node, offset, line, offset + bytes.length));
      requests.put(node, request);
      return Optional.of(request);
    } catch (IOException e) {
      // A journal that can't be read can't be written either, and that stops the run.
      return Optional.empty();
    }
  }

  private void save(LockNode node, long offset, String line, long end) {
    try {
      ask(node, Optional.of(line + "\n"), "save", run, "%012d".formatted(offset), Integer.toString(line.length()))
          .ifPresent(output -> saved.put(node, end));
    } catch (HostFailure | InterruptedException e) {
      // The next update sends this part again.
      return;
    }
  }

  /** Ends the open requests, so that none writes the copy again after its removal. */
  public void stop() {
    requests.values().forEach(Thread::interrupt);
    try {
      for (var request : requests.values()) {
        request.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** As much of a run's journal as these nodes have, without a gap. */
  public static byte[] load(Collection<LockNode> nodes, String run) {
    var parts = new CopyOnWriteArrayList<Part>();
    ClusterLock.everywhere(oneForEachName(nodes),
        node -> ask(node, Optional.empty(), "load", run).ifPresent(output -> parts.addAll(parts(output))));
    var journal = new ByteArrayOutputStream();
    for (var part : parts.stream().sorted(Comparator.comparingLong(Part::offset)).toList()) {
      var bytes = expanded(part.text());
      long known = journal.size() - part.offset();
      if (known >= 0 && known < bytes.length) {
        journal.write(bytes, (int) known, bytes.length - (int) known);
      }
    }
    return journal.toByteArray();
  }

  public static void remove(Collection<LockNode> nodes, String run) {
    ClusterLock.everywhere(oneForEachName(nodes), node -> ask(node, Optional.empty(), "remove", run));
  }

  /** A local node has several lock files. */
  private static Collection<LockNode> oneForEachName(Collection<LockNode> nodes) {
    var named = new LinkedHashMap<String, LockNode>();
    nodes.forEach(node -> named.putIfAbsent(node.name(), node));
    return named.values();
  }

  private static List<Part> parts(String output) {
    return output.lines().map(line -> line.split(" ", 2))
        .filter(words -> words.length == 2 && words[0].matches("\\d{1,12}"))
        .map(words -> new Part(Long.parseLong(words[0]), words[1])).toList();
  }

  private static String compressed(byte[] bytes) throws IOException {
    var text = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(Base64.getEncoder().wrap(text))) {
      out.write(bytes);
    }
    return text.toString(StandardCharsets.US_ASCII);
  }

  /** Nothing for a damaged part, which another node may have whole. */
  private static byte[] expanded(String text) {
    try (var in = new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(text)))) {
      return in.readNBytes(LARGEST_PART);
    } catch (IOException | IllegalArgumentException e) {
      return new byte[0];
    }
  }

  /** The script's output, if it succeeded. A host that only pretends to be a machine keeps the copy beside its lock. */
  private static Optional<String> ask(LockNode node, Optional<String> stdin, String... arguments)
      throws HostFailure, InterruptedException {
    var environment = node.folder().map(folder -> Map.of("HOME", folder)).orElse(Map.of());
    var result = new LockFile(node).result(new Command(NodeScript.JOURNAL.with(List.of(arguments)), Optional.empty(),
        Optional.empty(), environment, stdin, Optional.empty(), TIMEOUT, Optional.empty()));
    return result.succeeded() ? Optional.of(result.stdout()) : Optional.empty();
  }
}
