package dev.upg.cli.running;

import dev.upg.cli.linting.LintConfig;
import dev.upg.cli.linting.Linting;
import dev.upg.cli.options.RunOptions;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.Terminal;
import dev.upg.language.compile.Compilation;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.run.clock.Clock;
import dev.upg.run.execute.Confirmation;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What {@code upg lint} calls an error in a playbook, shown before a run or a plan touches its nodes. */
record LintErrors(Environment environment, RunOptions options, RunDisplay display, Clock clock) {
  /** @return how many there are */
  int show(Compilation compilation) {
    environment.activity().show("Linting " + options.playbook());
    var errors = find(compilation);
    display.tell(errors);
    return errors.size();
  }

  /** Somebody at the terminal decides; without anybody, the settings do. */
  boolean permitRun(Compilation compilation) {
    int errors = show(compilation);
    if (errors == 0) {
      return true;
    }
    var found = "Found " + errors + " lint error" + (errors == 1 ? "" : "s");
    try {
      if (!options.policy().yes() && compilation.program().filter(program -> program.isReadOnly()).isEmpty()
          && Terminal.isForeground()) {
        return display.confirmBeforeRun(found + ". Run anyway?");
      }
    } catch (InterruptedException e) {
      return false;
    } catch (Confirmation.CannotAsk e) {
      // As with `--yes`: it is told, and the run begins.
    }
    if (LintConfig.nearest(environment, new Diagnostics()).stopsRun()) {
      display.hint(found + "; not running, because " + LintConfig.FILE + " sets `stop-run`.");
      return false;
    }
    display.hint(found + "; running anyway.");
    return true;
  }

  /** By the settings that {@code upg lint} has here; a mistake in those is told, too. */
  private List<Diagnostic> find(Compilation compilation) {
    var diagnostics = new Diagnostics();
    var config = LintConfig.nearest(environment, diagnostics);
    if (diagnostics.hasErrors()) {
      return diagnostics.sorted();
    }
    var today = LocalDate.ofInstant(clock.now(), ZoneId.systemDefault());
    return new Linting(environment, (source, file) -> compilation, config, Optional.empty(), Map.of(), Map.of(), today)
        .errors(compilation, options.playbook());
  }
}
