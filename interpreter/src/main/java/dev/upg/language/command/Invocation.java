package dev.upg.language.command;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * A program and its arguments as {@link CommandTable} sees them: without wrappers, and with the known values filled in.
 *
 * @param words the program without its directory, then the arguments; never empty
 * @param isPolled whether a loop of the script repeats it until it succeeds
 */
public record Invocation(List<String> words, boolean isPolled) {
  /** Separates the items of a list in a filled word. */
  public static final String ITEMS = "\0";

  private static final Pattern POLLING = Pattern.compile("(?s)\\bdo\\b.*\\bsleep\\b");

  public Invocation {
    words = List.copyOf(words);
  }

  public Invocation(List<String> words) {
    this(words, false);
  }

  /**
   * The programs that a script runs.
   *
   * @param fill replaces the interpolations in a word
   * @param stdin of the script; may be empty
   */
  public static List<Invocation> in(String script, UnaryOperator<String> fill, String stdin) {
    var all = new ArrayList<Invocation>();
    var echoed = "";
    var parsed = new Script(script);
    for (var command : Wrappers.unwrap(parsed.commands())) {
      var words = new ArrayList<>(command.filled(fill).invocation().words());
      var input = command.before() == ShellCommand.Joint.PIPE
          ? echoed
          : stdin + fill.apply(input(command, parsed));
      echoed = command.runs("echo", "printf") ? String.join(" ", words.subList(1, words.size())) : "";
      // What is written to a file can be a setting, as in `echo 0 > weight`.
      if (!echoed.isEmpty()) {
        command.redirects().stream().filter(redirect -> redirect.operator().equals(">"))
            .forEach(redirect -> words.add(fill.apply(redirect.target().text())));
      }
      if (!input.isBlank()) {
        words.add(input);
      }
      if (echoed.isEmpty() || command.after() != ShellCommand.Joint.PIPE) {
        all.add(new Invocation(words, command.isAsked() && POLLING.matcher(script).find()
            && (command.condition() || command.loops() > 0)));
      }
    }
    return all;
  }

  private static String input(ShellCommand command, Script script) {
    return script.documents().stream().filter(document -> document.isInputOf(command)).findFirst()
        .map(document -> document.input().text(script.text()).stripTrailing())
        .or(() -> command.hereString().map(ShellWord::text)).orElse("");
  }

  public String program() {
    return words.getFirst();
  }

  /** Whether an argument matches this regular expression. */
  public boolean has(String argument) {
    return words.stream().skip(1).anyMatch(word -> word.matches(argument));
  }

  public String text() {
    return String.join(" ", words);
  }
}
