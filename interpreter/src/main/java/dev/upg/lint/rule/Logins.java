package dev.upg.lint.rule;

import dev.upg.language.command.CommandText;
import dev.upg.language.command.ShellCommand;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.Span;
import dev.upg.lint.Edit;
import dev.upg.lint.Place;
import dev.upg.lint.Rule;
import java.util.List;

/** Commands that log in by themselves, as another user or on another host. */
final class Logins {
  static final List<Rule> RULES = List.of(
      Rule.of(Code.SUDO_IN_COMMAND, on -> on.command(Logins::sudo)),
      Rule.of(Code.SSH_IN_COMMAND, on -> on.command(Logins::ssh)));

  private Logins() {}

  /** {@code sudo} in the text: upg can't tell its failure from the command's, and it may ask for a password. */
  private static void sudo(CommandText text, Place at) {
    for (var one : text.commands()) {
      if (one.program().equals("sudo") || one.program().equals("su") || one.program().equals("doas")) {
        var finding = Diagnostic
            .warning(Code.SUDO_IN_COMMAND, "This command switches users itself", text.span(one.words().getFirst()),
                "a denied switch looks like a failed command")
            .help("Let upg switch users: `" + word(text)
                + " NODE as \"root\" …`. That needs the right to run a shell with sudo.");
        at.suggest(finding, fix(one, text));
      }
    }
  }

  private static String word(CommandText text) {
    return text.command().changes() ? "remote" : "probe";
  }

  /** Where all of the command is run by {@code sudo} without more ado. */
  private static List<Edit> fix(ShellCommand one, CommandText text) {
    boolean plain = text.commands().size() == 1 && one.program().equals("sudo") && one.start() == 0
        && one.arguments().size() > 0 && !one.arguments().getFirst().text().startsWith("-")
        && !one.arguments().getFirst().text().contains("=") && text.command().user().isEmpty()
        && !text.command().command().span().text().startsWith("\"\"\"");
    if (!plain) {
      return List.of();
    }
    var behindNode = text.command().node().span();
    var first = text.span(one.words().getFirst());
    var next = text.span(one.arguments().getFirst());
    return List.of(new Edit(new Span(behindNode.file(), behindNode.end(), behindNode.end()), " as \"root\""),
        new Edit(new Span(first.file(), first.start(), next.start()), ""));
  }

  /** A login from the node to another host: with keys, host keys and limits that upg knows nothing of. */
  private static void ssh(CommandText text, Place at) {
    for (var one : text.commands()) {
      if (one.program().equals("ssh") && !one.hasArgument("-V", "-Q")) {
        at.report(Diagnostic
            .warning(Code.SSH_IN_COMMAND, "This command runs `ssh` from the node", text.span(one.words().getFirst()),
                "its failures, keys and timeouts are invisible to upg")
            .help(
                "Add the other host to the inventory and use `" + (text.command().changes() ? "remote" : "probe")
                    + "` on it. If it needs a jump host, set `ProxyJump` in ~/.ssh/config."));
      }
    }
  }
}
