package dev.upg.run.eval;

import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.value.Value;
import dev.upg.run.clock.WorkLatch;
import dev.upg.run.effect.Asking;
import dev.upg.run.effect.Limits;
import dev.upg.run.effect.PlanAnswers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Has nodes asked for the items of a list side by side, ahead of the thread that goes through the items.
 *
 * <p>That thread evaluates everything itself, in order, and finds the answers ready. So results, the failure that is told, what an {@code any}
 * or {@code all} ends with, and the keys of the journal are the same as if each question had waited for the one before. Nothing is asked ahead
 * before that thread meets a question that the journal doesn't answer.
 */
public final class AskedAhead implements AutoCloseable {
  private final List<Value> items;
  /** What is evaluated for each item. */
  private final BiConsumer<Value, Frame> work;
  private final Frame frame;
  /** False where nothing is gained: then everything is evaluated as if this weren't there. */
  private final boolean isActive;
  /** In a plan: the answers that are shared with others. */
  private final Optional<PlanAnswers> plan;
  private final AtomicBoolean over = new AtomicBoolean();
  private final AtomicInteger next = new AtomicInteger();
  private final List<Thread> threads = new ArrayList<>();
  private List<ItemAnswers> answers = List.of();
  private WorkLatch running;
  private int first;
  /** The item to which a function of a list has come. */
  private int current;

  private AskedAhead(List<Value> items, BiConsumer<Value, Frame> work, Frame frame, boolean isActive) {
    this.isActive = isActive;
    this.plan = frame.asking().flatMap(Asking::plan);
    this.items = items;
    this.work = work;
    this.running = new WorkLatch(frame.clock(), 0);
    this.frame = frame.shieldedIfRestoring();
  }

  /** For a function of a list that is called with a lambda. */
  static AskedAhead of(Expression.Lambda lambda, List<Value> items, Frame frame) {
    return new AskedAhead(items, (item, at) -> function(lambda, at).apply(List.of(item)), frame,
        isWorthIt(items, lambda.body(), frame));
  }

  /** What a clause of a loop is for each item. */
  static List<Value> each(Expression clause, Foreach loop, List<Value> items, Frame header) {
    BiConsumer<Value, Frame> work = (item, at) -> Evaluator.evaluate(clause, at.forItem(loop, item));
    return header.observing(frame -> {
      try (var ahead = new AskedAhead(items, work, frame, isWorthIt(items, clause, frame))) {
        return IntStream.range(0, items.size())
            .mapToObj(i -> Evaluator.evaluate(clause, ahead.of(i, frame).forItem(loop, items.get(i)))).toList();
      }
    });
  }

  /** The values of expressions that don't depend on each other. */
  static List<Value> all(List<Expression> expressions, Frame frame) {
    var indexes = IntStream.range(0, expressions.size()).<Value>mapToObj(Value.Int::new).toList();
    BiConsumer<Value, Frame> work = (index, at) -> Evaluator.evaluate(expressions.get(indexes.indexOf(index)), at);
    try (var ahead = new AskedAhead(indexes, work, frame, true)) {
      return IntStream.range(0, expressions.size())
          .mapToObj(i -> Evaluator.evaluate(expressions.get(i), ahead.of(i, frame))).toList();
    }
  }

  private static boolean isWorthIt(List<Value> items, Expression asked, Frame frame) {
    return items.size() > 1 && frame.program().sideBySide().most() > 1
        && (LookingParts.looks(asked, frame.module()) || LookingParts.usesLambdas(asked, frame.environment()));
  }

  /** For the work on each item in a plan, in which nothing changes from one item to the next. */
  public static AskedAhead planned(List<Value> items, BiConsumer<Value, Frame> work, Frame frame) {
    var plan = frame.asking().flatMap(Asking::plan)
        .orElseGet(() -> new PlanAnswers(frame.clock(), frame.program().sideBySide().free()));
    return new AskedAhead(items, work, frame.asking(plan.item()), true);
  }

  /** The same for the thread that goes through the items. */
  public Frame planned(int index) {
    return of(index, frame.asking(plan.orElseThrow().item()));
  }

  private static Value.Function function(Expression.Lambda lambda, Frame frame) {
    return (Value.Function) Evaluator.evaluate(lambda, frame);
  }

  /** Where everything for an item is evaluated by the thread that goes through them. */
  Frame of(int index, Frame from) {
    return isActive ? from.asking(new Item(index, from.asking())) : from;
  }

  /** The lambda for one item after the other; may be called in several places of which each goes on where the one before ended. */
  Value.Function inOrder(Expression.Lambda lambda, Frame from) {
    return arguments -> function(lambda, of(current++, from)).apply(arguments);
  }

  /** Whether the answers for the next item come before a moment. */
  boolean isNextKnownBefore(Instant end) {
    if (threads.isEmpty() || current < first) {
      return true;
    }
    return answers.get(current).awaitEnd(Duration.between(frame.clock().awake(), end));
  }

  /** The questions about an item, of the thread that goes through them. */
  private final class Item implements Asking {
    private final int index;
    private final Optional<Asking> around;

    /** @param around of the list that this one is inside of */
    private Item(int index, Optional<Asking> around) {
      this.index = index;
      this.around = around;
    }

    @Override
    public Object ask(Object question, Supplier<Object> live) {
      return known(question).orElseGet(() -> {
        // Somebody may have asked to stop while this waited for an answer.
        frame.stopping().checkpoint(frame);
        return around.map(outer -> outer.ask(question, live)).orElseGet(live);
      });
    }

    @Override
    public Optional<Object> known(Object question) {
      var known = around.flatMap(outer -> outer.known(question));
      if (known.isPresent() || over.get()) {
        return known;
      }
      begin(index);
      if (threads.isEmpty() || index < first) {
        return Optional.empty();
      }
      answers.get(index).awaitEnd(Limits.FOR_EVER);
      var answer = answers.get(index).take(question);
      answer.ifPresent(found -> heard(question, found));
      return answer;
    }

    @Override
    public void heard(Object question, Object answer) {
      around.ifPresent(outer -> outer.heard(question, answer));
    }

    @Override
    public void beforeSleep() {
      over.set(true);
      around.ifPresent(Asking::beforeSleep);
    }

    @Override
    public Optional<PlanAnswers> plan() {
      return plan;
    }
  }

  /** From this item on; the last one alone has nothing beside it. */
  private void begin(int index) {
    if (!threads.isEmpty() || index >= items.size() - 1 || frame.program().sideBySide().most() == 1) {
      return;
    }
    answers = items.stream().map(item -> new ItemAnswers(frame.clock(), frame.program().sideBySide().free(), plan))
        .toList();
    first = index;
    next.set(index);
    int count = Math.min(frame.program().sideBySide().most(), items.size() - index);
    running = new WorkLatch(frame.clock(), count);
    for (int i = 0; i < count; i++) {
      threads.add(Thread.ofVirtual().name("upg-ahead").unstarted(this::askAhead));
    }
    // Before this thread begins to wait: somebody is always at work.
    frame.clock().atWork(threads.size());
    threads.forEach(Thread::start);
  }

  private boolean isUnwanted() {
    return over.get() || !frame.shielded() && frame.stopping().isStopAsked();
  }

  private void askAhead() {
    try {
      for (int i = next.getAndIncrement(); i < items.size(); i = next.getAndIncrement()) {
        askAhead(i);
        answers.get(i).end();
      }
    } finally {
      running.countDown();
      frame.clock().atWork(-1);
    }
  }

  private void askAhead(int index) {
    if (isUnwanted()) {
      return;
    }
    try {
      work.accept(items.get(index), frame.in(frame.context().interpreter().ahead()).ahead(answers.get(index),
          this::isUnwanted));
    } catch (RuntimeException | Error e) {
      // The thread that goes through the items comes there, too, and tells it.
    }
  }

  /** What is still asked isn't wanted any more. */
  @Override
  public void close() {
    over.set(true);
    threads.forEach(Thread::interrupt);
    // Their questions are interrupted already.
    if (running.awaitUninterruptibly(() -> {})) {
      Thread.currentThread().interrupt();
    }
  }
}
