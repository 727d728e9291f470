package dev.upg.clusters.pegasus.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OptionsTest {
  private static Options parse(String... words) throws Options.Invalid {
    return Options.parse(List.of(words), "djo:", "[-d|--detailed] [-j|--json] [-o|--output file] [-q|--qps]");
  }

  private static String refusal(String word) {
    return assertThrows(Options.Invalid.class, () -> parse(word)).getMessage();
  }

  @Test
  void optionsMayStandAnywhereAndBeJoined() throws Exception {
    var options = parse("temp", "-dj", "-o", "file", "more");
    assertTrue(options.has('d') && options.has('j'));
    assertEquals("file", options.value('o'));
    assertEquals(List.of("temp", "more"), options.operands());
  }

  @Test
  void valueMayBeJoined() throws Exception {
    assertEquals("file", parse("-ofile").value('o'));
  }

  @Test
  void anOptionThatIsNotModelledIsRefused() {
    assertEquals("the practice cluster doesn't model the option '-q'", refusal("-q"));
    assertEquals("the practice cluster doesn't model the option '--json'", refusal("--json"));
  }

  @Test
  void errorsHaveTheWordsOfGetopt() {
    assertEquals("invalid option -- 'z'", refusal("-z"));
    assertEquals("option requires an argument -- 'o'", refusal("-do"));
  }

  @Test
  void quotesGroupWords() {
    assertEquals(Optional.of(List.of("set", "a b", "", "c\"d")), Words.split("set 'a b' \"\" \"c\\\"d\""));
    assertEquals(Optional.of(List.of("one")), Words.split("  one\t"));
  }

  @Test
  void lineWithoutWordsOrWithAnOpenQuoteIsNone() {
    assertEquals(Optional.empty(), Words.split("  "));
    assertEquals(Optional.empty(), Words.split("set 'a"));
  }
}
