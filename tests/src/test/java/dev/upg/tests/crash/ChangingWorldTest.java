package dev.upg.tests.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Sample;
import dev.upg.Sampled;
import dev.upg.Seed;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.journal.Entry;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A run fails, or dies, and before it is resumed something else happens to its nodes. Whatever it was: no run says that it succeeded while a
 * node isn't as the playbook wants it, and once the cause is mended none is a dead end.
 */
@Execution(ExecutionMode.CONCURRENT)
final class ChangingWorldTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  /** More than a run without a disaster writes. */
  private static final int MOST_ENTRIES = 120;
  /** {@code -Dcrash.worlds=500} tries more than the sweep. */
  private static final int WORLDS = Integer.getInteger("crash.worlds", Sample.count(4, 40));
  private static final int MOST_RESUMED = 6;

  @TempDir
  private Path folder;

  /** What nature, or a person, does to a node. */
  private enum Event {
    SERVER_DIES, SERVER_STARTS, UPGRADED_BY_HAND, NODE_REBOOTS, SETTING_EXPIRES, FILE_PUT_BACK;

    void happensTo(Path node) throws IOException {
      switch (this) {
        case SERVER_DIES -> write(node, "runs", "down");
        case SERVER_STARTS, NODE_REBOOTS -> write(node, "runs", read(node, "program"));
        case UPGRADED_BY_HAND -> {
          write(node, "program", "2");
          write(node, "runs", "2");
        }
        case SETTING_EXPIRES -> write(node, "weight", "100");
        case FILE_PUT_BACK -> write(node, "program", "1");
      }
    }
  }

  @Sampled
  @TestFactory
  Stream<DynamicTest> noSuccessIsToldOfANodeThatIsNotAsWanted() {
    return IntStream.range(0, WORLDS).mapToObj(world -> DynamicTest.dynamicTest("world " + world, () -> live(world)));
  }

  @Test
  void aRerunRepeatsAStartThatWasNotNeededTheFirstTime() throws IOException {
    var node = Files.createDirectories(folder.resolve("n1"));
    write(node, "runs", "1");
    write(node, "respawns", "");
    var run = new FolderRun(folder, Programs.RESOURCES.resolve("crash/inner-loops.upg"), List.of("n1"));
    assertEquals(Optional.of(Outcome.FAILED), run.runAndDie(MOST_ENTRIES, true));
    Files.delete(node.resolve("respawns"));
    assertEquals(Outcome.SUCCEEDED, run.goOn(2, true));
    assertEquals("2", read(node, "runs"));
  }

  private void live(int world) throws IOException {
    var random = new Random(Seed.VALUE * 1_000_000 + world);
    var place = Files.createDirectories(folder.resolve("world-" + world));
    for (var name : NODES) {
      var node = Files.createDirectories(place.resolve(name));
      write(node, "program", "1");
      write(node, "runs", "1");
      write(node, "weight", "100");
    }
    var story = new StringBuilder("-Dseed=" + Seed.VALUE + ", world " + world + ":");
    var cause = place.resolve(any(NODES, random)).resolve(random.nextBoolean() ? "refused" : "dies");
    if (random.nextInt(3) > 0) {
      Files.createFile(cause);
      story.append(' ').append(place.relativize(cause));
    }
    var run = new FolderRun(place, Programs.RESOURCES.resolve("crash/changing-world.upg"), NODES);
    int at = random.nextInt(2, MOST_ENTRIES);
    story.append(", dies at ").append(at);
    var outcome = run.runAndDie(at, random.nextBoolean());
    for (int resumed = 2; !outcome.equals(Optional.of(Outcome.SUCCEEDED)); resumed++) {
      assertTrue(resumed < MOST_RESUMED, story + " is a dead end: " + told(place));
      if (resumed == 2) {
        for (int i = random.nextInt(1, 3); i > 0; i--) {
          var event = any(List.of(Event.values()), random);
          var node = any(NODES, random);
          event.happensTo(place.resolve(node));
          story.append(", ").append(node).append(' ').append(event);
        }
      } else {
        mend(place, run.nodes());
      }
      Files.deleteIfExists(cause);
      outcome = Optional.of(run.goOn(resumed, resumed > 3));
      story.append(", then ").append(outcome.get());
    }
    assertEquals("2 2 100, 2 2 100, 2 2 100", told(place), story.toString());
    run.assertNoJobs();
  }

  /** What a failure asks of a person: servers that were done with, and aren't any more. */
  private static void mend(Path place, Map<String, Entry.Node.State> told) throws IOException {
    for (var name : NODES) {
      var node = place.resolve(name);
      if (told.get(name) == Entry.Node.State.DONE || read(node, "program").equals("2")
          || read(node, "runs").equals("2")) {
        Event.UPGRADED_BY_HAND.happensTo(node);
      }
    }
  }

  private static <T> T any(List<T> some, Random random) {
    return some.get(random.nextInt(some.size()));
  }

  private static String told(Path place) throws IOException {
    var told = new ArrayList<String>();
    for (var name : NODES) {
      var node = place.resolve(name);
      told.add(read(node, "program") + " " + read(node, "runs") + " " + read(node, "weight"));
    }
    return String.join(", ", told);
  }

  private static String read(Path node, String file) throws IOException {
    return Files.readString(node.resolve(file)).strip();
  }

  private static void write(Path node, String file, String text) throws IOException {
    Files.writeString(node.resolve(file), text + "\n");
  }
}
