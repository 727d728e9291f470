package dev.upg.machines.jinja;

import com.hubspot.jinjava.el.ext.AstRangeBracket;
import com.hubspot.jinjava.el.ext.ExtendedParser;
import com.hubspot.jinjava.el.ext.ExtendedScanner;
import jinjava.de.odysseus.el.tree.impl.Builder;
import jinjava.de.odysseus.el.tree.impl.Scanner;
import jinjava.de.odysseus.el.tree.impl.Scanner.ScanException;
import jinjava.de.odysseus.el.tree.impl.Scanner.Symbol;
import jinjava.de.odysseus.el.tree.impl.ast.AstFunction;
import jinjava.de.odysseus.el.tree.impl.ast.AstNode;
import jinjava.de.odysseus.el.tree.impl.ast.AstParameters;
import jinjava.de.odysseus.el.tree.impl.ast.AstUnary;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Jinjava's parser with Jinja's precedence and tokens. Jinjava's own nodes hide their parts, so they are replaced by calls: {@code |NAME} is
 * a filter, {@code ?NAME} a test, {@code =NAME} a named argument, {@code [} a list, and an opening brace a map.
 */
final class ExpressionParser extends ExtendedParser {
  static final class Slice extends AstRangeBracket {
    Slice(AstNode base, AstNode from, AstNode to) {
      super(base, from, to, false, false, false);
    }

    AstNode to() {
      return rangeMax;
    }
  }

  /** In place of {@code |} and {@code is}, which Jinjava would parse itself. Each has the length of its token. */
  private static final String FILTER = "@";
  private static final String TEST = "@@";

  private boolean endedWithComma;

  private ExpressionParser(String expression) {
    super(new Builder(Builder.Feature.METHOD_INVOCATIONS), "#{" + expression + " }");
  }

  static AstNode parse(String expression) {
    try {
      return (AstNode) new ExpressionParser(expression).tree().getRoot();
    } catch (ScanException | ParseException | RuntimeException e) {
      // Jinjava also reports misplaced tokens with unchecked exceptions.
      throw Jinja.invalid();
    }
  }

  /** {@code not a == b} negates the comparison. */
  @Override
  protected AstNode eq(boolean required) throws ScanException, ParseException {
    return take("not") ? call("?falsy", List.of(eq(true))) : super.eq(required);
  }

  @Override
  protected AstNode mul(boolean required) throws ScanException, ParseException {
    var left = super.mul(required);
    while (isAt("~")) {
      left = getExtensionHandler(consumeToken()).createAstNode(left, super.mul(true));
    }
    return left;
  }

  @Override
  protected AstNode unary(boolean required) throws ScanException, ParseException {
    var left = filtered();
    while (isAt("**")) {
      left = getExtensionHandler(consumeToken()).createAstNode(left, filtered());
    }
    return left;
  }

  /** Only a slice may omit an expression. */
  @Override
  protected AstNode expr(boolean required) throws ScanException, ParseException {
    return !required && (isAt(":") || isAt("]")) ? identifier("none") : super.expr(true);
  }

  private AstNode signed() throws ScanException, ParseException {
    return take("-")
        ? createAstUnary(signed(), AstUnary.NEG)
        : Optional.ofNullable(value()).orElseThrow(Jinja::invalid);
  }

  private AstNode filtered() throws ScanException, ParseException {
    var value = signed();
    while (isAt(FILTER) || isAt(TEST)) {
      boolean isTest = consumeToken().getImage().equals(TEST);
      boolean negated = isTest && take("not");
      var name = new StringBuilder(isTest ? "?" : "|").append(consumeToken().getImage());
      while (take(".")) {
        name.append('.').append(consumeToken().getImage());
      }
      var arguments = new ArrayList<>(List.of(value));
      if (take("(")) {
        arguments.addAll(until(")"));
      } else if (isTest && !isAt(FILTER)) {
        Optional.ofNullable(value()).ifPresent(arguments::add);
      }
      value = call(name.toString(), arguments);
      value = negated ? call("?falsy", List.of(value)) : value;
    }
    return value;
  }

  @Override
  protected AstNode nonliteral() throws ScanException, ParseException {
    if (take("(")) {
      var items = until(")");
      return items.size() == 1 && !endedWithComma ? createAstNested(items.getFirst()) : call("[", items);
    }
    return take("[") ? call("[", until("]")) : take("{") ? call("{", until("}")) : super.nonliteral();
  }

  @Override
  protected AstParameters params() throws ScanException, ParseException {
    consumeToken(Symbol.LPAREN);
    return new AstParameters(until(")"));
  }

  private List<AstNode> until(String end) throws ScanException, ParseException {
    var items = new ArrayList<AstNode>();
    boolean more = true;
    while (more && !isAt(end)) {
      if (getToken().getSymbol() == Symbol.IDENTIFIER && "=".equals(lookahead(0).getImage())) {
        var name = consumeToken().getImage();
        consumeToken();
        items.add(call("=" + name, List.of(expr(true))));
      } else {
        items.add(expr(true));
      }
      if (end.equals("}")) {
        consumeToken(Symbol.COLON);
        items.add(expr(true));
      }
      more = take(",");
    }
    if (!take(end)) {
      fail(end);
    }
    endedWithComma = more;
    return items;
  }

  @Override
  protected AstRangeBracket createAstRangeBracket(AstNode base, AstNode from, AstNode to, boolean lvalue,
      boolean strict) {
    return new Slice(base, from, to);
  }

  private static AstNode call(String name, List<AstNode> arguments) {
    return new AstFunction(name, 0, new AstParameters(arguments));
  }

  private boolean isAt(String token) {
    return getToken().getSymbol() != Symbol.STRING && token.equals(getToken().getImage());
  }

  private boolean take(String token) throws ScanException, ParseException {
    return isAt(token) && consumeToken() != null;
  }

  @Override
  protected Scanner createScanner(String expression) {
    return new ExtendedScanner(expression) {
      // These are ordinary names in Jinja.
      @Override
      protected @Nullable Token keyword(String word) {
        return word.matches("null|empty|div|mod|[lg][et]|eq|ne|instanceof") ? null : super.keyword(word);
      }

      // For `port+1` and `hosts.0`.
      @Override
      protected Token nextEval() throws ScanException {
        var rest = getInput().substring(getPosition());
        if (getToken().getSymbol() == Symbol.DOT && Character.isDigit(rest.charAt(0))) {
          var digits = rest.split("\\D", 2)[0];
          return token(Symbol.IDENTIFIER, digits, digits.length());
        }
        if (rest.matches("(?s)(\\||is\\b).*")) {
          return new ExtensionToken(rest.startsWith("|") ? FILTER : TEST);
        }
        return rest.startsWith("+") ? fixed(Symbol.PLUS) : rest.startsWith(".") ? fixed(Symbol.DOT) : super.nextEval();
      }
    };
  }
}
