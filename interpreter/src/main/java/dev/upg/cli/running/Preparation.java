package dev.upg.cli.running;

import dev.upg.cli.files.ReadyMade;
import dev.upg.cli.files.SettingsFile;
import dev.upg.cli.files.StoredPlaybook;
import dev.upg.cli.options.AnsibleOption;
import dev.upg.cli.options.Inventories;
import dev.upg.cli.options.NodeArguments;
import dev.upg.cli.options.RunOptions;
import dev.upg.cli.options.RunTarget;
import dev.upg.cli.options.Transport;
import dev.upg.cli.options.VaultOptions;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.StopSignals;
import dev.upg.inventory.Inventory;
import dev.upg.inventory.InventoryUse;
import dev.upg.inventory.ProjectSettings;
import dev.upg.inventory.vault.VaultKeys;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.compile.Compilation;
import dev.upg.language.compile.Compiler;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Severity;
import dev.upg.language.library.Library;
import dev.upg.language.value.Value;
import dev.upg.practice.FastConnector;
import dev.upg.run.bind.Acceptances;
import dev.upg.run.bind.Binder;
import dev.upg.run.bind.Bound;
import dev.upg.run.bind.PrefixedSettings;
import dev.upg.run.bind.SecretVariables;
import dev.upg.run.clock.Clock;
import dev.upg.run.session.RolledBack;
import dev.upg.run.session.ThisMachine;
import dev.upg.transport.host.Connector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * From the text of a playbook to a program bound to its nodes and parameters, on a real cluster or a practice one.
 *
 * @param check has a last look at a playbook whose nodes and parameters are known, before any node is touched
 * @param missingNodes how many nodes the inventory may lack
 * @param recorded the values of {@code --set} that the run has from earlier processes
 */
public record Preparation(Environment environment, RunOptions options, Parts parts, Clock clock, RunDisplay display,
    Predicate<Compilation> check, int missingNodes, Map<String, String> recorded, InputCache inputs) {
  /** What is done with the bound program; it gives the exit status. The target has all parameters that were given. */
  @FunctionalInterface
  public interface Work { int with(Bound bound, RunTarget target, StopSignals signals); }

  /**
   * Empty if it isn't a valid playbook, which was reported.
   *
   * @param pinned the library of the stored run or plan; not used if the playbook has been edited to need more than it has
   * @param shared the run's own copy of its shared modules
   */
  Optional<Compilation> compile(Optional<Library> pinned, Optional<StoredPlaybook> stored, Map<String, String> shared,
      BiFunction<Library, Map<String, String>, Compiler> compiler) {
    environment.activity().show("Compiling " + options.playbook());
    var texts = new HashMap<>(shared);
    stored.map(StoredPlaybook::texts).ifPresent(texts::putAll);
    var diagnostics = new Diagnostics();
    options.access().sshConfig().ifPresent(file -> checkSshConfig(file, diagnostics));
    var source = stored.map(StoredPlaybook::playbook)
        .or(() -> ReadyMade.read(options.playbook(), environment, diagnostics));
    if (diagnostics.hasErrors() || source.isEmpty()) {
      refuse(diagnostics.sorted());
      return Optional.empty();
    }
    Function<Library, Compilation> compile = library -> compiler.apply(library, texts).compile(source.get(),
        ReadyMade.locate(options.playbook(), environment));
    var compilation = pinned.map(compile).filter(result -> result.program().isPresent())
        .orElseGet(() -> compile.apply(Library.standard()));
    display.tell(compilation.diagnostics());
    if (compilation.program().isEmpty() && compilation.diagnostics().isEmpty()) {
      environment
          .refuse("`" + options.playbook() + "` is a module and can't be run; a playbook starts with `playbook \"…\"`");
    }
    return Optional.of(compilation).filter(result -> result.program().isPresent());
  }

  /** Binds a rollback to the nodes of the run that it undoes, with the parameters that it inherits. Some nodes may have been removed since. */
  Optional<Bound> bind(Compilation rollback, RunTarget target, Bound undone) {
    var program = rollback.program().orElseThrow();
    var settings = RolledBack.inherited(target.settings(), program);
    settings.putAll(given(program));
    var diagnostics = new Diagnostics();
    var bound = Binder.bind(program, target.inventory(), options.groups(), settings, options.limit(),
        Integer.MAX_VALUE, diagnostics);
    // The run that is undone has just warned of the same groups.
    display.tell(diagnostics.sorted().stream()
        .filter(problem -> problem.code() != Code.MISSING_GROUP || problem.severity() == Severity.ERROR).toList());
    if (bound.isEmpty() || !check.test(rollback)) {
      return Optional.empty();
    }
    // The operator may have typed the sudo password already.
    return bound
        .map(own -> new Bound(program, own.parameters(), own.groups(), own.addresses(), own.inventory(),
            own.limit().map(this::onlyNamed),
            own.addresses().equals(undone.addresses()) ? undone.sudo() : own.sudo()));
  }

  /** A rollback's limit names nodes. There, a host doesn't stand for its servers. */
  private Set<String> onlyNamed(Set<String> selected) {
    return selected.stream().filter(options.limit()::contains).collect(Collectors.toSet());
  }

  public int execute(Compilation compilation, ServerSearch search, Work work) {
    var program = compilation.program().orElseThrow();
    var diagnostics = new Diagnostics();
    Work checked = (bound, target,
        signals) -> check.test(compilation) ? withServers(bound, target, signals, search, work) : Exit.REFUSED;
    var keys = inputs.keys.computeIfAbsent(options.access().vaultIds(),
        ids -> VaultOptions.keys(ids, environment, display.passphrases()));
    try (var signals = StopSignals.listen(environment)) {
      if (options.practice().isPresent()) {
        environment.activity().show("Starting the practice cluster");
        return new PracticeSession(environment, options.practice().get(), clock, display).execute(program,
            signals,
            target -> bound(program, target, keys, new Diagnostics(), signals, checked));
      }
      var config = AnsibleOption.config(options.access().readsAnsibleConfig(), environment);
      var use = new InventoryUse(Optional.of(Inventories.folder(options.playbook(), environment)), keys, config,
          InventoryUse.Purpose.RUN);
      // A playbook without nodes doesn't depend on the project's inventory.
      var inventory = program.groups().isEmpty() && options.inventories().equals(ProjectSettings.inventories(config))
          ? Optional.<Inventory>empty()
          : inputs.inventories.get(
              new InputCache.InventorySource(options.inventories(), options.playbook(), options.access()), diagnostics,
              problems -> Inventories.read(options.inventories(), use, environment, problems));
      AnsibleOption.announce(inventory, environment);
      if (diagnostics.hasErrors()) {
        return refuse(diagnostics.sorted());
      }
      var target = new RunTarget(inventory, Map.of(), options.access().sshConfig().map(environment::resolve),
          Optional.empty(), List::of, List::of);
      return bound(program, target, keys, diagnostics, signals, checked);
    }
  }

  private int bound(CheckedProgram program, RunTarget target, VaultKeys keys, Diagnostics diagnostics,
      StopSignals signals, Work work) {
    environment.activity().show("Checking the nodes' variables and the parameters");
    var settings = settings(program, target, keys, diagnostics);
    // The options may name servers that are yet to be found.
    var limit = listsServers(program) ? List.<String>of() : options.limit();
    var bound = Binder.bind(program, target.inventory(), options.groups(), settings, limit, missingNodes, diagnostics);
    display.tell(diagnostics.sorted());
    if (bound.isEmpty()) {
      return Exit.REFUSED;
    }
    var unknown = unknownGivenUp(bound.get());
    if (unknown.isPresent() && !listsServers(program)) {
      return environment.refuse(unknown.get());
    }
    Transports.notices(options.access().transport().orElse(Transport.auto), target.sshConfig(), bound.get().addresses())
        .forEach(environment.err()::println);
    environment.err().flush();
    return display.passphrases().offer(bound.get().sudo(), options.access().asksSudoPassword())
        ? work.with(bound.get(), target.with(settings), signals)
        : environment
            .refuse("`--ask-become-pass` needs a terminal: set `ansible_become_password` in the inventory instead");
  }

  private static boolean listsServers(CheckedProgram program) {
    return program.groups().values().stream().anyMatch(CheckedProgram.Group::listsServers);
  }

  /** A resume may have lost such a node from its inventory. */
  private Optional<String> unknownGivenUp(Bound bound) {
    return NodeArguments.refusal(missingNodes > 0 ? List.of() : options.givenUp().keySet(),
        bound.nodes().map(Value.NodeRef::name).distinct().toList(), "this playbook");
  }

  /** Where a group lists the servers of its hosts, binds the program again, with a node for each. */
  private int withServers(Bound hosts, RunTarget target, StopSignals signals, ServerSearch search, Work work) {
    if (!listsServers(hosts.program())) {
      return work.with(hosts, target, signals);
    }
    var servers = search.find(hosts, this, target, signals);
    if (signals.isStopRequested()) {
      return Exit.STOPPED;
    }
    var found = target.withServers(servers);
    var diagnostics = new Diagnostics();
    var bound = Binder.bind(hosts.program(), found.inventory(), options.groups(), found.settings(), options.limit(),
        missingNodes, diagnostics);
    if (bound.isEmpty()) {
      return refuse(diagnostics.sorted());
    }
    var unknown = unknownGivenUp(bound.get());
    if (unknown.isPresent()) {
      return environment.refuse(unknown.get());
    }
    // The operator may have typed the sudo password already, or sudo may have rejected it.
    servers.forEach(host -> host.names().forEach(server -> hosts.sudo().share(host.host(), server)));
    return work.with(bound.get().with(hosts.sudo()), found, signals);
  }

  /** @param directory that of {@code this_machine()}, unless the cluster is for practice */
  Connector connector(RunTarget target, Path directory) {
    return new ThisMachine(options.practice().map(RunOptions.Practice::local).orElse(Optional.of(directory)))
        .beside(toNodes(target), machine -> machine);
  }

  private Connector toNodes(RunTarget target) {
    var connector = Transports.connector(options.access().transport().orElse(Transport.auto), target.sshConfig(),
        display.passphrases());
    return options.practice().filter(RunOptions.Practice::isSimulated)
        .<Connector>map(practice -> new FastConnector(connector,
            Math.min(FastConnector.USUAL, practice.speed().orElse(FastConnector.USUAL))))
        .orElse(connector);
  }

  private Map<String, Object> settings(CheckedProgram program, RunTarget target, VaultKeys keys,
      Diagnostics diagnostics) {
    var settings = new LinkedHashMap<>(target.settings());
    options.settingsFile()
        .ifPresent(file -> settings.putAll(PrefixedSettings.flattened(inputs.settings.get(file, diagnostics,
            problems -> SettingsFile.read(file, environment.directory(), keys, problems)), program)));
    settings.putAll(given(program));
    warnOfShownSecrets(program, options.settings().keySet(), environment);
    return settings;
  }

  /** An edit may have removed a recorded parameter from the playbook, and no option unsets one. */
  private Map<String, String> given(CheckedProgram program) {
    var given = new LinkedHashMap<>(options.settings());
    recorded.forEach((name, text) -> {
      if (!program.declaredParameters().containsKey(name) && !name.startsWith(Acceptances.PREFIX)) {
        given.remove(name, text);
      }
    });
    return given;
  }

  public static boolean isSecret(CheckedProgram program, String name) {
    var parameter = program.declaredParameters().get(name);
    return parameter != null && SecretVariables.holdsSecret(parameter.type());
  }

  public static void warnOfShownSecrets(CheckedProgram program, Set<String> given, Environment environment) {
    for (var name : given) {
      if (isSecret(program, name)) {
        environment.err().println("upg: warning: `--set " + name
            + "=…` exposes the secret in the process list and your shell history.\nupg: Put `" + name
            + ": …` in a file that only you can read, and pass it with `--set-file FILE`.");
        environment.err().flush();
      }
    }
  }

  /** A file that isn't there counts as empty for OpenSSH's usual ones; one that a person names is meant. */
  private void checkSshConfig(Path file, Diagnostics diagnostics) {
    var found = environment.resolve(file);
    if (Files.isDirectory(found) || !Files.isReadable(found)) {
      diagnostics.add(Diagnostic
          .error(Code.UNREADABLE_FILE, "The `--ssh-config` file `" + file + "` " + (Files.isDirectory(found)
              ? "is a directory"
              : "can't be read: " + (Files.exists(found) ? "permission denied" : "no such file")))
          .help("Pass an OpenSSH configuration file, or omit the option to use ~/.ssh/config."));
    }
  }

  private int refuse(List<Diagnostic> diagnostics) {
    display.tell(diagnostics);
    return Exit.REFUSED;
  }
}
