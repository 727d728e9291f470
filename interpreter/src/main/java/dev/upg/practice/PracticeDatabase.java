package dev.upg.practice;

import java.util.List;

/** A database that has a practice cluster. Implementations are found by {@link java.util.ServiceLoader}. */
public interface PracticeDatabase {
  /** The name of its module in the standard library. */
  String name();

  List<PracticeFault> faults();

  /** False for real servers, whose waits can't be skipped. */
  default boolean isModel() {
    return true;
  }

  /**
   * Checks versions, topology and faults; nothing is started yet. The running cluster has the measurements.
   *
   * @throws IllegalArgumentException when there is no such version or fault; its message is for the user
   */
  PracticePlan plan(PracticeOptions options);
}
