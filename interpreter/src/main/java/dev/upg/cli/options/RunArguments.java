package dev.upg.cli.options;

import dev.upg.cli.files.ReadyMade;
import dev.upg.cli.files.SourceFiles;
import dev.upg.cli.options.RunOptions.Practice;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.InvalidArguments;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.run.execute.Schedule;
import dev.upg.run.session.PlanFile;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What says which playbook is run, where and with what: the same for {@code upg run} and {@code upg plan}. */
public final class RunArguments {
  @Parameters(paramLabel = "PLAYBOOK", description = ReadyMade.HELP)
  private Path playbook;

  @Option(names = {"-i",
      "--inventory"}, paramLabel = "FILE", description = "Ansible inventory (default: that of ansible.cfg); may be repeated.")
  private List<Path> inventories = List.of();

  @Mixin
  private GroupOption groups = new GroupOption();

  @Option(names = "--set", paramLabel = "NAME=VALUE", description = "Set a parameter; may be repeated. "
      + "Write a list as 'a, b', or as '[a, \"b, c\"]' if an item is empty or contains a comma.")
  private List<String> settings = List.of();

  @Option(names = "--set-file", paramLabel = "FILE", description = "Read parameters from a YAML or JSON file; --set "
      + "takes precedence.")
  private Optional<Path> settingsFile = Optional.empty();

  @Option(names = "--limit", paramLabel = "NODES[,NODES...]", description = "Limit foreach loops to these nodes or "
      + "groups, or an Ansible pattern: 'db*', '!db-1', 'db:&east', @FILE. Commands outside loops still run.")
  private List<String> limit = List.of();

  @Mixin
  private NodeArguments nodes;

  @Mixin
  private WindowOptions window;

  @Mixin
  private PracticeArguments practice;

  @Option(names = "--speed", paramLabel = "N", description = "In a simulation: run N times faster than real time instead of skipping waits.")
  private Optional<Double> speed = Optional.empty();

  @Option(names = "--ssh-config", paramLabel = "FILE", description = "Overrides ~/.ssh/config.")
  private Optional<Path> sshConfig = Optional.empty();

  public RunOptions options(Environment environment, RunPolicy policy) {
    playbook = ReadyMade.preferOwn(playbook, environment);
    var cluster = practice(environment);
    boolean hasInventory = cluster.isPresent() || playbook.toString().endsWith(PlanFile.SUFFIX);
    return new RunOptions(playbook, hasInventory ? inventories : nodes.inventories(inventories, environment),
        groups.groups(), nodes.settings(settings), settingsFile, limit(limit, environment), nodes.givenUp(), cluster,
        nodes.access(sshConfig), window.facts(), policy);
  }

  /** The names between commas; one at the end is no further name, and alone it names nobody. {@code @FILE} is read now, so a resume doesn't need it. */
  public static List<String> limit(List<String> limit, Environment environment) {
    return split(limit.stream()).flatMap(pattern -> {
      if (!pattern.startsWith("@")) {
        return Stream.of(pattern);
      }
      var problems = new Diagnostics();
      var text = SourceFiles.read(Path.of(pattern.substring(1)), environment.directory(), problems)
          .orElseThrow(() -> new InvalidArguments("`--limit`: " + problems.sorted().getFirst().title())).text();
      var lines = text.replace("\uFEFF", "").lines().map(String::strip)
          .filter(line -> !line.isEmpty() && !line.startsWith("#")).toList();
      if (lines.isEmpty()) {
        throw new InvalidArguments("`--limit " + pattern + "`: the file names no node");
      }
      return split(lines.stream());
    }).toList();
  }

  private static Stream<String> split(Stream<String> texts) {
    return texts.map(text -> text.split(",")).flatMap(names -> names.length == 0
        ? Stream.of("")
        : Arrays.stream(names).map(String::strip));
  }

  /** The options that a plan was made with, and what a plan doesn't keep: secrets. */
  public RunOptions planned(PlanFile plan, RunOptions given) {
    if (!given.inventories().isEmpty() || !given.groups().isEmpty() || !given.limit().isEmpty()
        || !given.givenUp().isEmpty() || given.practice().isPresent()
        || given.access().sshConfig().isPresent()) {
      throw new InvalidArguments("A saved plan already includes its inventory, parameters and limit; "
          + "pass only secrets, with `--set-file`");
    }
    var hours = new LinkedHashMap<>(plan.facts());
    hours.keySet().retainAll(Schedule.OPTIONS);
    if ("none".equals(given.window().get(Schedule.WINDOW))) {
      hours.clear();
    }
    hours.putAll(given.window());
    return StoredOptions.options(plan.facts(), hours, given);
  }

  /** {@code NAME=VALUE} texts by name. */
  public static Map<String, String> settings(List<String> settings) {
    var result = new LinkedHashMap<String, String>();
    for (var setting : settings) {
      int equals = setting.indexOf('=');
      if (equals <= 0) {
        throw new InvalidArguments("`--set` expects NAME=VALUE, found `" + setting + "`");
      }
      result.put(setting.substring(0, equals).strip(), setting.substring(equals + 1));
    }
    return result;
  }

  private Optional<Practice> practice(Environment environment) {
    var chosen = practice.practice(playbook, speed, environment);
    if (chosen.isPresent() && !inventories.isEmpty()) {
      throw new InvalidArguments("`--practice` has its own inventory; remove `-i`");
    }
    if (chosen.isPresent() && sshConfig.isPresent()) {
      throw new InvalidArguments("`--practice` has its own OpenSSH configuration; remove `--ssh-config`");
    }
    return chosen;
  }
}
