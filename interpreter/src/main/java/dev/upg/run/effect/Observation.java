package dev.upg.run.effect;

import dev.upg.run.clock.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/** One evaluation of a condition, or of a probe of the library, in which an equal probe is sent once. Thread-safe. */
public final class Observation implements AutoCloseable {
  /** Outside of any observation: every probe is sent. */
  public static final Observation NONE = new Observation(new SharedAnswers(Clock.system(), Duration.ZERO),
      new AtomicBoolean(false), Optional.empty(), () -> {});

  private final SharedAnswers answers;
  private final AtomicBoolean isOpen;
  /** The observation or the block that this one is a part of. */
  private final Optional<Observation> around;
  private final Runnable atEnd;
  /** By probe, the last sample that this block has used, and the first that it may still use. */
  private final Map<Object, Integer> used = new ConcurrentHashMap<>();
  private final Map<Object, Integer> usable = new ConcurrentHashMap<>();

  Observation(SharedAnswers answers, AtomicBoolean isOpen, Optional<Observation> around, Runnable atEnd) {
    this.answers = answers;
    this.isOpen = isOpen;
    this.around = around;
    this.atEnd = atEnd;
  }

  public boolean isOpen() {
    return isOpen.get();
  }

  /** The same for a block that may compare two samples of one probe: see {@link #nextSample}. */
  public Observation block() {
    return new Observation(answers, isOpen, Optional.of(this), atEnd);
  }

  /** The rest of this block gets other answers than those that it has used so far. */
  public void nextSample() {
    used.forEach((question, sample) -> usable.put(question, sample + 1));
  }

  /** @param ahead returns the answer that another thread has for this one, or else calls its argument */
  Object ask(Object question, Supplier<Object> send, Function<Supplier<Object>, Object> ahead) {
    if (!isOpen()) {
      return ahead.apply(send);
    }
    var key = new SharedAnswers.Key(question, sample(question));
    use(key);
    // A thread that probes ahead must not wait for the one that waits for it, so the answer is claimed last.
    return answers.known(key).orElseGet(() -> ahead.apply(() -> answers.ask(key, send)));
  }

  private int sample(Object question) {
    return Math.max(usable.getOrDefault(question, 0), around.map(outer -> outer.sample(question)).orElse(0));
  }

  private void use(SharedAnswers.Key key) {
    used.merge(key.question(), key.sample(), Math::max);
    around.ifPresent(outer -> outer.use(key));
  }

  SharedAnswers answers() {
    return answers;
  }

  public void discard() {
    answers.clear();
    around.ifPresent(Observation::discard);
  }

  @Override
  public void close() {
    if (isOpen.getAndSet(false)) {
      atEnd.run();
    }
  }
}
