package dev.upg.tests.benchmark;

import dev.upg.clusters.host.WorkFolder;
import dev.upg.tests.check.Programs;
import dev.upg.tests.endtoend.UpgProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.ObjectMapper;

/** What an undisturbed upgrade costs a node, beside the figures of {@code request-counts.txt}. */
public final class RequestCounts {
  private static final Path RECORDED = Programs.RESOURCES.resolve("request-counts.txt");
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String NOT_COUNTED = "-";

  /** @param counts a node: requests without the repeated checks of waits, all requests, and programs started */
  record Line(String database, String nodes, List<String> counts, List<String> options) {
    static Line parse(String text) {
      var words = List.of(text.split(" +", -1));
      return new Line(words.get(0), words.get(1), words.subList(2, 5), words.subList(5, words.size()));
    }

    String written(List<String> measured) {
      return String.format("%-13s %2s %8s %8s %8s  %s", database, nodes, measured.get(0), measured.get(1),
          measured.get(2), String.join(" ", options)).strip();
    }

    @Override
    public String toString() {
      return database + " " + nodes;
    }
  }

  private RequestCounts() {}

  /** The argument is a regular expression that selects lines by their database and number of nodes. */
  public static void main(String[] arguments) throws Exception {
    var wanted = Pattern.compile(arguments[0]);
    var lines = Files.readAllLines(RECORDED).stream().filter(text -> !text.startsWith("#")).map(Line::parse)
        .filter(line -> wanted.matcher(line.toString()).find()).toList();
    for (var line : lines) {
      try (var work = new WorkFolder()) {
        System.out.println("recorded  " + line.written(line.counts()));
        System.out.println("measured  " + line.written(measure(line, work.path())));
      }
    }
  }

  private static List<String> measure(Line line, Path folder) throws Exception {
    boolean isTraced = !line.counts().getLast().equals(NOT_COUNTED);
    var trace = folder.resolve("programs");
    var arguments = Stream
        .concat(Stream.of("run", Programs.ROOT.resolve("playbooks/" + line.database() + "/upgrade.upg").toString(),
            "--practice", "--yes", "--format", "json"), line.options().stream())
        .toArray(String[]::new);
    try (var upg = isTraced ? UpgProcess.startTraced(folder, trace, arguments) : UpgProcess.start(folder, arguments)) {
      if (upg.end() != 0) {
        throw new IllegalStateException(upg.seen().substring(Math.max(0, upg.seen().length() - 4000)));
      }
      int first = 0;
      int all = 0;
      var nodes = new HashSet<String>();
      var repeating = new HashSet<Long>();
      for (var text : upg.seen().lines().filter(any -> any.startsWith("{")).toList()) {
        var event = JSON.readTree(text);
        switch (event.path("event").asString()) {
          case "wait-polled" -> repeating.add(event.path("id").asLong());
          case "wait-ended" -> repeating.remove(event.path("id").asLong());
          case "command-started" -> {
            nodes.add(event.path("node").asString());
            all++;
            first += repeating.isEmpty() ? 1 : 0;
          }
          default -> {
            // It sends nothing.
          }
        }
      }
      var totals = List.of(first, all, isTraced ? Files.readAllLines(trace).size() : 0);
      return IntStream.range(0, totals.size())
          .mapToObj(i -> line.counts().get(i).equals(NOT_COUNTED)
              ? NOT_COUNTED
              : Integer.toString(totals.get(i) / nodes.size()))
          .toList();
    }
  }
}
