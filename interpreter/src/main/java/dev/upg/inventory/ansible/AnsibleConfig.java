package dev.upg.inventory.ansible;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.FileErrors;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Ansible's settings: environment variables, then the first {@code ansible.cfg} that it finds ("Ansible Configuration Settings"). */
public final class AnsibleConfig {
  /**
   * One setting.
   *
   * @param name its key, or its environment variable
   * @param base what its paths are relative to
   */
  public record Entry(String name, String text, Span origin, Path base) {
    public List<String> items() {
      return Stream.of(text.split(",")).map(item -> unquoted(stripped(item))).filter(item -> !item.isEmpty()).toList();
    }
  }

  public static final AnsibleConfig NONE = off(name -> Optional.empty(), Path.of(""));
  /** In place of a file's name, in the origin of an environment variable. */
  public static final String ENVIRONMENT = "the environment";
  public static final String TURN_OFF = "`--no-ansible-config` ignores Ansible's settings.";
  private static final int MAX_BYTES = 1 << 20;
  private static final Pattern LINE = Pattern.compile("(?sU)([^=:]*[^=:\\s])\\s*+[=:]\\s*+(.*)");
  private static final Set<String> BOOLEANS = Set.of("privilege_escalation.become", "defaults.ask_pass",
      "defaults.host_key_checking", "ssh_connection.host_key_checking");
  private static final Pattern VARIABLE = Pattern.compile("\\$(?:(\\w+)|\\{(\\w+)\\})");

  private final Function<String, Optional<String>> variable;
  private final Path directory;
  private final boolean isOn;
  private final Map<String, Entry> entries = new HashMap<>();
  private final List<Diagnostic> problems = new ArrayList<>();

  private AnsibleConfig(Function<String, Optional<String>> variable, Path directory, boolean isOn) {
    this.variable = variable;
    this.directory = directory;
    this.isOn = isOn;
  }

  /**
   * Reads the settings.
   *
   * @param variable the value of an environment variable
   * @param directory the working directory
   */
  public static AnsibleConfig find(Function<String, Optional<String>> variable, Path directory) {
    var config = new AnsibleConfig(variable, directory, true);
    config.file().ifPresent(config::read);
    return config;
  }

  /** Has no settings. */
  public static AnsibleConfig off(Function<String, Optional<String>> variable, Path directory) {
    return new AnsibleConfig(variable, directory, false);
  }

  /** The strongest that is set of these names, the weakest first: {@code "defaults.remote_user ANSIBLE_REMOTE_USER"}. */
  public Optional<Entry> get(String names) {
    return Stream.of(names.split(" "))
        .flatMap(name -> (name.contains(".") ? inFile(name) : inEnvironment(name)).stream())
        .reduce((weaker, stronger) -> stronger);
  }

  /** A file that is invalid, or that isn't read although it was meant to be. */
  public List<Diagnostic> problems() {
    return List.copyOf(problems);
  }

  public Optional<String> environment(String name) {
    return variable.apply(name);
  }

  public Path directory() {
    return directory;
  }

  /** Expands {@code ~}, environment variables and Ansible's placeholder for the working directory. */
  public Path path(String text, Path base) {
    var expanded = VARIABLE.matcher(text.replace("{{CWD}}", directory.toAbsolutePath().toString()))
        .replaceAll(found -> Matcher.quoteReplacement(
            variable.apply(found.group(1) == null ? found.group(2) : found.group(1)).orElse(found.group())));
    if (expanded.equals("~") || expanded.startsWith("~/")) {
      expanded = variable.apply("HOME").orElse(System.getProperty("user.home")) + expanded.substring(1);
    }
    return base.resolve(expanded);
  }

  /** Python's section {@code [DEFAULT]} applies to every section that exists. */
  private Optional<Entry> inFile(String name) {
    var section = name.substring(0, name.indexOf('.'));
    return Optional.ofNullable(entries.get(name))
        .or(() -> Optional.ofNullable(entries.get("DEFAULT" + name.substring(section.length())))
            .filter(any -> entries.containsKey(section)))
        .map(entry -> new Entry(entry.name, isQuotedTrue(name, entry) ? "False" : unquoted(stripped(entry.text)),
            entry.origin, entry.base));
  }

  /** Ansible converts a boolean before it removes quotes, so {@code "True"} is false. */
  private static boolean isQuotedTrue(String name, Entry entry) {
    return BOOLEANS.contains(name) && entry.text.matches("(?i)(['\"])(true|yes|on|[yt1])\\1");
  }

  private Optional<Entry> inEnvironment(String name) {
    return Optional.of(name).filter(any -> isOn).flatMap(variable)
        .map(text -> new Entry(name, text, new Span(new SourceFile(ENVIRONMENT, name), 0, name.length()), directory));
  }

  /** Python counts a no-break space as white space. */
  private static String stripped(String text) {
    return text.replaceAll("(?U)^\\s+|(?<!\\s)\\s+\\z", "");
  }

  private static String unquoted(String text) {
    return text.replaceFirst("(?s)^(['\"])(.*)(?<!\\\\)\\1\\z", "$2");
  }

  private Optional<Path> file() {
    var named = variable.apply("ANSIBLE_CONFIG").map(file -> path(file, directory))
        .map(file -> Files.isDirectory(file) ? file.resolve("ansible.cfg") : file);
    if (named.filter(Files::exists).isPresent()) {
      return named;
    }
    named.ifPresent(
        file -> warn("`ANSIBLE_CONFIG` names `" + file + "`, which doesn't exist", "Correct or unset the variable."));
    var here = directory.resolve("ansible.cfg");
    if (Files.exists(here)) {
      if (!isWorldWritable(directory)) {
        return Optional.of(here);
      }
      warn("`ansible.cfg` isn't read, as in Ansible: this directory is world-writable",
          "Run `chmod o-w .`, or set `ANSIBLE_CONFIG=ansible.cfg`.");
    }
    return Stream.of(path("~/.ansible.cfg", directory), Path.of("/etc/ansible/ansible.cfg")).filter(Files::isReadable)
        .findFirst();
  }

  private void warn(String title, String help) {
    problems.add(Diagnostic.error(Code.UNREADABLE_FILE, title).asWarning().help(help));
  }

  private static boolean isWorldWritable(Path folder) {
    try {
      return Files.getPosixFilePermissions(folder.toAbsolutePath()).contains(PosixFilePermission.OTHERS_WRITE);
    } catch (IOException e) {
      return true;
    }
  }

  private void read(Path path) {
    try (var in = Files.newInputStream(path)) {
      var text = new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
      if (text.indexOf('\0') >= 0 || in.read() >= 0) {
        throw new IOException("expected UTF-8 text of at most 1 MiB");
      }
      parse(new SourceFile(path.toString(), text.replaceFirst("^\uFEFF", "").replaceAll("\r\n?", "\n"), true),
          path.resolveSibling(""));
    } catch (IOException e) {
      problems.add(
          Diagnostic.error(Code.UNREADABLE_FILE, "Can't read `" + path + "`: " + FileErrors.reason(e)).help(TURN_OFF));
    }
  }

  /** By the rules of Python's {@code configparser}: a line that is indented further continues the value. */
  private void parse(SourceFile file, Path base) {
    var section = "";
    var key = "";
    int keyIndent = Integer.MAX_VALUE;
    for (int number = 1; number <= file.lineCount(); number++) {
      var line = file.lineText(number).replaceFirst("(?sU)(^|\\s);.*|^\\s*#.*", "");
      var text = stripped(line);
      if (text.isEmpty()) {
        continue;
      }
      int indent = line.indexOf(text);
      int start = file.lineStart(number) + indent;
      var setting = LINE.matcher(text);
      if (indent > keyIndent) {
        entries.computeIfPresent(key,
            (name, entry) -> new Entry(entry.name, entry.text + "\n" + text, entry.origin, base));
      } else if (text.matches("\\[.+].*")) {
        section = text.substring(1, text.lastIndexOf(']'));
        keyIndent = Integer.MAX_VALUE;
        entries.put(section, new Entry(section, "", new Span(file, start, start), base));
      } else if (!section.isEmpty() && setting.matches()) {
        var name = setting.group(1).toLowerCase(Locale.ROOT);
        var at = new Span(file, start, start + setting.end(1));
        key = section + "." + name;
        keyIndent = indent;
        if (entries.put(key, new Entry(name, setting.group(2), at, base)) != null) {
          invalid(at, "`" + name + "` is set twice");
        } else if (isQuotedTrue(key, entries.get(key))) {
          problems.add(Diagnostic.warning(Code.INVENTORY_SYNTAX, "`" + name + "` is false, as in Ansible", at,
              "its value is in quotes").help("Remove the quotes, or write `False`."));
        }
      } else {
        invalid(new Span(file, start, start),
            section.isEmpty() ? "expected a section such as `[defaults]`" : "expected `key = value`");
      }
    }
  }

  private void invalid(Span at, String label) {
    problems.add(Diagnostic.error(Code.INVENTORY_SYNTAX, "Invalid Ansible configuration", at, label)
        .help("Correct the line. " + TURN_OFF));
  }
}
