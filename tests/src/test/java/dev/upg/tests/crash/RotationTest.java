package dev.upg.tests.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.cli.Session;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RotationTest {
  private static final Pattern ID = Pattern.compile("(?m)^\\s*([a-z-]+:\\S+)");

  @TempDir
  private Path folder;

  @Gate
  @Test
  void consecutiveTurnsReachEveryDisasterOnEveryNode() throws IOException {
    Files.writeString(folder.resolve("a.upg"), """
        playbook "Nothing"
        inventory { group kv { nodes 3..; home: path } }
        foreach node in kv { remote node "true" }
        """);
    var line = new Rehearsal("a.upg",
        Map.of("--practice", List.of(Programs.ROOT.resolve("playbooks/tutorial/practice").toString())));
    var all = listed(line);
    int turns = 3;
    int points = Math.ceilDiv(all.size(), turns);
    var narrowed = List.of(line.with("--limit kv-2 --only kill --points 2"));

    var reached = LongStream.range(1001, 1001 + turns).boxed()
        .flatMap(turn -> Rotation.turn(narrowed, turn, points).stream()).map(this::listed).toList();

    assertTrue(points > 20, all::toString);
    assertEquals(List.of(points, points, points), reached.stream().map(List::size).toList());
    assertEquals(Set.copyOf(all), Set.copyOf(reached.stream().flatMap(List::stream).toList()));
  }

  @Test
  void theLargestSeedHasATurn() {
    var turn = Rotation.turn(Rehearsal.all(), Long.MAX_VALUE, 999_999).getFirst();
    assertTrue(Long.parseLong(turn.values("--skip").getFirst()) >= 0, turn::toString);
  }

  private List<String> listed(Rehearsal rehearsal) {
    var arguments = new ArrayList<>(List.of("rehearse", rehearsal.playbook(), "--list"));
    arguments.addAll(rehearsal.arguments(rehearsal.options().keySet()));
    var result = new Session(folder).run(arguments.toArray(String[]::new));
    assertEquals(0, result.code(), result::seen);
    return ID.matcher(result.out()).results().map(match -> match.group(1)).toList();
  }
}
