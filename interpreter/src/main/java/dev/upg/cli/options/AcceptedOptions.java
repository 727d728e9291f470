package dev.upg.cli.options;

import dev.upg.run.bind.Acceptances;
import dev.upg.run.history.RunInputs;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.Entry.Opened;
import dev.upg.transport.host.ShellQuote;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The options that the next command on a run starts from: those of its latest process. A refused command has recorded none. */
public record AcceptedOptions(RunRecord run) {
  /** The options that select and reach the nodes, apart from files. */
  private static final List<String> ROUTE = List.of(StoredOptions.GROUP, "transport", StoredOptions.ANSIBLE_CONFIG);

  private enum FileOption {
    INVENTORY("inventory "), SET_FILE("set-file"), SSH_CONFIG("ssh-config"), VAULT_ID("vault-id ");

    private final String prefix;

    FileOption(String prefix) {
      this.prefix = prefix;
    }

    Collection<String> files(Map<String, String> facts) {
      return Opened.under(prefix, facts).values();
    }

    boolean isAvailable(Map<String, String> facts, Path directory) {
      return files(facts).stream().allMatch(file -> switch (this) {
        case INVENTORY, SSH_CONFIG -> Files.exists(directory.resolve(file));
        // Secrets may have come through a pipe, which can't be read again.
        case SET_FILE -> Files.isRegularFile(directory.resolve(file));
        case VAULT_ID -> Files.isRegularFile(directory.resolve(file.substring(file.indexOf('@') + 1)));
      });
    }
  }

  /** The run's facts for {@link StoredOptions#options}. Relative paths count from {@code directory}. */
  public Map<String, String> facts(Path directory) {
    var facts = new LinkedHashMap<>(run.opened().facts());
    replace(facts, RunInputs.SET, latest().facts());
    replace(facts, FileParameters.PREFIX, latest().facts());
    // Up to 0.3.0, a resume recorded its `--accept` only with the findings that it matched.
    if (run.processes().size() > 1 && run.processes().getLast().facts().isEmpty()) {
      run.accepted()
          .forEach(finding -> facts.putIfAbsent(RunInputs.SET + Acceptances.PREFIX + finding.code(), finding.reason()));
    }
    ROUTE.forEach(option -> replace(facts, option, latest().facts()));
    for (var option : FileOption.values()) {
      replace(facts, option.prefix, source(option, directory).facts());
    }
    return facts;
  }

  /** The same while a rollback of the run is continued. That has the later options, except for {@code --set} and files that aren't here. */
  public Map<String, String> factsDuring(RunRecord rollback, Path directory) {
    var facts = facts(directory);
    var later = new AcceptedOptions(rollback).facts(directory);
    ROUTE.forEach(option -> replace(facts, option, later));
    for (var option : FileOption.values()) {
      if (!option.files(later).isEmpty() && option.isAvailable(later, directory)) {
        replace(facts, option.prefix, later);
      }
    }
    return facts;
  }

  private RunInputs latest() {
    return run.inputs().getLast();
  }

  private static void replace(Map<String, String> facts, String option, Map<String, String> from) {
    facts.keySet().removeIf(name -> name.startsWith(option));
    Opened.under(option, from).forEach((rest, text) -> facts.put(option + rest, text));
  }

  /** A resume's files may be temporary, or on another machine. Those of an earlier process then serve, but only if they had the same content. */
  private RunInputs source(FileOption option, Path directory) {
    var accepted = content(option, latest());
    var equivalent = run.inputs().stream().filter(inputs -> content(option, inputs).equals(accepted)).toList();
    return equivalent.reversed().stream().filter(inputs -> option.isAvailable(inputs.facts(), directory)).findFirst()
        .orElse(equivalent.getFirst());
  }

  /** What the run has recorded of the option's files. */
  private Map<String, String> content(FileOption option, RunInputs inputs) {
    return switch (option) {
      case INVENTORY -> nodes(inputs);
      case SET_FILE -> fileParameters(inputs);
      case SSH_CONFIG, VAULT_ID -> Map.of();
    };
  }

  private static Map<String, String> nodes(RunInputs inputs) {
    var nodes = new LinkedHashMap<>(inputs.identity());
    nodes.keySet().removeIf(name -> !name.startsWith("node ") && !name.startsWith("group "));
    return nodes;
  }

  private Map<String, String> fileParameters(RunInputs inputs) {
    var parameters = new LinkedHashMap<>(inputs.parameters());
    parameters.keySet().removeAll(latest().settings().keySet());
    return parameters;
  }

  /** A retried {@code upg run --rollout} brings its own options. It gets the parameters and groups of resumes, unless it sets them itself. */
  public RunOptions addTo(RunOptions job) {
    var settings = changed(RunInputs.SET);
    settings.putAll(job.settings());
    var groups = StoredOptions.groups(changed(StoredOptions.GROUP));
    groups.putAll(job.groups());
    return new RunOptions(job.playbook(), job.inventories(), groups, settings, job.settingsFile(), job.limit(),
        job.givenUp(), job.practice(), job.access(), job.window(), job.policy());
  }

  /** Names the parameters and acceptances of earlier resumes that a process with these facts still has. */
  public Optional<String> reminder(Map<String, String> facts) {
    var kept = new ArrayList<String>();
    changed(RunInputs.SET).forEach((name, text) -> {
      if (text.equals(facts.get(RunInputs.SET + name))) {
        kept.add(name.startsWith(Acceptances.PREFIX)
            ? "--accept " + ShellQuote.word(name.substring(Acceptances.PREFIX.length()) + "=" + text)
            : "--set " + name + "=" + ShellQuote.word(text));
      }
    });
    return kept.isEmpty() ? Optional.empty() : Optional.of("Accepted earlier: " + String.join(" ", kept));
  }

  /** The values of an option that differ from those at the start, by name. */
  private Map<String, String> changed(String option) {
    var changed = new LinkedHashMap<>(Opened.under(option, latest().facts()));
    Opened.under(option, run.opened().facts()).forEach(changed::remove);
    return changed;
  }
}
