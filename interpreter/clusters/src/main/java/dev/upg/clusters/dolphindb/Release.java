package dev.upg.clusters.dolphindb;

import dev.upg.clusters.hosted.Releases;
import java.util.List;

/** A release that the practice cluster can run. */
record Release(String number, String date) {
  /**
   * Those of the documentation's example; a patch of the later one, whose date isn't known here; and two recent ones, which report their
   * release dates.
   */
  static final Releases<Release> ALL = new Releases<>(DolphindbLayout.TITLE,
      List.of(new Release("2.00.7.4", "2022.12.08"), new Release("2.00.8.12", "2023.01.10"),
          new Release("2.00.8.13", "2023.02.01"), new Release("3.00.4", "2025.09.05"),
          new Release("3.00.5", "2026.02.11")),
      release -> List.of(release.number));

  /** Its first three parts, which identify the matching plugins. */
  String feature() {
    return String.join(".", List.of(number.split("\\.")).subList(0, 3));
  }

  /** As {@code version()} tells it. */
  String told() {
    return number + " " + date;
  }

  /** As the vendor names it. */
  String archive() {
    return "DolphinDB_Linux64_V" + number + ".zip";
  }
}
