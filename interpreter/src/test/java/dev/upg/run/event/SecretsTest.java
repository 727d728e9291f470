package dev.upg.run.event;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.language.value.Value;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.CharRange;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;

final class SecretsTest {
  private static Secrets of(String... texts) {
    var secrets = new Secrets();
    for (var text : texts) {
      secrets.keep(new Value.Secret(text));
    }
    return secrets;
  }

  @Test
  void hidesEachPlace() {
    assertEquals("a <hidden><hidden>, <hidden>.", of("pass-1").hide("a pass-1pass-1, pass-1."));
  }

  @Test
  void hidesTheLongestOfThoseThatBeginAlike() {
    assertEquals("<hidden> <hidden>3", of("pass", "pass-12").hide("pass-12 pass3"));
  }

  @Test
  void leavesNothingOfThoseThatOverlap() {
    assertEquals("(<hidden>)", of("abcdef", "defghi", "efgh").hide("(abcdefghi)"));
  }

  @Test
  void hidesWhatIsToldLater() {
    var secrets = of("first-one");
    assertEquals("<hidden> second-one", secrets.hide("first-one second-one"));
    secrets.keep(new Value.Secret("second-one"));
    assertEquals("<hidden> <hidden>", secrets.hide("first-one second-one"));
  }

  @Test
  void leavesOtherTextsAsTheyAre() {
    assertEquals("pas", of("pass").hide("pas"));
    assertEquals("any", new Secrets().hide("any"));
    assertEquals("", of("pass").hide(""));
  }

  /** Output is masked line by line, and also whole or inside JSON. */
  @Property(tries = 200)
  void hidesBase64ThatIsWrapped(
      @ForAll @CharRange(from = '!', to = '~') @StringLength(min = 8, max = 150) String secret,
      @ForAll @IntRange(max = 120) int before, @ForAll @IntRange(max = 60) int after, @ForAll boolean isPem,
      @ForAll boolean isEscaped) {
    int width = isPem ? 64 : 76;
    var separator = isEscaped ? "\\n" : "\n";
    var text = Base64.getMimeEncoder(width, new byte[]{'\n'})
        .encodeToString(("\0".repeat(before) + secret + "\0".repeat(after)).getBytes(UTF_8));
    var secrets = of(secret);
    for (var masked : List.of(secrets.hide(text.replace("\n", separator)),
        text.lines().map(secrets::hide).collect(Collectors.joining(separator)))) {
      // Zero bytes are `A`. At each end, up to three characters and one that is shared with a neighbor may remain.
      for (var left : masked.replace(separator, "<hidden>").split("<hidden>", -1)) {
        assertTrue(left.replaceAll("^A+|A*=*$", "").length() <= 4, masked);
      }
    }
  }

  @Test
  void aWordThatOnlyResemblesBase64IsKept() {
    // The secret is `cGFzc3dvcmQx`.
    assertEquals("cGFz and cmQx\nc3dv", of("password1").hide("cGFz and cmQx\nc3dv"));
  }

  @Test
  void comparesFewOfManyWithEachPlace() {
    var texts = IntStream.range(0, 3000).mapToObj(i -> Integer.toString(i * 7919 + 40_000_000, 36)).toList();
    var occurrences = new Occurrences(texts, List.of());
    var line = "2026-11-21 06:00:00 INFO replica-1 is alive, 15 partitions, decree 40000000 ".repeat(10);
    long compared = IntStream.rangeClosed(0, line.length() - 4).mapToLong(at -> occurrences.candidates(line, at).size())
        .sum();
    assertTrue(compared < line.length(), compared + " comparisons for " + line.length() + " characters");
    assertEquals("<hidden>", occurrences.replaceIn(texts.getLast(), "<hidden>"));
    assertEquals(List.of(texts.get(7)),
        occurrences.candidates(texts.get(7), 0).stream().filter(texts.get(7)::equals).toList());
  }
}
