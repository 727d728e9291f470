package dev.upg.transport.host;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The sudo passwords of a run. Nodes may share an account that locks after a few failures, so a password is tried on one node at a time until
 * one has accepted it, and on no further node once one has rejected it. Thread-safe.
 */
public final class SudoPasswords {
  /** A shorter one can't be masked in command output. */
  private static final int SHORTEST = 4;

  /** Reads a node's password from the inventory, which may mean opening a vault. */
  @FunctionalInterface
  public interface Source { Optional<String> read() throws HostFailure.BadSudoPassword; }

  /**
   * What the inventory has for a node.
   *
   * @param isSet whether the node is known to have a password; otherwise it may be in an encrypted file
   * @param plain the password, unless it is encrypted
   */
  public record Given(Source source, boolean isSet, Optional<String> plain) {
    @Override
    public String toString() {
      return "<hidden>";
    }
  }

  private final Map<String, Given> given;
  private final Map<String, SudoLogin> logins = new ConcurrentHashMap<>();
  private final Set<String> known = new HashSet<>();
  private final List<Consumer<String>> masks = new ArrayList<>();
  /** Held while the operator is asked, or a password is tried for the first time. */
  private final ReentrantLock turn = new ReentrantLock();
  private final Set<String> accepted = new HashSet<>();
  /** By password, the node that rejected it. */
  private final Map<String, String> rejected = new ConcurrentHashMap<>();
  private volatile Optional<Function<String, Optional<String>>> prompt = Optional.empty();
  private volatile Optional<String> typed = Optional.empty();

  /** Takes what the inventory has, by node name. */
  public SudoPasswords(Map<String, Given> given) {
    this.given = new ConcurrentHashMap<>(given);
    given.values().forEach(one -> one.plain().filter(SudoPasswords::isUsable).ifPresent(known::add));
  }

  /** The question is asked at most once, with the name of the first node that needs a password and has none. */
  public void askWhenNeeded(Function<String, Optional<String>> question) {
    prompt = Optional.of(question);
  }

  /** The password of every node that has none in the inventory. */
  public void useByDefault(String password) {
    typed = Optional.of(password);
    remember(password);
  }

  /** Gives a server that was found on a host the password of that host. */
  public void share(String host, String server) {
    if (given.containsKey(host)) {
      given.put(server, given.get(host));
    }
  }

  public SudoLogin of(String node) {
    return logins.computeIfAbsent(node, name -> new SudoLogin(name, this));
  }

  /** Whether the node has a password without anyone being asked for it. */
  public boolean isSet(String node) {
    return typed.isPresent() || Optional.ofNullable(given.get(node)).filter(Given::isSet).isPresent();
  }

  /** Those that have been read or typed so far. */
  public synchronized Set<String> known() {
    return Set.copyOf(known);
  }

  /** The mask gets each password before it is sent anywhere. */
  public synchronized void maskWith(Consumer<String> mask) {
    masks.add(mask);
    known.forEach(mask);
  }

  boolean mayHave(String node) {
    return given.containsKey(node) || prompt.isPresent() || typed.isPresent();
  }

  /** The node's password, which sudo has accepted; empty if it has none. */
  Optional<String> authenticate(String node, SudoLogin.Trial trial) throws HostFailure, InterruptedException {
    String password;
    turn.lockInterruptibly();
    try {
      var found = find(node);
      if (found.isEmpty()) {
        return found;
      }
      password = found.get();
      if (rejected.containsKey(password)) {
        throw HostFailure.BadSudoPassword.rejected(node,
            "sudo has already rejected this password on `" + rejected.get(password) + "`");
      }
      if (!accepted.contains(password)) {
        attempt(node, password, trial);
        accepted.add(password);
        return found;
      }
    } finally {
      turn.unlock();
    }
    attempt(node, password, trial);
    return Optional.of(password);
  }

  void reject(String node, String password) {
    rejected.putIfAbsent(password, node);
  }

  private void attempt(String node, String password, SudoLogin.Trial trial) throws HostFailure, InterruptedException {
    try {
      trial.authenticate(password);
    } catch (HostFailure.BadSudoPassword wrong) {
      reject(node, password);
      throw wrong;
    }
  }

  private Optional<String> find(String node) throws HostFailure.BadSudoPassword {
    var own = given.get(node);
    var found = own == null ? Optional.<String>empty() : own.source().read();
    if (found.isEmpty() && typed.isEmpty() && prompt.isPresent()) {
      typed = prompt.get().apply(node);
      prompt = Optional.empty();
    }
    found = found.or(() -> typed);
    if (found.isPresent() && !isUsable(found.get())) {
      throw HostFailure.BadSudoPassword.unusable(node,
          "it must have at least " + SHORTEST + " characters, and no line break or other control character");
    }
    found.ifPresent(this::remember);
    return found;
  }

  /** sudo would take what follows a line break for a second attempt. */
  private static boolean isUsable(String password) {
    return password.length() >= SHORTEST && password.chars().noneMatch(c -> Character.isISOControl(c) && c != '\t');
  }

  private synchronized void remember(String password) {
    if (isUsable(password) && known.add(password)) {
      masks.forEach(mask -> mask.accept(password));
    }
  }
}
