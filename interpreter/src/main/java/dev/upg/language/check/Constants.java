package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.tree.Expression;
import dev.upg.language.value.Version;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Texts of the program that must have a form of their own: what would fail in the run is told before it. */
final class Constants {
  private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

  private Constants() {}

  /** The arguments of the library's functions. */
  static void arguments(CheckedFunction function, List<Optional<Expression>> arguments, Context context) {
    switch (function.qualifiedName()) {
      case "core.version", "text.version" -> arguments.getFirst().ifPresent(text -> version(text, context));
      case "text.find", "text.find_all" -> arguments.getLast().ifPresent(text -> regex(text, context));
      default -> {
      }
    }
  }

  private static void version(Expression text, Context context) {
    if (text.constant().filter(written -> !Version.isValid(written)).isPresent()) {
      context.error(Code.BAD_CONSTANT, "Invalid version", text.span(),
          "expected numbers separated by dots, such as `2.5.0` or `2.00.8.12-rc1`");
    }
  }

  static void regex(Expression text, Context context) {
    text.constant().ifPresent(written -> {
      try {
        Pattern.compile(written);
      } catch (PatternSyntaxException e) {
        context.error(Code.BAD_CONSTANT, "Invalid regular expression", text.span(),
            e.getDescription().toLowerCase(java.util.Locale.ROOT),
            "Escape special characters with `\\`. This is easiest in triple quotes: `\"\"\"a\\(b\"\"\"`.");
      }
    });
  }

  static void variable(Expression text, Context context) {
    if (text.constant().filter(name -> !VARIABLE.matcher(name).matches()).isPresent()) {
      context.error(Code.BAD_CONSTANT, "Invalid environment variable name", text.span(),
          "expected ASCII letters, digits and `_`, not starting with a digit");
    }
  }
}
