package dev.upg.lint.rule;

import dev.upg.language.command.CommandText;
import dev.upg.language.diagnostic.Code;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;

/** Processes ended by a name: those of the other nodes of the host, and of other people, have it too. */
final class BroadKill extends Rule {
  BroadKill() {
    super(Code.BROAD_KILL, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.command(this::command);
  }

  private void command(CommandText text, Place at) {
    for (var one : text.unwrapped()) {
      if ((one.program().equals("pkill") || one.program().equals("killall")) && !one.hasArgument("-F", "--pidfile")
          && !one.hasArgument("-0", "-HUP", "-USR1", "-USR2")) {
        at.report(finding("This kills every matching process on the host", text.span(one),
            "may match other servers too")
            .help("Kill by PID: read the PID file, or find the process by its directory."));
      }
    }
  }
}
