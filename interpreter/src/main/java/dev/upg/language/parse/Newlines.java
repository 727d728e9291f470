package dev.upg.language.parse;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Set;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.WritableToken;

import static dev.upg.grammar.UpgLexer.*;

/**
 * Decides which ends of lines end a statement; the others go to the hidden channel, and the grammar never sees them.
 * The rule is in {@code grammar/grammar.md}. A lexer sees only what is before the end of a line, so {@code timeout 5m} couldn't begin the next one; in the
 * grammar each rule would need to allow for them.
 */
final class Newlines {
  private static final Set<Integer> BINARY = Set.of(OR_ELSE, OR, AND, EQUAL, NOT_EQUAL, LESS, LESS_OR_EQUAL,
      GREATER_OR_EQUAL, IN, MATCHES, PLUS, MINUS, STAR, SLASH, ARROW, PIPE, ASSIGN, COLON, COMMA, SEMICOLON);
  /** After these something has to follow. {@code >} isn't among them: it ends a type. */
  private static final Set<Integer> OPEN_WORDS = Set.of(NOT, THEN, ELSE, DOT, OPTIONAL_DOT, LBRACE, LPAREN, LBRACKET);
  /** No statement begins with these. */
  private static final Set<Integer> GOING_ON = Set.of(GREATER, DOT, OPTIONAL_DOT, RPAREN, RBRACKET, RBRACE, LBRACE,
      STRING_START,
      RAW_START, QUESTION);
  private static final Set<Integer> LOOSE_CLAUSES = Set.of(AS, ENV, STDIN, ACCEPT, SECRET, PARALLEL, UNLIMITED);
  private static final Set<Integer> BEFORE_BY = Set.of(ORDER, SPREAD, APART);
  private static final Set<Integer> AFTER_GROUP_NAME = Set.of(LBRACE, COLON, FROM);
  private static final Set<Integer> NOT_AFTER_CLAUSE = Set.of(COLON, DOT, OPTIONAL_DOT, ASSIGN);
  /** What can follow the {@code env { … }} clause of a command. */
  private static final Set<Integer> REST_OF_COMMAND = Set.of(STRING_START, RAW_START, AS, IN, STDIN, TIMEOUT, ACCEPT,
      RETRY, SECRET, ON, DOT, LBRACKET);

  private final List<Token> tokens;
  private final Following following;
  /** For each token the last one before it that isn't a comment or space; -1 when there is none. */
  private final int[] previous;
  /** For each opening bracket, the one that closes it. */
  private final int[] closing;
  /** For each token, whether the innermost bracket around it is not a brace: no statement can end there. */
  private final boolean[] inBrackets;

  private Newlines(List<Token> tokens) {
    this.tokens = tokens;
    this.following = new Following(tokens);
    this.previous = new int[tokens.size()];
    this.closing = new int[tokens.size()];
    this.inBrackets = new boolean[tokens.size()];
    var open = new ArrayDeque<Integer>();
    int last = -1;
    for (int i = 0; i < previous.length; i++) {
      if (Brackets.depth(type(i)) > 0) {
        open.push(i);
      } else if (Brackets.depth(type(i)) < 0 && !open.isEmpty()) {
        closing[open.pop()] = i;
      }
      inBrackets[i] = !open.isEmpty() && type(open.peek()) != LBRACE;
      previous[i] = last;
      last = tokens.get(i).getChannel() == Token.DEFAULT_CHANNEL ? i : last;
    }
  }

  static void hide(List<Token> tokens) {
    new Newlines(tokens).hide();
  }

  private void hide() {
    int last = -1;
    for (int i = 0; i < tokens.size(); i++) {
      int next = following.after(i);
      if (type(i) == NEWLINE && (inBrackets[i] || last < 0 || goesOn(next) || staysOpen(last) && !begins(next))) {
        ((WritableToken) tokens.get(i)).setChannel(Token.HIDDEN_CHANNEL);
      } else if (tokens.get(i).getChannel() == Token.DEFAULT_CHANNEL) {
        last = i;
      }
    }
  }

  /** Whether a statement can't end with this token. */
  private boolean staysOpen(int index) {
    int type = type(index);
    int before = previous[index];
    boolean isName = before >= 0 && (type(before) == DOT || type(before) == OPTIONAL_DOT);
    return type == NEWLINE || type == LBRACE || type == SEMICOLON
        || !isName && (BINARY.contains(type) || OPEN_WORDS.contains(type));
  }

  /** Whether something begins here, even if what is before lacks its end. */
  private boolean begins(int index) {
    int type = type(index);
    int then = type(following.after(index));
    return Words.BEGINNING.contains(type) && then != COLON
        || (type == ENTER || type == LEAVE) && (then == LBRACE || then == ON);
  }

  /** Whether no statement can begin with this token. */
  private boolean goesOn(int index) {
    int type = type(index);
    if (type == Token.EOF || GOING_ON.contains(type)) {
      return true;
    }
    int then = type(following.after(index));
    if (then == COLON) {
      return type == COLON;
    }
    if (BINARY.contains(type)) {
      return true;
    }
    if (Words.CLAUSES.contains(type)) {
      return !NOT_AFTER_CLAUSE.contains(then);
    }
    if (type == ENV && then == LBRACE) {
      return isEnvClause(following.after(index));
    }
    if (type == RETRY) {
      return isRetryClause(following.after(index));
    }
    if (type == GROUP && then == BY) {
      // In an inventory, `by` may be the name of a group.
      return !AFTER_GROUP_NAME.contains(type(following.after(following.after(index))));
    }
    if (LOOSE_CLAUSES.contains(type)) {
      return then != LPAREN && !NOT_AFTER_CLAUSE.contains(then);
    }
    return type == NOT && then == IN || BEFORE_BY.contains(type) && then == BY || type == STOP && then == AFTER
        || type == ON && (then == RESUME || then == FAILURE) || type == INT && then == TIMES;
  }

  /** A count follows that clause. With a block, it is another language's statement, and is reported on its own line. */
  private boolean isRetryClause(int count) {
    int next = following.after(count);
    int rest = type(next) == TIMES ? following.after(next) : next;
    return TokenNames.beginsValue(type(count)) && Brackets.depth(type(count)) == 0 && type(rest) != LBRACE;
  }

  /** An {@code env} clause is followed by the rest of its command; an {@code env} statement ends at its closing brace. */
  private boolean isEnvClause(int brace) {
    int close = closing[brace];
    int next = following.after(close);
    return close > brace && REST_OF_COMMAND.contains(type(next)) && (previous[next] == close || goesOn(next));
  }

  private int type(int index) {
    return tokens.get(index).getType();
  }
}
