package dev.upg;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** A few of many things, chosen by the {@link Seed}. */
public final class Sample {
  private static final boolean ALL = Boolean.getBoolean("sample.all");

  private Sample() {}

  /** How much random input to try: {@code few} in the regular build, {@code all} in the sweep. */
  public static int count(int few, int all) {
    return ALL ? all : few;
  }

  /** @param size how many of them the usual build tests */
  public static <T> List<T> of(int size, Collection<T> all) {
    var chosen = new ArrayList<>(all);
    if (ALL || size >= chosen.size()) {
      return chosen;
    }
    Collections.shuffle(chosen, new Random(Seed.VALUE));
    return List.copyOf(chosen.subList(0, size));
  }
}
