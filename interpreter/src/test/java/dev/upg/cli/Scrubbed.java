package dev.upg.cli;

import dev.upg.run.session.ThisProcess;

import java.nio.file.Path;

/** What a command printed, without what is different each time: for golden files. */
final class Scrubbed {
  private Scrubbed() {}

  static String text(String printed, Path folder) {
    return printed.replaceAll("20[0-9]{6}-[0-9]{6}-[0-9a-f]{4}", "RUN").replace(folder.toAbsolutePath().toString(),
        "FOLDER").replaceAll("[^ \"]+@[^ ,]+, process \\d+", "USER@HOST, process 1")
        .replaceAll("Ask \\S+ whether", "Ask USER whether").replaceAll("or ask \\S+\\.", "or ask USER.")
        .replaceAll("on " + ThisProcess.machine() + "(?=[ :])", "on HOST")
        .replaceAll("20\\d\\d-\\d\\d-\\d\\d[ T][0-9:.]+Z?", "TIME")
        .replaceAll("last update \\d+s ago", "last update 1s ago")
        .replaceAll("\\d\\d:\\d\\d:\\d\\d([ )])", "TIME$1").replaceAll("([ ,] )\\d+(\\.\\d+)?s(?=$|\n|  )", "$11s")
        .replaceAll("(in|after) \\d+(\\.\\d+)?s\\.", "$1 1s.").replaceAll("process \\d+", "process 1")
        .replaceAll("kill \\d+ +on \\S+([:,])", "kill 1   on HOST$1")
        .replaceAll("\"user\":\"[^\"]+\",\"host\":\"[^\"]+\"", "\"user\":\"USER\",\"host\":\"HOST\"")
        .replaceAll("\"pid\":\\d+", "\"pid\":1")
        .replaceAll("(yes|no), [^\\s@]+@[^\\s\"]+", "$1, USER@HOST").replaceAll("\"by\":\"[^\"]+@[^\"]+\"",
            "\"by\":\"USER@HOST\"")
        .replaceAll("by [^ @]+@[^ ,:\\n]+([,:\\n])", "by USER@HOST$1").replaceAll("took: *\\S+", "took: 1s");
  }
}
