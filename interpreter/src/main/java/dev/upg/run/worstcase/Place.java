package dev.upg.run.worstcase;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.source.Span;
import dev.upg.run.effect.Limits;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Where in the program the analysis stands.
 *
 * @param names what is known of what can be named here; {@code let} adds to it
 * @param returned what the function may give back, as far as it was read
 */
record Place(CheckedModule module, Map<String, AbstractValue> names, List<AbstractValue> returned, Around around) {
  /** Whose work a loop does here. */
  enum Work {
    OWN,
    /** That of a node's turn or of a scope. */
    OTHER,
    /** The limit leaves nothing to do here, or only the run can tell. */
    UNKNOWN
  }

  /**
   * What surrounds it, also across calls.
   *
   * @param inLook whether a wait asks this, whose time cuts probes short
   * @param guards how long it takes to ask all guards again before a change
   * @param block under a limit: the outermost {@code with} or loop whose body this is in
   */
  record Around(boolean inLook, TimeBound guards, Work work, Optional<Span> block) {
    static final Around NOTHING = new Around(false, TimeBound.ZERO, Work.OWN, Optional.empty());

    /** A wait counts its own time, so a probe in its condition adds only what it may overrun. */
    TimeBound probe(TimeBound timeout) {
      return inLook && timeout.known().filter(known -> known.compareTo(Limits.LAST_LOOK) <= 0).isEmpty()
          ? TimeBound.of(Limits.LAST_LOOK)
          : timeout;
    }
  }

  static Place of(CheckedModule module, Map<String, AbstractValue> names, Around around) {
    return new Place(module, new HashMap<>(names), new ArrayList<>(), around);
  }

  Place inner() {
    return in(around);
  }

  Place with(String name, AbstractValue value) {
    var inner = inner();
    inner.names.put(name, value);
    return inner;
  }

  Place inLook() {
    return in(new Around(true, around.guards, around.work, around.block));
  }

  /** What puts things back: a wait around it doesn't cut it short. */
  Place shielded() {
    return in(new Around(false, around.guards, around.work, around.block));
  }

  Place guarded(TimeBound check) {
    return in(new Around(around.inLook, around.guards.plus(check), around.work, around.block));
  }

  /** What the run may never reach stays so. */
  Place within(Work work) {
    return around.work.compareTo(work) >= 0 ? this : in(new Around(around.inLook, around.guards, work, around.block));
  }

  Place inBodyOf(Span block) {
    return in(new Around(around.inLook, around.guards, around.work, around.block.or(() -> Optional.of(block))));
  }

  private Place in(Around other) {
    return new Place(module, new HashMap<>(names), returned, other);
  }
}
