package dev.upg.tests.resume;

/** A broken invariant. It ends its trial. */
final class Violation extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String rule;

  /** @param rule the invariant and how it was broken, in the same words for every scenario */
  Violation(String rule, String details) {
    super(rule + ": " + details, null, false, false);
    this.rule = rule;
  }

  String rule() {
    return rule;
  }
}
