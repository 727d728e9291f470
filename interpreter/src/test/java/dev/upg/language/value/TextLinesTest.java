package dev.upg.language.value;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TextLinesTest {
  @Test
  void theyAreThoseOfAString() {
    var texts = List.of("");
    for (int length = 0; length <= 5; length++) {
      texts.forEach(text -> assertEquals(Value.Items.ofTexts(text.lines().toList()), Value.Items.ofLines(text)));
      texts = texts.stream().flatMap(text -> Stream.of(text + "a", text + "\n", text + "\r")).toList();
    }
  }
}
