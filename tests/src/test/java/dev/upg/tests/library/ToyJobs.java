package dev.upg.tests.library;

import dev.upg.clusters.script.ScriptFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** The toy servers with jobs that take hooks, files and a command, as the ready-made ones do. */
abstract class ToyJobs extends ToyServers {
  @BeforeEach
  void writeJobs() throws IOException {
    write("leader", "");
    editModule("scope around_stop(", "scope _unused(");
    writeJob("upgrade", "## @rollback rollback.upg", "Upgrade", "changes", "Changes");
    writeJob("rollback", "", "Rollback", "undo", "Undo");
    writeJob("restart", "## @rollback restart.upg for files, undo_command", "Restart", "undo", "RestartUndo");
  }

  /** The nodes share the user's home directory. */
  @AfterEach
  void removeCopies() throws IOException {
    ScriptFiles.run("sh", "-c", "for run in \"$0\"/.upg/runs/2*; do rm -f ~/.upg/files/*\"${run##*/}\"*; done",
        folder.toString());
  }

  private void writeJob(String job, String mark, String target, String parameter, String record) throws IOException {
    write(job + ".upg", """
        %s
        playbook "Toy"
        use service
        use "./toy.upg" as toy
        param target from service.%s
        param more from service.%s
        param hooks from service.Hooks
        param pace from service.Pace
        param room: size = 1MiB
        inventory { group db: toy.Member { nodes 3 } }
        toy.roll(db, toy.for_%s(db, target, pace, %s: more), hooks)
        """.formatted(mark, target, record, job, parameter));
  }

  void write(String file, String text) throws IOException {
    Files.writeString(folder.resolve(file), text);
  }

  /** Runs a script in the folder. */
  void shell(String script) throws IOException {
    ScriptFiles.run("sh", "-ec", "cd \"$0\"\n" + script, folder.toString());
  }

  String read(String file) throws IOException {
    return Files.readString(folder.resolve(file)).strip();
  }

  /** The options for these nodes and parameters, in which {@code DIR} is the folder. */
  String[] on(String nodes, String... parameters) {
    return Stream
        .concat(Stream.of("--limit", nodes),
            Stream.of(parameters).flatMap(one -> Stream.of("--set", one.replace("DIR", folder.toString()))))
        .toArray(String[]::new);
  }

  static String[] accepting(String code, String... options) {
    return Stream.concat(Stream.of("--accept", code + "=checked"), Stream.of(options)).toArray(String[]::new);
  }
}
