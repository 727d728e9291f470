package dev.upg.run.worstcase;

import java.util.List;

/** What an expression gives, and how long that takes at most. */
record Evaluated(AbstractValue value, TimeBound time) {
  static Evaluated at(AbstractValue value) {
    return new Evaluated(value, TimeBound.ZERO);
  }

  static List<AbstractValue> values(List<Evaluated> all) {
    return all.stream().map(Evaluated::value).toList();
  }

  static TimeBound total(List<Evaluated> all) {
    return all.stream().map(Evaluated::time).reduce(TimeBound.ZERO, TimeBound::plus);
  }

  Evaluated after(TimeBound before) {
    return new Evaluated(value, before.plus(time));
  }
}
