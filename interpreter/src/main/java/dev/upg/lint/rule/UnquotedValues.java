package dev.upg.lint.rule;

import dev.upg.language.command.CommandText;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Parameter;
import dev.upg.language.tree.TemplatePart;
import dev.upg.language.type.Type;
import dev.upg.lint.Place;

/** Values that a shell reads as code. */
final class UnquotedValues {
  private UnquotedValues() {}

  /** A value that the shell reads as text of the command. */
  static void raw(Expression.RemoteCommand command, Place at) {
    for (var part : command.command().parts()) {
      if (part instanceof TemplatePart.Hole hole && hole.raw() && !isKnown(hole.expression(), at)) {
        at.report("This value is inserted into the command unquoted", hole.span(), "allows shell injection",
            "Remove `raw`. upg then quotes a value as one word, and a list as one word per item.");
      }
    }
  }

  /** A text of the playbook itself, or one of a few that its type names. */
  private static boolean isKnown(Expression value, Place at) {
    var constant = (Expression) at.term(value).value().node();
    if (constant instanceof Expression.Conditional choice) {
      return isKnown(choice.then(), at) && isKnown(choice.otherwise(), at);
    }
    return FixedConditions.isLiteral(constant) || (constant instanceof Expression.NameUse use && isOneOf(use, at));
  }

  private static boolean isOneOf(Expression.NameUse use, Place at) {
    if (at.declaration().flatMap(declaration -> at.module().function(declaration.name().text())).stream()
        .flatMap(function -> function.signature().parameters().stream())
        .anyMatch(parameter -> parameter.name().equals(use.name()) && isClosed(parameter.type()))) {
      return true;
    }
    if (at.term(use).declaration() instanceof Parameter) {
      return false;
    }
    return at.program().map(program -> program.declaredParameters().get(use.name()))
        .filter(parameter -> isClosed(parameter.type())).isPresent();
  }

  /** Whether the type has only values that the playbook spells out, or only numbers. */
  private static boolean isClosed(Type type) {
    return type instanceof Type.Literals || type == Type.Simple.INT;
  }

  /** A value whose quotes the first shell removes before a second one parses it. */
  static void secondShell(CommandText text, Place at) {
    for (var hole : text.parsedAgain()) {
      if (!hole.raw() && !isKnown(hole.expression(), at)) {
        at.report("A second shell runs this value as code", hole.span(), "its quotes are gone by then",
            "Pass the value as an argument, as in `sh -c 'ls \"$1\"' sh ${path}`, or put the script into a"
                + " here-document, where upg quotes values for the second shell.");
      }
    }
  }
}
