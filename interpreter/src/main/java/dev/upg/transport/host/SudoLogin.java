package dev.upg.transport.host;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/** What sudo asks of one node's login. It outlives a connection. The password is read and sent only if sudo asks for it. Thread-safe. */
public final class SudoLogin {
  /** Has no password, and nobody to ask for one. */
  public static final SudoLogin NONE = new SudoPasswords(Map.of()).of("");

  /** What sudo does about becoming one user. */
  public enum Need { NOTHING, PASSWORD, REFUSES }

  /** Asks sudo on the node, without running a command. */
  public interface Trial {
    Need need() throws HostFailure, InterruptedException;

    /** Throws {@link HostFailure.BadSudoPassword} if sudo rejects it. */
    void authenticate(String password) throws HostFailure, InterruptedException;
  }

  private final String node;
  private final SudoPasswords passwords;
  private final ReentrantLock preparing = new ReentrantLock();
  /** By the user to become; empty if sudo asks for none. */
  private final Map<String, Optional<String>> prepared = new ConcurrentHashMap<>();
  private volatile boolean isRejected;

  SudoLogin(String node, SudoPasswords passwords) {
    this.node = node;
    this.passwords = passwords;
  }

  /**
   * Finds out once whether becoming this user takes a password, and checks it. If there is no password to be had, or sudo refuses for another
   * reason, the command itself reports that.
   */
  public void prepare(String user, Trial trial) throws HostFailure, InterruptedException {
    if (!prepared.containsKey(user) && passwords.mayHave(node)) {
      preparing.lockInterruptibly();
      try {
        if (!prepared.containsKey(user)) {
          switch (trial.need()) {
            case NOTHING -> prepared.put(user, Optional.empty());
            case PASSWORD ->
              passwords.authenticate(node, trial).ifPresent(password -> prepared.put(user, Optional.of(password)));
            case REFUSES -> {
            }
          }
        }
      } finally {
        preparing.unlock();
      }
    }
    if (isRejected && prepared.getOrDefault(user, Optional.empty()).isPresent()) {
      throw HostFailure.BadSudoPassword.rejected(node, "sudo has already rejected this password on `" + node + "`");
    }
  }

  /** What to give sudo, after {@link #prepare}. */
  public Optional<String> password(String user) {
    return isRejected ? Optional.empty() : prepared.getOrDefault(user, Optional.empty());
  }

  /** sudo has rejected the password that it accepted before. */
  public void reject(String user) {
    password(user).ifPresent(password -> {
      isRejected = true;
      passwords.reject(node, password);
    });
  }
}
