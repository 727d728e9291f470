package dev.upg.lint.rule;

import dev.upg.language.command.CommandText;
import dev.upg.language.command.ShellCommand;
import dev.upg.language.diagnostic.Code;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import java.util.Set;

/** A command that takes minutes or hours, under the limit that short ones have. */
final class NoTimeout extends Rule {
  private static final Set<String> LONG = Set.of("tar", "rsync", "scp", "dd", "wget", "curl", "unzip", "gzip", "gunzip",
      "apt", "apt-get", "yum", "dnf", "zypper", "pip", "pip3", "make", "docker", "podman", "pg_dump", "pg_upgrade",
      "pg_basebackup", "mysqldump", "mongodump", "mongorestore", "xtrabackup", "fsck", "mkfs", "git", "zip");
  private static final Set<String> LONG_WHEN_RECURSIVE = Set.of("cp", "chown", "chmod");

  NoTimeout() {
    super(Code.NO_TIMEOUT, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.command(this::command);
  }

  private void command(CommandText text, Place at) {
    if (text.command().timeout().isPresent()) {
      return;
    }
    text.commands().stream().filter(NoTimeout::isLong).findFirst().ifPresent(one -> at.report(
        finding("This may exceed the default timeout of 10m", text.span(one), "would be killed partway through")
            .help("Set an explicit timeout, such as `timeout 1h`.")));
  }

  private static boolean isLong(ShellCommand one) {
    var program = one.program();
    if (one.hasArgument("--version", "-V", "--help")) {
      return false;
    }
    return switch (program) {
      case "docker", "podman" -> one.hasArgument("pull", "build", "load", "save");
      case "git" -> one.hasArgument("clone", "fetch", "pull");
      case "make" -> true;
      case "curl" -> one.hasArgument("-O", "-o", "--output", "--remote-name") && !one.hasArgument("-m", "--max-time");
      case "tar" -> !one.arguments().isEmpty() && !one.arguments().getFirst().text().matches("-{0,2}(t.*|list)");
      default -> LONG.contains(program)
          || LONG_WHEN_RECURSIVE.contains(program) && (one.hasFlag('r') || one.hasFlag('R') || one.hasFlag('a'));
    };
  }
}
