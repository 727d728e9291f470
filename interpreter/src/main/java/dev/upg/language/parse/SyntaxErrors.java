package dev.upg.language.parse;

import static dev.upg.language.parse.Mismatch.unexpected;

import dev.upg.grammar.UpgParser;
import dev.upg.grammar.UpgParser.CallSuffixContext;
import dev.upg.grammar.UpgParser.EvaluateStatementContext;
import dev.upg.grammar.UpgParser.GroupContext;
import dev.upg.grammar.UpgParser.GuardElseClauseContext;
import dev.upg.grammar.UpgParser.MapContext;
import dev.upg.grammar.UpgParser.RemotePrimaryContext;
import dev.upg.grammar.UpgParser.RequireStatementContext;
import dev.upg.grammar.UpgParser.WithStatementContext;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.Lines;
import org.antlr.v4.runtime.Parser;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds the words for a token that the grammar doesn't allow where it stands. */
record SyntaxErrors(Spans spans, Problems problems) {
  /** What stands in lists of lines. */
  static final Set<Integer> PARTS = Set.of(UpgParser.RULE_item, UpgParser.RULE_declaration, UpgParser.RULE_statement,
      UpgParser.RULE_scopeMember, UpgParser.RULE_field, UpgParser.RULE_group, UpgParser.RULE_groupMember);
  private static final Set<Integer> SEPARATORS = Set.of(UpgParser.NEWLINE, UpgParser.SEMICOLON, UpgParser.COMMA,
      UpgParser.RBRACE, Token.EOF);
  /** Words that join values; where a value is missing, they aren't meant as names. */
  private static final Set<Integer> JOINING = Set.of(UpgParser.AND, UpgParser.OR, UpgParser.NOT, UpgParser.IN,
      UpgParser.MATCHES, UpgParser.THEN, UpgParser.ELSE);

  /** {@code tries = tries + 1}. */
  private static final Pattern COUNTING = Pattern.compile("([\\p{L}_][\\p{L}\\p{N}_]*)\\s*=\\s*\\1\\s*[-+*/]");

  void report(Parser parser, Token wrong) {
    var part = lastPart(parser.getContext());
    var context = part.orElse(parser.getContext());
    var expected = expected(parser, context, wrong);
    if (part.isEmpty() && isList(context) && !SEPARATORS.containsAll(expected)) {
      expected.removeAll(SEPARATORS);
    }
    problems.syntax(diagnostic(parser, new Mismatch(spans, context, wrong, previous(parser, wrong), expected)));
  }

  /** The line a list has read last: where the list can't go on, it is that line that wasn't at its end. */
  Optional<ParserRuleContext> lastPart(ParserRuleContext list) {
    if (PARTS.contains(list.getRuleIndex()) || list.getChildCount() == 0
        || !(list.getChild(list.getChildCount() - 1) instanceof ParserRuleContext last)
        || !PARTS.contains(last.getRuleIndex()) || last.exception != null) {
      return Optional.empty();
    }
    var inner = last;
    while (inner.getChildCount() == 1 && inner.getChild(0) instanceof ParserRuleContext only
        && PARTS.contains(only.getRuleIndex())) {
      inner = only;
    }
    return inner.exception == null ? Optional.of(inner) : Optional.empty();
  }

  /** A list whose `{` is read: what is in it has nothing to do with what it belongs to. */
  private static boolean isOpenList(ParserRuleContext context) {
    return isList(context) && context.getChildCount() > 0;
  }

  private static boolean isList(ParserRuleContext context) {
    return Recovery.LISTS.contains(context.getRuleIndex());
  }

  private static Set<Integer> expected(Parser parser, ParserRuleContext context, Token wrong) {
    for (var outer = context; outer != null && !isOpenList(outer); outer = outer.getParent()) {
      if (PARTS.contains(outer.getRuleIndex())) {
        var found = Expected.tokens(outer.getRuleIndex(), outer.start.getTokenIndex(), wrong.getTokenIndex(),
            parser.getInputStream());
        if (found.isPresent() && !found.get().isEmpty()) {
          return new TreeSet<>(found.get());
        }
        break;
      }
    }
    return new TreeSet<>(parser.getATN().getExpectedTokens(parser.getState(), parser.getContext()).toSet());
  }

  private Diagnostic diagnostic(Parser parser, Mismatch wrong) {
    return Habits.of(wrong).or(() -> assignment(wrong)).or(() -> withoutNode(wrong)).or(() -> lateClause(wrong))
        .or(() -> blockForText(wrong)).or(() -> blockOfLambda(parser, wrong)).or(() -> missingComma(wrong))
        .or(() -> reservedName(wrong)).or(() -> secondInLine(wrong)).orElseGet(() -> general(wrong));
  }

  private static Diagnostic general(Mismatch wrong) {
    if (!isEnd(wrong)) {
      return wrong.withSyntax(Forms.title(wrong.context(), shown(wrong)),
          "expected " + TokenNames.list(wrong.expected()));
    }
    var left = new TreeSet<>(wrong.expected());
    left.removeAll(TokenNames.ENDS);
    var title = Forms.around(wrong.context()).map(form -> Lines.sentence(form.name()) + " is incomplete")
        .orElse("Incomplete statement");
    return Forms.helped(wrong.context(), Diagnostic.error(Code.MISSING_CLAUSE, title, wrong.gap(),
        "expected " + TokenNames.list(left.isEmpty() ? wrong.expected() : left) + ", found " + shown(wrong)));
  }

  private static Optional<Diagnostic> assignment(Mismatch wrong) {
    if (!wrong.is(UpgParser.ASSIGN)) {
      return Optional.empty();
    }
    if (inLine(wrong, EvaluateStatementContext.class).isPresent()) {
      return Optional.of(wrong.error("Use `let` to define a name", "upg has no assignment")
          .help(COUNTING.matcher(wrong.file().lineText(wrong.span().line())).find()
              ? "Values can't be modified. To count or add up, use a list function: `nodes.count(node -> …)`, `numbers.sum()`."
              : "Write `let name = …`. The value can't be changed later."));
    }
    if (inLine(wrong, CallSuffixContext.class).isPresent()) {
      return Optional.of(wrong.error("Named arguments use `:`, not `=`", "expected `:` or `==`")
          .help("Write `name: value` for a named argument, or `==` to compare."));
    }
    return wrong.expects(UpgParser.EQUAL)
        ? Optional
            .of(wrong.error("`=` is not a comparison operator", "expected `==`").help("Use `==` to compare values."))
        : Optional.empty();
  }

  /** {@code remote node "cmd" timeout 5m}. */
  private static Optional<Diagnostic> lateClause(Mismatch wrong) {
    if (!wrong.is(UpgParser.AS, UpgParser.ENV, UpgParser.STDIN, UpgParser.TIMEOUT, UpgParser.ON, UpgParser.ACCEPT,
        UpgParser.RETRY, UpgParser.SECRET)
        || !wrong.isBehindString() || !wrong.isIn(UpgParser.REMOTE, UpgParser.PROBE, UpgParser.LET)) {
      return Optional.empty();
    }
    return Optional.of(wrong.error("`" + wrong.text() + "` must come before the command string", "move this clause")
        .help("Write `remote node " + wrong.text() + " … \"command\"`."));
  }

  /** {@code remote "cmd"}. */
  private Optional<Diagnostic> withoutNode(Mismatch wrong) {
    return inLine(wrong, RemotePrimaryContext.class)
        .filter(command -> isEnd(wrong) && command.target != null && command.remoteClause().isEmpty()
            && TokenNames.STRINGS.contains(command.target.start.getType()))
        .map(command -> Diagnostic
            .error(Code.MISSING_CLAUSE, "A command needs a node", spans.after(command.kind), "expected a node")
            .help("Write it as `" + spans.text(command.kind) + " node \"command\"`."));
  }

  /** {@code require C else { fail "why" }}. */
  private Optional<Diagnostic> blockForText(Mismatch wrong) {
    var statement = inLine(wrong, RequireStatementContext.class).map(require -> "require")
        .or(() -> inLine(wrong, GuardElseClauseContext.class).map(guard -> "guard"));
    return inLine(wrong, MapContext.class).filter(map -> map.stop == null && map.mapEntry().size() < 2)
        .flatMap(
            map -> statement.map(word -> unexpected("`" + word + "` takes a string after `else`", spans.of(map.start),
                "expected a string, found a block")
                .help("Write `" + word + " condition" + (word.equals("guard") ? " every 30s" : "")
                    + " else \"why\"`. The string becomes the failure message.")));
  }

  /** {@code n -> { return n.alive }}. */
  private Optional<Diagnostic> blockOfLambda(Parser parser, Mismatch wrong) {
    boolean hasStatement = Words.BEGINNING.contains(wrong.type())
        || wrong.previous().map(Token::getType).filter(Words.BEGINNING::contains).isPresent();
    return inLine(wrong, MapContext.class).flatMap(map -> previous(parser, map.start))
        .filter(before -> hasStatement && before.getType() == UpgParser.ARROW)
        .map(arrow -> unexpected("A lambda is a single expression, not a block", spans.of(arrow, wrong.token()),
            "expected a value after `->`")
            .help("Write `item -> value`, without `return`. Move longer code into a `fun` and call that."));
  }

  private static Optional<Diagnostic> missingComma(Mismatch wrong) {
    boolean inBrackets = wrong.expects(UpgParser.RPAREN) || wrong.expects(UpgParser.RBRACKET)
        || inLine(wrong, MapContext.class).isPresent();
    if (!inBrackets || !wrong.expects(UpgParser.COMMA) || !wrong.expects(UpgParser.PLUS)
        || wrong.context() instanceof WithStatementContext
        || !TokenNames.beginsValue(wrong.type()) && !wrong.is(UpgParser.NEWLINE)) {
      return Optional.empty();
    }
    return Optional.of(Diagnostic.error(Code.MISSING_CLAUSE, "Missing comma", wrong.gap(), "expected `,`")
        .help("Separate the values with `,`."));
  }

  private static Optional<Diagnostic> reservedName(Mismatch wrong) {
    boolean isWord = UpgParser.PLAYBOOK <= wrong.type() && wrong.type() <= UpgParser.NONE;
    if (!isWord || !wrong.expects(UpgParser.NAME) || wrong.expects(UpgParser.INT) && JOINING.contains(wrong.type())) {
      return Optional.empty();
    }
    var word = wrong.text();
    if (wrong.expects(UpgParser.INT) && Words.BEGINNING.contains(wrong.type())) {
      return Optional.of(wrong.error("`" + word + "` is not a value", "this is a keyword"));
    }
    return Optional.of(wrong.error("`" + word + "` can't be used as a name", "this is a keyword")
        .help(inLine(wrong, GroupContext.class).isPresent()
            ? "Choose another name and map it to the inventory's group: `group " + word + "_ from \"" + word + "\"`."
            : "Choose another name, such as `" + word + "_`."));
  }

  private static Optional<Diagnostic> secondInLine(Mismatch wrong) {
    boolean isMember = wrong.is(UpgParser.ENTER, UpgParser.LEAVE, UpgParser.GROUP) && !wrong.expects(wrong.type())
        && wrong.isBehind(UpgParser.RBRACE);
    boolean isStatement = wrong.expects(Expected.END)
        && (Words.BEGINNING.contains(wrong.type()) || wrong.is(UpgParser.REMOTE, UpgParser.IF));
    if (!isMember && !isStatement) {
      return Optional.empty();
    }
    return Optional
        .of(wrong.error(isMember ? "`" + wrong.text() + "` needs its own line" : "Two statements on one line",
            "expected the end of the line before this").help("Move it to the next line, or add `;` before it."));
  }

  /** The part of this kind around the place, within the statement or member that it is in. */
  private static <C> Optional<C> inLine(Mismatch wrong, Class<C> kind) {
    return wrong.outward().takeWhile(outer -> !isOpenList(outer)).filter(kind::isInstance).map(kind::cast).findFirst();
  }

  private static boolean isEnd(Mismatch wrong) {
    return wrong.is(Token.EOF, UpgParser.NEWLINE, UpgParser.SEMICOLON, UpgParser.RBRACE, UpgParser.RPAREN,
        UpgParser.RBRACKET, UpgParser.STRING_END, UpgParser.RAW_END);
  }

  private static String shown(Mismatch wrong) {
    return switch (wrong.type()) {
      case Token.EOF -> "the end of the file";
      case UpgParser.NEWLINE -> "the end of the line";
      case UpgParser.STRING_END, UpgParser.RAW_END -> "the end of the string";
      case UpgParser.STRING_START, UpgParser.RAW_START -> "a string";
      default -> "`" + wrong.text() + "`";
    };
  }

  private static Optional<Token> previous(Parser parser, Token token) {
    return IntStream.iterate(token.getTokenIndex() - 1, i -> i >= 0, i -> i - 1).mapToObj(parser.getInputStream()::get)
        .filter(Following::isCode).findFirst();
  }
}
