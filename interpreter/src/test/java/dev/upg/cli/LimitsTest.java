package dev.upg.cli;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Just inside a limit everything works, and beyond it there is a message. */
final class LimitsTest extends InProject {
  /** In a link, {@code N} is its number and {@code P} the previous one's. {@code L} is the last. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      action f0() { say "end" }           | action fN() { fP() }                        | fL()                      | 590
      probe f0() -> bool { return true }  | probe fN() -> bool { return fP() }          | wait until fL() timeout 1s | 490
      action f0() { say "end" }           | action fN() { foreach x in [1] { fP() } }   | fL()                      | 200
      let a0 = "x"                        | let aN = [aP]                               | say "${aL == aL}"         | 990
      """)
  void aChain(String first, String link, String last, int length) throws IOException {
    chain(first, link, last, length);
    expect(Exit.FINE, "plan a.upg");
    expect(Exit.FINE, "run a.upg");
    chain(first, link, last, 4000);
    expect(Exit.REFUSED, "run a.upg", "UPG1007", "more than 3000 levels");
  }

  @Test
  void branchesSideBySideDoNotAddUp() throws IOException {
    chain("fun f0(x: int) -> int { return x }",
        "fun fN(x: int) -> int { if x > 0 { return [x].map(y -> fP(y))[0] } else { return fP(fP(x)) } }",
        "say \"${fL(1)}\"", 12);
    expect(Exit.FINE, "run a.upg");
  }

  @Test
  void aValueThatDoubles() throws IOException {
    chain("let a0 = \"x\"", "let aN = aP + aP", "say aL", 40);
    expect(Exit.STOPPED, "run a.upg", "UPG9012", "This value is too large");
  }

  @Test
  void imports() throws IOException {
    write("m0.upg", "module m\n");
    for (int i = 1; i <= 201; i++) {
      write("m" + i + ".upg", "module m\nuse \"m" + (i - 1) + ".upg\" as m\n");
    }
    write("a.upg", "playbook \"a\"\nuse \"m201.upg\" as m\nsay \"a\"\n");
    expect(Exit.REFUSED, "run a.upg", "Imports are nested too deeply");
  }

  @Test
  void aStringMayHaveManyValues() throws IOException {
    write("a.upg", "playbook \"a\"\nsay \"" + "${1} ".repeat(300) + "\"\n");
    expect(Exit.FINE, "run a.upg");
  }

  @ParameterizedTest
  @CsvSource({"[, ], 1000, 0", "[, ], 1001, 3", "1, '', 1001, 3"})
  void json(String opening, String closing, int times, int status) throws IOException {
    write("a.upg",
        "playbook \"a\"\nuse json\nsay \"${json.parse(\"" + opening.repeat(times) + closing.repeat(times) + "\")}\"\n");
    expect(status, "run a.upg", status == Exit.FINE ? "Succeeded" : "JSON exceeds a limit");
  }

  @Test
  void theDeepestJsonCanBeJournaled() throws IOException {
    write("a.upg", """
        playbook "a"
        use json
        scope kept(document: json) {
          enter { say "entered" }
          leave { say "left" }
        }
        with kept(json.parse("%s")) { fail "stopped" }
        """.formatted("[".repeat(1000) + "]".repeat(1000)));
    expect(Exit.STOPPED, "run a.upg", "stopped");
    expect(Exit.STOPPED, "resume", "stopped");
  }

  @ParameterizedTest
  @CsvSource({"(, )", "'1 + ', ''", "'not ', ''", "'1 if 0 else ', ''", "[, ].0"})
  void aTemplate(String before, String after) throws IOException {
    playbook("x: string", "${node.x}");
    write("group_vars/db.yml", "x: '{{ (" + before.repeat(30) + "1" + after.repeat(30) + ") | string }}'");
    expect(Exit.FINE, "inventory show.upg -i hosts.ini");
    write("group_vars/db.yml", "x: '{{ " + before.repeat(50_000) + "1" + after.repeat(50_000) + " }}'");
    expect(Exit.REFUSED, "inventory show.upg -i hosts.ini", "is nested too deeply, or chains too many operators");
  }

  private void chain(String first, String link, String last, int length) throws IOException {
    write("a.upg", IntStream.rangeClosed(1, length)
        .mapToObj(i -> link.replace("N", String.valueOf(i)).replace("P", String.valueOf(i - 1)))
        .collect(Collectors.joining("\n", "playbook \"a\"\n" + first + "\n",
            "\n" + last.replace("L", String.valueOf(length)) + "\n")));
  }
}
