package dev.upg.language.parse;

import dev.upg.grammar.UpgParser;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A place that the grammar refuses.
 *
 * @param context the part of the program it is in
 * @param token what doesn't fit
 * @param previous the token before it; empty at the beginning of the file
 * @param expected what could stand there
 */
record Mismatch(Spans spans, ParserRuleContext context, Token token, Optional<Token> previous, Set<Integer> expected) {
  static Diagnostic unexpected(String title, Span at, String label) {
    return Diagnostic.error(Code.UNEXPECTED, title, at, label);
  }

  /** An error at the token. */
  Diagnostic error(String title, String label) {
    return unexpected(title, span(), label);
  }

  /** The same, with the syntax of the part as its help. */
  Diagnostic withSyntax(String title, String label) {
    return Forms.helped(context, error(title, label));
  }

  SourceFile file() {
    return spans.file();
  }

  Span span() {
    return spans.of(token);
  }

  String text() {
    return span().text();
  }

  int type() {
    return token.getType();
  }

  /** The previous token; an empty span if there is none. */
  Span before() {
    return previous.map(spans::of).orElse(spans.between(0, 0));
  }

  /** The previous token and this one. */
  Span both() {
    return before().to(span());
  }

  /** Where something that is missing before the token belongs. */
  Span gap() {
    return previous.map(spans::after).orElse(span());
  }

  /** The first token of the part. */
  Span first() {
    return spans.of(context.start);
  }

  boolean expects(int type) {
    return expected.contains(type);
  }

  boolean is(int... types) {
    return isOneOf(token, types);
  }

  boolean isBehind(int... types) {
    return previous.isPresent() && isOneOf(previous.get(), types);
  }

  boolean isBehindString() {
    return isBehind(UpgParser.STRING_END, UpgParser.RAW_END);
  }

  /** Whether the part begins with one of these keywords. */
  boolean isIn(int... types) {
    return isOneOf(context.start, types);
  }

  /** Whether the part begins with the previous token. */
  boolean isSecond() {
    return previous.equals(Optional.of(context.start));
  }

  /** Whether no space separates the token from the previous one. */
  boolean isJoined() {
    return before().end() == span().start();
  }

  /** Whether the previous token is on an earlier line. */
  boolean beginsLine() {
    return previous.isPresent() && previous.get().getLine() != token.getLine();
  }

  <C> Optional<C> around(Class<C> kind) {
    return outward().filter(kind::isInstance).map(kind::cast).findFirst();
  }

  /** The part, then those that contain it. */
  Stream<ParserRuleContext> outward() {
    return Stream.iterate(context, Objects::nonNull, ParserRuleContext::getParent);
  }

  private static boolean isOneOf(Token token, int... types) {
    return IntStream.of(types).anyMatch(type -> type == token.getType());
  }
}
