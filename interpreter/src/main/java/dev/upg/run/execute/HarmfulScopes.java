package dev.upg.run.execute;

import dev.upg.run.journal.Place;
import dev.upg.run.state.Rerun;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps a run from waiting for a person inside a {@code @harmful} scope. Its {@code with} is left first, and starts again afterwards. Thread-safe. */
final class HarmfulScopes {
  /** The outermost such {@code with} around a thread, and what is to happen after it. The threads of a batch inherit it. */
  private record Held(Place with, Queue<Runnable> waits) {}

  // One thread may serve several runs, so it isn't static.
  @SuppressWarnings("ThreadLocalUsage")
  private final InheritableThreadLocal<@Nullable Held> held = new InheritableThreadLocal<>();

  /** Runs a {@code with} that has a harmful scope. */
  <T> T hold(Place with, Supplier<T> statement) {
    if (isHeld()) {
      return statement.get();
    }
    var own = new Held(with, new ConcurrentLinkedQueue<>());
    held.set(own);
    try {
      return statement.get();
    } catch (Rerun rerun) {
      held.remove();
      own.waits().forEach(Runnable::run);
      throw rerun;
    } finally {
      held.remove();
    }
  }

  boolean isHeld() {
    return held.get() != null;
  }

  /** The {@code with} that would be left. */
  Optional<Place> outermost() {
    return Optional.ofNullable(held.get()).map(Held::with);
  }

  /**
   * Returns at once outside of harmful scopes.
   *
   * @throws Rerun otherwise; {@code wait} runs when they have been left
   */
  void leaveFor(boolean hasFailed, Runnable wait) {
    var around = held.get();
    if (around != null) {
      around.waits().add(wait);
      throw new Rerun(List.of(around.with()), !hasFailed);
    }
  }
}
