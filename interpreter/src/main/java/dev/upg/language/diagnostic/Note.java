package dev.upg.language.diagnostic;

/**
 * A line below the source. {@code name} is {@code note} or {@code help}; a run failure names its facts instead:
 * {@code node}, {@code command}, {@code output}, {@code done}, {@code left}, {@code put back}, {@code next}.
 */
public record Note(String name, String text) {
  /** Quotes a part of the failed condition, with its value. */
  public static final String VALUE = "value";

  /** How a note's name is shown to people. The name itself is fixed: it is in JSON output and in stored runs. */
  public static String label(String name) {
    return switch (name) {
      case "put back" -> "restored";
      case "NOT put back" -> "NOT restored";
      case "not finished" -> "unfinished";
      case "looked" -> "checked";
      case "last held" -> "last passed";
      case "written in" -> "location";
      case "known" -> "details";
      case "reads" -> "contents";
      default -> name;
    };
  }

  public String label() {
    return label(name);
  }
}
