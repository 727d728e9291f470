package dev.upg.tests.revision;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.run.journal.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;

/**
 * Statements are inserted and removed at random between the processes of a run. No command is answered by the result of another one
 * unless upg reports that, and none runs twice: the commands are those of a model that knows each by its name.
 */
final class RandomEditsTest {
  private static final int PROCESSES = 4;
  private static final int MOST = 5;

  private static Path folder;

  @BeforeContainer
  static void begin() throws IOException {
    folder = Files.createTempDirectory("upg-edits");
  }

  @AfterContainer
  static void end() throws IOException {
    Files.delete(folder.resolve("hosts.ini"));
    Files.delete(folder);
  }

  private enum Kind { COMMAND, STEP, LOOP }

  /** @param inside empty for a command */
  private record Line(Kind kind, String name, List<Line> inside) {
    String text(String node) {
      return switch (kind) {
        case COMMAND -> "remote " + node + " \"" + name + "\"\n";
        case STEP -> "step \"" + name + "\" {\n" + text(inside, node) + "}\n";
        case LOOP -> "foreach node in kv {\n" + text(inside, "node") + "}\n";
      };
    }

    /** The names of all commands in it. */
    List<String> commands() {
      return kind == Kind.COMMAND ? List.of(name) : commands(inside);
    }

    static List<String> commands(List<Line> lines) {
      return lines.stream().flatMap(line -> line.commands().stream()).toList();
    }

    static String text(List<Line> lines, String node) {
      return lines.stream().map(line -> line.text(node)).collect(Collectors.joining());
    }
  }

  /** What is done, by names. */
  private static final class Model {
    private final Set<String> done = new HashSet<>();
    private List<String> ran = new ArrayList<>();

    /** @return whether nothing failed */
    boolean run(List<Line> lines, String node, String failing) {
      return lines.stream().allMatch(line -> switch (line.kind) {
        case COMMAND -> done.contains(node + " " + line.name) || command(node + " " + line.name, failing);
        case STEP -> run(line.inside, node, failing);
        case LOOP -> List.of("n1", "n2").stream().allMatch(item -> done.contains(item + " " + line.name)
            || run(line.inside, item, failing) && done.add(item + " " + line.name));
      });
    }

    private boolean command(String command, String failing) {
      ran.add(command);
      return !command.equals(failing) && done.add(command);
    }
  }

  /** Writes playbooks; no name comes twice. */
  private static final class Writer {
    private final Random random;
    private int names;

    Writer(Random random) {
      this.random = random;
    }

    List<Line> lines(boolean inLoop, int depth) {
      var lines = new ArrayList<Line>();
      for (int i = random.nextInt(MOST); i >= 0; i--) {
        lines.add(line(inLoop, depth));
      }
      return lines;
    }

    private Line line(boolean inLoop, int depth) {
      var name = "c" + names++;
      int kind = depth == 0 ? 0 : random.nextInt(MOST);
      return switch (kind) {
        case 1 -> new Line(Kind.STEP, name, lines(inLoop, depth - 1));
        case 2 -> inLoop ? new Line(Kind.COMMAND, name, List.of()) : new Line(Kind.LOOP, name, lines(true, depth - 1));
        default -> new Line(Kind.COMMAND, name, List.of());
      };
    }

    /** The same with a line more or less here and there, moved, or in a step of its own; what holds others isn't left empty. */
    List<Line> edited(List<Line> lines, boolean inLoop, int depth) {
      var edited = new ArrayList<Line>();
      for (var line : lines) {
        int fate = random.nextInt(2 * MOST);
        if (fate == 0) {
          edited.add(line(inLoop, depth));
        }
        if (fate != 1) {
          var kept = line.kind == Kind.COMMAND ? line : edited(line, inLoop || line.kind == Kind.LOOP, depth - 1);
          edited.add(fate == 2 ? 0 : edited.size(),
              fate == 3 ? new Line(Kind.STEP, "c" + names++, List.of(kept)) : kept);
        }
      }
      return edited.isEmpty() ? lines : edited;
    }

    /** A loop that has nothing left of what it had is another one. */
    private Line edited(Line line, boolean inLoop, int depth) {
      var inside = edited(line.inside, inLoop, Math.max(0, depth));
      boolean isAnother = Collections.disjoint(line.commands(), Line.commands(inside));
      return new Line(line.kind, isAnother ? "c" + names++ : line.name, inside);
    }
  }

  @Property(tries = 100)
  void eachCommandCountsForItself(@ForAll Random random) {
    var writer = new Writer(random);
    var lines = writer.lines(false, 2);
    var written = new ArrayList<List<Line>>();
    var model = new Model();
    var run = new EditedRun(folder);
    var story = new StringBuilder();
    for (int process = 0; process < PROCESSES; process++) {
      var playbook = Line.text(lines, "kv[0]");
      run.failing.clear();
      if (process < PROCESSES - 1) {
        var commands = Line.commands(lines);
        run.failing.add((random.nextBoolean() ? "n1 " : "n2 ") + commands.get(random.nextInt(commands.size())));
      }
      run.run(playbook);
      if (run.needsChoice && run.ran.isEmpty()) {
        // A new loop stands where a finished one stood. upg can't know that it is another one.
        run.edited = Entry.Edited.Choice.RERUN;
        run.run(playbook);
        run.edited = Entry.Edited.Choice.DEFAULT;
      }
      model.done.addAll(run.countedAsDone);
      model.ran = new ArrayList<>();
      boolean isOver = model.run(lines, "n1", run.failing.stream().findFirst().orElse(""));
      story.append(playbook).append("failing: ").append(run.failing).append(", ran: ").append(run.ran).append("\n\n");
      assertEquals(model.ran, run.ran, story::toString);
      if (isOver) {
        return;
      }
      written.add(lines);
      // Now and then somebody takes all edits back.
      lines = random.nextInt(MOST) == 0
          ? written.get(random.nextInt(written.size()))
          : writer.edited(lines, false, 2);
    }
  }
}
