package dev.upg.lint.rule;

import dev.upg.language.command.CommandText;
import dev.upg.language.diagnostic.Code;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;

/** A login from the node to another host: with keys, host keys and limits that upg knows nothing of. */
final class SshInCommand extends Rule {
  SshInCommand() {
    super(Code.SSH_IN_COMMAND, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.command(this::command);
  }

  private void command(CommandText text, Place at) {
    for (var one : text.commands()) {
      if (one.program().equals("ssh") && !one.hasArgument("-V", "-Q")) {
        at.report(finding("This command runs `ssh` from the node", text.span(one.words().getFirst()),
            "its failures, keys and timeouts are invisible to upg")
            .help(
                "Add the other host to the inventory and use `" + (text.command().changes() ? "remote" : "probe")
                    + "` on it. If it needs a jump host, set `ProxyJump` in ~/.ssh/config."));
      }
    }
  }
}
