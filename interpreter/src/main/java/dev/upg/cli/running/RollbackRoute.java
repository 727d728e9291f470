package dev.upg.cli.running;

import dev.upg.language.diagnostic.Names;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.RunStore;
import dev.upg.run.session.RollbackAdvice;
import dev.upg.run.session.VersionHistory;
import dev.upg.transport.host.ShellQuote;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The runs that {@code upg rollback --to VERSION} undoes. It starts only if the journals show a way for every selected node. */
public record RollbackRoute(String version, VersionHistory history, VersionHistory.Route route, RunStore store) {
  /** Finds the route for the cluster of this run. */
  public static RollbackRoute of(String version, RunRecord run, RunStore store, Predicate<String> isSelected)
      throws IOException {
    var history = new VersionHistory(run, store);
    return new RollbackRoute(version, history, history.to(version, isSelected), store);
  }

  public List<VersionHistory.Step> steps() {
    return route.steps();
  }

  Optional<String> refusal(RollbackRequest request) throws IOException {
    if (!route.stranded().isEmpty()) {
      return Optional.of(stranded());
    }
    for (var step : steps()) {
      var refusal = new RollbackAdvice(step.run(), store).refusal();
      if (refusal.isPresent()) {
        return refusal;
      }
      // An archive or an image fits only one version.
      if (request.setsParameters() && !step.nodes().stream().allMatch(node -> step.way().leadsTo(node, version))) {
        return Optional.of("`--set` would apply to each version on the way to " + version
            + ".\nupg: Roll back one run at a time, each with its own `--set`. Start with `"
            + steps().getFirst().run().command("rollback") + "`, which returns " + steps().getFirst().way().text()
            + ".");
      }
    }
    return Optional.empty();
  }

  private String stranded() throws IOException {
    var refusal = "No recorded run leads back to " + version + " on " + Names.of(route.stranded())
        + ". Nothing was changed.\nupg: ";
    if (!steps().isEmpty()) {
      var others = steps().stream().flatMap(step -> step.nodes().stream()).distinct().toList();
      return refusal + "To return the other nodes, pass `--limit " + ShellQuote.word(String.join(",", others)) + "`.";
    }
    var versions = new LinkedHashSet<String>();
    for (var node : route.stranded()) {
      history.formerVersions(node).forEach(former -> versions.add("`--to " + ShellQuote.word(former) + "`"));
    }
    return refusal + (versions.isEmpty() ? "To" : "Pass " + String.join(" or ", versions) + ". To")
        + " install any other version, run a rollback playbook with `upg run`.";
  }
}
