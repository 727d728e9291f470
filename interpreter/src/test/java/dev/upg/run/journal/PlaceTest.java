package dev.upg.run.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PlaceTest {
  /** As formats 1 and 2 wrote them, and the items that format 3 adds. */
  @ParameterizedTest
  @ValueSource(strings = {"", "3/body/0[kv-1]/2/stop2~1/0#0", "1/scope10/leave/0#2", "0[a%2fb%5d]/1/else/0/rescue",
      "0[n1]/gone-2/0[n1]/1#0", "~store@kv-1", "2[#3]/0[n1#1]/停止~0"})
  void aPlaceIsWrittenAsItWasRead(String text) {
    assertEquals(text, Place.parse(text).toString());
  }

  @Test
  void aNodesNameIsNeverTakenForAStep() {
    var place = Place.parse("1").then(new Step.Item("x/leave/[0]#1", 0)).then(new Step.Statement(0));
    assertEquals(place, Place.parse(place.toString()));
    assertFalse(place.isIn(Step.Part.LEAVE));
  }

  @Test
  void onlyWholeStepsAreCompared() {
    assertTrue(Place.parse("1/0#0").isUnder(Place.parse("1")));
    assertFalse(Place.parse("10/0#0").isUnder(Place.parse("1")));
    assertTrue(Place.parse("2/9#0").isBefore(Place.parse("2/10")));
    assertFalse(Place.parse("2[a]/0").isBefore(Place.parse("2[b]/1")));
  }
}
