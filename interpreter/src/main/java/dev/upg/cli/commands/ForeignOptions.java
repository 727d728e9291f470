package dev.upg.cli.commands;

import java.util.Map;
import java.util.Optional;

/** What people type who know `ansible-playbook` and other tools, and what upg has for it. */
final class ForeignOptions {
  private static final String PLAN = "`upg plan` shows what a run would do";
  private static final String SET = "use `--set NAME=VALUE` or `--set-file FILE`";
  private static final String BATCH = "set the number of parallel nodes in the playbook: `foreach … batch 3`";
  private static final String BECOME = "use `remote node as \"root\" …` in the playbook, or set `ansible_become=true` in the inventory";
  private static final String USER = "set `ansible_user` in the inventory, or `User` in ~/.ssh/config";
  private static final String KEY = "set `ansible_ssh_private_key_file` in the inventory, or `IdentityFile` in ~/.ssh/config";
  private static final String TAGS = "playbooks have no tags: use a parameter or separate playbooks";
  private static final String RESUME = "`upg resume` continues a failed run where it stopped";

  /** Options of ansible-core 2.17 by its page on `ansible-playbook`, and usual names of the same elsewhere. */
  private static final Map<String, String> OPTIONS = Map.ofEntries(Map.entry("--check", PLAN), Map.entry("-C", PLAN),
      Map.entry("--dry-run", PLAN), Map.entry("--dryrun", PLAN), Map.entry("-n", PLAN), Map.entry("--diff", PLAN),
      Map.entry("-D", PLAN), Map.entry("--list-tasks", PLAN), Map.entry("--extra-vars", SET), Map.entry("-e", SET),
      Map.entry("--var", SET), Map.entry("-l", "use `--limit`"), Map.entry("--forks", BATCH), Map.entry("-f", BATCH),
      Map.entry("--become", BECOME), Map.entry("-b", BECOME), Map.entry("--become-user", BECOME),
      Map.entry("--user", USER),
      Map.entry("-u", USER), Map.entry("--private-key", KEY), Map.entry("--key-file", KEY), Map.entry("--tags", TAGS),
      Map.entry("-t", TAGS), Map.entry("--skip-tags", TAGS), Map.entry("--start-at-task", RESUME),
      Map.entry("--syntax-check", "`upg lint` checks a playbook"),
      Map.entry("--list-hosts", "`upg inventory -i FILE` lists the nodes"));

  private static final Map<String, String> COMMANDS = Map.ofEntries(Map.entry("check", "lint"),
      Map.entry("validate", "lint"), Map.entry("verify", "lint"), Map.entry("apply", "run"), Map.entry("deploy", "run"),
      Map.entry("exec", "run"), Map.entry("play", "run"), Map.entry("start", "run"), Map.entry("upgrade", "run"),
      Map.entry("dry-run", "plan"), Map.entry("diff", "plan"), Map.entry("preview", "plan"),
      Map.entry("continue", "resume"), Map.entry("retry", "resume"), Map.entry("cancel", "abort"),
      Map.entry("stop", "abort"), Map.entry("history", "runs"), Map.entry("list", "runs"), Map.entry("ls", "runs"),
      Map.entry("status", "show"), Map.entry("log", "show"), Map.entry("logs", "show"), Map.entry("format", "fmt"),
      Map.entry("init", "new"), Map.entry("create", "new"), Map.entry("hosts", "inventory"),
      Map.entry("nodes", "inventory"));

  private ForeignOptions() {}

  /** @param argument as typed: {@code --forks=5}, and {@code -f5} too */
  static Optional<String> option(String argument) {
    var name = argument.startsWith("--")
        ? argument.split("=", 2)[0]
        : argument.substring(0, Math.min(2, argument.length()));
    return Optional.ofNullable(OPTIONS.get(name));
  }

  /** The command that does what this one does elsewhere. */
  static Optional<String> command(String name) {
    return Optional.ofNullable(COMMANDS.get(name));
  }
}
