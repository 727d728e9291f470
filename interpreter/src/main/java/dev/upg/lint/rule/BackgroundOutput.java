package dev.upg.lint.rule;

import dev.upg.language.command.CommandText;
import dev.upg.language.command.ShellCommand;
import dev.upg.language.diagnostic.Code;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;

/** A process sent to the background with its output still open: the command isn't over before it is. */
final class BackgroundOutput extends Rule {
  BackgroundOutput() {
    super(Code.BACKGROUND_OUTPUT, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.command(this::command);
  }

  private void command(CommandText text, Place at) {
    boolean waitedFor = text.commands().stream().anyMatch(one -> one.program().equals("wait"));
    for (var one : text.commands()) {
      if (one.after() == ShellCommand.Joint.BACKGROUND && !waitedFor && !one.substituted() && !isRedirected(one)) {
        at.report(finding("A background process keeps this command from finishing", text.span(one),
            "holds the command's stdout open")
            .help("Redirect its output: `nohup … >> server.log 2>&1 < /dev/null &`."));
      }
    }
  }

  private static boolean isRedirected(ShellCommand one) {
    return one.redirects().stream().anyMatch(redirect -> redirect.operator().matches("1?>>?|&>>?"));
  }
}
