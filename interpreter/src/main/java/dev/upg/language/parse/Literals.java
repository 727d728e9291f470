package dev.upg.language.parse;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Expression;
import dev.upg.language.value.Quantities;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.Pattern;

/** The values of numbers. One that doesn't fit is reported and taken as 0. */
record Literals(Problems problems) {
  private static final Pattern DURATION_PART = Pattern.compile("([0-9]+)(ms|s|m|h|d)");

  static boolean isUnit(String text) {
    return Quantities.MILLISECONDS.containsKey(text) || Quantities.BYTES.containsKey(text);
  }

  long integer(Span span) {
    try {
      return Long.parseLong(span.text());
    } catch (NumberFormatException tooLarge) {
      return tooLarge(span, "the largest integer is " + Long.MAX_VALUE);
    }
  }

  Expression duration(Span span) {
    long total = 0;
    long lastUnit = Long.MAX_VALUE;
    var parts = DURATION_PART.matcher(span.text());
    try {
      while (parts.find()) {
        long unit = Quantities.MILLISECONDS.get(parts.group(2));
        if (unit >= lastUnit) {
          problems.syntax(Diagnostic
              .error(Code.BAD_UNIT, "Duration units must go from largest to smallest", span,
                  "`" + parts.group(2) + "` is out of order")
              .help("For example: `1h30m`."));
          break;
        }
        lastUnit = unit;
        total = Math.addExact(total, Math.multiplyExact(Long.parseLong(parts.group(1)), unit));
      }
    } catch (ArithmeticException | NumberFormatException tooLarge) {
      total = tooLarge(span, "exceeds the maximum duration");
    }
    return new Expression.DurationLiteral(span, Duration.ofMillis(total));
  }

  Expression size(Span span) {
    var text = span.text();
    var unit = text.replaceFirst("^[0-9]+", "");
    long bytes;
    try {
      bytes = Math.multiplyExact(Long.parseLong(text.replace(unit, "")), Quantities.BYTES.get(unit));
    } catch (ArithmeticException | NumberFormatException tooLarge) {
      bytes = tooLarge(span, "exceeds the maximum size");
    }
    return new Expression.SizeLiteral(span, bytes);
  }

  Expression percent(Span span) {
    var text = span.text();
    return new Expression.PercentLiteral(span, new BigDecimal(text.substring(0, text.length() - 1)));
  }

  Expression floating(Span span) {
    double value = Double.parseDouble(span.text());
    if (Double.isInfinite(value)) {
      value = tooLarge(span, "out of range for a `float`");
    }
    return new Expression.FloatLiteral(span, value);
  }

  private long tooLarge(Span span, String label) {
    problems.syntax(Diagnostic.error(Code.NUMBER_TOO_LARGE, "This number is too large", span, label)
        .help("Use a smaller number."));
    return 0;
  }
}
