package dev.upg.run.session;

import dev.upg.run.bind.Bound;
import dev.upg.run.eval.Discovery;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The notes of the latest runs, for discovery and the library. A journal is read when it is first needed. Thread-safe. */
public final class EarlierNotes implements Function<String, Stream<Discovery.Earlier>> {
  private static final int RUNS = 50;

  private record Run(Map<String, String> identity, List<Discovery.Earlier> notes) {}

  private final Map<String, String> identity;
  private final List<RunStore> stores;
  private final Optional<String> own;
  private final Optional<RunFiles> first;
  private final Map<String, Run> read = new ConcurrentHashMap<>();
  private @Nullable List<RunFiles> runs;

  /**
   * @param own the run of this process: reading its journal would release its file lock
   * @param first comes before the runs of the stores
   */
  public EarlierNotes(Bound bound, List<RunStore> stores, Optional<String> own, Optional<RunFiles> first) {
    this.own = own;
    this.identity = RunIdentity.of(bound);
    this.stores = stores;
    this.first = first;
  }

  /** Those of the runs in which the node had the same address, and the same variables from the inventory. */
  @Override
  public Stream<Discovery.Earlier> apply(String node) {
    var now = RunIdentity.node(identity, node);
    return runs().filter(run -> RunIdentity.node(run.identity(), node).equals(now))
        .flatMap(run -> run.notes().stream());
  }

  /** The nodes at the host's address, in the latest run that has discovered one there for this group of the inventory. */
  public List<String> nodesAt(String host, String group) {
    var address = RunIdentity.address(identity, host);
    return runs().flatMap(run -> {
      var nodes = RunIdentity.nodes(run.identity()).stream()
          .filter(node -> RunIdentity.address(run.identity(), node).equals(address)).toList();
      boolean isOfGroup = nodes.stream()
          .anyMatch(node -> run.notes().stream().anyMatch(note -> note.isOf(node, group)));
      return isOfGroup ? Stream.of(nodes) : Stream.empty();
    }).findFirst().orElse(List.of());
  }

  private synchronized Stream<Run> runs() {
    if (runs == null) {
      runs = Stream.concat(first.stream(), stores.stream().distinct().flatMap(EarlierNotes::latest))
          .filter(run -> !own.equals(Optional.of(run.name()))).toList();
    }
    return runs.stream().map(run -> read.computeIfAbsent(run.name(), any -> read(run)));
  }

  /** Clusters that share a store may have the same names and private addresses. */
  private static Stream<RunFiles> latest(RunStore store) {
    try {
      return store.isShared() && store.cluster().isEmpty() ? Stream.empty() : store.list("").stream().limit(RUNS);
    } catch (IOException unavailable) {
      return Stream.empty();
    }
  }

  private static Run read(RunFiles run) {
    try {
      var contents = run.contents();
      var notes = new ArrayList<Discovery.Earlier>();
      for (var entry : contents.entries()) {
        if (entry instanceof Moment.Noted note) {
          notes.addFirst(new Discovery.Earlier(run.name(), note.key(), note.value()));
        }
      }
      return new Run(contents.identity(), notes);
    } catch (IOException unreadable) {
      return new Run(Map.of(), List.of());
    }
  }
}
