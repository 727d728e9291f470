package dev.upg.language.command;

/**
 * The lines that a {@code <<} gives to a command.
 *
 * @param delimiter the word after the operator
 * @param start of the body
 * @param end of the body, which is where the closing line starts
 * @param closed where the closing line's delimiter ends; {@code end} if there is none
 * @param input what the command reads
 */
public record HereDocument(ShellWord delimiter, boolean stripsTabs, int start, int end, int closed, Excerpt input) {
  /** Whether the shell expands nothing in the body. */
  public boolean isQuoted() {
    return !delimiter.raw().equals(delimiter.text());
  }

  boolean isInputOf(ShellCommand command) {
    return command.redirects().stream().anyMatch(redirect -> redirect.target().equals(delimiter));
  }
}
