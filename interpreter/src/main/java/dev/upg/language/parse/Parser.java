package dev.upg.language.parse;

import dev.upg.grammar.UpgLexer;
import dev.upg.grammar.UpgParser;
import dev.upg.grammar.UpgParser.BlockContext;
import dev.upg.grammar.UpgParser.FileContext;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.Statement;

import org.antlr.v4.runtime.ANTLRErrorStrategy;
import org.antlr.v4.runtime.BailErrorStrategy;
import org.antlr.v4.runtime.CommonTokenStream;
import org.antlr.v4.runtime.ListTokenSource;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.RecognitionException;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.TokenStream;
import org.antlr.v4.runtime.atn.PredictionMode;
import org.antlr.v4.runtime.misc.ParseCancellationException;
import org.antlr.v4.runtime.tree.ParseTree;
import org.antlr.v4.runtime.tree.TerminalNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Text to tree: tokens, brackets in pairs, newlines that count, the grammar, the records. Has no state; threads may share
 * nothing but what ANTLR shares safely.
 */
public final class Parser {
  private final Spans spans;
  private final Problems problems = new Problems();
  private final List<Token> tokens;

  private Parser(SourceFile file, StringLexer lexer) {
    this.spans = new Spans(file);
    this.tokens = tokens(spans, problems, lexer);
  }

  /**
   * Reads a playbook or a module.
   *
   * @param diagnostics gets everything that is wrong with the form of the text, all of it in one go
   * @return the tree; empty exactly when an error was reported
   */
  public static Optional<SourceUnit> parse(SourceFile file, Diagnostics diagnostics) {
    var parser = new Parser(file, new StringLexer(file.text()));
    return parser.ifValid(parser.file(false).map(Whole::unit), diagnostics);
  }

  /**
   * Reads a playbook or a module as it is written: for what works on the text and keeps its comments.
   *
   * @param diagnostics gets what {@link #parse} would tell
   * @return empty exactly when an error was reported
   */
  public static Optional<Syntax.File> syntax(SourceFile file, Diagnostics diagnostics) {
    var parser = new Parser(file, new StringLexer(file.text()));
    return parser.ifValid(parser.file(false), diagnostics)
        .map(whole -> new SyntaxBuilder(parser.spans).file(whole.context, parser.tokens));
  }

  /**
   * Reads a module that is known to be right. What is in its functions is read when somebody asks for it; a mistake there is
   * thrown then.
   *
   * @param diagnostics gets what is wrong elsewhere
   */
  public static Optional<SourceUnit> outline(SourceFile file, Diagnostics diagnostics) {
    var text = file.text();
    var parser = new Parser(file, new StringLexer(text, 0, text.length(), new FunctionBodies(text).find()));
    return parser.ifValid(parser.file(true).map(Whole::unit), diagnostics);
  }

  /** Parses a file that may have syntax errors, leaving out the statements that have them. Empty without a header line. */
  public static Optional<SourceUnit> recover(SourceFile file, Diagnostics diagnostics) {
    var parser = new Parser(file, new StringLexer(file.text()));
    return parser.reported(parser.file(false).map(Whole::unit), diagnostics);
  }

  /** The statements of one block of a file. */
  static List<Statement> statements(Span block, List<Expression.MapLiteral> inherited) {
    var parser = new Parser(block.file(), new StringLexer(block.file().text(), block.start(), block.end(), Map.of()));
    var diagnostics = new Diagnostics();
    return parser
        .ifValid(parser.tree(UpgParser::block).map(context -> parser.statements(context, inherited)), diagnostics)
        .orElseThrow(() -> new IllegalStateException(block + ": " + diagnostics.sorted()));
  }

  private List<Statement> statements(BlockContext context, List<Expression.MapLiteral> inherited) {
    var expressions = new ExpressionBuilder(spans, problems);
    inherited.forEach(expressions::inherit);
    return new StatementBuilder(expressions).all(context.statement());
  }

  private record Whole(FileContext context, SourceUnit unit) {}

  private Optional<Whole> file(boolean isOutline) {
    return OtherFiles.isOne(tokens, spans, problems) || !Nesting.isBounded(tokens, spans, problems)
        ? Optional.empty()
        : tree(UpgParser::file)
            .flatMap(context -> new FileBuilder(spans, problems, new DocComments(tokens, spans), isOutline)
                .build(context).map(unit -> new Whole(context, unit)));
  }

  private <T> Optional<T> ifValid(Optional<T> result, Diagnostics diagnostics) {
    return reported(result, diagnostics).filter(tree -> !problems.found().hasErrors());
  }

  private <T> Optional<T> reported(Optional<T> result, Diagnostics diagnostics) {
    // Without this check, a lost error would make `upg lint` pass a file that it couldn't parse.
    if (result.isEmpty() && !problems.found().hasErrors()) {
      throw new IllegalStateException("no tree and no error: " + spans.file().name());
    }
    problems.found().sorted().forEach(diagnostics::add);
    return result;
  }

  /** The tokens as the grammar gets them. */
  static List<Token> tokens(Spans spans, Problems problems, StringLexer lexer) {
    var tokens = Brackets.repair(new Scanner(spans, problems, lexer).scan(), spans, problems);
    Newlines.hide(tokens);
    return tokens;
  }

  /** The fast way first, which nearly every program without errors passes; then the thorough one. */
  private <C extends ParserRuleContext> Optional<C> tree(Function<UpgParser, C> rule) {
    var parser = parser(new VisibleTokens(tokens), PredictionMode.SLL, new BailErrorStrategy());
    try {
      return Optional.of(rule.apply(parser));
    } catch (ParseCancellationException notSimple) {
      return thorough(rule);
    }
  }

  private static UpgParser parser(TokenStream stream, PredictionMode mode, ANTLRErrorStrategy onError) {
    var parser = new UpgParser(stream);
    parser.removeErrorListeners();
    parser.getInterpreter().setPredictionMode(mode);
    parser.setErrorHandler(onError);
    return parser;
  }

  private <C extends ParserRuleContext> Optional<C> thorough(Function<UpgParser, C> rule) {
    var parser = parser(new CommonTokenStream(new ListTokenSource(tokens)), PredictionMode.LL,
        new Recovery(tokens, new SyntaxErrors(spans, problems)));
    try {
      return Optional.of(rule.apply(parser));
    } catch (RecognitionException noWayOn) {
      // Told when it was met. No rule around that place could take up again, so the rest of the file isn't read.
      return Optional.empty();
    }
  }

  /** ANTLR's tree and tokens as {@link Syntax}. */
  private record SyntaxBuilder(Spans spans) {
    Syntax.File file(UpgParser.FileContext context, List<Token> tokens) {
      var comments = tokens.stream()
          .filter(token -> token.getType() == UpgLexer.COMMENT || token.getType() == UpgLexer.DOC).map(spans::of)
          .toList();
      return new Syntax.File(new Syntax("file", parts(context), spans.of(context)), comments);
    }

    private List<Syntax> parts(ParserRuleContext context) {
      var parts = new ArrayList<Syntax>();
      for (int i = 0; i < context.getChildCount(); i++) {
        parts.addAll(part(context.getChild(i)));
      }
      return parts;
    }

    /** One part, or none for the end of a line. */
    private List<Syntax> part(ParseTree tree) {
      if (tree instanceof TerminalNode leaf) {
        var token = leaf.getSymbol();
        return token.getType() == UpgLexer.NEWLINE ? List.of() : List.of(new Syntax("", List.of(), spans.of(token)));
      }
      var context = (ParserRuleContext) tree;
      var rule = UpgParser.ruleNames[context.getRuleIndex()];
      if (context instanceof UpgParser.TemplateContext) {
        return List.of(new Syntax(rule, List.of(), spans.of(context)));
      }
      var parts = parts(context);
      return parts.size() > 1 ? List.of(new Syntax(rule, parts, spans.of(context))) : parts;
    }
  }

  /** Files of another kind, given by mistake: one message says so, instead of one for each line. */
  private static final class OtherFiles {
    private static final String ANSIBLE = "an Ansible playbook";
    private static final Pattern PLAY = Pattern
        .compile("(?m)^(- |  )(hosts|import_playbook|ansible\\.builtin\\.import_playbook):");
    private static final Pattern ENTRY = Pattern.compile("[\\w.-]+:(\\s|$)");

    private OtherFiles() {}

    /** Whether the file isn't a program; that is reported then. */
    static boolean isOne(List<Token> tokens, Spans spans, Problems problems) {
      var first = tokens.stream().filter(Following::isCode).findFirst().orElse(tokens.getLast());
      var kind = kind(first, spans.file().text());
      if (kind.isEmpty()) {
        return false;
      }
      problems.only(Diagnostic
          .error(Code.MISSING_CLAUSE,
              "This looks like " + kind + ", not " + (kind.equals(ANSIBLE) ? "a upg playbook" : "a playbook"),
              spans.of(first),
              "expected `playbook` or `module` first")
          .help(kind.equals(ANSIBLE)
              ? "upg has its own language. Run `upg new NAME` to create a playbook. Ansible inventories work unchanged with `-i`."
              : "A playbook starts with `playbook \"title\"`. Pass an inventory with `-i`."));
      return true;
    }

    private static String kind(Token first, String text) {
      return switch (first.getType()) {
        case UpgLexer.MINUS -> PLAY.matcher(text).find() ? ANSIBLE : "YAML";
        case UpgLexer.LBRACKET -> "an inventory";
        case UpgLexer.LBRACE -> "JSON";
        case UpgLexer.PLAYBOOK, UpgLexer.MODULE -> "";
        default -> ENTRY.matcher(text).region(first.getStartIndex(), text.length()).lookingAt()
            ? "YAML"
            : text.startsWith("#!") && !text.lines().findFirst().orElse("").contains("upg") ? "a script" : "";
      };
    }
  }
}
