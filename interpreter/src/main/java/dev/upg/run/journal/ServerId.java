package dev.upg.run.journal;

/**
 * One server of a node, as its {@code service.Service} describes it.
 *
 * @param place what tells it from another of that name, such as its unit or its directory
 */
public record ServerId(String name, String place) {
  /** For work that names no server. It may be about each of the node's. */
  public static final ServerId ANY = new ServerId("", "");

  public boolean isNamed() {
    return !equals(ANY);
  }

  /** Whether both can be the same server. */
  public boolean overlaps(ServerId other) {
    return !isNamed() || !other.isNamed() || equals(other);
  }
}
