package dev.upg.cases;

import dev.upg.language.diagnostic.Spelling;
import dev.upg.language.source.FileErrors;

import dev.upg.language.value.Value;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lines of a {@code .case} file, as described in {@code playbooks/docs/testing.md}. Methods throw {@link InvalidCase}. */
public record CaseFile(Path path, List<Line> settings, List<Exchange> exchanges) {
  /** The first word of a line, and what follows the space after it. */
  public record Line(int number, String word, String rest) {
    public InvalidCase invalid(String problem) {
      return new InvalidCase("line " + number + ": " + problem);
    }

    public InvalidCase unknown(List<String> known) {
      return invalid("unknown word `" + word + "`; "
          + Spelling.label(word, known, "expected one of " + String.join(", ", known)));
    }

    /** The rest, which must match the regular expression. */
    String value(String pattern, String expected) {
      if (!rest.strip().matches("(?s)" + pattern)) {
        throw invalid("expected " + expected + " after `" + word + "`");
      }
      return rest.strip();
    }

    Path file() {
      return Path.of(value("[^\\x00]+", "a file name"));
    }
  }

  /** {@code on NODE: REQUEST} or {@code always NODE: REQUEST}, and the indented lines below it. */
  public record Exchange(int number, String node, String request, boolean always, List<Line> lines) {
    public Exchange with(List<Line> others) {
      return new Exchange(number, node, request, always, others);
    }

    public List<String> all(String word) {
      return texts(lines, word);
    }
  }

  public static CaseFile read(Path path) {
    return parse(path, text(path));
  }

  static CaseFile parse(Path path, String content) {
    var settings = new ArrayList<Line>();
    var exchanges = new ArrayList<Exchange>();
    boolean inExchange = false;
    int number = 0;
    for (var text : content.replaceFirst("^\uFEFF", "").lines().toList()) {
      var line = split(++number, text.stripLeading(), "[ \t]");
      if (text.isBlank() || line.word.startsWith("#")) {
        continue;
      }
      if (Character.isWhitespace(text.charAt(0))) {
        if (!inExchange) {
          throw line.invalid("an indented line must follow `on NODE: REQUEST`");
        }
        exchanges.getLast().lines.add(line);
        continue;
      }
      inExchange = line.word.equals("on") || line.word.equals("always");
      if (inExchange) {
        var head = split(number, line.value("(" + Value.NodeRef.THIS_MACHINE + ":?|\\S+)(: .*)?", "`NODE: REQUEST`"),
            ":( +|$)");
        exchanges.add(new Exchange(number, head.word, head.rest, line.word.equals("always"), new ArrayList<>()));
      } else {
        settings.add(new Line(number, line.word, line.rest.strip()));
      }
    }
    return new CaseFile(path, settings, exchanges);
  }

  static String text(Path path) {
    try {
      return Files.readString(path);
    } catch (IOException e) {
      throw new InvalidCase("can't read `" + path.normalize() + "`: "
          + (e instanceof CharacterCodingException ? "it isn't UTF-8" : FileErrors.reason(e)));
    }
  }

  private static Line split(int number, String text, String separator) {
    var parts = text.split(separator, 2);
    return new Line(number, parts[0], parts.length > 1 ? parts[1] : "");
  }

  private static List<String> texts(List<Line> lines, String word) {
    return lines.stream().filter(line -> line.word.equals(word)).map(Line::rest).toList();
  }

  static Optional<Line> single(List<Line> lines, String word) {
    return lines.stream().filter(line -> line.word.equals(word)).reduce((first, second) -> {
      throw second.invalid("`" + word + "` is already set in line " + first.number + "; remove one");
    });
  }

  /** Refuses all other settings. */
  public CaseFile allowing(String... words) {
    var known = Stream.concat(Stream.of(words), Stream.of("on", "always")).toList();
    for (var line : settings) {
      if (!known.contains(line.word)) {
        throw Expectation.WORDS.contains(line.word)
            ? line.invalid("indent `" + line.word + "` below its `on` line")
            : line.unknown(known);
      }
    }
    return this;
  }

  public List<String> all(String word) {
    return texts(settings, word);
  }

  /** A setting that may be given once. */
  public Optional<String> one(String word) {
    return single(settings, word).map(Line::rest);
  }

  public Map<String, Object> parameters() {
    var parameters = new LinkedHashMap<String, Object>();
    for (var line : settings) {
      if (line.word.equals("param")) {
        var pair = split(line.number, line.value("[^\\s=]+=.*", "`NAME=VALUE`"), "=");
        if (parameters.put(pair.word, pair.rest) != null) {
          throw line.invalid("the parameter `" + pair.word + "` is set twice; remove one");
        }
      }
    }
    return parameters;
  }

  /** The {@code do} lines, and what {@code run} makes of the expression of a {@code run} line. */
  public String statements(UnaryOperator<String> run) {
    return settings.stream().filter(line -> line.word.equals("run") || line.word.equals("do"))
        .map(line -> line.word.equals("run") ? run.apply(line.rest) : line.rest).collect(Collectors.joining("\n"));
  }

  public List<Expectation> expectations() {
    return exchanges.stream().map(exchange -> Expectation.of(exchange, path.resolveSibling("answers"))).toList();
  }
}
