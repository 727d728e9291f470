package dev.upg.transport.host;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a command line of {@code ssh} says besides where to: settings that go before those of the OpenSSH configuration.
 *
 * @param program to run instead of {@code ssh}
 * @param configFile instead of the user's and the system's configuration; {@code none}: no configuration
 * @param settings as {@code -o} takes them; of a keyword the first one counts
 */
public record SshArguments(Optional<String> program, Optional<Path> configFile, List<String> settings) {
  public static final SshArguments NONE = new SshArguments(Optional.empty(), List.of());

  /** Options of ssh(1) that are short for a setting. */
  private static final Map<Character, String> SHORT = Map.ofEntries(Map.entry('4', "AddressFamily=inet"),
      Map.entry('6', "AddressFamily=inet6"), Map.entry('b', "BindAddress="), Map.entry('B', "BindInterface="),
      Map.entry('c', "Ciphers="), Map.entry('C', "Compression=yes"), Map.entry('i', "IdentityFile="),
      Map.entry('I', "PKCS11Provider="), Map.entry('J', "ProxyJump="), Map.entry('k', "GSSAPIDelegateCredentials=no"),
      Map.entry('K', "GSSAPIAuthentication=yes"), Map.entry('l', "User="), Map.entry('m', "MACs="),
      Map.entry('o', ""), Map.entry('p', "Port="), Map.entry('P', "Tag="));
  private static final String WITH_VALUE = "bBcDeEFiIJlLmoOpPQRSwW";
  /** About terminals, logs and connections that are shared: matters of whoever starts {@code ssh}. */
  private static final String WITHOUT_MEANING = "12aeEfMnNqsStTvVxy";
  private static final String OTHERS = "ADgGLOQRwXY";

  public SshArguments {
    settings = List.copyOf(settings);
  }

  public SshArguments(Optional<Path> configFile, List<String> settings) {
    this(Optional.empty(), configFile, settings);
  }

  /** Any other program may be a wrapper that connects differently. */
  public static boolean isUsualProgram(String name) {
    return List.of("ssh", "/usr/bin/ssh", "/bin/ssh").contains(name);
  }

  /** Distributions list these in {@code SendEnv}. upg doesn't send them: a command's output mustn't depend on the operator's locale. */
  public static boolean isTerminalVariable(String name) {
    return name.startsWith("LC_") || List.of("LANG", "LANGUAGE", "XMODIFIERS", "COLORTERM", "NO_COLOR").contains(name);
  }

  /** The first value of a keyword, without quotes. */
  public Optional<String> value(String keyword) {
    var setting = Pattern.compile("(?i)\\s*" + keyword + "[\\s=]+\"?(.*?)\"?\\s*");
    return settings.stream().map(setting::matcher).filter(Matcher::matches).map(found -> found.group(1)).findFirst();
  }

  /**
   * A command line as it was read.
   *
   * @param forward of {@code -W}
   * @param others options that ask for something else than a connection, as {@code -A}
   * @param operands the host, and a command for it
   */
  public record Line(SshArguments arguments, Optional<String> forward, List<String> others, List<String> operands) {}

  /**
   * @param words after the name of the program
   * @throws IllegalArgumentException with words for the person, when {@code ssh} wouldn't take them either
   */
  public static Line read(List<String> words) {
    var file = Optional.<Path>empty();
    var forward = Optional.<String>empty();
    var settings = new ArrayList<String>();
    var others = new ArrayList<String>();
    var operands = new ArrayList<String>();
    var rest = words.iterator();
    while (rest.hasNext()) {
      var word = rest.next();
      if (!word.startsWith("-") || word.length() == 1 || operands.size() > 1) {
        operands.add(word);
        continue;
      }
      for (int at = 1; at < word.length(); at++) {
        char option = word.charAt(at);
        var value = "";
        if (WITH_VALUE.indexOf(option) >= 0) {
          value = word.substring(at + 1);
          if (value.isEmpty() && !rest.hasNext()) {
            throw new IllegalArgumentException("`-" + option + "` has no value");
          }
          value = value.isEmpty() ? rest.next() : value;
          at = word.length();
        }
        if (option == 'F') {
          file = Optional.of(path(value));
        } else if (option == 'W') {
          forward = Optional.of(value);
        } else if (SHORT.containsKey(option)) {
          settings.add(SHORT.get(option) + (option == 'o' || option == 'J' ? value : quoted(value)));
        } else if (OTHERS.indexOf(option) >= 0) {
          others.add("-" + option);
        } else if (WITHOUT_MEANING.indexOf(option) < 0) {
          throw new IllegalArgumentException("`ssh` has no option `-" + option + "`");
        }
      }
    }
    return new Line(new SshArguments(file, settings), forward, List.copyOf(others), List.copyOf(operands));
  }

  /** The same for a command line. */
  public List<String> words() {
    var words = new ArrayList<String>();
    configFile.ifPresent(file -> words.addAll(List.of("-F", file.toString())));
    settings.forEach(setting -> words.addAll(List.of("-o", setting)));
    return words;
  }

  private static Path path(String text) {
    return text.startsWith("~/") ? Path.of(System.getProperty("user.home") + text.substring(1)) : Path.of(text);
  }

  /** As one argument of a configuration's line. */
  private static String quoted(String value) {
    return value.chars().noneMatch(c -> " \t#\"'\\".indexOf(c) >= 0)
        ? value
        : "\"" + value.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
  }
}
