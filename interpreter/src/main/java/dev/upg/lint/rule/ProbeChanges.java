package dev.upg.lint.rule;

import dev.upg.language.command.CommandTable.Trait;
import dev.upg.language.command.CommandText;
import dev.upg.language.command.ShellCommand;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Severity;
import dev.upg.language.source.Span;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A command that promises only to look, and changes: plan runs it, conditions repeat it, and resume asks it anew. */
final class ProbeChanges extends Rule {
  private static final Set<String> CHANGES = Set.of("rm", "mv", "rmdir", "kill", "pkill", "killall", "reboot",
      "shutdown",
      "chmod", "chown", "useradd", "userdel", "truncate", "mkfs", "dd");

  ProbeChanges() {
    super(Code.PROBE_CHANGES, Profile.ESSENTIAL, Severity.ERROR);
  }

  @Override
  public void listen(Listeners on) {
    on.command(this::command);
  }

  private void command(CommandText text, Place at) {
    if (text.command().changes()) {
      return;
    }
    text.unwrapped().stream().filter(ProbeChanges::changes).findFirst().map(one -> finding(text.span(one)))
        // The table goes by single words, which a read-only command may have too.
        .or(() -> !at.module().isLibrary() && Stream.of(Trait.DISRUPTS, Trait.DESTROYS)
            .anyMatch(trait -> at.functions().commands().has(trait, at.term(text.command())))
                ? Optional.of(finding(text.command().command().span()).asWarning())
                : Optional.empty())
        .ifPresent(at::report);
  }

  private Diagnostic finding(Span command) {
    return finding("This `probe` changes something", command, "a probe must be read-only")
        .help("Use `remote`, so that the change runs once and is recorded in the journal.");
  }

  private static boolean changes(ShellCommand one) {
    var program = one.program();
    if (CHANGES.contains(program)) {
      return !one.hasArgument("-0", "-l") && !(program.equals("kill") && one.hasArgument("0"))
          && !one.operands().stream().anyMatch(word -> word.text().contains("mktemp")
              || word.text().matches("\"?\\$\\{?te?mp\\w*}?\"?"));
    }
    if (program.equals("systemctl") || program.equals("service") || program.equals("supervisorctl")) {
      return one.hasArgument("start", "stop", "restart", "reload", "enable", "disable", "mask");
    }
    return program.equals("sed") && one.arguments().stream().anyMatch(word -> word.text().matches("-[nErz]*i.*"))
        || Set.of("apt", "apt-get", "yum", "dnf").contains(program) && one.hasArgument("install", "remove", "upgrade")
            && !one.hasArgument("-s", "--simulate", "--dry-run", "--assumeno");
  }
}
