package dev.upg.run.eval;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Statement;
import dev.upg.language.value.Value;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.Site;
import dev.upg.run.journal.Moment;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** What an expression needs of whoever interprets statements: a run executes them, a plan lists them. */
public interface Interpreter extends PlanFacts {
  /** @param since the change after which the value is certain; empty when it is now, as always in a run */
  record Traced<T>(T value, Optional<String> since) {}

  /** @return the value of a {@code return} that was reached */
  Optional<Value> run(List<Statement> statements, Frame frame);

  /** A node's version before or after its upgrade. */
  void versionSeen(Value.NodeRef node, Optional<String> before, Optional<String> after, Site site);

  /** Whether the answers of probes are journaled. */
  default boolean recordsProbes() {
    return true;
  }

  /** Stores a note of the library. Only a run does. */
  default void note(String key, String value) {}

  /** Records the moment unless there is one about its subject. */
  default void recordOnce(Moment.Once moment) {
    // Only a run has a journal.
  }

  /** The first value that the run, or the plan, has given for this key. */
  default String first(String key, String value) {
    return value;
  }

  /** What {@link #first} has kept outside the journal, as a plan does. */
  default Optional<String> unrecordedFirst(String key) {
    return Optional.empty();
  }

  /** Shows how a file would change: a heading, and then the differences. */
  default void showDiff(Supplier<List<String>> lines) {
    // Only a plan computes them.
  }

  /** Fails because of the files or rights on a node. A plan only warns if one of its changes may alter them. */
  default void refuse(String node, Failure failure) {
    throw failure;
  }

  /** A context of its own for a thread that probes ahead. */
  Context ahead();

  /** Evaluates something, and finds out whether a change that wasn't made yet may alter it. */
  default <T> Traced<T> traced(Supplier<T> work) {
    return new Traced<>(work.get(), Optional.empty());
  }

  /** Runs the body of a function that isn't native. */
  default Value call(CheckedFunction function, List<Value> arguments, Expression.Call call, Frame frame,
      Supplier<Value> body) {
    return body.get();
  }

  /** The value of a name is used. */
  default void used(String name, Environment names) {}

  /** Whether to ask a question of this name that an unattended run passes. A plan lists it. */
  default boolean hasOperator(String question) {
    return true;
  }

  /** Whether a question of this name has had a yes. */
  default boolean isConfirmed(String question) {
    return false;
  }

  /** A change is about to be sent from here. */
  default void beforeChange(Frame frame, Supplier<ChangeMeaning> meaning) {
    // Only a run sends changes.
  }

  /** A loop's body is about to run in this frame. */
  default void beforeTurn(Foreach loop, Frame inside) {
    // Only a run ends with a health check.
  }

  /** Time is about to pass here. */
  default void beforeSleep(Frame frame) {
    // Only a run has checks that this outdates.
  }
}
