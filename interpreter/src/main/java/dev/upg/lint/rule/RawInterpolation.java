package dev.upg.lint.rule;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.TemplatePart;
import dev.upg.language.type.Type;
import dev.upg.lint.Constants;
import dev.upg.lint.Listeners;
import dev.upg.lint.Place;
import dev.upg.lint.Profile;
import dev.upg.lint.Rule;

/** A value that the shell reads as text of the command. */
final class RawInterpolation extends Rule {
  RawInterpolation() {
    super(Code.RAW_INTERPOLATION, Profile.STANDARD);
  }

  @Override
  public void listen(Listeners on) {
    on.each(Expression.RemoteCommand.class, this::command);
  }

  private void command(Expression.RemoteCommand command, Place at) {
    for (var part : command.command().parts()) {
      if (part instanceof TemplatePart.Hole hole && hole.raw() && !isKnown(hole.expression(), at)) {
        at.report(finding("This value is inserted into the command unquoted", hole.span(),
            "allows shell injection")
            .help("Remove `raw`. upg then quotes a value as one word, and a list as one word per item."));
      }
    }
  }

  /** A text of the playbook itself, or one of a few that its type names. */
  static boolean isKnown(Expression value, Place at) {
    var constant = new Constants(at, at.lets()).withoutDefaults(value);
    if (constant instanceof Expression.Conditional choice) {
      return isKnown(choice.then(), at) && isKnown(choice.otherwise(), at);
    }
    return ConstantCondition.isLiteral(constant) || constant instanceof Expression.NameUse use && isOneOf(use, at);
  }

  private static boolean isOneOf(Expression.NameUse use, Place at) {
    return at.declaration().flatMap(declaration -> at.module().function(declaration.name().text())).stream()
        .flatMap(function -> function.signature().parameters().stream())
        .anyMatch(parameter -> parameter.name().equals(use.name())
            && (parameter.type() instanceof Type.Literals || parameter.type() == Type.Simple.INT))
        || at.program().map(program -> program.declaredParameters().get(use.name()))
            .filter(parameter -> parameter.type() instanceof Type.Literals || parameter.type() == Type.Simple.INT)
            .isPresent();
  }
}
