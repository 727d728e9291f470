package dev.upg.language.parse;

import dev.upg.grammar.UpgLexer;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Label;
import dev.upg.language.source.Span;
import org.antlr.v4.runtime.CommonToken;
import org.antlr.v4.runtime.Token;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Text to tokens. What is wrong by itself is reported and replaced by what was probably meant, so that the grammar sees a
 * text it can read on.
 */
final class Scanner {
  /** What other languages call the clauses of {@code try}. */
  private static final Map<String, Integer> CLAUSES = Map.of("catch", UpgLexer.RESCUE, "except", UpgLexer.RESCUE,
      "finally", UpgLexer.ALWAYS);
  /** A line with more wrong signs than these isn't shown with all of them. */
  private static final int MOST_OF_A_LINE = 20;

  private static final Pattern ENVIRONMENT = Pattern.compile("[A-Z][A-Z0-9_]+\\b(?!\\()");

  private final Spans spans;
  private final Problems problems;
  private final StringLexer lexer;
  private final List<Token> tokens = new ArrayList<>();
  private final List<Diagnostic> found = new ArrayList<>();
  private final Map<Integer, List<Label>> lookalikes = new TreeMap<>();
  /** Bad characters side by side are reported once. */
  private Span badCharacters;

  Scanner(Spans spans, Problems problems, StringLexer lexer) {
    this.spans = spans;
    this.problems = problems;
    this.lexer = lexer;
  }

  List<Token> scan() {
    Token token;
    do {
      token = lexer.nextToken();
      accept((CommonToken) token);
    } while (token.getType() != Token.EOF);
    lookalikes.values().forEach(this::lookalikes);
    report(lexer.unclosed());
    return tokens;
  }

  /**
   * In a line whose quotes don't come in pairs, text was read as program and the program as text: nothing else in it is
   * worth telling. With an odd number of {@code """}, this may be so for the whole file.
   */
  private void report(List<StringLexer.Unclosed> unclosed) {
    var raw = unclosed.stream().filter(one -> one.hole() == null && isRaw(one)).findFirst();
    if (raw.isPresent() && mayEnd(raw.get().start())) {
      problems.only(unclosed(raw.get()));
      return;
    }
    var lines = new HashSet<Integer>();
    unclosed.stream().filter(one -> lines.add(one.start().getLine()) && !raw.equals(Optional.of(one)))
        .map(this::unclosed).forEach(problems::cause);
    found.stream().filter(one -> !lines.contains(one.at().orElseThrow().span().line())).forEach(problems::cause);
    raw.map(this::unclosed).ifPresent(problems::last);
  }

  /** Whether a {@code """} that opens a string may have been meant to end one. */
  private boolean mayEnd(Token start) {
    var span = spans.of(start);
    boolean isFirst = span.file().text().substring(span.file().lineStart(span.line()), span.start()).isBlank();
    return isFirst || tokens.stream().filter(token -> token.getType() == UpgLexer.RAW_START).count() > 1;
  }

  private static boolean isRaw(StringLexer.Unclosed unclosed) {
    return unclosed.start().getType() == UpgLexer.RAW_START;
  }

  private void accept(CommonToken token) {
    int type = token.getType();
    var meant = type == UpgLexer.BAD_CHARACTER || type == UpgLexer.FOREIGN_OPERATOR
        ? Lookalikes.of(spans.text(token))
        : Optional.<Integer>empty();
    if (type != UpgLexer.BAD_CHARACTER || meant.isPresent()) {
      reportBadCharacters();
    }
    if (meant.isPresent()) {
      lookalike(token, meant.get());
    } else if (type == UpgLexer.FOREIGN_STRING) {
      foreignString(token);
    } else {
      repair(token);
      tokens.add(token);
    }
  }

  /** Reports a token that is wrong by itself, and turns it into one that the grammar accepts or doesn't see. */
  private void repair(CommonToken token) {
    switch (token.getType()) {
      case UpgLexer.BAD_CHARACTER -> {
        badCharacters = badCharacters == null ? spans.of(token) : badCharacters.to(spans.of(token));
        token.setChannel(Token.HIDDEN_CHANNEL);
      }
      case UpgLexer.FOREIGN_COMMENT -> {
        var sign = spans.text(token).substring(0, 2);
        found.add(badCharacter("`" + sign + "` doesn't start a comment", spans.of(token), "comments start with `#`")
            .help("Start each line of the comment with `#`."));
        token.setChannel(UpgLexer.COMMENTS);
      }
      case UpgLexer.FOREIGN_COMMAND -> {
        found.add(badCharacter("Backticks don't run commands", spans.of(token), "a command needs a node to run on")
            .help(
                "Use `probe node \"…\"` for a read-only command, or `remote node \"…\"` for one that makes changes."));
        token.setType(UpgLexer.NONE);
      }
      case UpgLexer.BAD_NUMBER, UpgLexer.DOTTED_NUMBER -> {
        found.add(BadNumbers.diagnostic(spans.of(token)));
        token.setType(UpgLexer.NONE);
      }
      case UpgLexer.BAD_ESCAPE -> found.add(Diagnostic
          .error(Code.BAD_ESCAPE, "Unknown escape sequence `" + spans.text(token) + "`", spans.of(token),
              "unknown escape")
          .help("Write `\\\\` for a backslash. The other escapes are `\\n`, `\\t`, `\\\"` and `\\$`."));
      default -> {
        if (token.getType() == UpgLexer.NAME && goesOnBehindBlock(token)) {
          foreignClause(token);
        }
      }
    }
  }

  /** {@code } catch e {}, also on a line of its own. */
  private boolean goesOnBehindBlock(Token token) {
    if (!CLAUSES.containsKey(spans.text(token))) {
      return false;
    }
    var span = spans.of(token);
    var rest = span.file().lineText(span.line()).substring(span.end() - span.file().lineStart(span.line()))
        .stripLeading();
    return !rest.isEmpty() && tokens.reversed().stream().filter(Following::isCode).findFirst()
        .filter(before -> before.getType() == UpgLexer.RBRACE && (rest.charAt(0) == '{'
            || Character.isLetter(rest.charAt(0)) || before.getLine() == token.getLine()))
        .isPresent();
  }

  private void foreignClause(CommonToken token) {
    var span = spans.of(token);
    token.setType(CLAUSES.get(span.text()));
    found.add(Mismatch.unexpected("Unknown keyword `" + span.text() + "`", span,
        "write `" + TokenNames.literal(token.getType()) + "`"));
  }

  private static Diagnostic badCharacter(String title, Span at, String label) {
    return Diagnostic.error(Code.BAD_CHARACTER, title, at, label);
  }

  /** {@code list<>}. */
  private boolean isEmptyBrackets(CommonToken token) {
    return spans.text(token).equals("<>") && !tokens.isEmpty()
        && tokens.getLast().getStopIndex() + 1 == token.getStartIndex()
        && Set.of("list", "map").contains(spans.text(tokens.getLast()));
  }

  private void lookalike(CommonToken token, int meant) {
    if (meant == UpgLexer.ASSIGN && !tokens.isEmpty() && tokens.getLast() instanceof CommonToken before
        && before.getType() == UpgLexer.ASSIGN && before.getStopIndex() + 1 == token.getStartIndex()
        && lookalikes.containsKey(token.getLine())) {
      before.setType(UpgLexer.EQUAL);
      before.setStopIndex(token.getStopIndex());
      var ofLine = lookalikes.get(token.getLine());
      ofLine.set(ofLine.size() - 1, new Label(spans.of(before), "write `==`"));
      return;
    }
    lookalikes.computeIfAbsent(token.getLine(), line -> new ArrayList<>())
        .add(new Label(spans.of(token), isEmptyBrackets(token)
            ? "expected an item type between the brackets"
            : "write `" + TokenNames.literal(meant) + "`"));
    token.setType(meant);
    tokens.add(token);
  }

  /** Those of one line are one mistake, such as a keyboard still switched to Chinese. */
  private void lookalikes(List<Label> ofLine) {
    var first = ofLine.getFirst();
    var diagnostic = badCharacter("Unknown operator `" + first.span().text() + "`", first.span(), first.text());
    for (var other : ofLine.subList(1, Math.min(ofLine.size(), MOST_OF_A_LINE))) {
      diagnostic = diagnostic.related(other.span(), other.text());
    }
    found.add(diagnostic);
  }

  private void foreignString(CommonToken token) {
    var span = spans.of(token);
    found.add(badCharacter("Use double quotes for strings", span,
        "found " + (span.text().startsWith("'") ? "single" : "typographic") + " quotes")
        .help("Use `\"` at both ends."));
    tokens.add(part(token, UpgLexer.STRING_START, token.getStartIndex(), token.getStartIndex()));
    if (token.getStopIndex() - token.getStartIndex() > 1) {
      tokens.add(part(token, UpgLexer.TEXT, token.getStartIndex() + 1, token.getStopIndex() - 1));
    }
    tokens.add(part(token, UpgLexer.STRING_END, token.getStopIndex(), token.getStopIndex()));
  }

  private static Token part(CommonToken whole, int type, int start, int stop) {
    var token = new CommonToken(whole);
    token.setType(type);
    token.setStartIndex(start);
    token.setStopIndex(stop);
    return token;
  }

  private void reportBadCharacters() {
    if (badCharacters != null) {
      found.add(space(badCharacters).orElseGet(() -> stray(badCharacters)));
      badCharacters = null;
    }
  }

  /** Signs that mean something in a shell. */
  private static Diagnostic stray(Span span) {
    var next = span.file().text().substring(span.end());
    var before = span.file().text().substring(0, span.start()).stripTrailing();
    var error = badCharacter("Unexpected " + shown(span), span, "not valid here");
    return switch (span.text()) {
      case "$" -> error.help(next.startsWith("(")
          ? "To get a command's output, write `(probe node \"command\").stdout.trim()`."
          : ENVIRONMENT.matcher(next).lookingAt()
              ? "To use a shell variable, declare `param name: string` and pass `--set name=\"$NAME\"`."
              : "Write the name without `$`. `${name}` only works inside a string.");
      case "\\" -> error.help("Remove the backslash. A clause can start on the next line without it.");
      case "%" -> error.help(before.endsWith("\"")
          ? "Use string interpolation: `\"… ${value} …\"`."
          : "Write a percentage without a space: `25%`. For a remainder, use `.modulo(…)`.");
      case "'" -> error.help("Use `\"` for strings, or `\"\"\"` for multi-line strings.");
      case "&" -> error.help("Use `and` in conditions. Shell syntax goes inside the command string.");
      default -> error.help("Remove it, or put it into a string.");
    };
  }

  private static Optional<Diagnostic> space(Span span) {
    return Lookalikes.space(span.text().codePointAt(0))
        .filter(name -> span.text().codePoints().allMatch(c -> Lookalikes.space(c).isPresent()))
        .map(name -> badCharacter("The file contains " + name, span, "not a regular space").help(
            name.startsWith("a zero-width") ? "Delete this invisible character." : "Replace it with a regular space."));
  }

  private static String shown(Span span) {
    int first = span.text().codePointAt(0);
    boolean visible = span.text().codePoints().noneMatch(c -> Character.isISOControl(c)
        || Character.getType(c) == Character.FORMAT || Character.getType(c) == Character.SURROGATE);
    return visible ? "`" + span.text() + "`" : "invisible character U+%04X".formatted(first);
  }

  private Diagnostic unclosed(StringLexer.Unclosed unclosed) {
    if (unclosed.hole() != null) {
      return Diagnostic
          .error(Code.UNCLOSED, "Unclosed `${`", spans.of(unclosed.hole()), "this `${` has no matching `}`")
          .help("Add `}` after the value. For a literal `${`, write `\\${`.");
    }
    var start = spans.of(unclosed.start());
    if (isRaw(unclosed)) {
      return unterminated(start, "no closing `\"\"\"`")
          .help("Add the closing `\"\"\"`. If this is the closing one, an earlier `\"\"\"` is missing.");
    }
    var line = start.file().lineText(start.line());
    if (line.matches(".*[^\\\\](\\\\\\\\)*\\\\\\h*")) {
      var label = line.endsWith("\\") ? "continued with `\\`, but not closed" : "a space follows the `\\`";
      return unterminated(start, label).help("End each of its lines with `\\`, and the last one with `\"`.");
    }
    boolean atEnd = line.substring(start.end() - start.file().lineStart(start.line())).isBlank();
    return atEnd
        ? Diagnostic.error(Code.UNCLOSED_STRING, "Missing `\"` on this line", start, "unmatched `\"`")
            .help("Add the opening `\"`, or remove this one.")
        : unterminated(start, "no closing `\"` on this line")
            .help("Add the closing `\"`. For a multi-line string, use `\"\"\"`.");
  }

  private static Diagnostic unterminated(Span start, String label) {
    return Diagnostic.error(Code.UNCLOSED_STRING, "Unterminated string", start, label);
  }
}
