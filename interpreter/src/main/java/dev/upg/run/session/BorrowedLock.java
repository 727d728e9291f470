package dev.upg.run.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunStore;
import dev.upg.run.lock.ClusterLock;
import dev.upg.run.lock.Holder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The runs that a run has taken the cluster from. They lose it only with that run's first change: until then a file in its folder names them, and
 * they get the lock back when it ends. Thread-safe.
 */
final class BorrowedLock {
  private static final String FILE = "borrowed-lock";

  private final RunFiles run;
  private final Holder me;
  private final RunStore store;
  private final Map<String, Holder> lenders = new LinkedHashMap<>();
  private final List<Holder> taken = new ArrayList<>();
  private final Consumer<Holder> onTaken;
  private final boolean wasBorrowed;
  private boolean isOwn;

  /** @param onTaken is called for each run whose lock is taken over */
  BorrowedLock(RunFiles run, Holder me, RunStore store, Consumer<Holder> onTaken) throws IOException {
    this.onTaken = onTaken;
    this.run = run;
    this.me = me;
    this.store = store;
    this.wasBorrowed = run.exists(FILE);
    if (wasBorrowed) {
      try (var in = run.open(FILE)) {
        Stream.of(new String(in.readAllBytes(), UTF_8).split("\n\n", -1)).filter(text -> !text.isBlank())
            .map(text -> Holder.of(Holder.fields(text.lines().toList())))
            .forEach(holder -> lenders.put(holder.run(), holder));
      }
    }
  }

  synchronized Set<String> lenders() {
    return Set.copyOf(lenders.keySet());
  }

  /** The runs that have lost the cluster to this process. */
  synchronized List<Holder> taken() {
    return List.copyOf(taken);
  }

  /** Also for the lock of a single node, which is taken for a change. */
  synchronized void from(Holder lender) {
    lenders.put(lender.run(), lender);
    if (isOwn) {
      own();
      return;
    }
    try {
      run.write(FILE, lenders.values().stream().map(Holder::text).collect(Collectors.joining("\n")).getBytes(UTF_8));
    } catch (IOException e) {
      // Then a later process of this run needs `--take-over` again.
    }
  }

  /** Call it before each change. */
  synchronized void own() {
    isOwn = true;
    if (lenders.isEmpty()) {
      return;
    }
    lenders.values().stream().flatMap(lender -> LockHolderState.here(lender, store).stream())
        .forEach(lender -> TakenOver.say(lender, me));
    lenders.values().forEach(onTaken);
    taken.addAll(lenders.values());
    lenders.clear();
    try {
      run.remove(FILE);
    } catch (IOException e) {
      // The journal fails as well, and then no change is sent.
    }
  }

  /** Ends the lock by giving it back, if a run still has a use for it. */
  synchronized boolean giveBack(ClusterLock lock) {
    lenders.values().removeIf(holder -> LockHolderState.isOver(holder, store));
    var lender = lenders.values().stream().findFirst();
    lender.ifPresent(
        holder -> lock.giveBack(held -> lenders.containsKey(held.holder().run()), lender.filter(any -> wasBorrowed)));
    return lender.isPresent();
  }
}
