package dev.upg.transport.shell;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.NodeScript;
import dev.upg.transport.host.ShellQuote;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** What to start for a job, and what to send to its stdin. */
final class JobLaunch {
  private static final String NOBODY = "-";
  /** A shell reads a request one byte at a time, so more input than this is cheaper on a channel of its own. */
  private static final int LONGEST_INLINE_INPUT = 8 * 1024;
  /** See {@code buffer.sh}. */
  private static final int BUFFER_BYTES = 4096;

  private JobLaunch() {}

  /** @throws HostFailure.CannotRun when this machine can't do it, or none could */
  static Launch starting(String host, Command command, String job, ShellProfile profile)
      throws HostFailure.CannotRun {
    Launch.refuse(host, command, profile);
    var about = ShellQuote.words(List.of(job, command.user().orElse(NOBODY))) + " ";
    var kind = command.restores() ? "restore " : "";
    var start = Start.of(command, profile, false);
    var source = (start.input.length == 0 ? "none " : "whole ") + start.input.length;
    var sudo = Sudo.of(command);
    var password = sudo.flatMap(Sudo::password);
    var request = Start.of(command, profile, true).inline(kind)
        .map(words -> "run " + about + words + sudo.map(Sudo::assignment).orElse(""));
    return launch(NodeScript.SINGLE,
        (password.isPresent() ? "password " : "") + about + source + " " + kind + start.words,
        start.exports, Launch.together(password.map(Launch::line).orElse(new byte[0]), start.input),
        sudo.isPresent() ? 2 : 1, profile, request);
  }

  /**
   * @param words what the keeper runs, quoted as one argument
   * @param exports commands that set its environment
   */
  private record Start(String words, String exports, byte[] input) {
    /** @param isPrivate whether the words and exports reach the node without being on a command line */
    static Start of(Command command, ShellProfile profile, boolean isPrivate) {
      var sudo = Sudo.of(command);
      var first = (sudo.isEmpty() ? NodeScript.PREFIX_STDERR : NodeScript.PREFIX_PID).text();
      var script = Launch.script(command, profile);
      var input = command.stdin().orElse("").getBytes(StandardCharsets.UTF_8);
      boolean mayBeOnALine = Launch.mayBeOnALine(script, command, profile);
      if (mayBeOnALine && SimpleCommand.is(command)) {
        var simple = List.of("simple", Launch.directory(command), command.text(),
            first + "unset upg_u;eval " + ShellQuote.word(command.text()));
        return new Start(ShellQuote.word(ShellQuote.words(simple) + " " + profile.evaluatingShell()), "", input);
      }
      if (sudo.isEmpty() && (mayBeOnALine || isPrivate && script.length() <= LONGEST_INLINE_INPUT)) {
        return new Start(
            ShellQuote.word(profile.evaluatingShell()), "export upg_u=" + ShellQuote.word(first + script) + ";", input);
      }
      // The script precedes the input. sudo would clear it from the environment.
      boolean isShort = profile.hasBuiltinPrintf() && isShortText(command.stdin().orElse(""));
      var moveInput = input.length == 0
          ? Launch.NO_INPUT
          : "upg_i=" + (isShort ? "short;" : "long;") + NodeScript.PREFIX_INPUT.text();
      return new Start(ShellQuote.word(sudo.map(other -> other.words(profile)).orElse(profile.waitingShell())), "",
          Launch.together(Launch.line(Launch.onOneLine(first + moveInput + script)), input));
    }

    /** The input and the arguments for a request; empty if the input is too long. */
    Optional<String> inline(String jobKind) {
      if (input.length > LONGEST_INLINE_INPUT) {
        return Optional.empty();
      }
      var kind = input.length > BUFFER_BYTES ? "file " : "text ";
      return Optional.of((input.length == 0 ? "none 0" : kind + format(input)) + " " + jobKind + words + ";" + exports);
    }
  }

  /** Whether it fits in a buffer and survives the {@code read} of every shell. */
  private static boolean isShortText(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length <= BUFFER_BYTES
        && text.chars().noneMatch(c -> Character.isISOControl(c) && !Character.isWhitespace(c));
  }

  /** @param marks as the job was started with */
  static Launch following(JobPath job, int marks, ShellProfile profile) {
    return launch(NodeScript.FOLLOW, job.arguments(), "", new byte[0], marks, profile, Optional.empty());
  }

  static Launch resident(ShellProfile profile) {
    return launch(NodeScript.RESIDENT, "", "", new byte[0], 0, profile, Optional.empty());
  }

  /** A line for a waiting shell. */
  static byte[] asking(NodeScript script, String jobs) {
    return Launch.line("set -- " + jobs + ";" + script.text());
  }

  /** A quoted format for which printf prints exactly these bytes, in any locale. No digit follows an escape, since some shells would read it as a fourth. */
  private static String format(byte[] bytes) {
    var format = new StringBuilder("'");
    boolean isEscaped = false;
    for (byte b : bytes) {
      isEscaped = b < ' ' || b > '~' || "%\\'-".indexOf(b) >= 0 || isEscaped && Character.isDigit(b);
      if (isEscaped) {
        format.append('\\').append(b >> 6 & 3).append(b >> 3 & 7).append(b & 7);
      } else {
        format.append((char) b);
      }
    }
    return format.append('\'').toString();
  }

  /** The login shell replaces itself with one that has the script and its arguments in the environment, where no search finds them. */
  private static Launch launch(NodeScript script, String arguments, String exports, byte[] input, int marks,
      ShellProfile profile,
      Optional<String> request) {
    var keeper = script == NodeScript.FOLLOW ? "" : " upg_k=" + ShellQuote.word(NodeScript.KEEPER.text());
    var all = exports + "export upg_x=" + ShellQuote.word("set -- " + arguments + ";" + script.text()) + keeper + ";";
    var shell = "sh -c 'eval \"$upg_x\"' upg";
    var byStdin = Launch.together(Launch.line(Launch.onOneLine(all + "exec " + shell)), input);
    return profile.loginShellQuotes()
        ? new Launch(all + profile.starting() + shell, input, marks, byStdin, request)
        : new Launch(profile.waitingCommandLine(), byStdin, marks, byStdin, request);
  }
}
