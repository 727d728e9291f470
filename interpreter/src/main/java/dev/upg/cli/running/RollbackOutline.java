package dev.upg.cli.running;

import dev.upg.language.diagnostic.Cells;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.value.Value;
import dev.upg.run.bind.Bound;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.history.WayBack;
import dev.upg.run.session.VersionHistory.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a rollback will do, from the journals alone.
 *
 * @param steps in their order
 * @param down the nodes that may be down, as the runs have left them
 */
record RollbackOutline(RollbackRequest request, List<Step> steps, List<ClusterStatus.Node> down) {
  private static final int TITLE = 13;

  /** @param serving the rows that say whether the cluster was serving when the run ended */
  String text(Bound rollback, List<String> serving) {
    var lines = new ArrayList<>(
        List.of(rollback.program().title() + ", planned from the record (`-v` plans each step)"));
    lines.addAll(serving);
    var byDetail = down.stream().collect(Collectors.groupingBy(ClusterStatus.Node::detail,
        Collectors.mapping(ClusterStatus.Node::title, Collectors.toList())));
    var proven = byDetail.getOrDefault(Optional.of(ClusterStatus.Detail.DOWN), List.of());
    addRow("already down", proven.isEmpty() ? proven : List.of("when the run ended: " + Names.of(proven)), lines);
    addRow("may be down", byDetail.getOrDefault(Optional.empty(), List.of()), lines);
    addRow("not verified",
        byDetail.getOrDefault(Optional.of(ClusterStatus.Detail.RESPONDING_BUT_NOT_VERIFIED), List.of()), lines);
    for (var step : steps) {
      addRow("returns", List.of(request.way(step).text() + ", undoing run " + step.name()), lines);
      addRow("restores", step.run().scopes().stream().filter(scope -> !scope.restoresNothing())
          .map(scope -> scope.leaveText().isEmpty() ? scope.brief() : scope.leaveText()).toList(), lines);
      if (step.name().equals(steps.getFirst().name())) {
        addChanges(request.way(step), rollback, lines);
      }
    }
    return String.join("\n", lines) + "\n\n";
  }

  private static void addChanges(WayBack way, Bound rollback, List<String> lines) {
    var changes = way.nodes().values().stream().flatMap(parameters -> WayBack.changes(parameters).stream()).toList();
    if (changes.contains("files")) {
      addRow(isSet(WayBack.RESTORE_FILES, rollback) ? "restores" : "not undone", List.of("what `files` has replaced"),
          lines);
    }
    if (isSet("undo_command", rollback)) {
      addRow("runs", List.of("`undo_command`"), lines);
    } else if (changes.contains("command")) {
      addRow("not undone", List.of("`command`: `undo_command` is not set"), lines);
    }
  }

  private static boolean isSet(String parameter, Bound rollback) {
    return rollback.parameters().get(parameter) instanceof Value.Str text && !text.value().isEmpty();
  }

  String question() {
    var open = steps.stream().filter(step -> step.run().state().canGoOn()).map(Step::name).toList();
    return "Return " + steps.stream().map(step -> request.way(step).text()).collect(Collectors.joining(", then "))
        + (open.isEmpty() ? "" : ", and end run " + Names.of(open)) + "?";
  }

  private static void addRow(String title, List<String> items, List<String> lines) {
    if (!items.isEmpty()) {
      lines.add(Cells.pad(title, TITLE) + Cells.oneLine(Names.of(items)));
    }
  }
}
