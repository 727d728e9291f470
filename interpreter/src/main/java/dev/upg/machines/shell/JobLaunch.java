package dev.upg.machines.shell;

import dev.upg.machines.host.Command;
import dev.upg.machines.host.HostFailure;
import dev.upg.machines.host.NodeScript;
import dev.upg.machines.host.ShellQuote;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** What to start for a job, and what to send to its stdin. */
final class JobLaunch {
  private static final String NOBODY = "-";
  /** A shell reads a request one byte at a time, so more input than this is cheaper on a channel of its own. */
  private static final int LONGEST_INLINE_INPUT = 8 * 1024;

  private JobLaunch() {}

  /**
   * @param fileBytes the size of the file that is sent after {@link Launch#stdin}
   * @throws HostFailure.CannotRun when this machine can't do it, or none could
   */
  static Launch starting(String host, Command command, String job, long fileBytes, ShellProfile profile)
      throws HostFailure.CannotRun {
    Launch.refuse(host, command, profile);
    var script = (command.user().isPresent() ? NodeScript.PREFIX_PID : NodeScript.PREFIX_STDERR).text()
        + Launch.script(command, profile);
    boolean onALine = Launch.mayBeOnALine(script, command, profile);
    var input = new ByteArrayOutputStream();
    if (!onALine) {
      input.writeBytes(Launch.line(Launch.onOneLine(script)));
    }
    input.writeBytes(command.stdin().orElse("").getBytes(StandardCharsets.UTF_8));
    var shell = onALine ? profile.shell() + " -c " + ShellQuote.word(script) : profile.waitingShell();
    if (onALine && SimpleCommand.is(command)) {
      shell = "simple " + ShellQuote.words(List.of(Launch.directory(command), command.text())) + " " + profile.shell()
          + " -c " + ShellQuote.word(NodeScript.PREFIX_STDERR.text() + "eval " + ShellQuote.word(command.text()));
    }
    var about = ShellQuote.words(List.of(job, command.user().orElse(NOBODY))) + " ";
    var words = " " + command.user().map(Launch::sudo).orElse("") + shell;
    boolean isUpload = command.stdinFile().isPresent();
    var source = (isUpload ? "flow " : input.size() == 0 ? "none " : "whole ") + (input.size() + fileBytes);
    var inline = command.user().isPresent() && command.stdin().isPresent() ? "file " : "text ";
    Optional<String> request = isUpload || input.size() > LONGEST_INLINE_INPUT
        ? Optional.empty()
        : Optional.of("run " + about + (input.size() == 0 ? source : inline + format(input.toByteArray())) + words);
    return launch(NodeScript.SINGLE, keeper() + " " + about + source + words, input.toByteArray(),
        command.user().isPresent() ? 2 : 1, profile, request);
  }

  /** @param marks as the job was started with */
  static Launch following(String job, int marks, ShellProfile profile) {
    return launch(NodeScript.FOLLOW, job, new byte[0], marks, profile, Optional.empty());
  }

  static Launch resident(ShellProfile profile) {
    return launch(NodeScript.BECOME, ShellQuote.word(NodeScript.RESIDENT.text()) + " " + keeper(), new byte[0], 0,
        profile, Optional.empty());
  }

  /** A line for a waiting shell. */
  static byte[] asking(NodeScript script, String jobs) {
    return Launch.line("set -- " + jobs + ";" + script.text());
  }

  private static String keeper() {
    return ShellQuote.word(NodeScript.KEEPER.text());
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

  private static Launch launch(NodeScript script, String arguments, byte[] input, int marks, ShellProfile profile,
      Optional<String> request) {
    var line = "sh -c " + ShellQuote.word(script.text()) + " upg " + arguments;
    var byStdin = Launch.together(Launch.line(Launch.onOneLine("exec " + line)), input);
    return profile.loginShellQuotes()
        ? new Launch(profile.starting() + line, input, marks, byStdin, request)
        : new Launch(profile.waitingCommandLine(), byStdin, marks, byStdin, request);
  }
}
