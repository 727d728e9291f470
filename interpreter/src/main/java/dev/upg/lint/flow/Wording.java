package dev.upg.lint.flow;

import dev.upg.language.command.Invocation;
import dev.upg.language.meaning.Term;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import java.util.List;

/** The words that may excuse something from a rule. They never include the name of a user's function, so that renaming one removes no finding. */
public final class Wording {
  private Wording() {}

  /** The source text without those names. */
  public static String of(Term code) {
    var text = code.node().span().text();
    for (var call : Children.all(code.node(), Expression.Call.class)) {
      if (callsOwn(code.at(call))) {
        text = text.replaceAll("\\b" + code.at(call).calledName() + "\\s*\\(", "(");
      }
    }
    return text;
  }

  /** What these programs are known to be given. */
  public static String of(List<Invocation> programs) {
    return known(programs.stream().map(Invocation::text).toList().toString());
  }

  /** A {@link Term#text} without the source of its unknown values. */
  public static String known(String text) {
    return text.replaceAll("<[\\w.]*>", " ");
  }

  /** The name of the library's function that this calls, or an empty text. */
  public static String libraryName(Term call) {
    return callsOwn(call) ? "" : call.calledName();
  }

  /** Whether this calls a function of the user. */
  public static boolean callsOwn(Term call) {
    return call.calls(function -> !function.module().isLibrary());
  }
}
