package dev.upg.run.worstcase;

import dev.upg.language.check.CheckedProgram;
import dev.upg.language.tree.Statement;
import dev.upg.language.value.Value;
import dev.upg.run.bind.Bound;
import dev.upg.run.eval.NativeFunction;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;

/** The parts of one analysis, which know each other through it, and what they found. */
final class Analysis {
  final CheckedProgram program;
  final Map<String, NativeFunction> natives;
  final Map<String, AbstractValue> globals;
  final Expressions expressions = new Expressions(this);
  final Calls calls = new Calls(this);
  final Statements statements = new Statements(this);
  final Map<Statement, TimeBound> found = new IdentityHashMap<>();
  final LimitedLoops limited;
  /** Only an action can ask, so no other expression is read unless its value is needed. The times mean nothing then. */
  boolean findsOnlyQuestions;
  private long failures;

  Analysis(CheckedProgram program, Map<String, NativeFunction> natives, Map<String, AbstractValue> globals,
      Optional<Bound> bound) {
    this.program = program;
    this.natives = natives;
    this.globals = globals;
    this.limited = new LimitedLoops(this, bound.filter(given -> given.limit().isPresent()));
  }

  /** How many nodes may have failed in the loops met so far, while the run goes on. */
  long failures() {
    return failures;
  }

  /** @param stopAfter with how many a loop ends */
  void mayFail(AbstractValue stopAfter) {
    long number = stopAfter.only().orElse(null) instanceof Value.Int(var one) ? one : Integer.MAX_VALUE;
    failures = Math.max(failures, number - 1);
  }

  /** A statement of a function may be met many times: the longest counts. */
  void note(Statement statement, TimeBound time) {
    found.merge(statement, time, TimeBound::max);
  }
}
