package dev.upg.inventory;

import dev.upg.inventory.ansible.AnsibleConfig;
import dev.upg.inventory.vault.AnsibleSettings;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.source.SourceFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings of Ansible that decide where, as whom or with what value a command runs. Each is honored or refused. */
public final class ProjectSettings {
  /**
   * A setting that stands in for a variable.
   *
   * @param variables the variable, then its other names; the inventory wins with any of them
   * @param names as {@link AnsibleConfig#get} takes them
   */
  private record Default(String variables, String names) {}

  /** A setting that upg doesn't have, and a pattern of the values that ask for nothing else than upg does. */
  private record Fixed(String names, String accepted, String instead) {}

  private static final String INVENTORY = "defaults.inventory ANSIBLE_INVENTORY";
  private static final String HASHES = "defaults.hash_behaviour ANSIBLE_HASH_BEHAVIOUR";
  private static final String SUDO = "upg runs `sudo -u USER sh`";
  private static final String LOGIN = "upg logs in with key files or ssh-agent";
  private static final List<String> IGNORED_ENDINGS = List.of(".pyc", ".pyo", ".swp", ".bak", "~", ".rpm", ".md",
      ".txt", ".rst", ".orig", ".cfg", ".retry");
  private static final List<Default> OF_EVERY_NODE = List.of(
      new Default("ansible_become", "privilege_escalation.become ANSIBLE_BECOME"),
      new Default("ansible_become_user ansible_sudo_user",
          "privilege_escalation.become_user sudo_become_plugin.user ANSIBLE_BECOME_USER ANSIBLE_SUDO_USER"),
      new Default("ansible_become_password ansible_become_pass ansible_sudo_pass ansible_sudo_password",
          "sudo_become_plugin.password ANSIBLE_BECOME_PASS ANSIBLE_SUDO_PASS defaults.become_password_file ANSIBLE_BECOME_PASSWORD_FILE"));
  private static final List<Default> OF_SSH = List.of(
      new Default("ansible_connection", "defaults.transport ANSIBLE_TRANSPORT"),
      new Default("ansible_user ansible_ssh_user", "defaults.remote_user ANSIBLE_REMOTE_USER"),
      new Default("ansible_port ansible_ssh_port", "defaults.remote_port ANSIBLE_REMOTE_PORT"),
      new Default("ansible_ssh_private_key_file ansible_private_key_file",
          "defaults.private_key_file ANSIBLE_PRIVATE_KEY_FILE"),
      new Default("ansible_ssh_args", "ssh_connection.ssh_args ANSIBLE_SSH_ARGS"),
      new Default("ansible_ssh_common_args", "ssh_connection.ssh_common_args ANSIBLE_SSH_COMMON_ARGS"),
      new Default("ansible_ssh_extra_args", "ssh_connection.ssh_extra_args ANSIBLE_SSH_EXTRA_ARGS"),
      new Default("ansible_ssh_executable", "ssh_connection.ssh_executable ANSIBLE_SSH_EXECUTABLE"),
      new Default("ansible_ssh_pkcs11_provider", "ssh_connection.pkcs11_provider ANSIBLE_PKCS11_PROVIDER"),
      new Default("ansible_paramiko_proxy_command", "paramiko_connection.proxy_command ANSIBLE_PARAMIKO_PROXY_COMMAND"),
      new Default("ansible_ssh_timeout ansible_timeout",
          "defaults.timeout ssh_connection.timeout ANSIBLE_TIMEOUT ANSIBLE_SSH_TIMEOUT"),
      new Default("ansible_host_key_checking ansible_ssh_host_key_checking",
          "defaults.host_key_checking ssh_connection.host_key_checking ANSIBLE_HOST_KEY_CHECKING ANSIBLE_SSH_HOST_KEY_CHECKING"));
  private static final List<Fixed> FIXED = List.of(
      new Fixed(HASHES, "replace|merge", "expected `replace` or `merge`"),
      new Fixed("privilege_escalation.become_method ANSIBLE_BECOME_METHOD", "(ansible.builtin.)?sudo", SUDO),
      new Fixed("privilege_escalation.become_exe sudo_become_plugin.executable ANSIBLE_BECOME_EXE ANSIBLE_SUDO_EXE",
          "((/usr)?/bin/)?sudo", SUDO),
      new Fixed("privilege_escalation.become_flags sudo_become_plugin.flags ANSIBLE_BECOME_FLAGS ANSIBLE_SUDO_FLAGS",
          "(-[HSn]+ *)*+", SUDO),
      new Fixed("sudo_become_plugin.chdir ANSIBLE_SUDO_CHDIR", "", SUDO),
      new Fixed("defaults.executable ANSIBLE_EXECUTABLE", "(\\S*/)?([bd]a)?sh", "upg runs commands with `sh`"),
      new Fixed("defaults.ask_pass ANSIBLE_ASK_PASS", "(?i)false|no|off|[nf0]", LOGIN),
      new Fixed("defaults.connection_password_file ANSIBLE_CONNECTION_PASSWORD_FILE ANSIBLE_PRIVATE_KEY", "", LOGIN),
      new Fixed("defaults.vars_plugins_enabled ANSIBLE_VARS_ENABLED", "(ansible.builtin.)?host_group_vars",
          "upg reads `group_vars` and `host_vars` only"),
      new Fixed("defaults.precedence ANSIBLE_PRECEDENCE",
          "all_inventory,groups_inventory,all_plugins_inventory,all_plugins_play,groups_plugins_inventory,groups_plugins_play",
          "upg has Ansible's default precedence"),
      new Fixed("defaults.yaml_valid_extensions ANSIBLE_YAML_FILENAME_EXT", "\\.yml,\\.yaml,\\.json",
          "upg reads `.yml`, `.yaml` and `.json`"));

  private final AnsibleConfig config;
  private final Set<AnsibleConfig.Entry> taken = new LinkedHashSet<>();
  private final Map<Default, Optional<AnsibleConfig.Entry>> entries = new HashMap<>();
  private final Map<AnsibleConfig.Entry, Setting> settings = new HashMap<>();

  ProjectSettings(AnsibleConfig config) {
    this.config = config;
  }

  /** What to read without {@code -i}. */
  public static List<Path> inventories(AnsibleConfig config) {
    return config.get(INVENTORY).stream()
        .flatMap(entry -> entry.items().stream().map(item -> config.path(item, entry.base()))).toList();
  }

  /** Reports the settings that can't be honored for this inventory. */
  void check(List<Path> paths, List<SourceFile> files, Draft draft, Diagnostics diagnostics) {
    config.get(INVENTORY).filter(any -> inventories(config).equals(paths)).ifPresent(taken::add);
    config.problems().forEach(diagnostics::add);
    var renaming = draft.groups.keySet().stream().filter(group -> !group.matches("(?U)(?!\\d)\\w+")).limit(1)
        .map(group -> new Fixed(
            "defaults.force_valid_group_names ANSIBLE_TRANSFORM_INVALID_GROUP_CHARS", "never|ignore",
            "upg doesn't rename the group `" + group + "`"));
    var formats = files.stream().filter(file -> !InventoryFile.needsAnsible(file))
        .map(file -> new Fixed("inventory.enable_plugins ANSIBLE_INVENTORY_ENABLED",
            ".*\\b" + (InventoryFile.isYaml(file) ? "yaml" : "ini") + "\\b.*",
            "it lacks the plugin for `" + file.name() + "`"));
    var comments = Stream.concat(OF_SSH.stream(), OF_EVERY_NODE.stream())
        .filter(one -> !one.variables.matches(".*(args|command|password).*"))
        .map(one -> new Fixed(one.names, "(?s)(?!.*\\s#).*", "a comment after a value starts with `;`, not `#`"));
    Stream.of(FIXED.stream(), renaming, formats, comments).flatMap(some -> some)
        .forEach(fixed -> config.get(fixed.names)
            .filter(entry -> !entry.text().isEmpty() && !String.join(",", entry.items()).matches(fixed.accepted))
            .ifPresent(entry -> diagnostics.add(Diagnostic
                .error(Code.BAD_NODE_VARIABLE, "upg doesn't support this value of `" + entry.name() + "`",
                    entry.origin(), fixed.instead)
                .help("Change it, or name another file in `ANSIBLE_CONFIG`. " + AnsibleConfig.TURN_OFF))));
  }

  boolean mergesMaps() {
    return take(config.get(HASHES).filter(entry -> entry.text().equals("merge"))).isPresent();
  }

  /** Whether an inventory directory's file of this name is skipped. */
  boolean skips(String name, Diagnostics diagnostics) {
    var patterns = take(
        config.get("defaults.inventory_ignore_patterns inventory.ignore_patterns ANSIBLE_INVENTORY_IGNORE_REGEX"));
    try {
      return take(
          config.get("defaults.inventory_ignore_extensions inventory.ignore_extensions ANSIBLE_INVENTORY_IGNORE"))
          .map(AnsibleConfig.Entry::items).orElse(IGNORED_ENDINGS).stream()
          .anyMatch(ending -> name.toLowerCase(Locale.ROOT).endsWith(ending.toLowerCase(Locale.ROOT)))
          || patterns.stream().flatMap(entry -> entry.items().stream())
              .anyMatch(pattern -> Pattern.compile(pattern).matcher(name).find());
    } catch (PatternSyntaxException e) {
      diagnostics.add(Diagnostic.error(Code.INVENTORY_SYNTAX, "Invalid regular expression",
          patterns.orElseThrow().origin(), e.getDescription()));
      return false;
    }
  }

  /** Adds what a node's own variables leave open. */
  void complete(Map<String, Setting> variables, boolean isLocal) {
    Stream.concat(isLocal ? Stream.empty() : OF_SSH.stream(), OF_EVERY_NODE.stream()).forEach(one -> {
      var names = List.of(one.variables.split(" "));
      take(entries.computeIfAbsent(one, any -> config.get(one.names)).filter(entry -> !entry.text().isEmpty()
          && names.stream().map(variables::get).allMatch(own -> own == null || own.value().isEmpty())))
          .ifPresent(entry -> variables.put(names.getFirst(),
              settings.computeIfAbsent(entry, any -> setting(names.getFirst(), entry))));
    });
  }

  /** The setting that stands in for a variable such as {@code ansible_user}. */
  Optional<Object> login(String variable) {
    return OF_SSH.stream().filter(one -> List.of(one.variables.split(" ")).contains(variable)).findFirst()
        .flatMap(one -> config.get(one.names))
        .flatMap(entry -> setting(variable, entry).value())
        .map(value -> Values.wholeNumber(value).<Object>map(number -> number).orElse(value));
  }

  private Setting setting(String variable, AnsibleConfig.Entry entry) {
    Object value = entry.text();
    if (entry.name().matches("(?i).*_file")) {
      var file = config.path(entry.text(), entry.base());
      value = variable.endsWith("_file") ? file.toString() : new Vaulted(() -> AnsibleSettings.password(file));
    } else if (!variable.endsWith("_password")) {
      value = Template.orText(entry.text());
    }
    return new Setting(variable, Optional.of(value), entry.origin(), Optional.empty());
  }

  private Optional<AnsibleConfig.Entry> take(Optional<AnsibleConfig.Entry> entry) {
    entry.ifPresent(taken::add);
    return entry;
  }

  /** The settings that took effect, by their source. Commands and arguments may hold passwords, so they are only named. */
  Optional<String> summary() {
    return taken
        .stream().collect(Collectors.groupingBy(entry -> entry.origin().file().name(), TreeMap::new, Collectors.mapping(
            entry -> entry.name()
                + (entry.name().matches("(?i).*(pass|args|command|ignore).*") ? "" : "=" + entry.text()),
            Collectors.joining(", "))))
        .entrySet().stream().map(source -> source.getValue() + " from " + source.getKey())
        .reduce((one, other) -> one + "; " + other);
  }
}
