package dev.upg.lint.rule;

import dev.upg.language.command.CommandText;
import dev.upg.language.diagnostic.Code;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;

/** A value whose quotes the first shell removes before a second one parses it. */
final class SecondShell extends Rule {
  SecondShell() {
    super(Code.SECOND_SHELL, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.command(this::command);
  }

  private void command(CommandText text, Place at) {
    for (var hole : text.parsedAgain()) {
      if (!hole.raw() && !RawInterpolation.isKnown(hole.expression(), at)) {
        at.report(finding("A second shell runs this value as code", hole.span(), "its quotes are gone by then")
            .help("Pass the value as an argument, as in `sh -c 'ls \"$1\"' sh ${path}`, or put the script into a"
                + " here-document, where upg quotes values for the second shell."));
      }
    }
  }
}
