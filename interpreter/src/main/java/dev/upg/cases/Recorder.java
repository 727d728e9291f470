package dev.upg.cases;

import dev.upg.language.check.CheckedProgram;
import dev.upg.language.type.Type;
import dev.upg.run.event.Cause;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.Entry;
import dev.upg.show.evidence.Evidence;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns a finished run into a test. It reads only the journal and the evidence, where secrets are already masked. */
public record Recorder(RunRecord run, Evidence evidence) {
  /**
   * Returns the text of a test for the path {@code file}, which passes. The other paths are relative to its directory.
   *
   * @throws InvalidCase if the playbook doesn't repeat the run on the recorded responses
   */
  public String test(Path file, Path playbook, Path inventory) {
    if (run.processes().size() > 1 || !Set.of(RunRecord.State.SUCCEEDED, RunRecord.State.FAILED).contains(run.state())
        || run.waitingFor().isPresent()) {
      throw new InvalidCase("only a run that succeeded or failed without a resume can be recorded");
    }
    if (evidence.isEmpty() || evidence.lost() + evidence.unreadable() > 0) {
      throw new InvalidCase("its evidence is missing or damaged");
    }
    var settings = "# Recorded from run " + run.folder().name() + ".\nplaybook " + playbook + "\ninventory " + inventory
        + "\n" + settings();
    var replay = new Replay(evidence.commands(), isParallel());
    var differences = new CaseRun(CaseFile.parse(file, settings), replay, UnaryOperator.identity()).execute();
    var text = settings + replay.exchanges();
    var problem = replay.problem().or(() -> differences.stream().findFirst()).or(replay::missedChange)
        .or(() -> CaseRun.problems(CaseFile.parse(file, text)).stream().findFirst());
    if (problem.isPresent()) {
      throw new InvalidCase(
          "the playbook doesn't repeat it on the recorded responses; " + problem.get().stripTrailing());
    }
    return text;
  }

  private String settings() {
    var lines = new ArrayList<String>();
    identity("parameter ").forEach((name, value) -> {
      if (value.lines().count() > 1) {
        throw new InvalidCase("the parameter `" + name + "` has several lines, and `param` takes one");
      }
      lines.add("param " + name + "=" + value);
    });
    var limit = run.opened().identity().getOrDefault("limit", "none");
    if (!limit.equals("none")) {
      names(limit).forEach(node -> lines.add("limit " + node));
    }
    run.answers().forEach(answer -> lines.add("confirm " + (answer.yes() ? "yes" : "no")));
    if (isParallel()) {
      lines.add("parallel");
    }
    if (run.state() == RunRecord.State.FAILED) {
      lines.add("fails " + run.cause().map(Cause::title).orElse(run.why()).lines().findFirst().orElse(""));
    }
    return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
  }

  private boolean isParallel() {
    var visits = evidence.visits();
    return IntStream.range(1, visits.size())
        .anyMatch(at -> visits.get(at).time().start().isBefore(evidence.end(visits.get(at - 1).time())));
  }

  /** The run's nodes with the variables that the playbook declares, as YAML. The real inventory may be gone, dynamic or encrypted. */
  public String inventory(Path playbook) {
    var nodes = identity("node ");
    var members = identity("group ");
    // By the names that an inventory has for them, which `from` may have changed.
    var groups = new LinkedHashMap<String, Map<String, Map<String, String>>>();
    for (var group : CaseProgram.compile(playbook).groups().values()) {
      var hosts = groups.computeIfAbsent(group.declaration().inventoryName(),
          any -> new LinkedHashMap<>());
      for (var node : names(members.getOrDefault(group.name(), ""))) {
        hosts.computeIfAbsent(node, any -> new LinkedHashMap<>())
            .putAll(variables(nodes.getOrDefault(node, node + " {}"), group));
      }
    }
    var yaml = new StringBuilder();
    groups.forEach((group, hosts) -> {
      yaml.append(key(group)).append(":\n  hosts:\n");
      hosts.forEach((node, variables) -> {
        yaml.append("    ").append(quoted(node)).append(":\n");
        variables.forEach((name, value) -> yaml.append("      " + key(name) + ": " + quoted(value) + "\n"));
      });
    });
    return yaml.isEmpty() ? "all:\n  hosts:\n" : yaml.toString();
  }

  /** @param node as the journal has it: {@code HOST[:PORT] {NAME=VALUE, ...}} */
  private static Map<String, String> variables(String node, CheckedProgram.Group group) {
    var parts = node.split(" \\{", 2);
    var variables = new LinkedHashMap<String, String>();
    variables.put("ansible_host", parts[0].replaceFirst("^([^:]*):\\d+$", "$1"));
    Stream.of(parts[1].substring(0, parts[1].length() - 1).split("(?U), (?=\\w+=)", -1))
        .filter(pair -> !pair.isEmpty()).map(pair -> pair.split("=", 2))
        .filter(pair -> !(pair[1].equals("none") && group.type().variables().get(pair[0]) instanceof Type.OptionalOf))
        .forEach(pair -> variables.put(group.declaration().source(pair[0]), pair[1]));
    return variables;
  }

  private static String key(String name) {
    return name.matches("(?U)[\\w-]+") ? name : quoted(name);
  }

  private Map<String, String> identity(String prefix) {
    return Entry.Opened.under(prefix, run.opened().identity());
  }

  private static List<String> names(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split(" ", -1));
  }

  private static String quoted(String text) {
    return (text.matches("(?s).*\\{[{%#].*") ? "!unsafe \"" : "\"")
        + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"";
  }
}
