package dev.upg.lint.rule;

import dev.upg.language.check.Mark;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.tree.Expression;
import dev.upg.language.value.Version;
import dev.upg.lint.Constants;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;
import java.util.Optional;

/** A version that the library's functions weren't written for. */
final class VersionUnsupported extends Rule {
  VersionUnsupported() {
    super(Code.VERSION_UNSUPPORTED, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.each(Expression.Call.class, this::call);
  }

  private void call(Expression.Call call, Place at) {
    at.called(call).flatMap(function -> function.marks().get(Mark.Kind.VERSIONS)).ifPresent(mark -> {
      var words = mark.words();
      Arguments.of(call, words.getFirst(), at).ifPresent(argument -> version(argument, at).ifPresent(version -> {
        boolean below = words.size() > 1 && version.compareTo(Version.parse(words.get(1))) < 0;
        boolean above = words.size() > 2 && version.compareTo(Version.parse(words.get(2))) > 0;
        if (below || above) {
          at.report(finding("The module doesn't support this version", argument.span(),
              "expected " + words.get(1) + (words.size() > 2 ? " to " + words.get(2) : " or later"))
              .note("Other versions may need different commands or print different output."));
        }
      }));
    });
  }

  /** {@code version("2.4.0")}, or the default of a parameter that is one. */
  private static Optional<Version> version(Expression argument, Place at) {
    return new Constants(at, at.lets()).of(argument) instanceof Expression.Call call
        && call.callee() instanceof Expression.NameUse use && use.name().equals("version")
        && call.arguments().size() == 1
        && call.arguments().getFirst().value() instanceof Expression.Template template
            ? template.constant().map(Version::parse)
            : Optional.empty();
  }
}
