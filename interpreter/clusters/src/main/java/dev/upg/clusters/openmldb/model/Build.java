package dev.upg.clusters.openmldb.model;

import dev.upg.language.value.Version;

/**
 * What a program says of itself: {@code 0.9.2-bfe5ba66}.
 *
 * @param number {@code X.Y.Z}
 * @param commit its first eight digits
 */
public record Build(String number, String commit) {
  @Override
  public String toString() {
    return number + "-" + commit;
  }

  public boolean isAtLeast(String other) {
    return Version.parse(number).compareTo(Version.parse(other)) >= 0;
  }
}
