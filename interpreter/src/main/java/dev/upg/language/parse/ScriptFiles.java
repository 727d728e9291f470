package dev.upg.language.parse;

import dev.upg.language.tree.Expression;
import dev.upg.language.tree.TemplatePart;
import java.util.List;
import java.util.Optional;

/** In the library, {@code script("NAME")} is the text of that file, as if it were written there. So lint and the engine read it like any command. */
final class ScriptFiles {
  private ScriptFiles() {}

  /** The string that the call stands for, or else the call. */
  static Expression resolve(Expression.Call call) {
    return text(call).<Expression>map(
        text -> new Expression.Template(call.span(), List.of(new TemplatePart.Text(call.span(), text)))).orElse(call);
  }

  /** Replaces {@code ${raw script("NAME")}} by the text, without the file's last line end. */
  static TemplatePart include(TemplatePart part) {
    return part instanceof TemplatePart.Hole hole && hole.raw() && hole.expression() instanceof Expression.Template text
        && text.span().text().startsWith("script(")
            ? new TemplatePart.Text(hole.span(), text.outline().stripTrailing())
            : part;
  }

  private static Optional<String> text(Expression.Call call) {
    if (!(call.callee() instanceof Expression.NameUse callee && callee.name().equals("script")
        && call.arguments().size() == 1)) {
      return Optional.empty();
    }
    return call.arguments().getFirst().value().constant().map(name -> call.span().file().scripts().get(name))
        .map(script -> script.text());
  }
}
