package dev.upg.lint.flow;

import dev.upg.language.tree.Block;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Follows statements along all their paths. What is known at a place is an {@code S}, which never changes and has
 * {@code equals}; where paths meet, {@link #join} says what is known of both.
 *
 * <p>By default, a statement that fails has had its effect: what it was about to do may have happened. A loop is taken to run at least once,
 * since a rule about nodes that aren't there would be of no use.
 */
public interface Paths<S> {
  /** More rounds than a loop needs until nothing new comes of it. */
  int MOST_ROUNDS = 8;

  /** What is known at the end, at a {@code return}, and where it failed; empty where no path leads. */
  record Ends<S>(Optional<S> normal, Optional<S> returned, Optional<S> failed) {
    /** Where it ends without a failure. */
    public Stream<S> completed() {
      return Stream.concat(normal.stream(), returned.stream());
    }
  }

  /**
   * What a step does to what is known.
   *
   * @param step a statement without a block in it; an {@code if} or loop of which only the condition, or the list, is meant; a
   *     call of a scope that is entered; a wait or {@code ensure} whose condition holds now
   */
  S after(Node step, S before);

  S join(S one, S other);

  /** What is known if the step that was just passed to {@link #after} fails. */
  default S failed(S before, S after) {
    return after;
  }

  /** What is known in one branch of an {@code if}; empty if it is never taken. */
  default Optional<S> assuming(Statement.If branch, boolean holds, S before) {
    return Optional.of(before);
  }

  /** Whether an {@code ensure} can pass without running its block, or a wait without its {@code repeating}. */
  default boolean mayHoldAtOnce(Statement check, Expression condition, S before) {
    return true;
  }

  /** The scopes of a {@code with} are left: at the end of its block, and when that fails or returns. */
  default S left(Statement.With with, S before) {
    return before;
  }

  default Ends<S> follow(List<Statement> statements, S start) {
    var ends = reached(start);
    for (var statement : statements) {
      if (ends.normal.isEmpty()) {
        break;
      }
      ends = then(ends, follow(statement, ends.normal.get()));
    }
    return ends;
  }

  private Ends<S> follow(Statement statement, S start) {
    return switch (statement) {
      case Statement.Let let -> step(let, start);
      case Statement.Env env -> step(env, start);
      case Statement.Evaluate evaluate -> step(evaluate, start);
      case Statement.Require require -> step(require, start);
      case Statement.Confirm confirm -> step(confirm, start);
      case Statement.Pause pause -> reached(after(pause, start));
      case Statement.Say say -> reached(after(say, start));
      case Statement.Fail fail -> new Ends<>(Optional.empty(), Optional.empty(), Optional.of(start));
      case Statement.Return back -> new Ends<>(Optional.empty(), Optional.of(after(back, start)),
          back.value().isPresent() ? Optional.of(start) : Optional.empty());
      case Statement.Step step -> follow(step.body().statements(), start);
      case Statement.Guard guard -> alsoFails(follow(guard.body().statements(), start), start);
      case Statement.If branch -> branch(branch, start);
      case Statement.Ensure ensure -> ensure(ensure, start);
      case Statement.With with -> with(with, start);
      case Statement.Try attempt -> attempt(attempt, start);
      case Foreach loop -> loop(loop, start);
      case WaitUntil wait -> await(wait, start);
    };
  }

  private Ends<S> step(Node step, S start) {
    var after = after(step, start);
    return new Ends<>(Optional.of(after), Optional.empty(), Optional.of(failed(start, after)));
  }

  private Ends<S> reached(S known) {
    return new Ends<>(Optional.of(known), Optional.empty(), Optional.empty());
  }

  private Ends<S> branch(Statement.If branch, S start) {
    var asked = after(branch, start);
    var never = new Ends<S>(Optional.empty(), Optional.empty(), Optional.empty());
    var then = assuming(branch, true, asked).map(known -> follow(branch.then().statements(), known))
        .orElse(never);
    var otherwise = assuming(branch, false, asked)
        .map(known -> follow(branch.otherwise().map(Block::statements).orElse(List.of()), known)).orElse(never);
    return alsoFails(either(then, otherwise), asked);
  }

  private Ends<S> ensure(Statement.Ensure ensure, S start) {
    var ends = remedied(ensure, ensure.condition(), ensure.body().statements(), start);
    return new Ends<>(ends.normal.map(known -> after(ensure, known)), ends.returned,
        merge(ends.failed, ends.normal));
  }

  private Ends<S> remedied(Statement check, Expression condition, List<Statement> remedy, S start) {
    var ends = follow(remedy, start);
    return alsoFails(mayHoldAtOnce(check, condition, start) ? either(reached(start), ends) : ends, start);
  }

  private Ends<S> with(Statement.With with, S start) {
    var entered = start;
    for (Expression scope : with.scopes()) {
      entered = after(scope, entered);
    }
    var body = alsoFails(follow(with.body().statements(), entered), entered);
    return new Ends<>(body.normal.map(known -> left(with, known)),
        body.returned.map(known -> left(with, known)), body.failed.map(known -> left(with, known)));
  }

  private Ends<S> attempt(Statement.Try attempt, S start) {
    var ends = follow(attempt.body().statements(), start);
    if (attempt.rescue().isPresent() && ends.failed.isPresent()) {
      var rescued = follow(attempt.rescue().get().body().statements(), ends.failed.get());
      ends = either(new Ends<>(ends.normal, ends.returned, Optional.empty()), rescued);
    }
    if (attempt.always().isEmpty()) {
      return ends;
    }
    var always = attempt.always().get().statements();
    var normal = ends.normal.map(known -> follow(always, known));
    var returned = ends.returned.map(known -> follow(always, known));
    var failed = ends.failed.map(known -> follow(always, known));
    var inside = merge(merge(normal.flatMap(Ends::failed), returned.flatMap(Ends::failed)),
        merge(failed.flatMap(Ends::failed), failed.flatMap(Ends::normal)));
    return new Ends<>(normal.flatMap(Ends::normal),
        merge(returned.flatMap(Ends::normal), normal.flatMap(Ends::returned)), inside);
  }

  private Ends<S> loop(Foreach loop, S start) {
    var before = after(loop, start);
    var ends = follow(loop.body().statements(), before);
    for (int round = 0; round < MOST_ROUNDS && ends.normal.isPresent(); round++) {
      var next = either(ends, follow(loop.body().statements(), ends.normal.get()));
      if (next.equals(ends)) {
        break;
      }
      ends = next;
    }
    return alsoFails(ends, before);
  }

  private Ends<S> await(WaitUntil wait, S start) {
    var nudge = wait.repeating().map(repeating -> repeating.body().statements()).orElse(List.of());
    var nudged = remedied(wait, wait.condition(), nudge, start);
    var waiting = nudged.normal.orElse(start);
    var held = new Ends<S>(Optional.of(after(wait, waiting)), nudged.returned, nudged.failed);
    return wait.otherwise().map(block -> either(held, follow(block.statements(), waiting)))
        .orElseGet(() -> alsoFails(held, waiting));
  }

  private Ends<S> then(Ends<S> first, Ends<S> next) {
    return new Ends<>(next.normal, merge(first.returned, next.returned), merge(first.failed, next.failed));
  }

  private Ends<S> either(Ends<S> one, Ends<S> other) {
    return new Ends<>(merge(one.normal, other.normal), merge(one.returned, other.returned),
        merge(one.failed, other.failed));
  }

  private Ends<S> alsoFails(Ends<S> ends, S known) {
    return new Ends<>(ends.normal, ends.returned, merge(ends.failed, Optional.of(known)));
  }

  private Optional<S> merge(Optional<S> one, Optional<S> other) {
    return one.isEmpty() ? other : other.isEmpty() ? one : Optional.of(join(one.get(), other.get()));
  }
}
