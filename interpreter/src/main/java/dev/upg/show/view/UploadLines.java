package dev.upg.show.view;

import dev.upg.language.diagnostic.Cells;
import dev.upg.run.event.RunEvent;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Describes uploads, and decides which of their reports get a line in a log: the last, and others at growing intervals. */
final class UploadLines {
  static final long MIB = 1 << 20;
  private static final long FIRST_SECONDS = 10;
  private static final long LONGEST_SECONDS = 60;

  /** By command, the elapsed seconds at which its next line is due. */
  private final Map<Long, Long> due = new HashMap<>();

  synchronized boolean isWorthALine(RunEvent.Uploaded upload) {
    long seconds = upload.elapsed().toSeconds();
    if (upload.complete()) {
      due.remove(upload.id());
      return true;
    }
    if (seconds < due.getOrDefault(upload.id(), FIRST_SECONDS)) {
      return false;
    }
    due.put(upload.id(), seconds + Math.min(seconds, LONGEST_SECONDS));
    return true;
  }

  static String text(RunEvent.Uploaded upload) {
    return (upload.complete() ? "sent " : "sending ") + Cells.oneLine(upload.file()) + ": "
        + amount(upload, upload.elapsed());
  }

  /** The bytes, and their average rate over this time. */
  static String amount(RunEvent.Uploaded upload, Duration elapsed) {
    return size(upload.bytes()) + (upload.complete() ? "" : " of " + size(upload.totalBytes())) + " at "
        + size(upload.bytes() * 1000 / Math.max(1, elapsed.toMillis())) + "/s";
  }

  private static String size(long bytes) {
    int power = Math.min(3, (Long.SIZE - 1 - Long.numberOfLeadingZeros(bytes | 1)) / 10);
    return power == 0
        ? bytes + " B"
        : String.format(Locale.ROOT, "%.1f %ciB", bytes / Math.pow(1024, power), "KMG".charAt(power - 1));
  }
}
