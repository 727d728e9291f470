package dev.upg.language.command;

import dev.upg.language.command.ShellCommand.Joint;
import dev.upg.language.command.ShellCommand.Redirect;
import dev.upg.language.command.Site.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Groups the tokens of a script, or of one substitution in it, into commands. */
final class ShellReader {
  private static final Set<String> CONDITIONS = Set.of("if", "elif", "while", "until");
  private static final Set<String> OPENERS = Set.of("then", "else", "do", "{", "}", "fi", "done", "esac");
  private static final String RESERVED = "if|then|elif|else|fi|while|until|for|in|do|done|case|esac|function|select|coproc";
  private static final Set<String> DECLARATIONS = Set.of("export", "readonly", "local", "declare", "typeset");
  private static final Pattern ASSIGNMENT = Pattern.compile("[A-Za-z_\uE000-\uEFFF][\\w\uE000-\uEFFF]*(\\[.*?])?\\+?=");
  private static final Pattern COMPARISON = Pattern.compile("-(eq|ne|lt|le|gt|ge)");

  private final Scanner scanner;
  private final Script script;
  private final boolean isSubstitution;
  private List<ShellWord> words = new ArrayList<>();
  private List<Redirect> redirects = new ArrayList<>();
  private Joint before = Joint.NONE;
  private boolean condition;
  private boolean negated;
  private boolean inDoubleBrackets;
  private int loops;
  private int subshells;

  ShellReader(Scanner scanner, boolean isSubstitution) {
    this.scanner = scanner;
    this.isSubstitution = isSubstitution;
    script = scanner.script;
  }

  void read() {
    for (var token = scanner.next(); token != null; token = scanner.next()) {
      if (token instanceof Scanner.Operator(var text) && text.equals(")") && subshells-- == 0 && isSubstitution) {
        break;
      }
      switch (token) {
        case Scanner.Operator(var text) -> operator(text);
        case Scanner.Redirection(var operator, var target) -> redirects.add(new Redirect(operator, target));
        case Scanner.Word(var word) when words.isEmpty() -> first(word);
        case Scanner.Word(var word) -> argument(word);
      }
    }
    end(Joint.NONE);
  }

  private void operator(String text) {
    if (text.equals("\n") && words.isEmpty() && before == Joint.PIPE) {
      return;
    }
    if (text.equals("(") && words.size() == 1) {
      script.functions.add(words.getFirst().text());
    }
    subshells += text.equals("(") ? 1 : 0;
    end(switch (text) {
      case "&&" -> Joint.AND;
      case "||" -> Joint.OR;
      case "|", "|&" -> Joint.PIPE;
      case "&" -> Joint.BACKGROUND;
      default -> Joint.SEQUENCE;
    });
    if (text.startsWith(";") && text.length() > 1) {
      patterns();
    }
  }

  private void first(ShellWord word) {
    var text = word.raw();
    if (CONDITIONS.contains(text)) {
      condition = true;
    } else if (text.equals("!")) {
      negated = true;
    } else if (OPENERS.contains(text)) {
      condition = false;
      loops += text.equals("do") ? 1 : text.equals("done") ? -1 : 0;
    } else if (text.equals("for")) {
      loopHead();
    } else if (text.equals("case")) {
      caseHead();
    } else if (!assignment(word)) {
      inDoubleBrackets |= text.equals("[[");
      if (text.length() == 1) {
        scanner.misread(word.start(), RESERVED);
      }
      words.add(word);
    }
  }

  private void argument(ShellWord word) {
    var program = words.getFirst().raw();
    boolean isInteger = DECLARATIONS.contains(program) && assignment(word)
        && words.stream().limit(3).anyMatch(option -> option.raw().matches("-[a-zA-Z]*i[a-zA-Z]*"));
    if (inDoubleBrackets && words.getLast().raw().equals("=~")) {
      IntStream.range(word.start(), word.end()).forEach(at -> scanner.misread(at, ".*[.+].*"));
    }
    // bash evaluates the operands of these as arithmetic, even in quotes.
    if (inDoubleBrackets && COMPARISON.matcher(word.raw()).matches()) {
      relabel(words.getLast(), Integer.MAX_VALUE, Context.ARITHMETIC);
    } else if (isInteger || program.equals("let")
        || (inDoubleBrackets && COMPARISON.matcher(words.getLast().raw()).matches())) {
      relabel(word, Integer.MAX_VALUE, Context.ARITHMETIC);
    }
    // Digits right before a redirection name a file descriptor, which is what `exec` wants.
    if ((scanner.comes("<") || scanner.comes(">")) && !program.equals("exec")
        && word.raw().matches("[\\d\uE000-\uEFFF]+")) {
      scanner.misread(word.end() - 1, "\\d+");
      scanner.misread(word.start(), "\\d+");
    }
    inDoubleBrackets &= !word.raw().equals("]]");
    words.add(word);
  }

  private boolean assignment(ShellWord word) {
    var name = ASSIGNMENT.matcher(word.raw());
    if (!name.lookingAt()) {
      return false;
    }
    relabel(word, Integer.MAX_VALUE, Context.WORD);
    relabel(word, word.start() + name.end(1), Context.UNQUOTABLE);
    return true;
  }

  private void loopHead() {
    boolean inList = false;
    for (var token = scanner.next(); token != null; token = scanner.next()) {
      var word = token instanceof Scanner.Word(var found) ? found.raw() : "";
      if (word.equals("do") && !inList) {
        break;
      }
      inList = word.equals("in") || (inList && !word.isEmpty());
    }
    loops++;
  }

  private void caseHead() {
    int count = 0;
    while (count < 2) {
      switch (scanner.next()) {
        case null -> count = 2;
        case Scanner.Word(var word) -> {
          relabel(word, Integer.MAX_VALUE, Context.WORD);
          count++;
        }
        default -> {
        }
      }
    }
    patterns();
  }

  /** Reads the patterns of a branch, or the {@code esac} that comes instead. */
  private void patterns() {
    boolean isFirst = true;
    int open = 0;
    for (var token = scanner.next(); token != null; token = scanner.next()) {
      if (token instanceof Scanner.Word(var word)) {
        if (isFirst && word.raw().equals("esac")) {
          return;
        }
        isFirst = false;
        relabel(word, Integer.MAX_VALUE, Context.WORD);
        scanner.misread(word.start(), "esac");
      } else if (token instanceof Scanner.Operator(var text)) {
        open += text.equals("(") && !isFirst ? 1 : text.equals(")") ? -1 : 0;
        if (open < 0) {
          return;
        }
      }
    }
  }

  /** Changes the context of the word's own characters before a position. Those in its expansions keep theirs. */
  private void relabel(ShellWord word, int until, Context context) {
    for (var piece : script.words.getOrDefault(word.start(), new Excerpt()).pieces()) {
      int at = piece.end() - 1;
      if (!piece.isExpansion() && at < until
          && (context.ignoresQuotes() || script.site(at).context() == Context.WORDS)) {
        script.sites[at] = script.site(at).in(context);
      }
    }
  }

  private void end(Joint joint) {
    if (!words.isEmpty()) {
      script.commands
          .add(new ShellCommand(words, redirects, before, joint, condition || negated, loops, isSubstitution));
    }
    words = new ArrayList<>();
    redirects = new ArrayList<>();
    before = joint;
    negated = false;
  }
}
