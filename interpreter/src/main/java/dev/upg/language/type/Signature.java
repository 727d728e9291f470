package dev.upg.language.type;

import java.util.List;
import java.util.Locale;

/**
 * What a caller must know of something that can be called.
 *
 * @param module where it is declared; the playbook's title file counts as module {@code ""}
 */
public record Signature(String module, String name, Kind kind, List<Parameter> parameters, Type result) {
  public Signature {
    parameters = List.copyOf(parameters);
  }

  /** Whether a native function stands for a single {@code probe} command, or a single request for a secret, whose result it returns. */
  public boolean isOneProbe() {
    return kind == Kind.PROBE && (result == Type.Simple.COMMAND_RESULT || result == Type.Simple.SECRET);
  }

  /** @param optional has a default */
  public record Parameter(String name, Type type, boolean optional) {}

  public enum Kind {
    FUN, PROBE, ACTION, SCOPE, RECORD;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    public Effect effect() {
      return switch (this) {
        case FUN, RECORD -> Effect.PURE;
        case PROBE -> Effect.PROBE;
        case ACTION, SCOPE -> Effect.ACTION;
      };
    }
  }
}
