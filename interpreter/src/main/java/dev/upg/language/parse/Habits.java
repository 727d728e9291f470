package dev.upg.language.parse;

import static dev.upg.language.parse.Mismatch.unexpected;

import dev.upg.grammar.UpgParser;
import dev.upg.grammar.UpgParser.AliasDeclarationContext;
import dev.upg.grammar.UpgParser.ConditionalBlockContext;
import dev.upg.grammar.UpgParser.EnvStatementContext;
import dev.upg.grammar.UpgParser.EvaluateStatementContext;
import dev.upg.grammar.UpgParser.FieldContext;
import dev.upg.grammar.UpgParser.FunctionDeclarationContext;
import dev.upg.grammar.UpgParser.ParamDeclarationContext;
import dev.upg.grammar.UpgParser.ParameterContext;
import dev.upg.grammar.UpgParser.RemotePrimaryContext;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.diagnostic.UsualType;
import org.antlr.v4.runtime.Token;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What people write who come from other languages, or slip on the keyboard: forms that the grammar refuses. */
final class Habits {
  /** {@code from} goes on with a group only: elsewhere it is a word of other languages. */
  private static final Set<Integer> NAMES = Set.of(UpgParser.NAME, UpgParser.FROM, UpgParser.RETRY, UpgParser.SECRET);

  /** Statements of one text. */
  private static final Set<Integer> TELLING = Set.of(UpgParser.SAY, UpgParser.FAIL, UpgParser.STEP, UpgParser.CONFIRM,
      UpgParser.PLAYBOOK);
  private static final Set<String> TYPES = Set.of("bool", "int", "float", "string", "duration", "size", "percent",
      "version", "path", "secret", "json", "list", "map");
  private static final Pattern BARE_ENV = Pattern.compile("\\s*env\\s+\\w");

  /** Shorter words are near to too many others. */
  private static final int SHORTEST_SLIP = 3;

  private Habits() {}

  static Optional<Diagnostic> of(Mismatch wrong) {
    return alias(wrong).or(() -> env(wrong)).or(() -> firstWord(wrong)).or(() -> ToolHabits.of(wrong))
        .or(() -> nextWord(wrong)).or(() -> afterName(wrong)).or(() -> clause(wrong))
        .or(() -> switch (wrong.type()) {
          case UpgParser.NAME -> name(wrong);
          case UpgParser.COLON -> colon(wrong);
          case UpgParser.PLUS, UpgParser.MINUS -> count(wrong);
          case UpgParser.ASSIGN -> count(wrong).or(() -> untyped(wrong));
          case UpgParser.RPAREN, UpgParser.COMMA, UpgParser.NEWLINE, UpgParser.SEMICOLON, UpgParser.RBRACE, Token.EOF ->
            untyped(wrong);
          default -> foreignSign(wrong);
        });
  }

  /** A {@code type} declaration inside a block, or one written like a record. */
  private static Optional<Diagnostic> alias(Mismatch wrong) {
    if (wrong.isBehind(UpgParser.TYPE) && wrong.isSecond() && wrong.context() instanceof EvaluateStatementContext
        && wrong.is(UpgParser.NAME)) {
      return Optional.of(Diagnostic.error(Code.MISPLACED, "A `type` can't be declared inside a block", wrong.before(),
          "not allowed here").help("Move it to the top level of the file."));
    }
    var alias = wrong.around(AliasDeclarationContext.class).filter(any -> wrong.is(UpgParser.LBRACE));
    if (alias.isPresent() && wrong.isBehind(UpgParser.NODE)) {
      return Optional.of(Forms.helped(wrong.context(), Diagnostic.error(Code.MISSING_CLAUSE,
          "A node variable needs a name and a type", wrong.span(), "expected `name: type` after this")));
    }
    return alias.filter(any -> wrong.expects(UpgParser.ASSIGN) || wrong.isBehind(UpgParser.ASSIGN))
        .map(declaration -> wrong.spans().of(declaration.name).text())
        .map(name -> wrong
            .error("Unexpected `{` in `type`", wrong.expects(UpgParser.ASSIGN) ? "expected `=`" : "expected a type")
            .help("Write `type " + name + " = node { … }` for a node with these variables, or `record " + name
                + " { … }` for a record."));
  }

  /** {@code env NAME=value}, or {@code env { … }} followed by a block. */
  private static Optional<Diagnostic> env(Mismatch wrong) {
    if (wrong.context() instanceof EnvStatementContext && wrong.is(UpgParser.LBRACE)) {
      return Optional.of(wrong.error("`env` doesn't take a block", "expected the end of the line")
          .help("Put `env { … }` inside a block. It applies to the commands that follow it there."));
    }
    var word = wrong.isBehind(UpgParser.ENV) && wrong.isSecond() ? wrong.context().start : wrong.token();
    return word.getType() == UpgParser.ENV && BARE_ENV.matcher(wrong.file().lineText(word.getLine())).lookingAt()
        ? Optional
            .of(unexpected("`env` needs its variables in braces", wrong.spans().of(word), "expected `{` after this")
                .help("Write `env { NAME: \"value\" }`."))
        : Optional.empty();
  }

  /** {@code while x}, {@code forech node in}, {@code restart node}. */
  private static Optional<Diagnostic> firstWord(Mismatch wrong) {
    var statement = wrong.around(EvaluateStatementContext.class);
    if (statement.isEmpty()) {
      return Optional.empty();
    }
    var word = statement.get().start;
    var text = wrong.spans().text(word);
    if (word != wrong.context().stop && !ForeignWords.WITH_BLOCK.contains(text)
        || !NAMES.contains(word.getType()) && word.getType() != UpgParser.UNTIL
        || wrong.token().getLine() != word.getLine()) {
      return Optional.empty();
    }
    var foreign = ForeignWords.beginning(text).or(() -> ForeignWords.continuing(text)).map(own -> "write `" + own + "`")
        .or(() -> slip(text, beginnings()));
    if (foreign.isEmpty() && !TokenNames.beginsValue(wrong.type())) {
      return Optional.empty();
    }
    var error = unexpected("Unknown statement `" + text + "`", wrong.spans().of(word),
        foreign.orElse("not a statement"));
    return Optional.of(ForeignWords.help(text).map(error::help)
        .orElse(foreign.isPresent() ? error : error.help("To call a function, add parentheses: `" + text + "(…)`.")));
  }

  private static Stream<String> beginnings() {
    return Stream.of(Words.BEGINNING, Words.WITH_BLOCK, Set.of(UpgParser.REMOTE, UpgParser.NATIVE))
        .flatMap(Set::stream).map(TokenNames::literal).distinct().sorted();
  }

  private static Optional<String> slip(String text, Stream<String> words) {
    return text.length() < SHORTEST_SLIP
        ? Optional.empty()
        : Spelling.nearest(text, words.filter(word -> word.length() >= SHORTEST_SLIP).toList())
            .map(own -> "did you mean `" + own + "`?");
  }

  /** {@code } elif x}, {@code wait until x timout 5m}. */
  private static Optional<Diagnostic> nextWord(Mismatch wrong) {
    if (!NAMES.contains(wrong.type())) {
      return Optional.empty();
    }
    var text = wrong.text();
    var words = wrong.expected().stream().filter(Habits::isWord).map(TokenNames::literal).sorted().toList();
    return ForeignWords.continuing(text)
        .map(own -> wrong.error("Unknown keyword `" + text + "`", "write `" + own + "`"))
        .or(() -> ForeignWords.clause(text).filter(words::contains).map(own -> "write `" + own + "`")
            .or(() -> slip(text, words.stream()))
            .map(label -> wrong.withSyntax(Forms.title(wrong.context(), "`" + text + "`"), label)));
  }

  private static boolean isWord(int type) {
    return type >= UpgParser.PLAYBOOK && type < UpgParser.NAME;
  }

  /** {@code package.replace node}, {@code say hello world}, {@code remote node ls}. */
  private static Optional<Diagnostic> afterName(Mismatch wrong) {
    if (!wrong.isBehind(UpgParser.NAME) || wrong.beginsLine() || !TokenNames.beginsValue(wrong.type())) {
      return Optional.empty();
    }
    if (wrong.context() instanceof EvaluateStatementContext) {
      return Optional.of(wrong.error("A function call needs parentheses", "expected `(`")
          .help("Write `" + wrong.first().to(wrong.before()).text() + "(…)`."));
    }
    if (TELLING.contains(wrong.context().start.getType())) {
      return Optional.of(unexpected("A string needs quotes", wrong.both(), "without quotes, these are names")
          .help("Write `" + wrong.first().text() + " \"…\"`."));
    }
    return wrong.is(UpgParser.NAME) && lacksCommand(wrong)
        ? Optional.of(wrong.withSyntax("A command needs quotes", "expected a string or a clause"))
        : Optional.empty();
  }

  /** {@code else} on a line of its own behind something that has none, or {@code stdin a ?? b}. */
  private static Optional<Diagnostic> clause(Mismatch wrong) {
    if (wrong.beginsLine() && Words.CLAUSES.contains(wrong.type())) {
      return Optional.of(wrong.error("Unexpected `" + wrong.text() + "`",
          "the previous statement has no `" + wrong.text() + "` clause"));
    }
    return wrong.is(UpgParser.OR_ELSE, UpgParser.PLUS, UpgParser.MINUS, UpgParser.STAR, UpgParser.SLASH)
        && lacksCommand(wrong)
            ? Optional
                .of(wrong.error("An expression in a command clause needs parentheses", "the clause ends before this")
                    .help("Write `(… " + wrong.text() + " …)`."))
            : Optional.empty();
  }

  private static boolean lacksCommand(Mismatch wrong) {
    return wrong.around(RemotePrimaryContext.class).isPresent() && wrong.expects(UpgParser.STRING_START)
        && !wrong.expects(wrong.type());
  }

  /** {@code 5 min}, {@code int x}, {@code lambda x}. */
  private static Optional<Diagnostic> name(Mismatch wrong) {
    var text = wrong.text();
    var before = wrong.before().text();
    var operator = ForeignWords.operator(text);
    if (operator.isPresent() && wrong.expects(UpgParser.EQUAL)) {
      return Optional.of(wrong.error("`" + text + "` is not a comparison operator", "write `" + operator.get() + "`"));
    }
    // `{a: 1 b: 2}` lacks a comma.
    if (wrong.isBehind(UpgParser.INT, UpgParser.FLOAT) && !wrong.file().text().startsWith(":", wrong.span().end())) {
      return BadNumbers.unit(text).map(unit -> Diagnostic.error(Code.BAD_UNIT,
          "Unexpected space between a number and its unit", wrong.span(), "write `" + before + unit + "`"));
    }
    if (before.equals("lambda")) {
      return Optional.of(unexpected("Unknown keyword `lambda`", wrong.before(), "write `" + text + " -> …`"));
    }
    if (wrong.context() instanceof ParameterContext) {
      boolean isReversed = TYPES.contains(before);
      return Optional.of(unexpected(
          isReversed ? "The type of a parameter comes after its name" : "Missing `:` between a name and its type",
          wrong.both(), "write `" + (isReversed ? text + ": " + before : before + ": " + text) + "`"));
    }
    return Optional.empty();
  }

  /** {@code if x:}, {@code timeout: 5m}, {@code fun f(): int}. */
  private static Optional<Diagnostic> colon(Mismatch wrong) {
    if (wrong.previous().map(Token::getType).filter(Words.CLAUSES::contains).isPresent()) {
      var clause = wrong.before().text();
      return Optional.of(wrong.error("Unexpected `:` after `" + clause + "`", "remove this")
          .help("Separate `" + clause + "` from its value with a space."));
    }
    if (wrong.isIn(UpgParser.LET)) {
      return Optional.of(wrong.error("`let` doesn't take a type", "expected `=`")
          .help("Write `let name = value`. The type is inferred from the value."));
    }
    if (wrong.around(FunctionDeclarationContext.class).isPresent() && wrong.expects(UpgParser.ARROW)) {
      return Optional.of(wrong.error("The return type comes after `->`", "expected `->` or `{`")
          .help("Write `fun name(…) -> type { … }`."));
    }
    return wrong.expects(UpgParser.LBRACE) && !wrong.expects(UpgParser.NAME)
        ? Optional.of(wrong.withSyntax("A block needs braces", "expected `{`"))
        : Optional.empty();
  }

  /** A word or sign in a place where other languages have it. */
  private static Optional<Diagnostic> foreignSign(Mismatch wrong) {
    if (wrong.is(UpgParser.THEN) && wrong.around(ConditionalBlockContext.class).isPresent()
        && wrong.expects(UpgParser.LBRACE)) {
      return Optional.of(wrong.error("An `if` statement needs braces, not `then`", "expected `{`")
          .help("Write `if condition { … }`. `then` is only for expressions: `let x = if condition then a else b`."));
    }
    if (wrong.is(UpgParser.QUESTION) && wrong.expects(UpgParser.OR_ELSE)) {
      return Optional.of(wrong.error("Unknown operator `?`", "not an operator").help(
          "Write `if condition then value else value`. For a value that may be `none`, use `a ?? default` or `a?.field`."));
    }
    if (wrong.is(UpgParser.LPAREN) && wrong.isBehind(UpgParser.FOREACH)) {
      return Optional.of(wrong.error("`foreach` doesn't take parentheses", "expected a name")
          .help("Write `foreach node in nodes { … }`."));
    }
    if (wrong.is(UpgParser.PIPE) && wrong.isBehindString() && !wrong.expects(UpgParser.PIPE)) {
      return Optional.of(wrong.error("A pipe must be inside the command string", "the command ends before this")
          .help("Move it inside the quotes: `remote node \"… | …\"`."));
    }
    if (wrong.is(UpgParser.RANGE) && wrong.isBehind(UpgParser.INT, UpgParser.FLOAT)) {
      return Optional.of(wrong.error("`..` is only for the number of nodes in a group", "can't be used to build a list")
          .help("List the items: `[1, 2, 3]`."));
    }
    if (wrong.is(UpgParser.DURATION) && wrong.isBehind(UpgParser.WAIT)) {
      return Optional.of(wrong.error("`wait` needs a condition", "expected `until`")
          .help("To wait for a fixed time, write `pause " + wrong.text() + "`."));
    }
    return Optional.empty();
  }

  /** {@code x += 1}, {@code x++}. */
  private static Optional<Diagnostic> count(Mismatch wrong) {
    boolean counts = wrong.isBehind(UpgParser.PLUS, UpgParser.MINUS, UpgParser.STAR, UpgParser.SLASH)
        && wrong.isJoined()
        && (wrong.is(UpgParser.ASSIGN) || wrong.isBehind(wrong.type()));
    return counts && !wrong.isIn(UpgParser.LET)
        ? Optional.of(unexpected("Values can't be modified", wrong.both(), "upg has no assignment")
            .help("Give the new value its own name: `let more = …`."))
        : Optional.empty();
  }

  /** {@code restart(node)}, {@code param archive = "kv.tgz"}, {@code group kv { nodes 3..; home }}. */
  private static Optional<Diagnostic> untyped(Mismatch wrong) {
    var name = wrong.before().text();
    var context = wrong.context();
    if (!wrong.expects(UpgParser.COLON) || name.isEmpty() || !Character.isUnicodeIdentifierStart(name.charAt(0))
        || !(context instanceof ParameterContext || context instanceof ParamDeclarationContext
            || context instanceof FieldContext)) {
      return Optional.empty();
    }
    var value = wrong.is(UpgParser.ASSIGN) ? wrong.file().text().substring(wrong.span().end()).stripLeading() : "";
    var type = value.isEmpty() ? UsualType.of(name) : UsualType.ofValue(name, value);
    var help = type.equals("node") && context instanceof ParameterContext
        ? "Write `" + name + ": node`, or `" + name + ": node { home: path }` if the function uses `" + name + ".home`."
        : "Add a type, such as `" + name + ": " + type + "`.";
    var what = context instanceof FieldContext ? "A field" : "A parameter";
    return Optional.of(
        Diagnostic.error(Code.MISSING_CLAUSE, what + " needs a type", wrong.gap(), "expected `:` and a type")
            .help(help));
  }
}
