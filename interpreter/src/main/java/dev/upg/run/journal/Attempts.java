package dev.upg.run.journal;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The changes that a {@link HistoryReader} has read so far. Each number is the index of an entry. */
final class Attempts {
  /** Each attempt, unless it never started. */
  final List<Map.Entry<Place, Integer>> begun = new ArrayList<>();
  /** Those that completed. */
  final List<Map.Entry<Place, Integer>> changes = new ArrayList<>();
  /** Changes whose last attempt has no result. */
  final Set<Place> incomplete = new HashSet<>();
  /** Changes that are to run again. */
  final Set<Place> repeated = new HashSet<>();
}
