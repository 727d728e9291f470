package dev.upg.inventory.jinja;

import dev.upg.grammar.JinjaLexer;
import dev.upg.grammar.JinjaParser;
import org.antlr.v4.runtime.BailErrorStrategy;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.CommonTokenStream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.atn.PredictionMode;
import org.antlr.v4.runtime.misc.ParseCancellationException;
import org.antlr.v4.runtime.tree.ParseTree;

/** Parses a template, and refuses one that is too deep to evaluate. */
final class Syntax extends JinjaParser {
  /** In levels of the parse tree. A pair of parentheses takes three, and each operator of a chain one. */
  private static final int DEEPEST = 300;

  private Syntax(JinjaLexer lexer) {
    super(new CommonTokenStream(lexer));
  }

  static BlockContext parse(String template) {
    var parser = new Syntax(
        new JinjaLexer(CharStreams.fromString(template.replaceAll("\r\n?", "\n").replaceFirst("\n\\z", ""))));
    parser.removeErrorListeners();
    parser.setErrorHandler(new BailErrorStrategy());
    parser.getInterpreter().setPredictionMode(PredictionMode.SLL);
    try {
      var block = parser.template().block();
      requireShallow(block, 0);
      return block;
    } catch (ParseCancellationException e) {
      throw Jinja.invalid();
    }
  }

  @Override
  public void enterRecursionRule(ParserRuleContext context, int state, int rule, int precedence) {
    requireShallow(context, context.depth());
    super.enterRecursionRule(context, state, rule, precedence);
  }

  private static void requireShallow(ParseTree tree, int depth) {
    if (depth > DEEPEST) {
      throw new TemplateFailure("is nested too deeply, or chains too many operators");
    }
    for (int i = 0; i < tree.getChildCount(); i++) {
      requireShallow(tree.getChild(i), depth + 1);
    }
  }
}
