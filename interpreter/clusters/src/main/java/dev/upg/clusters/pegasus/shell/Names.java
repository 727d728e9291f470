package dev.upg.clusters.pegasus.shell;

import dev.upg.clusters.pegasus.model.Address;
import dev.upg.clusters.pegasus.model.ServerVersion;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/** How addresses are read and times are written. */
final class Names {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");

  private Names() {}

  /** Up to 2.5 only an IP address is one; empty when {@code text} isn't. */
  static Optional<Address> read(String text, ServerVersion reader) {
    return Address.parse(text).filter(address -> address.isIp() || reader.speaksJson());
  }

  /** Local time, as servers show it. */
  static String time(Instant instant) {
    return TIME.format(instant.atZone(ZoneId.systemDefault()));
  }
}
