package dev.upg.language.command;

import java.util.ArrayList;
import java.util.List;

/** What remains of a part of a script once the shell has removed its quotes and escapes. */
public final class Excerpt {
  /**
   * One character, and where the script has it.
   *
   * @param isExpansion whether it stands for the unknown result of an expansion
   */
  public record Piece(char character, int start, int end, boolean isExpansion) {}

  private final List<Piece> pieces = new ArrayList<>();

  void add(char character, int start, int end) {
    pieces.add(new Piece(character, start, end, false));
  }

  void addExpansion(int start, int end) {
    pieces.add(new Piece('x', start, end, true));
  }

  public List<Piece> pieces() {
    return pieces;
  }

  /** Has one character for each piece. */
  public String text() {
    var text = new StringBuilder();
    pieces.forEach(piece -> text.append(piece.character));
    return text.toString();
  }

  /** The same, with the expansions as the script has them. */
  String text(String script) {
    var text = new StringBuilder();
    pieces
        .forEach(piece -> text.append(piece.isExpansion ? script.substring(piece.start, piece.end) : piece.character));
    return text.toString();
  }
}
