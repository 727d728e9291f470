package dev.upg;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * A process inherits ignored signals, and Java can't handle a signal that was ignored when it started. {@code nohup}
 * ignores SIGHUP, and a script's {@code &} ignores SIGINT, so a test that sends them would depend on how the build was started.
 */
public final class Signals {
  private static final List<String> RESET = List.of("env", "--default-signal=HUP,INT");
  private static final boolean CAN_RESET = canReset();

  private Signals() {}

  /** Returns a command that runs the given one, in the same process, with these signals reset. Only GNU's env can do that. */
  public static List<String> reset(List<String> command) {
    return CAN_RESET ? Stream.concat(RESET.stream(), command.stream()).toList() : command;
  }

  private static boolean canReset() {
    try {
      return new ProcessBuilder(Stream.concat(RESET.stream(), Stream.of("true")).toList()).start().onExit().join()
          .exitValue() == 0;
    } catch (IOException noEnv) {
      return false;
    }
  }
}
