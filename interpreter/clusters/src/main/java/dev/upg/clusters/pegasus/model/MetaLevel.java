package dev.upg.clusters.pegasus.model;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** What the meta leader does by itself, from nothing to curing and balancing. */
public enum MetaLevel {
  STOPPED, BLIND, FREEZED, STEADY, LIVELY;

  /** The word of the admin shell, in any case; empty when it is none. */
  public static Optional<MetaLevel> parse(String word) {
    return Arrays.stream(values()).filter(level -> level.word().equals(word.toLowerCase(Locale.ROOT))).findFirst();
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  boolean cures() {
    return this == STEADY || this == LIVELY;
  }
}
