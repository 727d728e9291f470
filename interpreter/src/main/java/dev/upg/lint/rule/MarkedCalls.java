package dev.upg.lint.rule;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.Mark;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.value.Version;
import dev.upg.lint.Edit;
import dev.upg.lint.Place;
import java.util.List;
import java.util.Optional;

/** Calls that the function's marks advise against. */
final class MarkedCalls {
  private MarkedCalls() {}

  /** An action for which the library has a scope. */
  static void useScope(Expression.Call call, Place at) {
    // A scope restores the setting, and a module is responsible for its own scopes.
    at.term(call).called().filter(function -> function.module() != at.module())
        .filter(function -> at.declaration().filter(Declaration.Scope.class::isInstance).isEmpty())
        .ifPresent(function -> function.marks().get(Mark.Kind.SCOPE)
            .ifPresent(mark -> at.report("This setting isn't restored automatically", call.span(),
                "`" + function.qualifiedName() + "` only sets it", "Use the scope: `with "
                    + (function.signature().module().isEmpty() ? "" : function.signature().module() + ".") + mark.rest()
                    + "(…) { … }`.")));
  }

  /** A function that its library advises against. */
  static void deprecated(Expression.Call call, Place at) {
    at.term(call).called().ifPresent(function -> function.marks().get(Mark.Kind.DEPRECATED).ifPresent(mark -> {
      var words = mark.words();
      var instead = words.size() > 1 && words.getFirst().equals("use")
          ? function.module().function(words.get(1))
          : Optional.<CheckedFunction>empty();
      var name = call.callee() instanceof Expression.Member member ? member.name().span() : call.callee().span();
      var found = at.report("`" + function.qualifiedName() + "` is deprecated", name, mark.rest());
      instead.ifPresent(other -> found.help("Use `" + other.qualifiedName() + "`.")
          .fix(other.signature().parameters().equals(function.signature().parameters())
              ? List.of(new Edit(name, words.get(1)))
              : List.of(), false));
    }));
  }

  /** A version that the library's functions weren't written for. */
  static void unsupported(Expression.Call call, Place at) {
    at.term(call).marks().get(Mark.Kind.VERSIONS).ifPresent(mark -> {
      var words = mark.words();
      at.term(call).argument(words.getFirst()).ifPresent(argument -> version(argument).ifPresent(version -> {
        boolean below = words.size() > 1 && version.compareTo(Version.parse(words.get(1))) < 0;
        boolean above = words.size() > 2 && version.compareTo(Version.parse(words.get(2))) > 0;
        if (below || above) {
          at.report("The module doesn't support this version", argument.node().span(),
              "expected " + words.get(1) + (words.size() > 2 ? " to " + words.get(2) : " or later"))
              .note("Other versions may need different commands or print different output.");
        }
      }));
    });
  }

  /** {@code version("2.4.0")}, or the default of a parameter that is one. */
  private static Optional<Version> version(Term argument) {
    return argument.byDefault().node() instanceof Expression.Call call
        && call.callee() instanceof Expression.NameUse use && use.name().equals("version")
        && call.arguments().size() == 1
            ? call.arguments().getFirst().value().constant().map(Version::parse)
            : Optional.empty();
  }
}
