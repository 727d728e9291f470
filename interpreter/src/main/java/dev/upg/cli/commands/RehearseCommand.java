package dev.upg.cli.commands;

import dev.upg.cli.files.ReadyMade;
import dev.upg.cli.files.SettingsFile;
import dev.upg.cli.options.DisasterArguments;
import dev.upg.cli.options.GroupOption;
import dev.upg.cli.options.PracticeArguments;
import dev.upg.cli.options.RunArguments;
import dev.upg.cli.options.StoreOptions;
import dev.upg.cli.running.PracticeChoice;
import dev.upg.cli.running.Preparation;
import dev.upg.cli.running.RehearsalSession;
import dev.upg.cli.terminal.Environment.Colour;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.InvalidArguments;
import dev.upg.cli.terminal.Refusal;
import dev.upg.inventory.vault.AnsibleSettings;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.tree.Docs;
import dev.upg.rehearse.RehearsalRequest;
import dev.upg.rehearse.RehearsalRequest.Playbook;
import dev.upg.run.clock.Clock;
import dev.upg.run.journal.RunStore;
import dev.upg.transport.host.ShellQuote;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upg rehearse}: turns its command line into a request. {@link RehearsalSession} runs it. */
@Command(name = "rehearse", customSynopsis = "upg rehearse PLAYBOOK [--practice DIR] [options]", description = {
    "Test a playbook against failures on a practice cluster."}, sortOptions = false, footer = {"",
        "Examples:", "  upg rehearse pegasus/restart --for 1m",
        "  upg rehearse upgrade.upg --practice ./practice --points all",
        "  upg rehearse upgrade.upg --only kill,abort",
        "  upg rehearse upgrade.upg --points 20 --seed 1 --format junit > rehearsal.xml", "",
        "The playbook runs once undisturbed, then once for each disaster. It never",
        "uses your inventory: --practice is implied. Progress goes to stderr.", "",
        "Exit status: 0 no violations, 1 violations, 2 not started, 3 interrupted,", "70 a bug in upg."})
final class RehearseCommand extends Subcommand {
  /** The command that repeats one disaster has all given options but these. */
  private static final Set<String> NOT_REPEATED = Set.of("--for", "--points", "--seed", "--skip", "--only", "--list",
      "--jobs", "--format", "--color", "--store");
  private static final int MAX_JOBS = 64;

  @Parameters(paramLabel = "PLAYBOOK", description = ReadyMade.HELP)
  private Path playbook;

  @Mixin
  private DisasterArguments disasters;

  @Option(names = "--list", description = "List the disasters and their IDs instead of trying them.")
  private boolean list;

  @Option(names = {"-j",
      "--jobs"}, paramLabel = "N", description = "How many clusters run in parallel (default: one per "
          + "CPU for a model, 1 for real servers).")
  private Optional<Integer> jobs = Optional.empty();

  @Option(names = "--set", paramLabel = "NAME=VALUE", description = "Set a parameter; may be repeated.")
  private List<String> settings = List.of();

  @Option(names = "--set-file", paramLabel = "FILE", description = "Read parameters from a YAML or JSON file; --set "
      + "takes precedence.")
  private Optional<Path> settingsFile = Optional.empty();

  @Option(names = "--limit", paramLabel = "NODES[,NODES...]", description = "Limit foreach loops to these nodes or "
      + "groups.")
  private List<String> limit = List.of();

  @Mixin
  private GroupOption groups = new GroupOption();

  @Option(names = "--after", paramLabel = "PLAYBOOK", description = "Run this playbook on each cluster first, such as "
      + "the upgrade before a rollback. It gets --limit and --group, but not --set.")
  private List<Path> after = List.of();

  @Mixin
  private PracticeArguments practice;

  @Option(names = "--store", paramLabel = "URL", description = "Journal the runs in this PostgreSQL store, and delete them afterwards. UPG_STORE is ignored.")
  private Optional<String> store = Optional.empty();

  @Option(names = "--format", paramLabel = "FORMAT", description = "text (the default), json or junit.")
  private RehearsalSession.Format format = RehearsalSession.Format.text;

  @Option(names = "--color", paramLabel = "WHEN", description = "auto (the default), always or never.")
  private Colour colour = Colour.auto;

  @Override
  int execute() throws InterruptedException, Refusal {
    playbook = ReadyMade.preferOwn(playbook, environment);
    var selection = disasters.selection();
    var cluster = practice.required(playbook, environment);
    var given = RunArguments.settings(settings);
    if (jobs.filter(count -> count < 1 || count > MAX_JOBS).isPresent()) {
      throw new InvalidArguments("`--jobs` must be between 1 and " + MAX_JOBS);
    }
    if (list && format != RehearsalSession.Format.text) {
      throw new InvalidArguments("`--list` prints only text; remove `--format`");
    }
    var session = new RehearsalSession(environment, selection, format, colour);
    try {
      var own = compile(playbook, parameters(given));
      var back = Docs.rollback(own.program().unit().doc()).map(name -> ReadyMade.rollback(playbook, name, environment));
      var main = new Playbook(own.program(), playbook, own.settings(), own.limit(), own.groups(),
          back.isEmpty() ? Optional.empty() : Optional.of(compile(back.get(), Map.of())));
      var setup = new ArrayList<Playbook>();
      for (var file : after) {
        setup.add(compile(ReadyMade.preferOwn(file, environment), Map.of()));
      }
      var choice = PracticeChoice.of(cluster, main.program(), environment, session::note);
      if (choice.listsFaults(environment.out())) {
        return Exit.FINE;
      }
      choice.plan(Clock.system(), spec.qualifiedName());
      Preparation.warnOfShownSecrets(main.program(), given.keySet(), environment);
      int parallel = jobs
          .orElse(choice.database().isModel() ? Math.min(Runtime.getRuntime().availableProcessors(), MAX_JOBS) : 1);
      return StoreOptions.of(store).use(environment, true, runs -> {
        var request = new RehearsalRequest(main, setup, choice.database(), choice.shape(), choice.faults(), selection,
            parallel, environment.directory(), Optional.of(runs).filter(RunStore::isShared), cluster.local());
        return session.execute(request, parts, commandToRepeat(main.program()) + runs.option(), list);
      });
    } catch (IOException e) {
      return session.refuse(e);
    }
  }

  private Map<String, Object> parameters(Map<String, String> given) throws Refusal {
    var diagnostics = new Diagnostics();
    var values = new LinkedHashMap<String, Object>();
    settingsFile.ifPresent(file -> values.putAll(SettingsFile.read(file, environment.directory(),
        new AnsibleSettings(environment.variable(), environment.directory()).keys(List.of(), Optional.empty()),
        diagnostics)));
    if (diagnostics.hasErrors()) {
      throw new Refusal(diagnostics.sorted());
    }
    values.putAll(given);
    return values;
  }

  private Playbook compile(Path file, Map<String, Object> parameters) throws Refusal {
    var diagnostics = new Diagnostics();
    var program = ReadyMade.compile(file, environment, diagnostics).orElseThrow(() -> diagnostics.hasErrors()
        ? new Refusal(diagnostics.sorted())
        : new Refusal("`" + file + "` is a module; rehearse a playbook that uses it"));
    return new Playbook(program, file, parameters, RunArguments.limit(limit, environment),
        groups.groups(), Optional.empty());
  }

  private String commandToRepeat(CheckedProgram program) {
    var words = new ArrayList<>(
        List.of("upg", "rehearse", (playbook.toString().startsWith("-") ? "./" : "") + playbook));
    for (var option : spec.commandLine().getParseResult().matchedOptionsSet()) {
      var name = option.longestName();
      for (var value : NOT_REPEATED.contains(name) ? List.<String>of() : option.originalStringValues()) {
        var parameter = value.split("=", 2)[0].strip();
        if (name.equals("--set") && Preparation.isSecret(program, parameter)) {
          words.addAll(List.of(name, parameter + "=***"));
        } else if (!name.equals("--practice") || !value.equals(PracticeArguments.ON)) {
          words.addAll(List.of(name, value));
        }
      }
    }
    return ShellQuote.words(words);
  }
}
