package dev.upg.transport.shell;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.NodeScript;
import dev.upg.transport.host.ShellQuote;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What to start for a command, and what to send to its stdin.
 *
 * @param marks how many lines the shells print on stderr before the command itself begins, each with its process id
 * @param stdinOfAhead what to send to a shell that was started ahead instead
 * @param request what to send to a {@link ResidentShell} instead; empty if it can't run this
 */
record Launch(String commandLine, byte[] stdin, int marks, byte[] stdinOfAhead, Optional<String> request) {
  /** What a shell prints, on a line of its own, when the text of the login shell is over and ours begins. */
  static final String MARK = "\u0001upg";

  /** For a shell that has read its script from stdin: {@code /dev/stdin} could open that again. */
  static final String NO_INPUT = "exec </dev/null;";

  private static final Pattern VARIABLE_NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
  /** Linux takes arguments up to 128 KiB; quoting twice may double the text. */
  private static final int LONGEST_ON_A_LINE = 32 * 1024;

  private static final String NEWLINE = "'\"$upg_n\"'";

  /** @throws HostFailure.CannotRun when this machine can't do it, or none could */
  static Launch of(String host, Command command, ShellProfile profile) throws HostFailure.CannotRun {
    refuse(host, command, profile);
    var script = NodeScript.PREFIX_PID.text() + NodeScript.PREFIX_MARK.text() + script(command, profile);
    var input = bytes(command.stdin().orElse(""));
    int marks = command.user().isPresent() ? 2 : 1;
    var sudo = Sudo.of(command);
    var first = sudo.map(other -> NodeScript.PREFIX_PID.text() + other.lines(profile)).orElse("");
    var ahead = together(line(first + onOneLine(script)), input);
    boolean hasInput = input.length > 0 || command.repl().isPresent() || sudo.flatMap(Sudo::password).isPresent();
    if (!mayBeOnALine(script, command, profile) || sudo.isPresent() && hasInput) {
      return new Launch(profile.waitingCommandLine(), ahead, marks, ahead, lockRequest(command));
    }
    return sudo.isPresent()
        ? new Launch(throughSudo(script, sudo.get(), profile), line(onOneLine(script)), marks, ahead,
            Optional.empty())
        : new Launch(onCommandLine(script, command, profile), input, marks, ahead, lockRequest(command));
  }

  /** The same, but the SSH user runs this script first. */
  Launch after(String script, ShellProfile profile) {
    var input = together(bytes(script), stdinOfAhead);
    return new Launch(profile.waitingCommandLine(), input, marks, input, Optional.empty());
  }

  /** The resident shell has {@code lock.sh} built in, so it needs only what precedes that script in the command. */
  private static Optional<String> lockRequest(Command command) {
    var text = command.text();
    var lock = NodeScript.LOCK.text();
    return text.endsWith(lock) && command.stdin().isEmpty() && command.user().isEmpty()
        ? Optional.of("lock " + ShellQuote.word(exports(command) + text.substring(0, text.length() - lock.length())))
        : Optional.empty();
  }

  static byte[] together(byte[] first, byte[] second) {
    return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
  }

  /** The quick way: what is sent to stdin has to wait until the server has started the shell. */
  private static String onCommandLine(String script, Command command, ShellProfile profile) {
    if (SimpleCommand.is(command) && profile.group() == ShellProfile.Group.GIVEN) {
      return "set -- " + ShellQuote.words(List.of(directory(command), command.text(), script)) + " "
          + profile.evaluatingShell() + ";" + NodeScript.PREFIX_LOGIN.text() + command.text();
    }
    return "export upg_u=" + ShellQuote.word(script) + ";" + profile.starting() + profile.evaluatingShell();
  }

  /**
   * sudo clears the environment, so the script is a here-document. If the login shell can't create that, as on a full disk, the command's
   * shell reads the copy on stdin.
   */
  private static String throughSudo(String script, Sudo sudo, ShellProfile profile) {
    return "command exec <<'upg'\n" + onOneLine(NO_INPUT + script) + "\nupg\n" + NodeScript.PREFIX_PID.text()
        + profile.starting() + sudo.withoutPassword(profile);
  }

  /** @throws HostFailure.CannotRun when this machine can't do it, or none could */
  static void refuse(String host, Command command, ShellProfile profile) throws HostFailure.CannotRun {
    refuseUnsendable(host, command);
    if (!profile.failsPipelines() && Pipelines.mayBeIn(command.text())) {
      throw new HostFailure.CannotRun(host,
          "`" + host + "` has no shell with `pipefail`, so a failure inside a pipeline would go unnoticed",
          "Install bash on the host, or write the command without `|`.");
    }
  }

  /** Whether the login shell may read it, and everybody on the machine. */
  static boolean mayBeOnALine(String script, Command command, ShellProfile profile) {
    return profile.loginShellQuotes() && command.environment().isEmpty() && script.length() <= LONGEST_ON_A_LINE;
  }

  /** What the command's shell does, after it has said its marks. */
  static String script(Command command, ShellProfile profile) {
    var script = new StringBuilder();
    if (profile.failsPipelines()) {
      script.append("set -o pipefail;");
    }
    if (command.directory().isPresent()) {
      script.append("upg_d=" + ShellQuote.word(directory(command)) + ";" + NodeScript.PREFIX_CD.text());
    }
    script.append(exports(command));
    // eval reads the text as a whole, here-documents and all, after the marks and with none of our variables left.
    return script.append("eval 'unset upg_u upg_n upg_d;'").append(ShellQuote.word(command.text())).toString();
  }

  private static String exports(Command command) {
    return new TreeMap<>(command.environment()).entrySet().stream()
        .map(variable -> "export " + variable.getKey() + "=" + ShellQuote.word(variable.getValue()) + ";")
        .collect(Collectors.joining());
  }

  /** One line for a waiting shell. */
  static byte[] line(String script) {
    return bytes(script + "\n");
  }

  /** {@code read} takes one line, so a newline inside of single quotes comes from a variable. */
  static String onOneLine(String script) {
    return script.indexOf('\n') < 0 ? script : NodeScript.PREFIX_NEWLINE.text() + withoutNewlines(script);
  }

  /** The same for a shell that has the variable already. */
  static String withoutNewlines(String script) {
    return script.replace("\n", NEWLINE);
  }

  /** The argument for {@code cd}; empty if there is none. */
  static String directory(Command command) {
    return command.directory().map(directory -> directory.equals("-") ? "./-" : directory).orElse("");
  }

  private static void refuseUnsendable(String host, Command command) throws HostFailure.CannotRun {
    refuseNul(host, "The command", command.text());
    refuseNul(host, "The directory", command.directory().orElse(""));
    var user = command.user().orElse("x");
    if (user.isEmpty() || user.startsWith("-") || user.chars().anyMatch(c -> c <= ' ')) {
      throw new HostFailure.CannotRun(host, "`" + user.strip() + "` isn't a valid user name",
          "Specify a user that exists on `" + host + "`.");
    }
    for (Map.Entry<String, String> variable : command.environment().entrySet()) {
      if (!VARIABLE_NAME.matcher(variable.getKey()).matches()) {
        throw new HostFailure.CannotRun(host,
            "`" + variable.getKey() + "` isn't a valid environment variable name",
            "Use letters, digits and `_`, and don't start with a digit.");
      }
      refuseNul(host, "The environment variable `" + variable.getKey() + "`", variable.getValue());
    }
  }

  private static void refuseNul(String host, String what, String value) throws HostFailure.CannotRun {
    if (value.indexOf('\0') >= 0) {
      throw new HostFailure.CannotRun(host, what + " contains a NUL character, which can't be passed to a shell",
          "Encode binary data, for example with base64.");
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
