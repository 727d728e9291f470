package dev.upg.language.parse;

import dev.upg.grammar.UpgLexer;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Signs that stand for others: those of other languages, and those that a Chinese keyboard or a text processor puts in
 * the place of plain ones.
 */
final class Lookalikes {

  /** By the token that was meant. */
  private static final Map<Integer, List<String>> SIGNS = Map.ofEntries(entry(UpgLexer.AND, "&&"),
      entry(UpgLexer.OR, "||"), entry(UpgLexer.NOT, "!", "！"), entry(UpgLexer.EQUAL, "==="),
      entry(UpgLexer.NOT_EQUAL, "!==", "<>", "≠"), entry(UpgLexer.ASSIGN, ":=", "＝"),
      entry(UpgLexer.ARROW, "=>", "→"), entry(UpgLexer.MATCHES, "=~"), entry(UpgLexer.COMMA, "，", "、"),
      entry(UpgLexer.SEMICOLON, "；"), entry(UpgLexer.COLON, "："), entry(UpgLexer.LPAREN, "（"),
      entry(UpgLexer.RPAREN, "）"), entry(UpgLexer.LBRACKET, "【", "［"), entry(UpgLexer.RBRACKET, "】", "］"),
      entry(UpgLexer.LBRACE, "｛"), entry(UpgLexer.RBRACE, "｝"), entry(UpgLexer.DOT, "。", "．"),
      entry(UpgLexer.LESS, "＜"), entry(UpgLexer.GREATER, "＞"), entry(UpgLexer.PLUS, "＋"),
      entry(UpgLexer.MINUS, "－", "–", "—", "−"), entry(UpgLexer.STAR, "×"), entry(UpgLexer.SLASH, "÷"),
      entry(UpgLexer.LESS_OR_EQUAL, "≤"), entry(UpgLexer.GREATER_OR_EQUAL, "≥"), entry(UpgLexer.QUESTION, "？"),
      entry(UpgLexer.PIPE, "｜"), entry(UpgLexer.RANGE, "…"));

  private static final Map<Integer, String> SPACES = Map.of(0xA0, "a no-break space", 0x3000, "a full-width space",
      0x200B, "a zero-width space", 0x202F, "a narrow no-break space", 0x2028, "a line separator", 0x2003,
      "an em space", 0x2002, "an en space", 0x2009, "a thin space");

  private Lookalikes() {}

  /** The type of the token that was meant. */
  static Optional<Integer> of(String sign) {
    return SIGNS.keySet().stream().filter(type -> SIGNS.get(type).contains(sign)).findFirst();
  }

  /** How to call a space that isn't a plain one. */
  static Optional<String> space(int codePoint) {
    return Optional.ofNullable(SPACES.get(codePoint));
  }

  private static Map.Entry<Integer, List<String>> entry(int type, String... signs) {
    return Map.entry(type, List.of(signs));
  }
}
