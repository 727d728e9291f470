package dev.upg.lint.flow;

import dev.upg.language.check.Mark;
import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.command.Invocation;
import dev.upg.language.meaning.Availability.Transition;
import dev.upg.language.meaning.Term;
import java.util.stream.Stream;

/** What commands and calls do to a server. A disruption that isn't known to be a stop is taken for a restart. */
record StopsAndStarts(Functions functions) {
  Transition of(Invocation program) {
    var commands = functions.commands();
    if (commands.is(Trait.DISRUPTS, program)) {
      return commands.restarts(program) ? Transition.RESTARTS : Transition.STOPS;
    }
    if (commands.is(Trait.AUXILIARY, program) || commands.is(Trait.PRINTS, program)) {
      return Transition.NONE;
    }
    if (commands.is(Trait.STARTS, program)) {
      return Transition.STARTS;
    }
    return commands.isUnknown(program) ? Transition.MAY_STOP_OR_START : Transition.NONE;
  }

  /** For a call of the library's function, or of a marked one. */
  Transition ofCall(Term call) {
    if (!call.isChange()) {
      return Transition.NONE;
    }
    var step = call.marks().step().orElse(null);
    if (step == Mark.Step.START || call.marks().has(Mark.Kind.STARTS)) {
      return Transition.STARTS;
    }
    if (step != null) {
      return step == Mark.Step.STOP ? Transition.STOPS : Transition.NONE;
    }
    if (functions.commands().disrupts(call)) {
      return call.callee().filter(this::onlyStops).isPresent() ? Transition.STOPS : Transition.RESTARTS;
    }
    boolean starts = call.callee().map(this::starts)
        .orElseGet(() -> call.reaches(function -> function.marks().has(Mark.Kind.STARTS)));
    return starts ? Transition.STARTS : Transition.NONE;
  }

  /** Whether a function or a loop has a known start. */
  boolean starts(Term body) {
    return in(body).anyMatch(change -> change == Transition.STARTS);
  }

  private boolean onlyStops(Term function) {
    var fromStop = in(function).dropWhile(change -> change != Transition.STOPS).toList();
    return !fromStop.isEmpty()
        && fromStop.stream().allMatch(change -> change == Transition.STOPS || change == Transition.NONE);
  }

  private Stream<Transition> in(Term body) {
    var commands = functions.commands();
    return new Trace(commands, body).events().stream().map(Trace.Event::term)
        .filter(term -> term.isChange() && commands.unmarkedCallee(term).isEmpty())
        .flatMap(change -> commands.of(change).isEmpty()
            ? Stream.of(ofCall(change))
            : commands.of(change).stream().map(this::of));
  }
}
