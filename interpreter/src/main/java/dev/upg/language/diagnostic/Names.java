package dev.upg.language.diagnostic;

import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;

/** Names in one line for people: all of a few, else the first and how many more there are. */
public final class Names {
  private static final int FEW = 10;
  private static final int FIRST = 3;

  private Names() {}

  public static String of(Collection<String> names) {
    return of(names, FEW);
  }

  /** @param few so many are told in full */
  public static String of(Collection<String> names, int few) {
    return names.size() <= few
        ? String.join(", ", names)
        : names.stream().limit(FIRST).collect(Collectors.joining(", ")) + more(names.size() - FIRST);
  }

  /** All of them, each in backticks. */
  public static String quoted(Collection<String> names) {
    return names.stream().map(name -> "`" + name + "`").collect(Collectors.joining(", "));
  }

  /** What follows the names that are told. */
  public static String more(int count) {
    return String.format(Locale.ROOT, " and %,d more", count);
  }
}
