package dev.upg.run.clock;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The same local hours on every day. An end before the start is on the next day. */
public record DailyWindow(LocalTime start, LocalTime end, ZoneId zone) {
  private static final Pattern TEXT = Pattern
      .compile("(?U)\\s*(\\d[^-–\\s]*)\\s*[-–]\\s*(\\d[^-–\\s]*)(?:\\s+(\\S.*?))?\\s*");

  /**
   * Reads {@code 22:00-05:00 Europe/Berlin}.
   *
   * @throws IllegalArgumentException with the mistake, in words for the operator
   */
  public static DailyWindow parse(String text) {
    var parts = TEXT.matcher(text.replaceFirst("(:\\d\\d)(?=[A-Z]{3}|[A-Z][a-z]{2})", "$1 "));
    if (text.contains(",")) {
      throw new IllegalArgumentException("it can have only one range of hours");
    }
    if (!parts.matches()) {
      throw new IllegalArgumentException(text.matches("(?U)\\s*\\p{L}.*\\d:\\d.*")
          ? "it must start with a time, since a window applies to every day"
          : "it needs two times with `-` between them");
    }
    var start = time(parts.group(1));
    var end = time(parts.group(2));
    if (start.equals(end)) {
      throw new IllegalArgumentException("it starts and ends at the same time; for no limit, use `none`");
    }
    if (parts.group(3) == null) {
      throw new IllegalArgumentException("it has no time zone");
    }
    return new DailyWindow(start, end, zone(parts.group(3)));
  }

  private static LocalTime time(String text) {
    if (!text.matches("([01]?\\d|2[0-3]):[0-5]\\d|24:00")) {
      throw new IllegalArgumentException("`" + text + "` isn't a time from 00:00 to 24:00");
    }
    return LocalTime.parse(text, DateTimeFormatter.ofPattern("H:mm"));
  }

  private static ZoneId zone(String text) {
    try {
      return ZoneId.of(text);
    } catch (DateTimeException e) {
      var wanted = "/" + text.replace(' ', '_').toLowerCase(Locale.ROOT);
      throw new IllegalArgumentException("`" + text + "` isn't a time zone" + ZoneId.getAvailableZoneIds().stream()
          .filter(id -> ("/" + id.toLowerCase(Locale.ROOT)).endsWith(wanted))
          .min(Comparator.comparingInt(String::length))
          .map(id -> "; write `" + id + "`").orElse(""), e);
    }
  }

  /** When it closes; empty if it isn't open now. */
  public Optional<Instant> closes(Instant now) {
    return days(now).filter(day -> !opening(day).isAfter(now)).map(this::closing).filter(now::isBefore).findFirst();
  }

  /** The local date and time at which it next opens. */
  public String next(Instant now) {
    return DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm VV")
        .format(days(now).map(this::opening).filter(now::isBefore).findFirst().orElseThrow().atZone(zone));
  }

  private Stream<LocalDate> days(Instant now) {
    var today = LocalDate.ofInstant(now, zone);
    return today.minusDays(1).datesUntil(today.plusDays(3)).filter(day -> opening(day).isBefore(closing(day)));
  }

  private Instant opening(LocalDate day) {
    return reached(day.atTime(start));
  }

  private Instant closing(LocalDate day) {
    return reached(day.plusDays(end.isBefore(start) ? 1 : 0).atTime(end));
  }

  /** The first moment at which local clocks show this time, or skip it. */
  private Instant reached(LocalDateTime time) {
    var change = zone.getRules().getTransition(time);
    return change != null && change.isGap() ? change.getInstant() : time.atZone(zone).toInstant();
  }

  @Override
  public String toString() {
    return start + "-" + end + " " + zone;
  }
}
