package dev.upg.run.eval;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes scripts that print values from every kind of place, and says what they must print. */
final class RandomScripts {
  /** Stands for the next of {@link #values}. */
  static final String VALUE = "\0";
  private static final List<String> FRAGMENTS = List.of("'", "\"", "\\", "\\\\", "$", "`", "\n", "\n", "\t", " ", "#",
      ";",
      "(", ")", "{", "}", "*", "?", "[", "&", "|", "<", ">", "=", "~", "!", "%", ",", "-", "/", "1", "a", "E", "é",
      "\r",
      "\1", "\177", "\uE000", "$x", "${x}", "\\\n", "esac", "done", "EOF", "\nEOF\n", "\n\tEOF\n", "EOF)", "EOF1",
      "\nEOF2\n", "Eé", "$(touch ran)", "`touch ran`", "\ntouch ran\n", "; touch ran;", "a[$(touch ran)]");

  final List<List<String>> values = new ArrayList<>();
  private final Random random;
  private final String shell;
  private int documents;

  /** @param prints for a word, its value */
  record Code(String text, String prints) {
    Code between(String before, String after) {
      return new Code(before + text + after, prints);
    }

    Code then(Code next) {
      return new Code(text + next.text, prints + next.prints);
    }

    Code escaping(String characters) {
      return new Code(text.replaceAll("[\\\\" + characters + "]", "\\\\$0"), prints);
    }
  }

  /** @param shell the command that starts a second shell */
  RandomScripts(Random random, String shell) {
    this.random = random;
    this.shell = shell;
  }

  /** Ends with a newline, and prints a last character that isn't one. */
  Code script(int depth) {
    return command(depth).then(new Code("\nprintf .\n", "."));
  }

  private Code command(int depth) {
    return switch (random.nextInt(depth > 0 ? 15 : 9)) {
      case 0 -> word(depth).between("printf %s ", "");
      case 1 -> word(depth).then(list(" ")).between(any("x=", "export x=", "y=1 x="), "; printf %s \"$x\"");
      case 2 -> list("").between("printf %s '' ", "");
      case 3 -> new Code(value().between(any("# ", "true # it's ", "true;#"), any("", " \"", " )")).text, "");
      case 4 -> matching();
      case 5 -> number();
      case 6 -> value().between("printf %s ", any(">&1", "</dev/null"));
      case 7 -> document(lines(() -> random.nextBoolean() ? value() : text("$x", "`", "\\n", "'", "\"", "E", "k = ")),
          true, "cat");
      case 8 -> document(lines(() -> expanded(depth, true)), false, "cat");
      case 9 -> script(depth - 1).then(script(depth - 1));
      case 10 -> script(depth - 1).between(any("( ", "( case a in a) :;; esac; ", "(: \"'\"; "), ")");
      case 11 -> script(depth - 1).between("for i in do; do ", "done");
      case 12 -> document(script(depth - 1), true, any(shell, "env " + shell + " -s"));
      case 13 -> document(script(depth - 1).escaping("$`"), false, shell);
      default -> script(depth - 1).escaping("$`\"").between(any("eval \"", shell + " -c \""), "\"");
    };
  }

  private Code document(Code body, boolean isQuoted, String program) {
    var delimiter = "EOF" + (documents++ == 0 ? "" : documents);
    boolean stripsTabs = random.nextBoolean();
    var indent = stripsTabs ? "\t" : "";
    var word = isQuoted ? any("'%s'", "\"%s\"", "\\%s").replace("%s", delimiter) : delimiter;
    return body.between(program + (stripsTabs ? " <<-" : any(" <<", " << ")) + word + "\n" + indent, delimiter);
  }

  private Code lines(Supplier<Code> part) {
    return some(() -> some(part).then(new Code("\n", "\n")));
  }

  private Code word(int depth) {
    return some(() -> switch (random.nextInt(depth > 0 ? 9 : 7)) {
      case 0, 1 -> value();
      case 2 -> text("a", "-", ":");
      case 3 -> value().between("'", "'");
      case 4 -> value().between(any("$unset", "\\"), "");
      case 5 -> value().between("${unset:-", "}");
      case 6 -> some(() -> expanded(depth, false)).between("\"", "\"");
      case 7 -> script(depth - 1).between("\"$( ", ")\"");
      default -> script(depth - 1).escaping("$`\"").between("\"`", "`\"");
    });
  }

  /** A part of a here-document, or of a text in double quotes. */
  private Code expanded(int depth, boolean inDocument) {
    return switch (random.nextInt(depth > 0 ? 10 : 8)) {
      case 0, 1, 2 -> value();
      case 3 -> text("'", "E", "# ", "k = ", inDocument ? "\"" : "(");
      case 4 -> value().between("$unset", "");
      case 5 -> value().between(any("${unset:-", "${unset-"), "}");
      case 6 -> new Code("\\", "\\").then(value());
      case 7 -> {
        var value = value();
        yield value.prints.matches("[A-Za-z_]\\w*") ? value : new Code("$", "$").then(value);
      }
      case 8 -> script(depth - 1).between("$( ", ")");
      default -> value().then(new Code(".", ".")).between("`printf %s ", "`");
    };
  }

  /** A value as a pattern matches only itself. */
  private Code matching() {
    var value = value().prints;
    values.add(List.of(value));
    if (random.nextBoolean()) {
      return new Code("x=a" + VALUE + "; printf %s " + "\"${x%" + VALUE + "}\"", "a");
    }
    values.add(List.of(value));
    values.add(List.of(value));
    return new Code("case @ in @) printf same;; esac; case x@ in (@) ;; *) printf other;; esac".replace("@", VALUE),
        "sameother");
  }

  private Code number() {
    int number = random.nextInt(-50, 50);
    values.add(List.of(String.valueOf(number)));
    return new Code("x=7; printf %s $((x-" + VALUE + "))", String.valueOf(7 - number));
  }

  private Code value() {
    var value = fragments();
    values.add(List.of(value));
    return new Code(VALUE, value);
  }

  private Code list(String separator) {
    var items = Stream.generate(this::fragments).limit(random.nextInt(3)).toList();
    values.add(items);
    return new Code(VALUE, String.join(separator, items));
  }

  private String fragments() {
    return Stream.generate(() -> FRAGMENTS.get(random.nextInt(FRAGMENTS.size()))).limit(random.nextInt(5))
        .collect(Collectors.joining());
  }

  private Code some(Supplier<Code> part) {
    var code = part.get();
    for (int more = random.nextInt(3); more > 0; more--) {
      code = code.then(part.get());
    }
    return code;
  }

  private Code text(String... choices) {
    var text = any(choices);
    return new Code(text, text);
  }

  private String any(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
