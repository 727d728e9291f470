package dev.upg.run.effect;

import dev.upg.language.diagnostic.Code;
import dev.upg.transport.host.HostFailure;

/** The code and headline of what went wrong with a node: the same in a run, in a plan and before a run begins. */
public record HostError(Code code, String title) {
  public static HostError of(HostFailure failure, String node) {
    return switch (failure) {
      case HostFailure.Unreachable e -> new HostError(Code.HOST_UNREACHABLE, "`" + node + "` can't be reached");
      case HostFailure.UnknownHostKey e ->
        new HostError(Code.HOST_KEY_UNKNOWN, "Can't connect to `" + node + "`: unknown host key");
      case HostFailure.ChangedHostKey e ->
        new HostError(Code.HOST_KEY_CHANGED, "Can't connect to `" + node + "`: the host key has changed");
      case HostFailure.KeyRefused e -> new HostError(Code.KEY_REFUSED, "`" + node + "` refused the login");
      case HostFailure.CannotConnect e ->
        new HostError(Code.NO_SHELL, "Can't connect to `" + node + "`: " + e.getMessage());
      case HostFailure.BadSudoPassword e -> new HostError(Code.NO_SHELL,
          e.isRejected()
              ? "sudo rejected the password on `" + node + "`"
              : "Can't use the sudo password for `" + node + "`");
      case HostFailure.OutsidePractice e ->
        new HostError(Code.NO_SHELL, "A command on this machine needs `--practice-local DIR`");
      case HostFailure.CannotRun e -> new HostError(Code.NO_SHELL, "`" + node + "` can't run this command");
      case HostFailure.ConnectionLost e ->
        new HostError(Code.CONNECTION_LOST, "The connection to `" + node + "` was lost");
      case HostFailure.EndUnknown e ->
        new HostError(Code.CONNECTION_LOST, "The result of a command on `" + node + "` is unknown");
      case HostFailure.TimedOut e ->
        new HostError(Code.COMMAND_TIMED_OUT, "A command timed out on `" + node + "`");
      case HostFailure.KilledBySignal e ->
        new HostError(Code.KILLED_BY_SIGNAL, "A command on `" + node + "` was killed");
    };
  }
}
