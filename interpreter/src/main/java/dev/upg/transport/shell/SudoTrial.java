package dev.upg.transport.shell;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SudoLogin;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Asks sudo whether becoming a user takes a password, and whether it accepts one. */
record SudoTrial(CommandSupervisor supervisor, String user) implements SudoLogin.Trial {
  private static final Duration TIMEOUT = Duration.ofSeconds(CommandEnding.ANSWER_SECONDS);

  /** The result has the password if sudo asks for one. */
  static Sudo prepare(CommandSupervisor supervisor, String user, SudoLogin login)
      throws HostFailure, InterruptedException {
    login.prepare(user, new SudoTrial(supervisor, user));
    return new Sudo(user, login.password(user));
  }

  @Override
  public SudoLogin.Need need() throws HostFailure, InterruptedException {
    var result = run(new Sudo(user, Optional.empty()));
    if (result.succeeded()) {
      return SudoLogin.Need.NOTHING;
    }
    return SudoRefusal.asksForPassword(result.stderr()) ? SudoLogin.Need.PASSWORD : SudoLogin.Need.REFUSES;
  }

  @Override
  public void authenticate(String password) throws HostFailure, InterruptedException {
    if (!supervisor.profile().hasBuiltinPrintf()) {
      throw new HostFailure.CannotRun(name(),
          "`sh` on `" + name() + "` has no built-in `printf`, so the sudo password would be in the process list",
          "Give the SSH user `NOPASSWD:` in the host's sudoers.");
    }
    var sudo = new Sudo(user, Optional.of(password));
    var result = run(sudo);
    if (!result.succeeded()) {
      throw SudoRefusal.failure(name(), sudo, result.stderr());
    }
  }

  private CommandResult run(Sudo sudo) throws HostFailure, InterruptedException {
    var command = new Command(sudo.trial(supervisor.profile()), Optional.empty(), Optional.empty(), Map.of(),
        sudo.password().map(password -> password + "\n"), Optional.empty(), TIMEOUT, Optional.empty());
    try {
      return supervisor.run(command, Optional.empty(), OutputListener.NONE);
    } catch (HostFailure.TimedOut | HostFailure.KilledBySignal e) {
      // These would be taken for the end of the command itself.
      throw new HostFailure.CannotRun(name(), "`" + sudo + "` didn't finish on `" + name() + "`: " + e.getMessage(),
          "Check that `" + sudo + " true` works on the host.");
    }
  }

  private String name() {
    return supervisor.machine().name();
  }
}
