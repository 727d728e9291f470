package dev.upg.run.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DailyWindowTest {
  /** Berlin's clocks skip 02:00-03:00 on March 28, 2027, and repeat that hour on October 31. Both happen at 01:00 UTC. */
  @ParameterizedTest
  @CsvSource(textBlock = """
      22:00-05:00, 01-10T20:59, , 01-10 22:00
      22:00-05:00, 01-10T21:00, 01-11T04:00, 01-11 22:00
      22:00-05:00, 01-11T03:59, 01-11T04:00, 01-11 22:00
      22:00-05:00, 01-11T04:00, , 01-11 22:00
      22:00-24:00, 01-10T22:00, 01-10T23:00, 01-11 22:00
      0:00-2:00, 01-10T23:30, 01-11T01:00, 01-12 00:00
      22:00-05:00, 03-27T21:00, 03-28T03:00, 03-28 22:00
      22:00-02:30, 03-27T21:00, 03-28T01:00, 03-28 22:00
      02:30-05:00, 03-28T00:59, , 03-28 03:00
      02:10-02:50, 03-27T12:00, , 03-29 02:10
      22:00-05:00, 10-30T20:00, 10-31T04:00, 10-31 22:00
      22:00-02:30, 10-31T01:10, , 10-31 22:00
      02:30-05:00, 10-31T01:10, 10-31T04:00, 11-01 02:30
      """)
  void followsLocalClocks(String hours, String now, String closes, String next) {
    var window = DailyWindow.parse(hours + " Europe/Berlin");
    assertEquals(Optional.ofNullable(closes).map(DailyWindowTest::utc), window.closes(utc(now)));
    assertEquals("2027-" + next + " Europe/Berlin", window.next(utc(now)));
  }

  private static Instant utc(String time) {
    return Instant.parse("2027-" + time + ":00Z");
  }

  @ParameterizedTest
  @ValueSource(strings = {"22:00 - 05:00 UTC", "22:00-05:00UTC", " 22:00–5:00  UTC ", "22:00\u00a0-05:00\u00a0UTC"})
  void readsOtherSpellings(String text) {
    assertEquals("22:00-05:00 UTC", DailyWindow.parse(text).toString());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      22:00 UTC                | it needs two times with `-` between them
      1:00-2:00,3:00-4:00 UTC  | it can have only one range of hours
      22:00-05:00              | it has no time zone
      22:00-05:00 berlin       | `berlin` isn't a time zone; write `Europe/Berlin`
      22:00-05:00 utc          | `utc` isn't a time zone; write `UTC`
      22:00-05:00 CEST         | `CEST` isn't a time zone
      00:00-24:00 UTC          | it starts and ends at the same time; for no limit, use `none`
      25:00-05:00 UTC          | `25:00` isn't a time from 00:00 to 24:00
      10pm-5am UTC             | `10pm` isn't a time from 00:00 to 24:00
      Sat 22:00-05:00 UTC      | it must start with a time, since a window applies to every day
      """)
  void namesEachMistake(String text, String message) {
    assertEquals(message, assertThrows(IllegalArgumentException.class, () -> DailyWindow.parse(text)).getMessage());
  }
}
