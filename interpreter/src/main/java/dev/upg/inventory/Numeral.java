package dev.upg.inventory;

/** A number with its spelling, which a {@code string} or a {@code version} keeps: {@code 3.10}, {@code 0640}. */
public record Numeral(Number value, String text) {
  /** Other values, and integers in their plain spelling, are returned as they are. */
  static Object of(Object value, String text) {
    return value instanceof Number number && (value instanceof Double || !value.toString().equals(text))
        ? new Numeral(number, text)
        : value;
  }

  /** The value as Ansible has it. */
  static Object unspelled(Object value) {
    return Values.mapLeaves(value, leaf -> leaf instanceof Numeral numeral ? numeral.value : leaf);
  }

  @Override
  public String toString() {
    return text;
  }
}
