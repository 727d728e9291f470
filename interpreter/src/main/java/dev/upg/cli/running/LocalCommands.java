package dev.upg.cli.running;

import dev.upg.language.check.CheckedProgram;
import dev.upg.language.value.Value;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.Answer;
import dev.upg.run.journal.Entry;
import dev.upg.run.session.RunIdentity;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a journal from a node can make this machine run. Whoever controls that node may have written it.
 *
 * @param commands the library's parameters whose text runs here, each with every value that the journal has for it
 * @param isOpenEnded whether any other value may reach a command here too
 */
record LocalCommands(Set<Map.Entry<String, String>> commands, boolean isOpenEnded) {
  /** Ends the name of each of the library's parameters that runs on this machine. */
  private static final String SUFFIX = "_local";

  /** @param playbooks the run's own and its rollback, as this machine has them */
  static LocalCommands of(RunRecord run, List<Entry> entries, List<CheckedProgram> playbooks) {
    var commands = new LinkedHashSet<Map.Entry<String, String>>();
    add(run.inputs().getLast().settings(), commands);
    run.wayBack().ifPresent(way -> way.nodes().values().forEach(parameters -> add(parameters, commands)));
    var saved = entries.stream().filter(Entry.ScopeEntered.class::isInstance)
        .flatMap(scope -> ((Entry.ScopeEntered) scope).saved().stream()).map(LocalCommands::readable)
        .filter(Answer.OfValue.class::isInstance).flatMap(answer -> ((Answer.OfValue) answer).value().parts()).toList();
    for (var value : saved) {
      if (value instanceof Value.Fields fields) {
        fields.values().forEach((name, field) -> {
          if (field instanceof Value.Str text) {
            add(Map.of(name, text.value()), commands);
          }
        });
      }
    }
    boolean namesThisMachine = saved.stream()
        .anyMatch(value -> value instanceof Value.NodeRef && !value.isInventoryNode());
    return new LocalCommands(commands, namesThisMachine || playbooks.stream().anyMatch(LocalCommands::usesThisMachine));
  }

  private static Answer readable(Answer answer) {
    return switch (answer) {
      case Answer.Compressed large -> readable(large.whole());
      case Answer.Masked masked -> readable(masked.shown());
      default -> answer;
    };
  }

  private static void add(Map<String, String> parameters, Set<Map.Entry<String, String>> commands) {
    parameters.forEach((name, text) -> {
      if (name.endsWith(SUFFIX) && !text.isEmpty()) {
        commands.add(Map.entry(name, text));
      }
    });
  }

  private static boolean usesThisMachine(CheckedProgram playbook) {
    return RunIdentity.files(playbook.module()).entrySet().stream()
        .anyMatch(file -> !RunIdentity.isOfLibrary(file.getKey()) && file.getValue().contains("this_machine"));
  }

  /** Whether nothing from the nodes would run here. A parameter that the operator has typed replaces the run's. */
  boolean areCoveredBy(Collection<String> typed) {
    return !isOpenEnded && commands.stream().allMatch(command -> typed.contains(command.getKey()));
  }
}
