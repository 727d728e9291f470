package dev.upg.machines.jinja;

import com.hubspot.jinjava.JinjavaConfig;
import com.hubspot.jinjava.LegacyOverrides;
import com.hubspot.jinjava.interpret.InterpretException;
import com.hubspot.jinjava.tree.parse.ExpressionToken;
import com.hubspot.jinjava.tree.parse.TagToken;
import com.hubspot.jinjava.tree.parse.TextToken;
import com.hubspot.jinjava.tree.parse.Token;
import com.hubspot.jinjava.tree.parse.TokenScanner;
import com.hubspot.jinjava.tree.parse.UnclosedToken;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A part of a template.
 *
 * @param kind {@link #TEXT}, {@link #OUTPUT}, or the name of a tag
 * @param body of an {@code if}, {@code for} or {@code raw}
 */
record Piece(String kind, String text, List<Piece> body) {
  static final String TEXT = "";
  static final String OUTPUT = "{{";
  private static final Pattern OUTSIDE = Pattern.compile("(?s)\\{%-?\\s*raw\\b.*?endraw|\\{%.*?%}|\\{#.*?#}|\\{\\{");
  private static final Pattern INSIDE = Pattern.compile("'[^']*'|\"[^\"]*\"");
  private static final JinjavaConfig CONFIG = JinjavaConfig.newBuilder().withTrimBlocks(true)
      .withLegacyOverrides(LegacyOverrides.newBuilder().withParseWhitespaceControlStrictly(true).build()).build();

  static List<Piece> parse(String template) {
    var tokens = new ArrayList<Token>();
    try {
      new TokenScanner(spaced(template.replaceFirst("\n\\z", "")), CONFIG).forEachRemaining(tokens::add);
    } catch (InterpretException e) {
      throw Jinja.invalid();
    }
    for (int i = 0; i < tokens.size(); i++) {
      if (tokens.get(i) instanceof TextToken text) {
        text.setLeftTrim(i > 0 && tokens.get(i - 1).isRightTrim());
        text.setRightTrim(i + 1 < tokens.size() && tokens.get(i + 1).isLeftTrim());
      }
    }
    return until("", tokens.iterator());
  }

  private static List<Piece> until(String end, Iterator<Token> tokens) {
    var pieces = new ArrayList<Piece>();
    while (tokens.hasNext()) {
      var token = tokens.next();
      if (token instanceof TagToken tag) {
        var name = tag.getTagName();
        if (name.isEmpty()) {
          throw Jinja.invalid();
        }
        if (name.equals(end)) {
          return pieces;
        }
        pieces.add(
            new Piece(name, tag.getHelpers(), name.matches("if|for|raw") ? until("end" + name, tokens) : List.of()));
      } else if (token instanceof ExpressionToken output) {
        // Ansible takes a backslash literally here, but not in a tag.
        pieces.add(new Piece(OUTPUT, output.getExpr().replace("\\", "\\\\"), List.of()));
      } else if (token instanceof TextToken text && !(text instanceof UnclosedToken)) {
        pieces.add(new Piece(TEXT, text.output(), List.of()));
      } else if (token instanceof UnclosedToken || !token.getImage().endsWith("#}")) {
        throw Jinja.invalid();
      }
    }
    if (!end.isEmpty()) {
      throw Jinja.invalid();
    }
    return pieces;
  }

  /** Adds a space after each map, because Jinjava takes the two braces that close nested maps for the end of the expression. */
  private static String spaced(String template) {
    var result = new StringBuilder();
    int depth = 0;
    for (int at = 0; at < template.length();) {
      var matcher = (depth == 0 ? OUTSIDE : INSIDE).matcher(template).region(at, template.length());
      var token = matcher.lookingAt() ? matcher.group() : template.substring(at, at + 1);
      at += token.length();
      result.append(token).append(depth > 2 && token.equals("}") ? " " : "");
      if (depth > 0 || token.equals("{{")) {
        depth += token.startsWith("{") ? token.length() : token.equals("}") ? -1 : 0;
      }
    }
    return result.toString();
  }
}
