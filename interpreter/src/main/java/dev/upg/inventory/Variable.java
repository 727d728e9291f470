package dev.upg.inventory;

import dev.upg.language.source.Span;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** A variable of a node and where it comes from. Its templates are evaluated when its value is first needed. */
public final class Variable {
  private final Setting setting;
  private final Supplier<Templates.Result> result;

  Variable(Setting setting, Supplier<Templates.Result> result) {
    this.setting = setting;
    this.result = result;
  }

  public String name() {
    return setting.name();
  }

  public Span origin() {
    return setting.origin();
  }

  /** String, Boolean, Long, Double, {@link Vaulted}, {@link Unevaluated}, or a List or Map of these; empty for null. */
  public Optional<Object> value() {
    return spelled().map(Numeral::unspelled);
  }

  /** As {@link #value()}, with a {@link Numeral} where a number's spelling may matter. */
  public Optional<Object> spelled() {
    return result.get().value();
  }

  /** The variables, keys and environment variables that the value was made from. */
  public Set<String> sources() {
    return result.get().sources();
  }
}
