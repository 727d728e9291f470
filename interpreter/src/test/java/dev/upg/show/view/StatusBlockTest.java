package dev.upg.show.view;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.show.view.Screen.Style;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StatusBlockTest {
  @ParameterizedTest
  @CsvSource({"leader, leader       kafka-2", "health check, health check kafka-2",
      "group primary, group primary kafka-2", "active controller, active controller kafka-2"})
  void aTitleIsSeparatedFromItsText(String title, String expected) {
    assertEquals(List.of(expected), StatusBlock.row(title, "kafka-2", Style.PLAIN, Screen.plain(true)));
  }
}
