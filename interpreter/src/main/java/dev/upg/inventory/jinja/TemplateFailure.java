package dev.upg.inventory.jinja;

import java.util.Optional;

/** A template has no value. The message completes "the template …". */
public final class TemplateFailure extends RuntimeException {
  private final Optional<Undefined> undefined;

  public TemplateFailure(String message) {
    super(message);
    this.undefined = Optional.empty();
  }

  TemplateFailure(Undefined undefined) {
    super("needs `" + undefined.name() + "`, which is not defined");
    this.undefined = Optional.of(undefined);
  }

  public static TemplateFailure unsupported(String what) {
    return new TemplateFailure("uses " + what + ", which upg doesn't evaluate");
  }

  /** Present if that is the cause; another template may have a default for it. */
  Optional<Undefined> undefined() {
    return undefined;
  }
}
