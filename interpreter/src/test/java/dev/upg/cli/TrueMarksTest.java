package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Sample;
import dev.upg.Sampled;
import dev.upg.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The property: adding a true mark never lowers what upg reports as possibly down. {@code @starts} and {@code @gate} can supply the start or the check
 * that ends an outage, so they alone may remove a server, and only one that is up. A generated playbook fails at a random point, and runs once more
 * for each mark that is added.
 */
final class TrueMarksTest {
  @TempDir
  Path root;

  private record Mark(String name, String declaration, boolean isEvidence) {}

  static IntStream playbooks() {
    return IntStream.range(0, Sample.count(5, 60));
  }

  @Sampled
  @ParameterizedTest
  @MethodSource("playbooks")
  void aTrueMarkHidesNoServer(int number) throws IOException {
    var random = new Random(new Random(Seed.VALUE).longs().skip(number).findFirst().orElseThrow());
    var playbook = playbook(random);
    var broken = pick(random, "a", "b");
    var marks = new ArrayList<>(List.of(new Mark("@disrupts", "action halt", false),
        new Mark("@disrupts", "action bounce", false), new Mark("@prepares", "action send", false),
        new Mark("@starts", "action launch", true), new Mark("@gate node", "probe works", true)));
    Collections.shuffle(marks, random);
    var before = ToyStore.reported(store(broken).play(playbook));
    for (var mark : marks) {
      playbook = playbook.replace(mark.declaration, "## " + mark.name + "\n" + mark.declaration);
      var store = store(broken);
      var after = ToyStore.reported(store.play(playbook));
      Set<String> needed = mark.isEvidence ? store.down() : before;
      assertTrue(before.stream().filter(needed::contains).allMatch(after::contains),
          mark + " lowers " + before + " to " + after + ", with " + broken + " broken:\n" + playbook);
      before = after;
    }
  }

  private ToyStore store(String broken) throws IOException {
    var store = ToyStore.in(Files.createTempDirectory(root, "run"));
    store.breakStartOf(broken);
    return store;
  }

  private static String playbook(Random random) {
    var steps = new ArrayList<>(random.nextInt(3) == 0
        ? List.of("send(n)", "bounce(n)")
        : List.of("halt(n)", pick(random, "", "[quiet(n)]", "[not works(n)]"), pick(random, "", "send(n)"),
            pick(random, "", "require quiet(n)", "[quiet(n)]"), "launch(n)"));
    steps.add(pick(random, "", "[works(n)]", "require works(n)", "[not quiet(n)]"));
    steps.add(random.nextInt(steps.size() + 1), "require n != kv[" + random.nextInt(2) + "]");
    if (random.nextBoolean()) {
      steps.add(1 + random.nextInt(steps.size() - 1), "}; foreach n in kv {");
    }
    return """
        action halt(n: Server) { %s }
        action bounce(n: Server) { %s }
        action send(n: Server) { <unpack> }
        action launch(n: Server) { %s }
        probe works(n: Server) -> bool { return fine(n) }
        foreach n in kv { %s }
        """.formatted(pick(random, "<stop>", "<off>", "<off>; <flush>"),
        pick(random, "<restart>", "<cycle>", "<stop>; <on>"), pick(random, "<start>", "<on>"),
        String.join("\n", steps));
  }

  private static String pick(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
