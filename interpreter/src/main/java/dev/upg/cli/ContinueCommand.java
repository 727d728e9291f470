package dev.upg.cli;

import dev.upg.run.journal.HeldJournal;
import dev.upg.run.session.Continuation;
import dev.upg.run.session.EarlierRuns;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/** What {@code upg resume} and {@code upg abort} have in common: they go on with a run that an earlier process began. */
abstract class ContinueCommand implements Callable<Integer> {
  private final Environment environment;
  private final Parts parts;
  private final boolean aborting;

  @Spec
  private CommandSpec spec;

  @Parameters(arity = "0..1", paramLabel = "RUN", description = "Run name or a unique prefix (default: the latest "
      + "run).")
  private Optional<String> run = Optional.empty();

  @Option(names = "--set", paramLabel = "NAME=VALUE", description = "Set a secret parameter again; secrets are "
      + "never stored.")
  private List<String> settings = List.of();

  @Option(names = "--set-file", paramLabel = "FILE", description = "Read secret parameters from a YAML or JSON "
      + "file. Unlike --set, this keeps them out of the process list.")
  private Optional<Path> settingsFile = Optional.empty();

  @Option(names = "--accept-changes", description = "Continue even if the playbook, inventory or parameters have "
      + "changed, or another run has changed the nodes.")
  private boolean acceptChanges;

  @Mixin
  private VaultOptions vault;

  @Mixin
  private TransportOption transport;

  @Mixin
  private PolicyArguments policy;

  @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
  private boolean help;

  ContinueCommand(Environment environment, Parts parts, boolean aborting) {
    this.environment = environment;
    this.parts = parts;
    this.aborting = aborting;
  }

  /** Whether commands are repeated that no check has confirmed. */
  boolean reruns() {
    return false;
  }

  @Override
  public Integer call() throws Exception {
    if (policy.detaches()) {
      return new Detachment(environment).start(spec);
    }
    var given = RunArguments.settings(settings, text -> new ParameterException(spec.commandLine(), text));
    Continuation continuation;
    try {
      continuation = new EarlierRuns(environment.directory()).continuation(run, aborting, acceptChanges, reruns());
    } catch (HeldJournal e) {
      environment.refuse(e.advice());
      return Exit.HELD;
    } catch (EarlierRuns.Unavailable e) {
      return environment.refuse(e.getMessage());
    }
    var like = new RunOptions(Path.of(""), List.of(), Map.of(), settingsFile, List.of(), Optional.empty(),
        Optional.empty(), transport.given(), vault.ids(), policy.policy(environment));
    var options = StoredOptions.options(continuation.contents().opened().facts(), given, like);
    var gone = options.inventories().stream().filter(file -> !Files.exists(environment.resolve(file))).findFirst();
    if (gone.isPresent()) {
      return environment.refuse("The run's inventory `" + gone.get()
          + "` no longer exists. Restore it and try again.");
    }
    return CommandLineRun
        .of(environment, options, parts, Optional.of(continuation), Optional.empty(), policy.isDetached()).execute();
  }
}
