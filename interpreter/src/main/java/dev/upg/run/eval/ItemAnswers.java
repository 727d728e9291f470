package dev.upg.run.eval;

import dev.upg.run.clock.Clock;
import dev.upg.run.clock.WorkLatch;
import dev.upg.run.effect.Asking;
import dev.upg.run.effect.PlanAnswers;
import dev.upg.run.effect.Stopped;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** What one thread asked ahead for an item, and what came back. When it has ended, another thread takes the answers. */
final class ItemAnswers implements Asking {
  private final Semaphore atOnce;
  private final Optional<Asking> planned;
  private final WorkLatch ended;
  private final Map<Object, Queue<Object>> answers = new HashMap<>();

  /**
   * @param atOnce lets so many ask at the same time
   * @param plan the answers that are known in a plan
   */
  ItemAnswers(Clock clock, Semaphore atOnce, Optional<PlanAnswers> plan) {
    this.ended = new WorkLatch(clock, 1);
    this.atOnce = atOnce;
    this.planned = plan.map(PlanAnswers::item);
  }

  @Override
  public Object ask(Object question, Supplier<Object> live) {
    var answer = planned.map(known -> known.ask(question, live)).orElseGet(() -> Asking.inTurn(atOnce, live));
    heard(question, answer);
    return answer;
  }

  /** Only the thread that goes through the items waits. */
  @Override
  public void beforeSleep() {
    throw new Stopped();
  }

  @Override
  public Optional<PlanAnswers> plan() {
    return planned.flatMap(Asking::plan);
  }

  @Override
  public Optional<Object> known(Object question) {
    return Optional.empty();
  }

  @Override
  public void heard(Object question, Object answer) {
    answers.computeIfAbsent(question, any -> new ArrayDeque<>()).add(answer);
  }

  /** Nothing more is asked for the item. */
  void end() {
    ended.countDown();
  }

  /** @return false when it hasn't ended within the limit */
  boolean awaitEnd(Duration limit) {
    try {
      return ended.await(limit);
    } catch (InterruptedException e) {
      throw new Stopped();
    }
  }

  /** The first answer to the question that nobody has taken yet. */
  Optional<Object> take(Object question) {
    return Optional.ofNullable(answers.get(question)).map(Queue::poll);
  }
}
