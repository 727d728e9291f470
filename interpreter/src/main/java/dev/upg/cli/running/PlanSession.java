package dev.upg.cli.running;

import dev.upg.cli.options.RunOptions;
import dev.upg.cli.options.RunOptions.Format;
import dev.upg.cli.options.RunTarget;
import dev.upg.cli.options.StoredOptions;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.StopSignals;
import dev.upg.language.compile.Compiler;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.diagnostic.Renderer;
import dev.upg.language.source.FileErrors;
import dev.upg.run.bind.Acceptances;
import dev.upg.run.bind.Bound;
import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.TimeText;
import dev.upg.run.eval.Program;
import dev.upg.run.event.HostState;
import dev.upg.run.event.JsonEvents;
import dev.upg.run.event.RunEvent;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.FolderStore;
import dev.upg.run.journal.RunStore;
import dev.upg.run.json.DiagnosticJson;
import dev.upg.run.json.JsonOutput;
import dev.upg.run.plan.Plan;
import dev.upg.run.plan.PlanItem;
import dev.upg.run.plan.Planning;
import dev.upg.run.session.EarlierNotes;
import dev.upg.run.session.Estimate;
import dev.upg.run.session.PlanFile;
import dev.upg.run.session.SudoCheck;
import dev.upg.run.session.WorkingDirectory;
import dev.upg.run.worstcase.WorstCase;
import dev.upg.show.view.CauseText;
import dev.upg.show.view.PlanJson;
import dev.upg.show.view.PlanText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * One {@code upg plan}, from the text of the playbook to the exit status.
 *
 * @param out the file that the plan is written to, too
 * @param undone the run that this one would roll back
 */
public record PlanSession(Environment environment, RunOptions options, Optional<Path> out, RunStore store,
    Optional<RunRecord> undone) {
  public int execute(Parts parts) {
    if (out.isPresent() && options.practice().isPresent()) {
      return environment
          .refuse("A plan for a practice cluster can't be saved: remove `--out`, or plan against a real cluster");
    }
    if (out.filter(file -> !file.toString().endsWith(PlanFile.SUFFIX)).isPresent()) {
      return environment
          .refuse("A plan's file name must end in `" + PlanFile.SUFFIX + "`: use `" + out.get() + PlanFile.SUFFIX
              + "`");
    }
    var display = RunDisplay.of(environment, options, parts.clock(options.practice()));
    var preparation = new Preparation(environment, options, parts, display.clock, display, compilation -> {
      new LintErrors(environment, options, display, display.clock).show(compilation);
      return true;
    }, 0, Map.of(), new InputCache());
    if (!options.window().isEmpty()) {
      display.hint("The plan shows the whole run. A maintenance window may spread it over several days.");
    }
    return preparation.compile(Optional.empty(), Optional.empty(), Map.of(), Compiler::new)
        .map(compilation -> preparation.execute(compilation, new ServerSearch(store, Optional.empty()),
            (bound, target, signals) -> plan(preparation, bound, target, signals)))
        .orElse(Exit.REFUSED);
  }

  int plan(Preparation preparation, Bound bound, RunTarget target, StopSignals signals) {
    var skipped = WorstCase.skippedByLimit(bound, Natives.all(), options.givenUp().keySet());
    if (!skipped.isEmpty()) {
      preparation.display().tell(skipped);
      return Exit.REFUSED;
    }
    try (var connector = preparation.connector(target, new WorkingDirectory(undone, environment.directory()).path())) {
      environment.activity().show("Connecting to " + Names.of(new TreeSet<>(bound.addresses().keySet())));
      var sudo = SudoCheck.of(bound, connector, options.givenUp().keySet());
      if (sudo.isPresent()) {
        preparation.display().tell(List.of(sudo.get()));
        return Exit.REFUSED;
      }
      var probes = new AtomicInteger();
      var findings = JsonNodeFactory.instance.objectNode();
      var hosts = new ArrayList<HostState>();
      var stores = target.practice().isPresent()
          ? List.<RunStore>of()
          : List.of(store, new FolderStore(environment.directory()));
      var run = new Planning(
          new Program(bound, Natives.all())
              .after(new EarlierNotes(bound, stores, Optional.empty(), undone.map(RunRecord::folder))),
          connector, preparation.clock(), event -> {
            if (event instanceof RunEvent.CommandStarted probe) {
              environment.activity().show("Planning: probe " + probes.incrementAndGet() + ", on " + probe.node());
            }
            if (event instanceof RunEvent.Hosts table) {
              hosts.addAll(table.hosts());
              findings.set("hosts", JsonEvents.CODEC.write(JsonEvents.EVENT, event).get("hosts"));
            }
            if (event instanceof RunEvent.Finding || event instanceof RunEvent.Accepted) {
              findings.withArray(event instanceof RunEvent.Finding ? "findings" : "accepted")
                  .add(JsonEvents.CODEC.write(JsonEvents.EVENT, event).remove(List.of(JsonEvents.EVENT, "at")));
            }
          });
      options.givenUp().forEach(run::giveUp);
      Credentials.toMask(environment, options, bound).forEach(run::mask);
      store.secrets().forEach(run::mask);
      if (!signals.attach(run)) {
        return Exit.STOPPED;
      }
      var foreseen = options.policy().format() == Format.json ? run.execute() : print(run, bound, target, hosts);
      environment.activity().show("Estimating the duration");
      Acceptances.unused(bound, findings.path("accepted").findValuesAsString("code"))
          .forEach(unused -> environment.err().println("upg: " + unused));
      environment.err().flush();
      if (out.isPresent() && foreseen.failure().isEmpty()) {
        PlanFile.of(StoredOptions.facts(options, bound, target), bound, foreseen.plan())
            .write(environment.resolve(out.get()));
      }
      var estimate = foreseen.failure().isPresent() || target.practice().isPresent()
          ? Optional.<EstimateText>empty()
          : Optional.of(estimate(bound, target, foreseen.plan()));
      if (options.policy().format() == Format.json) {
        printJson(bound, foreseen, findings, estimate.flatMap(EstimateText::json));
      } else {
        printSummary(bound, foreseen,
            estimate.filter(found -> found.isNews() || isVerbose()).map(EstimateText::lines).orElse(List.of()));
      }
      return foreseen.failure().isPresent() ? Exit.PROBLEMS : Exit.FINE;
    } catch (IOException e) {
      return environment.refuse("Can't save the plan: " + FileErrors.reason(e));
    } catch (InterruptedException e) {
      return Exit.STOPPED;
    }
  }

  /** @param hosts is filled while the plan is made */
  private Planning.Result print(Planning run, Bound bound, RunTarget target, List<HostState> hosts) {
    var text = environment.out();
    text.println(bound.program().title());
    target.practice().ifPresent(text::println);
    text.println();
    text.flush();
    var foreseen = run.execute();
    PlanText.lines(foreseen.plan(), hosts, environment.outScreen(options.policy().colour()), isVerbose())
        .forEach(text::println);
    text.flush();
    return foreseen;
  }

  private void printSummary(Bound bound, Planning.Result foreseen, List<String> estimate) {
    var screen = environment.outScreen(options.policy().colour());
    var text = environment.out();
    text.println();
    var summary = summary(bound, foreseen);
    foreseen.failure().ifPresent(failure -> text.println(isVerbose()
        ? new Renderer(screen.colour()).render(failure)
        : String.join("\n", CauseText.ofPlan(failure, summary, screen)) + "\n"));
    estimate.forEach(text::println);
    summary.forEach(text::println);
    out.filter(file -> foreseen.failure().isEmpty()).ifPresent(file -> text.println("Saved to " + file
        + ". To run exactly this plan: `upg run " + file + "`"));
    text.flush();
  }

  private List<String> summary(Bound bound, Planning.Result foreseen) {
    var plan = foreseen.plan();
    var lines = new ArrayList<String>();
    if (isVerbose()) {
      lines.addAll(figures(bound, plan));
    } else if (foreseen.failure().isEmpty() && PlanText.changes(plan).isEmpty()) {
      lines.add("changes      none");
    }
    if (plan.all().anyMatch(item -> item.since().isPresent())) {
      lines.add(isVerbose()
          ? "≈            current state; may change during the run"
          : "The steps after the first change are planned from the current state, and may differ in the run.");
    }
    if (foreseen.wasStopped()) {
      lines.add("The plan is incomplete. Nothing was changed.");
    } else {
      lines.add(foreseen.failure().isPresent() ? "The run would fail. Nothing was changed." : "Nothing was changed.");
    }
    return lines;
  }

  private static List<String> figures(Bound bound, Plan plan) {
    var changes = PlanText.changes(plan);
    var longest = WorstCase.of(bound, Natives.all()).whole();
    return List.of(
        "changes      " + (changes.isEmpty()
            ? "none"
            : changes.values().stream().mapToLong(Long::longValue).sum() + ": "
                + Names.of(changes.entrySet().stream().map(node -> node.getKey() + " " + node.getValue()).toList())),
        "worst case   " + TimeText.of(longest.fixed()) + " if everything runs to its timeout"
            + (longest.terms().isEmpty() ? "" : ", plus loops whose length is only known at run time"));
  }

  private boolean isVerbose() {
    return options.policy().verbosity() > 0;
  }

  /** A plan doesn't depend on the store, so its failure is only reported. */
  private EstimateText estimate(Bound bound, RunTarget target, Plan plan) {
    var keeper = bound.program().isReadOnly() ? new FolderStore(environment.directory()) : store;
    var facts = StoredOptions.facts(options, bound, target, keeper, environment);
    try {
      return EstimateText.of(Estimate.of(plan, bound, facts, keeper), keeper);
    } catch (IOException e) {
      return EstimateText.unknown(FileErrors.reason(e));
    }
  }

  private void printJson(Bound bound, Planning.Result foreseen, ObjectNode findings, Optional<JsonNode> estimate)
      throws IOException {
    var json = JsonOutput.document().put("title", bound.program().title())
        .put("changes", foreseen.plan().all().filter(PlanItem.Change.class::isInstance).count())
        .put("atMost", WorstCase.of(bound, Natives.all()).whole().toString());
    estimate.ifPresent(found -> json.set("estimate", found));
    PlanJson.add(json.putArray("items"), foreseen.plan().items());
    json.setAll(findings);
    foreseen.failure().ifPresent(failure -> json.set("failure", DiagnosticJson.tree(failure)));
    JsonOutput.println(json, environment.out());
    environment.out().flush();
  }
}
