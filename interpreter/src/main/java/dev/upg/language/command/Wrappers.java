package dev.upg.language.command;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the commands that {@code sudo}, {@code sh -c}, {@code timeout} and the like run. */
final class Wrappers {
  /**
   * What comes between a wrapper and its command.
   *
   * @param valued the options that take a value
   * @param operands how many of its own come before the command
   */
  private record Syntax(String valued, int operands) {}

  /** @param isScript whether a shell parses the words */
  record Wrapped(List<ShellWord> words, boolean isScript) {}

  private static final int DEEPEST = 8;
  private static final Syntax PLAIN = new Syntax("", 0);
  private static final Syntax SHELL = new Syntax("-o", 0);
  static final Set<String> SHELLS = Set.of("sh", "bash", "dash", "ash", "ksh", "zsh", "$SHELL", "${SHELL}");
  /** They pass the argument of {@code -c} to a shell. */
  private static final Set<String> WITH_COMMAND = Set.of("su", "runuser", "flock", "sg", "script");
  /** They run their arguments as a script. */
  private static final Set<String> WITH_SCRIPT = Set.of("ssh", "eval", "watch");
  /** Of what they run, only a shell or {@code ssh} is recognized. */
  private static final Set<String> LAUNCHERS = Set.of("find", "nsenter", "unshare", "setpriv", "sshpass", "stdbuf",
      "taskset",
      "numactl");
  private static final Set<String> CONTAINERS = Set.of("docker", "podman", "docker-compose", "kubectl", "oc",
      "cephadm");
  private static final Syntax EXEC = new Syntax("-u --user -e --env -w --workdir -n --namespace -c", 1);
  private static final Map<String, Syntax> SYNTAX = Map.ofEntries(
      Map.entry("sudo", new Syntax("-u --user -g --group -p -C -D", 0)), Map.entry("doas", new Syntax("-u", 0)),
      Map.entry("runuser", new Syntax("-u -g -l -", 0)), Map.entry("env", new Syntax("-u -C", 0)),
      Map.entry("timeout", new Syntax("-s --signal -k --kill-after", 1)), Map.entry("nice", new Syntax("-n", 0)),
      Map.entry("ionice", new Syntax("-c -n", 0)), Map.entry("flock", new Syntax("-w -E", 1)),
      Map.entry("xargs", new Syntax("-n -I -P -L -d", 0)), Map.entry("chroot", new Syntax("", 1)),
      Map.entry("systemd-run", new Syntax("-u --unit -p --on-active", 0)),
      Map.entry("ssh", new Syntax("-i -o -p -l -J -F -b -c -E -L -R -S", 1)),
      Map.entry("nohup", PLAIN), Map.entry("setsid", PLAIN), Map.entry("exec", PLAIN), Map.entry("time", PLAIN),
      Map.entry("eval", PLAIN), Map.entry("watch", new Syntax("-n", 0)),
      Map.entry("busybox", PLAIN));

  private Wrappers() {}

  static List<ShellCommand> unwrap(List<ShellCommand> commands) {
    return commands.stream().flatMap(command -> unwrap(command, 0)).toList();
  }

  private static Stream<ShellCommand> unwrap(ShellCommand command, int depth) {
    var inner = depth < DEEPEST ? inner(command) : List.<ShellCommand>of();
    return inner.isEmpty() ? Stream.of(command) : inner.stream().flatMap(one -> unwrap(one, depth + 1));
  }

  /** The command, and all that it runs. */
  static Stream<ShellCommand> layers(ShellCommand command, int depth) {
    return Stream.concat(Stream.of(command),
        depth < DEEPEST ? inner(command).stream().flatMap(one -> layers(one, depth + 1)) : Stream.empty());
  }

  private static List<ShellCommand> inner(ShellCommand command) {
    var wrapped = wrapped(command);
    if (!wrapped.isScript || wrapped.words.size() != 1) {
      return wrapped.words.isEmpty() ? List.of() : List.of(command.with(wrapped.words));
    }
    // The words of a quoted script all get the position of the whole.
    var script = wrapped.words.getFirst();
    return new Script(script.text()).commands().stream().map(one -> one
        .with(one.words().stream().map(word -> new ShellWord(word.text(), script.raw(), script.start())).toList()))
        .toList();
  }

  static Wrapped wrapped(ShellCommand command) {
    var words = command.words();
    var program = command.program();
    if (SHELLS.contains(program)) {
      var rest = rest(command, 1, SHELL);
      boolean isScript = !rest.isEmpty()
          && words.subList(1, words.size() - rest.size()).stream()
              .anyMatch(word -> word.text().matches("-[a-z]*c[a-z]*"));
      return new Wrapped(isScript ? rest.subList(0, 1) : rest, isScript);
    }
    for (int i = 1; i < words.size(); i++) {
      var word = words.get(i).text();
      if (WITH_COMMAND.contains(program) && word.matches("(?s)-[a-z]*c|--command(=.*)?")) {
        return new Wrapped(words.stream().skip(word.contains("=") ? i : i + 1).limit(1).toList(), true);
      }
      if ((LAUNCHERS.contains(program) || (CONTAINERS.contains(program) && words.get(1).text().equals("run")))
          && (SHELLS.contains(words.get(i).base()) || word.equals("ssh"))) {
        return new Wrapped(words.subList(i, words.size()), false);
      }
      if (CONTAINERS.contains(program) && (word.equals("exec") || word.equals("shell"))) {
        int dashes = command.argument("--").map(words::indexOf).orElse(0);
        return new Wrapped(
            dashes > 0 ? rest(command, dashes, PLAIN) : rest(command, i + 1, word.equals("exec") ? EXEC : PLAIN),
            false);
      }
    }
    var syntax = SYNTAX.get(program);
    return new Wrapped(syntax == null ? List.of() : rest(command, 1, syntax), WITH_SCRIPT.contains(program));
  }

  private static List<ShellWord> rest(ShellCommand command, int from, Syntax syntax) {
    var words = command.words();
    int operands = syntax.operands();
    int at = from;
    while (at < words.size()) {
      var word = words.get(at).text();
      if (command.program().equals("sudo") && word.matches("-n?ln?|--list")) {
        break;
      }
      if ((!word.matches("-.*|\\w+=\\S*") && operands-- == 0) || command.program().equals("eval")) {
        return words.subList(at, words.size());
      }
      at += takesValue(word, List.of(syntax.valued().split(" "))) ? 2 : 1;
    }
    return List.of();
  }

  /** In {@code -iu kv} the value is the next word, and in {@code -ukv} it isn't. */
  private static boolean takesValue(String option, List<String> valued) {
    return valued.contains(option) || (option.matches("-[a-zA-Z]+") && IntStream.range(1, option.length())
        .filter(at -> valued.contains("-" + option.charAt(at))).findFirst().orElse(0) == option.length() - 1);
  }
}
