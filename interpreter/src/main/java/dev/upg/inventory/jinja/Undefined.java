package dev.upg.inventory.jinja;

import java.util.function.Supplier;

/** The value of a name or key that doesn't exist. Only {@code default} and tests such as {@code defined} accept it. */
public record Undefined(String name) {
  /** The value of {@code a if false}, which prints as nothing. */
  static final Undefined NO_ELSE = new Undefined("else");

  /** What needs an undefined value is undefined itself, so a {@code default} further out applies. */
  public static Object ifMissing(Supplier<Object> value) {
    try {
      return value.get();
    } catch (TemplateFailure e) {
      return e.undefined().orElseThrow(() -> e);
    }
  }
}
