package dev.upg.run.eval;

import dev.upg.language.source.Lines;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.TemplatePart;
import dev.upg.run.effect.Failure;
import java.util.List;
import java.util.Optional;

/** The text after {@code as}: a title, then optionally a colon and values. It is only shown, so evaluating it never fails a run. */
public final class Caption {
  private static final String SEPARATOR = ": ";

  private Caption() {}

  /** The whole text, with secrets hidden. If a value is missing, only the title, or else nothing. */
  public static String text(Optional<Expression.Template> template, Frame frame) {
    var text = new StringBuilder();
    try {
      for (TemplatePart part : template.map(Expression.Template::parts).orElse(List.of())) {
        text.append(switch (part) {
          case TemplatePart.Text piece -> piece.text();
          case TemplatePart.Hole hole -> Evaluator.evaluate(hole.expression(), frame).show();
        });
      }
    } catch (NotKnown | Failure missing) {
      text.setLength(Math.max(0, text.indexOf(SEPARATOR)));
    }
    return Lines.squeezed(frame.reporter().hideSecrets(text.toString().replaceFirst(SEPARATOR + "$", "")));
  }

  /** Whether the text is meant to be empty, and isn't for lack of a value. */
  public static boolean isEmpty(Expression.Template template, Frame frame) {
    try {
      return Evaluator.evaluate(template, frame).show().isEmpty();
    } catch (NotKnown | Failure missing) {
      return false;
    }
  }

  public static String title(String text) {
    return text.split(SEPARATOR, 2)[0];
  }
}
