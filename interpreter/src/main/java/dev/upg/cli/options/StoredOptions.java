package dev.upg.cli.options;

import dev.upg.cli.options.RunOptions.Access;
import dev.upg.cli.terminal.Environment;
import dev.upg.inventory.Inventory;
import dev.upg.language.value.Value;
import dev.upg.run.bind.Bound;
import dev.upg.run.history.RunInputs;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.Entry.Opened;
import dev.upg.run.journal.RunStore;
import dev.upg.run.session.LockAdvice;
import dev.upg.run.session.RunRequest;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The command line as a journal or a plan stores it, and back. */
public final class StoredOptions {
  /** Before the name of a parameter that names a file on the control machine. */
  private static final String LOCAL_FILE = "local-file ";
  /** Before the playbook's name in a {@code --group}. */
  static final String GROUP = "map-group ";
  /** The fact `playbook` must stay as it was typed, because it is the name of a stored source. */
  private static final String PLAYBOOK_PATH = "playbook-path";
  /** The facts whose values are paths. */
  private static final String FILES = "(inventory|vault-id) \\d+|set-file|ssh-config|" + PLAYBOOK_PATH;

  /** What was taken from Ansible's settings. Without it, a run or plan continues without them, as those of earlier releases must. */
  static final String ANSIBLE_CONFIG = "ansible-config";

  private StoredOptions() {}

  /** The command line, with files as they were named from this folder, for the process that goes on. Secrets aren't written: they have to be given again. */
  public static Map<String, String> facts(RunOptions options, Bound bound, RunTarget target) {
    var facts = new LinkedHashMap<String, String>();
    facts.put("title", bound.program().title());
    facts.put("playbook", options.playbook().toString());
    addInventories(options, facts);
    options.groups().forEach((name, groups) -> facts.put(GROUP + name, String.join(",", groups)));
    options.settings().forEach((name, text) -> {
      if (bound.parameters().getOrDefault(name, Value.NONE).parts().anyMatch(Value.Secret.class::isInstance)) {
        facts.put(RunRecord.SECRET + name, "given");
      } else if (bound.parameters().containsKey(name)) {
        facts.put(RunInputs.SET + name, text);
      }
    });
    addSecretSources(options, facts);
    if (options.access().readsAnsibleConfig() && options.practice().isEmpty()) {
      facts.put(ANSIBLE_CONFIG, target.inventory().flatMap(Inventory::configured).orElse("none"));
    }
    addConnection(options, facts);
    if (!options.limit().isEmpty()) {
      facts.put("limit", String.join(",", options.limit()));
    }
    options.givenUp().forEach((node, reason) -> facts.put(RunRequest.GIVEN_UP + node, reason));
    facts.putAll(options.window());
    options.practice().ifPresent(practice -> facts.put("practice", "yes"));
    return facts;
  }

  private static void addInventories(RunOptions options, Map<String, String> facts) {
    for (int i = 0; i < options.inventories().size(); i++) {
      facts.put("inventory " + i, options.inventories().get(i).toString());
    }
  }

  private static void addSecretSources(RunOptions options, Map<String, String> facts) {
    options.settingsFile().ifPresent(file -> facts.put("set-file", file.toString()));
    for (int i = 0; i < options.access().vaultIds().size(); i++) {
      facts.put("vault-id " + i, options.access().vaultIds().get(i));
    }
  }

  private static void addConnection(RunOptions options, Map<String, String> facts) {
    options.access().sshConfig().ifPresent(file -> facts.put("ssh-config", file.toString()));
    options.access().transport().ifPresent(transport -> facts.put("transport", transport.name()));
  }

  /** The options that lead to the nodes, as they are typed, with a leading space. */
  public static String access(RunOptions options) {
    return LockAdvice.access(copiedFacts(Map.of(), options));
  }

  /** The facts of a run that was read from the nodes. It must not choose files on this machine, so the operator's options replace its own. */
  public static Map<String, String> copiedFacts(Map<String, String> copied, RunOptions given) {
    var facts = FileParameters.withoutFile(copied);
    facts.keySet().removeIf(
        name -> name.matches("(?s)(inventory |vault-id |set-file|ssh-config|transport|" + PLAYBOOK_PATH + ").*"));
    addInventories(given, facts);
    addSecretSources(given, facts);
    addConnection(given, facts);
    return facts;
  }

  /** The facts for this store. A run in a shared one may be resumed from another checkout, so inputs in the current directory get relative paths. */
  public static Map<String, String> facts(RunOptions options, Bound bound, RunTarget target, RunStore store,
      Environment environment) {
    var facts = facts(options, bound, target);
    facts.putAll(FileParameters.facts(options, bound, target));
    if (!store.isShared()) {
      return facts;
    }
    var here = environment.directory().toAbsolutePath().normalize() + "/";
    facts.put(PLAYBOOK_PATH, options.playbook().toString());
    facts.replaceAll(
        (name, text) -> name.matches(FILES) && text.startsWith(here) ? text.substring(here.length()) : text);
    RunFacts.parameters(bound).forEach((name, text) -> {
      if (new File(text.startsWith("/") ? text : here + text).isFile()) {
        facts.put(LOCAL_FILE + name, text);
      }
    });
    return facts;
  }

  /** The facts of a run in a store, for this machine. The playbook's path matters even without the file: {@code group_vars} may be next to it. */
  public static Map<String, String> localFacts(Map<String, String> stored, RunOptions given, Environment environment) {
    boolean lacksFile = given.settingsFile().isEmpty() && stored.containsKey("set-file")
        && !Files.exists(environment.resolve(Path.of(stored.get("set-file"))));
    var facts = lacksFile && FileParameters.areComplete(stored)
        ? FileParameters.withoutFile(stored)
        : new LinkedHashMap<>(stored);
    facts.keySet().removeIf(name -> name.startsWith("vault-id ") && !given.access().vaultIds().isEmpty());
    facts.compute("playbook", (name,
        path) -> Files.exists(environment.resolve(Path.of(path))) ? path : stored.getOrDefault(PLAYBOOK_PATH, path));
    return facts;
  }

  /** Where the playbook lies, as another checkout would name it. */
  public static Path playbookPath(Map<String, String> facts) {
    return Path.of(facts.getOrDefault(PLAYBOOK_PATH, facts.get("playbook")));
  }

  /** Warnings, not errors: the run may be done with a file, or the path may be meant for the nodes. */
  public static List<String> missingFiles(RunRecord run, Bound bound, Map<String, String> now) {
    var parameters = RunFacts.parameters(bound);
    return run.inputs().stream().flatMap(inputs -> Opened.under(LOCAL_FILE, inputs.facts()).entrySet().stream())
        .filter(file -> file.getValue().equals(parameters.get(file.getKey())))
        .filter(file -> !now.containsKey(LOCAL_FILE + file.getKey())).distinct()
        .map(file -> "warning: `" + file.getValue() + "` (parameter `" + file.getKey()
            + "`) was on the machine that ran this before, but isn't on this one. The store doesn't keep it; "
            + "copy it here if the run still has to upload it.")
        .toList();
  }

  /** Only a warning, because another operator may continue with another login. A new address or sudo user must be accepted. */
  public static Optional<String> changedConfig(Map<String, String> before, Map<String, String> now) {
    var current = now.getOrDefault(ANSIBLE_CONFIG, "none");
    return Optional.ofNullable(before.get(ANSIBLE_CONFIG)).filter(taken -> !taken.equals(current))
        .map(taken -> "warning: Ansible's settings have changed. Before: " + taken + ". Now: " + current + ".");
  }

  /** The options of the run that is gone on with. */
  public static RunOptions options(Map<String, String> facts, Map<String, String> window, RunOptions like) {
    var given = new LinkedHashMap<>(Opened.under(RunInputs.SET, facts));
    given.putAll(like.settings());
    var inventories = Opened.under("inventory ", facts).values().stream().map(Path::of).toList();
    var vaultIds = new LinkedHashSet<>(like.access().vaultIds());
    vaultIds.addAll(Opened.under("vault-id ", facts).values());
    var groups = groups(Opened.under(GROUP, facts));
    groups.putAll(like.groups());
    var own = like.access();
    var access = new Access(own.sshConfig().or(() -> Optional.ofNullable(facts.get("ssh-config")).map(Path::of)),
        own.transport().or(() -> Optional.ofNullable(facts.get("transport")).map(Transport::valueOf)),
        List.copyOf(vaultIds),
        own.asksSudoPassword(), own.readsAnsibleConfig() && facts.containsKey(ANSIBLE_CONFIG));
    return new RunOptions(Path.of(facts.get("playbook")),
        like.inventories().isEmpty() ? inventories : like.inventories(), groups, given,
        like.settingsFile().or(() -> Optional.ofNullable(facts.get("set-file")).map(Path::of)),
        Optional.ofNullable(facts.get("limit")).map(text -> List.of(text.split(","))).orElse(List.of()),
        RunRequest.givenUp(facts), Optional.empty(), access, window, like.policy());
  }

  static Map<String, List<String>> groups(Map<String, String> texts) {
    var groups = new LinkedHashMap<String, List<String>>();
    texts.forEach((name, text) -> groups.put(name, List.of(text.split(","))));
    return groups;
  }
}
