package dev.upg.show.report;

import dev.upg.show.view.Words;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;

/** Times as the report's reader has them on the wall. */
record Times(ZoneId zone) {
  private static final DateTimeFormatter WITH_ZONE = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss xxx");

  String clock(Instant at) {
    return Words.CLOCK.format(at.atZone(zone));
  }

  String withZone(Instant at) {
    return WITH_ZONE.format(at.atZone(zone));
  }
}
