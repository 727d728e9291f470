package dev.upg.run.eval;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import dev.upg.run.effect.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real shells run scripts with values in them. */
final class InterpolationTest {
  private static final List<String> SHELLS = List.of("dash", "bash --norc --posix", "bash --norc", "busybox sh");
  private static final Span SPAN = new Span(new SourceFile("a.upg", "x"), 0, 1);

  @Property(tries = 1000)
  void noValueRunsOrChanges(@ForAll long seed) throws Exception {
    var random = new Random(seed);
    var shell = SHELLS.get(random.nextInt(SHELLS.size()));
    var scripts = new RandomScripts(random, shell);
    var code = scripts.script(random.nextInt(4));
    var script = filled(code.text(), scripts.values);
    assertEquals(code.prints(), run(shell, script), () -> shell + " ran:\n" + script);
  }

  /** In a row, {@code @} is a value, {@code ¶} a newline, and {@code ,} separates the items of a list. */
  @ParameterizedTest
  @CsvSource(delimiterString = "=>", quoteCharacter = '~', textBlock = """
      ls @ --to=@ => /opt/kv-1.2 => ls /opt/kv-1.2 --to=/opt/kv-1.2
      ls @ $(ls @) `ls @` # @ => it's => ls 'it'\\''s' $(ls 'it'\\''s') `ls 'it'\\''s'` # 'it'\\''s'
      ls @ => a,b c => ls a 'b c'
      x=@ y >@ => a,b => x='a b' y >'a b'
      true # @ => a¶b => true # 'a b'
      echo $HOME@ $HOME/@ => x => echo $HOME'x' $HOME/x
      echo $@ ${@} => HOME => echo $HOME ${HOME}
      echo @>f; exec @>f => 1 => echo '1'>f; exec 1>f
      @ a @ => done => 'done' a done
      echo $((@ + 1)) => 41 => echo $((41 + 1))
      cat <<E¶a = "@"¶E => b c => cat <<E¶a = "b c"¶E
      cat <<E¶@¶E => $(b) => cat <<E¶\\$(b)¶E
      cat <<'E'¶$a @¶E => $(b) => cat <<'E'¶$a $(b)¶E
      cat <<'E'¶$a @¶E => b¶E => cat <<UPG_END10¶\\$a b¶E¶UPG_END10
      cat <<E¶@¶E => a\1$b¶E => cat <<E¶a$(printf '\\001')\\$b¶${0+}E¶E
      ssh -p 22 h <<E¶ls @¶E => a b => ssh -p 22 h <<E¶ls 'a b'¶E
      ssh h 'cat > f' <<E¶ls @¶E => a b => ssh h 'cat > f' <<E¶ls a b¶E
      sudo -u kv bash -s <<'E'¶ls @¶E => a b => sudo -u kv bash -s <<'E'¶ls 'a b'¶E
      su - kv <<'E'¶ls @¶E => a b => su - kv <<'E'¶ls 'a b'¶E
      cat <<'E' | sh¶ls @¶E => a b => cat <<'E' | sh¶ls 'a b'¶E
      sh load <<'E'¶@¶E => a b => sh load <<'E'¶a b¶E
      cat >start.sh <<'E'¶ls @¶E => a b => cat >start.sh <<'E'¶ls 'a b'¶E
      cat >f <<'E'¶#!/bin/sh¶ls @¶E => a b => cat >f <<'E'¶#!/bin/sh¶ls 'a b'¶E
      eval "$(cat <<'E'¶ls @¶E¶)" => a b => eval "$(cat <<'E'¶ls 'a b'¶E¶)"
      (cd . && sh) <<E¶ls @¶E => a b => (cd . && sh) <<E¶ls 'a b'¶E
      run() { sh; }; run <<E¶ls @¶E => a b => run() { sh; }; run <<E¶ls 'a b'¶E
      { cat <<E¶ls @¶E¶} | sh => a b => { cat <<E¶ls 'a b'¶E¶} | sh
      cat <<E |¶ls @¶E¶sh => a b => cat <<E |¶ls 'a b'¶E¶sh
      sudo -iu kv <<E¶ls @¶E => a b => sudo -iu kv <<E¶ls 'a b'¶E
      runuser -l kv <<E¶ls @¶E => a b => runuser -l kv <<E¶ls 'a b'¶E
      nsenter -t 1 -m sh <<E¶ls @¶E => a b => nsenter -t 1 -m sh <<E¶ls 'a b'¶E
      . /dev/stdin <<E¶ls @¶E => a b => . /dev/stdin <<E¶ls 'a b'¶E
      $SHELL -euo pipefail <<E¶ls @¶E => a b => $SHELL -euo pipefail <<E¶ls 'a b'¶E
      cat >kv.env <<E¶A=@¶E¶. ./kv.env => a b => cat >kv.env <<E¶A='a b'¶E¶. ./kv.env
      sudo tee /etc/default/kv <<E¶A=@¶E => a b => sudo tee /etc/default/kv <<E¶A='a b'¶E
      install -m 755 /dev/stdin a.sh <<E¶ls @¶E => a b => install -m 755 /dev/stdin a.sh <<E¶ls 'a b'¶E
      cat <<E | cat - a.sh¶a=@¶E => a b => cat <<E | cat - a.sh¶a=a b¶E
      sudo -iu kv psql <<E¶@¶E => a b => sudo -iu kv psql <<E¶a b¶E
      cat >kv.conf <<E¶a=@¶E¶curl -s url | sh => a b => cat >kv.conf <<E¶a=a b¶E¶curl -s url | sh
      while read a; do :; done <<E¶@¶E => a b => while read a; do :; done <<E¶a b¶E
      [[ $a =~ ^@$ ]] => 1.2 => [[ $a =~ ^'1.2'$ ]]
      sh -c 'cd /; '@ => a b => sh -c 'cd /; ''a b'
      cat <<E¶@¶E¶sh -c 'ls | sh; sh <f' => a b => cat <<E¶a b¶E¶sh -c 'ls | sh; sh <f'
      sh -c @ => a b => sh -c 'a b'
      """)
  void aValueIsWrittenForItsPlace(String template, String value, String expected) {
    assertEquals(expected.replace('¶', '\n'), filled(template, value));
  }

  @ParameterizedTest
  @CsvSource(delimiterString = "=>", quoteCharacter = '~', textBlock = """
      echo $((@ + 1)) => a[$(touch ran)] => a whole number
      echo $((2 * @)) => 1+1 => a whole number
      declare -i x=@ => a[$(touch ran)] => a whole number
      ((x = @)) => x => a whole number
      [[ -n $x && 1 -lt @ ]] => a[$(touch ran)] => a whole number
      echo ${x:@} => a b => a whole number
      echo ${@} => x:-$(touch ran) => letters, digits and `_`
      echo >&@ => $(touch ran) => letters, digits and `@
      a[@]=1 => $(touch ran) => letters, digits and `@
      cat <<@ => a b => letters, digits and `@
      """)
  void aValueWithoutAMeaningIsRefused(String template, String value, String expected) {
    var label = assertThrows(Failure.class, () -> filled(template, value)).diagnostic().toString();
    assertTrue(label.contains("expected " + expected), label);
  }

  @Test
  void aScriptThatIsTooDeepTakesOnlyPlainValues() {
    var deep = "$(".repeat(100_000) + "@";
    assertTrue(filled(deep, "a").endsWith("$(a"));
    assertThrows(Failure.class, () -> filled(deep, "a b"));
  }

  private static String filled(String row, String value) {
    var template = row.replace('¶', '\n').replace("@", RandomScripts.VALUE);
    return filled(template, Collections.nCopies(row.length() - row.replace("@", "").length(),
        List.of(value.replace('¶', '\n').split(",", -1))));
  }

  private static String filled(String template, List<List<String>> values) {
    return Interpolation.of(List.of(template.split(RandomScripts.VALUE, -1)),
        values.stream().map(items -> new Interpolation.Inserted(items, SPAN)).toList());
  }

  /** Returns the output, with the errors and the name of each file that the script left. */
  private static String run(String shell, String script) throws IOException, InterruptedException {
    var folder = Files.createTempDirectory("upg-interpolation");
    try {
      var words = new ArrayList<>(List.of(shell.split(" ")));
      words.addAll(List.of("-c", "s=$(cat; echo .); (eval \"${s%.}\") </dev/null; ls; rm -f ./*"));
      var process = new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(true).start();
      try (var input = process.getOutputStream()) {
        input.write(script.getBytes(StandardCharsets.UTF_8));
      }
      var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      process.waitFor();
      return output;
    } finally {
      Files.delete(folder);
    }
  }
}
