package dev.upg.run.effect;

import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Where the questions to nodes go that come up for an item of a list. */
public interface Asking {
  /**
   * @param question equal when the same is asked
   * @param live asks the node; a failure is an answer, too
   */
  Object ask(Object question, Supplier<Object> live);

  /** The answer, if the question was asked ahead. Each answer is given once. */
  Optional<Object> known(Object question);

  /** A list inside of the item had it asked ahead. */
  void heard(Object question, Object answer);

  /** The answers that all items of a planned loop share. */
  Optional<PlanAnswers> plan();

  /** The evaluation is about to sleep, so the answers that were asked ahead will be out of date. */
  default void beforeSleep() {}

  /** Sends a probe as soon as one of the permits is free. */
  static Object inTurn(Semaphore atOnce, Supplier<Object> live) {
    try {
      atOnce.acquire();
    } catch (InterruptedException e) {
      throw new Stopped();
    }
    try {
      return live.get();
    } finally {
      atOnce.release();
    }
  }
}
