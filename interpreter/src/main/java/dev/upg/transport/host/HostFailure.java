package dev.upg.transport.host;

import java.time.Duration;
import java.util.regex.Pattern;

/** Why there is no exit status. Each kind asks for another reaction of the person at the terminal. */
public abstract sealed class HostFailure extends Exception {
  private final String host;
  private final String remedy;

  private HostFailure(String host, String message, String remedy, Throwable cause) {
    super(message, cause);
    this.host = host;
    this.remedy = remedy;
  }

  /** The host as the inventory calls it. */
  public String host() {
    return host;
  }

  /** What the person can do now. */
  public String remedy() {
    return remedy;
  }

  /** Whether the command is known not to run any more, or never to have begun. */
  public boolean isOver() {
    return switch (this) {
      case TimedOut timedOut -> timedOut.ended;
      case PrintedTooMuch tooMuch -> tooMuch.ended;
      default -> !(this instanceof ConnectionLost || this instanceof EndUnknown);
    };
  }

  /** Whether the machine wasn't even told of the command; where it was, what it said before tells. */
  public boolean isBeforehand() {
    return this instanceof Unreachable || this instanceof UnknownHostKey || this instanceof ChangedHostKey
        || this instanceof KeyRefused || this instanceof CannotRun && !(this instanceof CannotWrite);
  }

  /** Whether the host may be down. */
  public boolean isNoAnswer() {
    return this instanceof Unreachable || this instanceof ConnectionLost;
  }

  /** No connection: refused, no route, name not found, timed out, or no common algorithm. */
  public static final class Unreachable extends HostFailure {
    /** Ours, and those of glibc, macOS and musl for a name that DNS doesn't have. */
    private static final Pattern UNKNOWN_NAME = Pattern.compile(
        "unknown host name|Name or service not known|nodename nor servname|Name does not resolve");

    /** @param ssh the command that reaches the host by hand, as {@code ssh -p 2222 ops@db-1} */
    public Unreachable(String host, String ssh, String message, Throwable cause) {
      super(host, message, check(message) + ". `" + ssh + "` must work from this machine.", cause);
    }

    private static String check(String message) {
      return UNKNOWN_NAME.matcher(message).find()
          ? "Check the host name (`ansible_host`, or `HostName` in the OpenSSH configuration) and DNS"
          : message.contains("Connection refused")
              ? "Check the port, and that the SSH server is running"
              : "Check the address, the network and the firewall";
    }
  }

  /** The host's key isn't in any known_hosts file. */
  public static final class UnknownHostKey extends HostFailure {
    /**
     * @param ssh the command that reaches the host by hand, as {@code ssh -p 2222 ops@db-1}
     * @param knownHosts the file that the key belongs into
     */
    public UnknownHostKey(String host, String ssh, String keyType, String fingerprint, String knownHosts) {
      super(host, "The host key of `" + host + "` (" + keyType + " " + fingerprint + ") isn't in " + knownHosts,
          "Compare the fingerprint with the host's own (`ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub` there), then connect once with `"
              + ssh + "` to add it.",
          null);
    }
  }

  /** known_hosts has another key for this host. */
  public static final class ChangedHostKey extends HostFailure {
    /** @param place the entry that disagrees, as {@code file:line} */
    public ChangedHostKey(String host, String keyType, String fingerprint, String place) {
      super(host,
          "The host key of `" + host + "` has changed: found " + keyType + " " + fingerprint
              + ", which doesn't match known_hosts",
          "Either the host was reinstalled or someone is intercepting the connection. Verify the new key, then remove the old entry ("
              + place + ").",
          null);
    }
  }

  /** The host accepted none of the keys offered. */
  public static final class KeyRefused extends HostFailure {
    /** @param tried the user and each key that was offered or couldn't be used, with the reason */
    public KeyRefused(String host, String message, String tried) {
      super(host, message + " (" + tried + ")",
          "Set the correct user and key (`ansible_user`, `ansible_ssh_private_key_file`, or the OpenSSH configuration), or add the key to ssh-agent.",
          null);
    }
  }

  /** The connection broke while the command ran: whether it was finished isn't known. */
  public static final class ConnectionLost extends HostFailure {
    private final boolean isJob;

    public ConnectionLost(String host, String message, Throwable cause) {
      this(host, false, message, cause);
    }

    /** @param isJob whether the command goes on without its connection */
    public ConnectionLost(String host, boolean isJob, String message, Throwable cause) {
      super(host, message, isJob
          ? "The command keeps running on `" + host + "`: `upg resume` waits for it to finish and doesn't run it twice."
          : "The command may have run, or may still be running: check `" + host + "` before you continue.", cause);
      this.isJob = isJob;
    }

    /** The same with why there is no way back. */
    public ConnectionLost and(HostFailure wayBack) {
      return new ConnectionLost(host(), isJob, getMessage() + "; then: " + wayBack.getMessage(), wayBack);
    }
  }

  /** The command was started as a job, and how it ended can't be told any more. */
  public static final class EndUnknown extends HostFailure {
    public EndUnknown(String host, String message) {
      super(host, message, "Check what the command did on `" + host + "` before you continue.", null);
    }
  }

  /** The command was ended by a signal that upg didn't send. */
  public static sealed class KilledBySignal extends HostFailure {
    private final String signal;

    /** @param signal without SIG, as {@code KILL} */
    public KilledBySignal(String host, String signal) {
      this(host, signal, "The command was killed by signal " + signal, signal.equals("KILL")
          ? "Someone killed it, or the host ran out of memory (`dmesg | grep -i oom`)."
          : "Check what sent the signal on `" + host + "`.");
    }

    private KilledBySignal(String host, String signal, String message, String remedy) {
      super(host, message, remedy, null);
      this.signal = signal;
    }

    public String signal() {
      return signal;
    }
  }

  /** A change keeps its output on its host's disk until it is read; upg ended one that would have filled it. */
  public static final class PrintedTooMuch extends KilledBySignal {
    private final boolean ended;

    /** @param ended whether the process group is known to be gone */
    public PrintedTooMuch(String host, boolean ended) {
      super(host, "TERM",
          "The command exceeded the output limit of 1 GiB" + (ended ? " and was killed" : " and could not be killed"),
          "Check its output in the log: it may be stuck repeating a prompt. Redirect long output to a file.");
      this.ended = ended;
    }
  }

  /** It ran longer than its timeout; its process group was ended. */
  public static final class TimedOut extends HostFailure {
    private final Duration timeout;
    private final boolean ended;

    /** @param ended whether the process group is known to be gone */
    public TimedOut(String host, Duration timeout, boolean ended) {
      super(host, "The command timed out" + (ended ? " and was killed" : " and could not be killed"),
          ended
              ? "Find out why it hangs, or increase its `timeout`."
              : "The host may be down or cut off. If it responds, find out why the command hangs.",
          null);
      this.timeout = timeout;
      this.ended = ended;
    }

    public Duration timeout() {
      return timeout;
    }
  }

  /** The host can't run the command as asked: no shell that fails a pipeline, sudo refuses, no place for a job. */
  public static sealed class CannotRun extends HostFailure {
    public CannotRun(String host, String message, String remedy) {
      super(host, message, remedy, null);
    }
  }

  /** No connection was tried, or it was refused here: the way to the host or the host's key has to be set right first. */
  public static sealed class CannotConnect extends CannotRun {
    public CannotConnect(String host, String message, String remedy) {
      super(host, message, remedy);
    }

    public static CannotConnect revokedKey(String host, String key, String place) {
      return new CannotConnect(host, "The host key of `" + host + "` (" + key + ") is revoked by " + place,
          "Find out why the key was revoked before you connect. The host needs a new key.");
    }
  }

  /** The host, or one of its jump hosts, has a setting that the built-in client doesn't support. */
  public static final class NeedsOpenSsh extends CannotConnect {
    private final String place;
    private final String setting;

    public NeedsOpenSsh(String host, String place, String setting) {
      super(host, place + ": " + setting + " isn't supported by the built-in client",
          "Run again with `--transport auto` or `--transport openssh`.");
      this.place = place;
      this.setting = setting;
    }

    public String place() {
      return place;
    }

    public String setting() {
      return setting;
    }
  }

  /** sudo asks for a password, and the one that was given is wrong or can't be used. */
  public static final class BadSudoPassword extends CannotRun {
    private final boolean isRejected;

    private BadSudoPassword(String host, String message, String remedy, boolean isRejected) {
      super(host, message, remedy);
      this.isRejected = isRejected;
    }

    public static BadSudoPassword rejected(String host, String message) {
      return new BadSudoPassword(host, message,
          "Correct `ansible_become_password`, or the password that you typed. To avoid locking the account, upg doesn't try it again.",
          true);
    }

    public static BadSudoPassword unusable(String host, String why) {
      return new BadSudoPassword(host, "The sudo password of `" + host + "` can't be used: " + why,
          "Set `ansible_become_password` to the password, in plain text or encrypted with Ansible Vault.", false);
    }

    /** Whether sudo has seen it. */
    public boolean isRejected() {
      return isRejected;
    }
  }

  /** A run on a practice cluster has sent a request to {@code this_machine()}. */
  public static final class OutsidePractice extends CannotRun {
    public OutsidePractice(String host) {
      super(host, "A practice run doesn't use `this_machine()`, which can reach real systems",
          "Skip this step with a parameter. To really run it, with your credentials, add `--practice-local DIR`.");
    }
  }

  /** The job didn't start and never will. */
  public static final class NoJobDirectory extends CannotRun {
    public NoJobDirectory(String host, String why) {
      super(host, "Can't create a job directory on `" + host + "`, so the command wasn't started: " + why,
          "The SSH user needs a writable home directory with free space (`df -h ~`, `df -i ~`).");
    }
  }

  /** A job of another login is still running, and this one can neither follow nor end it. */
  public static final class OtherLoginBusy extends CannotRun {
    public OtherLoginBusy(String host, String known) {
      super(host, known + " It is still running.",
          "Resume under that login, which can read the result, or wait until the command has finished.");
    }
  }

  /** The host runs commands, but a file of upg's own can't be written there. */
  public static final class CannotWrite extends CannotRun {
    public CannotWrite(String host, String message, String remedy) {
      super(host, message, remedy);
    }
  }
}
