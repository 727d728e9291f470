package dev.upg.tests.benchmark;

import dev.upg.clusters.host.WorkFolder;
import dev.upg.run.journal.RunFolder;
import dev.upg.run.lock.LockNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** How a resume grows with its journal, and what large outputs cost. Whole processes. */
final class ResumeCost {
  private static final int RUNS = Integer.getInteger("resume.runs", 3);

  private ResumeCost() {}

  /** The argument is the project's folder. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    var launcher = Path.of(arguments[0], "upg").toString();
    for (int changes : List.of(300, 3_000, 30_000)) {
      resume(launcher, changes / 30, changes, true);
      resume(launcher, 1, changes, false);
    }
    outputs(launcher, "100 MB", "remote here[0] timeout 5m \"seq 20000000 | head -c 100000000; true\"");
    outputs(launcher, "7 MB, not read", "remote here[0] timeout 5m \"seq 1000000\"");
    outputs(launcher, "7 MB, read",
        "let out%d = remote here[0] timeout 5m \"seq 1000000\"\nsay \"${out%<d.lines.size()}\"");
  }

  /** An unfinished run keeps its lock, so that goes into the folder. */
  private static List<String> upg(String launcher, Path folder, String... arguments) {
    return Stream.concat(Stream.of("env", LockNode.FOLDER + "=" + folder, launcher), Stream.of(arguments)).toList();
  }

  private static void resume(String launcher, int nodes, int changes, boolean isChecked)
      throws IOException, InterruptedException {
    try (var work = new WorkFolder()) {
      LongRun.leave(upg(launcher, work.path()), work.path(), nodes, changes, isChecked);
      var command = upg(launcher, work.path(), "resume");
      var runs = new ArrayList<Watched>();
      for (int run = 0; run < RUNS; run++) {
        runs.add(Watched.run(work.path(), command, 3));
      }
      System.out.printf(
          "resume, %,d changes on %,d nodes, journal %,d kB: first output after %.2f s; %.1f s, %.1f s of CPU, %.0f MiB%n",
          changes, nodes, kilobytes(work.path()), Watched.median(runs, Watched::silence),
          Watched.median(runs, Watched::seconds),
          Watched.median(runs, Watched::cpu), Watched.median(runs, Watched::mebibytes));
    }
  }

  private static void outputs(String launcher, String name, String statement) throws IOException, InterruptedException {
    try (var work = new WorkFolder()) {
      Files.writeString(work.path().resolve("here.ini"), "[here]\nhere ansible_connection=local\n");
      Files.writeString(work.path().resolve("loud.upg"),
          "playbook \"Loud\"\ninventory { group here { nodes 1..1 } }\n"
              + IntStream.range(0, 3).mapToObj(statement::formatted).collect(Collectors.joining("\n", "", "\n")));
      var run = Watched.run(work.path(), upg(launcher, work.path(), "run", "loud.upg", "-i", "here.ini"));
      System.out.printf("run, three outputs of %s: %.0f MiB, journal %,d kB%n", name, run.mebibytes(),
          kilobytes(work.path()));
    }
  }

  private static long kilobytes(Path folder) throws IOException {
    return RunFolder.all(folder).getFirst().journalSize() / 1000;
  }
}
