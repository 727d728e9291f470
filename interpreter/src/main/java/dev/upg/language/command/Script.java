package dev.upg.language.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** A text as a POSIX shell or bash reads it. Any text can be read: what isn't valid counts as words. */
public final class Script {
  /** Levels of quotes, expansions and scripts in scripts. Whatever follows a deeper one is {@link Site.Context#UNQUOTABLE}. */
  static final int DEEPEST = 100;
  /** Stands for an empty list, which is no word. */
  public static final char NO_WORDS = '\uEFFF';
  private static final Site UNKNOWN = new Site(Site.Context.UNQUOTABLE, Site.Lead.NONE, "", "");

  final String text;
  final Site[] sites;
  final List<ShellCommand> commands = new ArrayList<>();
  final List<HereDocument> documents = new ArrayList<>();
  final List<Nested> backquoted = new ArrayList<>();
  /** By the start of each word. */
  final Map<Integer, Excerpt> words = new HashMap<>();
  /** The names of those that it defines. */
  final Set<String> functions = new HashSet<>();
  int unknownFrom;
  private final int depth;

  /** A script inside this one. Its positions are those of the excerpt's pieces. */
  public record Nested(Excerpt excerpt, Script script) {}

  public Script(String text) {
    this(text, 0, "");
  }

  Script(String text, int depth, String delimiters) {
    this.text = text;
    this.depth = depth;
    sites = new Site[text.length()];
    unknownFrom = depth > DEEPEST ? 0 : text.length();
    if (depth <= DEEPEST) {
      new ShellReader(new Scanner(this, depth, delimiters), false).read();
    }
  }

  public String text() {
    return text;
  }

  /** In the order in which they start to run: a substitution comes before the command that has it. */
  public List<ShellCommand> commands() {
    return commands;
  }

  public Site site(int position) {
    return position >= unknownFrom || sites[position] == null ? UNKNOWN : sites[position];
  }

  /** An inner one comes before the one that contains it. */
  public List<HereDocument> documents() {
    return documents;
  }

  public List<Nested> backquoted() {
    return backquoted;
  }

  /**
   * The scripts that this one spells out for a second shell: quoted arguments, as of {@code sh -c}, and here-documents.
   *
   * @param fill replaces the interpolations in a word, as for {@link Invocation#in}
   */
  public List<Nested> passedOn(UnaryOperator<String> fill) {
    var shells = new SecondShells(commands.stream().map(command -> command.filled(fill)).toList());
    var excerpts = new ArrayList<Excerpt>();
    shells.all().stream().flatMap(command -> SecondShells.arguments(command).stream())
        .map(ShellWord::start).distinct().filter(words::containsKey).map(words::get)
        // A value outside the quotes is a part of that script's code.
        .filter(word -> word.pieces().stream()
            .noneMatch(piece -> CommandText.isHole(piece.character()) && site(piece.start()).context().isUnquoted()))
        .forEach(excerpts::add);
    for (var document : documents) {
      var reader = shells.all().stream().filter(document::isInputOf).findFirst()
          .filter(command -> !functions.contains(command.program()));
      if (reader.map(shells::parsesInput).orElseGet(shells::hasShellWithoutInput)
          || document.input().text().matches("(?s)#!\\s*\\S*/(env +)?(ba|da|k|z)?sh\\s.*")) {
        excerpts.add(document.input());
      }
    }
    return excerpts.stream().map(excerpt -> new Nested(excerpt, new Script(excerpt.text(), depth + 10, ""))).toList();
  }

  /** The characters that a second shell parses after this one has removed their quotes, also in the scripts that this one passes on. */
  String parsedAgain() {
    var shells = new SecondShells(commands);
    var found = new StringBuilder();
    for (var command : commands) {
      var parsed = new ArrayList<>(SecondShells.arguments(command));
      command.hereString().filter(word -> shells.parsesInput(command)).ifPresent(parsed::add);
      if (command.runs("echo", "printf") && (command.after() == ShellCommand.Joint.PIPE || command.substituted())
          && shells.parsesOutput(command)) {
        parsed.addAll(command.arguments());
      }
      parsed.stream().flatMap(word -> words.getOrDefault(word.start(), new Excerpt()).pieces().stream())
          .filter(piece -> site(piece.start()).context().isUnquoted())
          .forEach(piece -> found.append(piece.character()));
    }
    passedOn(word -> word).forEach(nested -> found.append(nested.script().parsedAgain()));
    return found.toString();
  }
}
