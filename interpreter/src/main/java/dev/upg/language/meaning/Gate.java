package dev.upg.language.meaning;

/** How much a condition says about health, least first. */
public enum Gate {
  NONE, NODE, CLUSTER;

  public Gate or(Gate other) {
    return compareTo(other) >= 0 ? this : other;
  }

  public Gate and(Gate other) {
    return compareTo(other) <= 0 ? this : other;
  }
}
