package dev.upg.run.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.Gate;
import dev.upg.language.value.Value;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Secrets as other programs write them. */
final class EscapesTest {
  private static final String SECRET = "Tr0ub &3'x/ü~$\"<密\\n%41+\t😀\177\u00a0;=@z";

  private static Secrets of(String text) {
    var secrets = new Secrets();
    secrets.keep(new Value.Secret(text));
    return secrets;
  }

  /** The file has the real output of Python 3, Go and bash 5 for {@link #SECRET}. */
  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "/secrets/encoded.txt", delimiterString = " => ", quoteCharacter = '¶')
  void onlyTheQuotesAreLeft(String encoder, String encoded) {
    assertEquals("<hidden>", of(SECRET).hide(encoded).replaceAll("^(%22|[b$\\\\'\"])*|(%22|[\\\\'\"])*$", ""), encoder);
  }

  @Test
  void base64IsFoundInAUrlAndInJson() {
    var secrets = of("pa?>>>?word");
    assertEquals("key=<hidden>&", secrets.hide("key=cGE%2FPj4%2BP3dvcmQ%3D&"));
    assertEquals("\"<hidden>\"", secrets.hide("\"cGE\\/Pj4+P3dvcmQ\\u003d\""));
  }

  @Test
  void otherEscapesStay() {
    var text = "pass%2 pass\\u12 \\U7fffffff \\ud83d \\777 'pass' \"word\" pass\\nword %";
    assertEquals(text, of("password").hide(text));
  }

  @Gate
  @Test
  void manyBackslashesAreNoProblem() {
    assertEquals("<hidden>", of("\\".repeat(100) + "x").hide("\\".repeat(200) + "x"));
  }

  @Property(tries = 200)
  void aSafeCutSplitsNoSecret(@ForAll @IntRange(min = 1, max = 1500) int arrived) {
    var secrets = of("Zq7&Zq8ü");
    var text = "-Zq7&Zq8ü-Zq7%26Zq8%C3%BC".repeat(60);
    int cut = secrets.safeCut(text.substring(0, arrived));
    assertFalse((secrets.hide(text.substring(0, cut)) + secrets.hide(text.substring(cut))).contains("Z"));
  }
}
