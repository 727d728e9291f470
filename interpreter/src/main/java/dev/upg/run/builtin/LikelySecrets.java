package dev.upg.run.builtin;

import dev.upg.language.source.Lines;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** Hides what resembles a secret in a configuration file of any format. In doubt, it hides too much: always the rest of the line. */
final class LikelySecrets {
  static final String HIDDEN = "<hidden>";

  private static final Pattern KEY_FILE = Pattern.compile("(?i)(key(file|tab|ring|store)?s?|pass(w(or)?d)?s?|secrets?"
      + "|tokens?|credentials?|cookie|shadow|userlist|\\.pw)(\\.(txt|pem|der))?$|/id_[a-z0-9_]+$|/(secrets?|private)/");
  private static final Pattern PRIVATE_KEY = Pattern.compile("BEGIN [A-Z0-9 ]{0,30}PRIVATE KEY|BEGIN OpenVPN Static");
  /** Ends where the value starts. */
  private static final Pattern NAME = Pattern.compile("(?i)((?<!proxy_|cgi_|wsgi_|by)pass(?!ive)|pwd|pw\\b|psk|secret"
      + "|(?<!num_|server_)token|credential|auth(?![a-z])|authorization|bearer|cookie|salt|digest|jaas|identified|\\bhash\\b"
      + "|\\bpin\\b|\\bencrypt\\b|keys?(?![a-z]|[_.-](file|path|buffer|cache))|\\buser_)"
      + "[\\w.-]*+[\"']?\\h*+[=:>]?\\h*+");
  /** Each starts where the secret does: in a URL or DSN, a Redis ACL, after curl's or MySQL's option, a hash, a random word. */
  private static final Pattern VALUE = Pattern.compile("(?<=:)(?!//)[^\\s@]{1,200}@|(?<=\\s)>[^\\s=]|(?<=\\s-u )\\S+:"
      + "|(?<=\\s-p)\\S|\\$\\w{1,10}\\$|SCRAM-SHA-\\d+\\$|\\{S?SHA"
      + "|(?<![A-Za-z0-9])(?=[A-Za-z]*+\\d)[A-Za-z0-9]{20}"
      + "|(?<![\\w+/-])(?=[\\w+/-]*[A-Z])(?=[\\w+/-]*[a-z])(?=[\\w+/-]*\\d)[\\w+/-]{24}");
  private static final Pattern WORD = Pattern.compile("[^\\s\"'<>=:;,@\\\\\\p{Cntrl}]{4,100}");
  private static final Pattern ONE_WORD = Pattern.compile("\\s*+[^\\s=]++=*\\s*");
  private static final Pattern NAMES_A_SETTING = Pattern.compile("(?i)\\b(name|key)\"?\\s*[>:=]");
  private static final int MOST_WORDS = 200;

  private LikelySecrets() {}

  /** Whether all of the file may be one secret. */
  static boolean isKeyFile(String path, String text) {
    return KEY_FILE.matcher(path).find() || ONE_WORD.matcher(text).matches();
  }

  static boolean hasPrivateKey(String text) {
    return PRIVATE_KEY.matcher(text).find();
  }

  /** Returns one line for each. */
  static List<String> hide(List<String> lines) {
    var shown = new ArrayList<String>();
    int lastOfValue = -1;
    for (int i = 0; i < lines.size(); i++) {
      var line = lines.get(i);
      int start = i <= lastOfValue ? Lines.indentation(line, 0) : start(line);
      shown.add(line.substring(start).isBlank() ? line : line.substring(0, start) + HIDDEN);
      if (lastOfValue < lines.size()) {
        lastOfValue = Math.max(lastOfValue, lastOfValue(lines, i));
      }
    }
    return shown;
  }

  /** The words that are hidden in a file, by which a program's message about it can be cut. */
  static List<String> words(String path, String text) {
    var lines = text.lines().toList();
    var shown = hide(lines);
    boolean isKeyFile = isKeyFile(path, text);
    var parts = Stream.<String>builder();
    for (int i = 0; i < lines.size(); i++) {
      parts.add(isKeyFile ? lines.get(i) : StringUtils.difference(shown.get(i), lines.get(i)));
    }
    return parts.build().flatMap(part -> WORD.matcher(part.replace(HIDDEN, " ")).results()).map(word -> word.group())
        .distinct().limit(MOST_WORDS).toList();
  }

  private static int start(String line) {
    var name = NAME.matcher(line);
    var value = VALUE.matcher(line);
    return Math.min(name.find() ? name.end() : line.length(), value.find() ? value.start() : line.length());
  }

  /** The last line of a secret that begins in this one. */
  private static int lastOfValue(List<String> lines, int at) {
    var line = lines.get(at);
    if (hasPrivateKey(line)) {
      return next(lines, at, other -> other.contains("-END ") || other.contains("- END "));
    }
    var name = NAME.matcher(line);
    if (!name.find() || line.stripLeading().startsWith("#")) {
      return at;
    }
    var value = line.substring(name.end()).strip();
    if (value.endsWith("\\")) {
      return next(lines, at, other -> !other.stripTrailing().endsWith("\\"));
    }
    if (value.isEmpty() && line.strip().matches("<[\\w.-]+>")) {
      return next(lines, at + 1, other -> other.contains("</"));
    }
    if (value.startsWith("<<")) {
      return next(lines, at + 1, other -> other.strip().equals(value.replaceAll("\\W", "")));
    }
    for (var quote : List.of("\"\"\"", "'''", "\"", "'")) {
      if (value.startsWith(quote) && value.indexOf(quote, quote.length()) < 0) {
        return next(lines, at + 1, other -> other.contains(quote));
      }
    }
    if (NAMES_A_SETTING.matcher(line.substring(0, name.start())).find() && !value.contains("value")) {
      int holder = next(lines, at + 1, other -> other.contains("value"));
      return holder < lines.size() ? lastNested(lines, holder) : at;
    }
    return lastNested(lines, at);
  }

  /** The items of a YAML list needn't be indented. */
  private static int lastNested(List<String> lines, int at) {
    int depth = Lines.indentation(lines.get(at), 0);
    boolean opensList = lines.get(at).stripTrailing().endsWith(":");
    return next(lines, at + 1, line -> !line.isBlank() && Lines.indentation(line, 0) <= depth
        && !(opensList && line.startsWith("- ", depth))) - 1;
  }

  private static int next(List<String> lines, int from, Predicate<String> wanted) {
    int at = from;
    while (at < lines.size() && !wanted.test(lines.get(at))) {
      at++;
    }
    return at;
  }
}
