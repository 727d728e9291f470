package dev.upg.clusters.pegasus.model;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** What can be proposed for a partition. */
public enum ActionType {
  ASSIGN_PRIMARY, UPGRADE_TO_PRIMARY, ADD_SECONDARY, UPGRADE_TO_SECONDARY, DOWNGRADE_TO_SECONDARY, DOWNGRADE_TO_INACTIVE, REMOVE;

  public static Optional<ActionType> parse(String word) {
    return Arrays.stream(values()).filter(type -> type.name().equals(word.toUpperCase(Locale.ROOT))).findFirst();
  }
}
