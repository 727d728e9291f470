package dev.upg.language.command;

/**
 * How the shell reads one position of a script.
 *
 * @param misread a regular expression for the values that need quotes here, although they have no special character
 * @param delimiters of the here-documents in whose expansions the position lies, each followed by a newline
 */
public record Site(Context context, Lead lead, String misread, String delimiters) {
  public enum Context {
    /** Unquoted, where any number of words can stand. */
    WORDS,
    /** Unquoted, where only one word can stand: an assignment, a redirection, a {@code case}, a parameter expansion. */
    WORD, SINGLE_QUOTES, DOUBLE_QUOTES, COMMENT,
    /** The body of a here-document. */
    DOCUMENT,
    /** The default value of a parameter expansion, in double quotes or a here-document. Shells disagree about quotes there. */
    QUOTED_DEFAULT, ARITHMETIC,
    /** The name in a parameter expansion. */
    NAME,
    /** No quoting is safe in every shell. */
    UNQUOTABLE;

    /** Whether the shell interprets the text even if it is quoted. */
    boolean ignoresQuotes() {
      return this == ARITHMETIC || this == NAME || this == UNQUOTABLE;
    }

    public boolean isUnquoted() {
      return this == WORDS || this == WORD;
    }
  }

  /** A character right before the position that acts on it. */
  public enum Lead {
    NONE, BACKSLASH, DOLLAR
  }

  Site in(Context other) {
    return new Site(other, lead, misread, delimiters);
  }

  Site misreading(String values) {
    return new Site(context, lead, misread.isEmpty() ? values : misread + "|" + values, delimiters);
  }
}
