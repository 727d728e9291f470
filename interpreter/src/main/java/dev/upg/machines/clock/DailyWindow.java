package dev.upg.machines.clock;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The same local hours on every day. An end before the start is on the next day. */
public record DailyWindow(LocalTime start, LocalTime end, ZoneId zone) {
  private static final Pattern TEXT = Pattern.compile("(\\d\\d?:\\d\\d)-(\\d\\d?:\\d\\d) +(\\S+)");

  /** Reads {@code 22:00-05:00 Europe/Berlin}; empty if it isn't a window. */
  public static Optional<DailyWindow> parse(String text) {
    var parts = TEXT.matcher(text.strip());
    var time = DateTimeFormatter.ofPattern("H:mm");
    try {
      return Optional.of(parts).filter(any -> parts.matches())
          .map(any -> new DailyWindow(LocalTime.parse(parts.group(1), time), LocalTime.parse(parts.group(2), time),
              ZoneId.of(parts.group(3))))
          .filter(window -> !window.start.equals(window.end));
    } catch (DateTimeException e) {
      return Optional.empty();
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
