package dev.upg.run.lock;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.NodeScript;
import dev.upg.transport.host.OutputListener;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** The lock's file on one node. Each answer is judged by what {@code lock.sh} printed. */
final class LockFile {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final LockNode node;
  private final BooleanSupplier isLeased;
  private final Predicate<Holder> isReleased;
  private volatile boolean changed;
  private volatile boolean wasOurs;

  LockFile(LockNode node) {
    this(node, () -> true, holder -> false);
  }

  /**
   * @param isLeased whether no other process can have taken over the run
   * @param isReleased whether a lock is only there because its node was down when it was released
   */
  LockFile(LockNode node, BooleanSupplier isLeased, Predicate<Holder> isReleased) {
    this.node = node;
    this.isLeased = isLeased;
    this.isReleased = isReleased;
  }

  /** The file in which a node remembers that a run has released its locks. It names the last process that did. */
  static LockFile releaseOf(String run, LockNode node) {
    return about(run, "released", node);
  }

  /** The file in which a node remembers who has taken a run over to roll it back. */
  static LockFile takeoverOf(String run, LockNode node) {
    return about(run, "taken", node);
  }

  private static LockFile about(String run, String event, LockNode node) {
    return new LockFile(new LockNode(node.name(), node.key() + "." + event + "." + run.replaceAll("[^\\w.-]", "_"),
        node.host(), node.folder()));
  }

  String node() {
    return node.name();
  }

  String key() {
    return node.key();
  }

  boolean isOf(LockNode other) {
    return node.equals(other);
  }

  /** From now on the node also keeps the name of the run beside its lock, and longer than that. */
  void willChange() {
    changed = true;
  }

  /** Which run changed the node last, and how long ago; empty when nobody knows. */
  Optional<LockFailure.Held> lastChange() throws HostFailure, InterruptedException {
    return read(node.record());
  }

  /** Who has the lock. Changes nothing. */
  Optional<LockFailure.Held> peek() throws HostFailure, InterruptedException {
    return read(node.key());
  }

  private Optional<LockFailure.Held> read(String file) throws HostFailure, InterruptedException {
    var text = execute(script("last", node.key(), file));
    return found(text.lines().toList()) instanceof LockFailure.Held held ? Optional.of(held) : Optional.empty();
  }

  /** Takes the lock, or renews it where the run has it. @return why not: who has it, or that nobody knows who */
  Optional<LockFailure> hold(Holder me) throws HostFailure, InterruptedException {
    if (wasOurs && !isLeased.getAsBoolean() && peek().isEmpty()) {
      // A successor may have finished the run and released the lock.
      throw new HostFailure.CannotWrite(node.name(), "the lock file is gone", "Resume the run.");
    }
    var found = ask("hold", "", me);
    return found.isPresent() && found.get() instanceof LockFailure.Held held
        && (me.succeeds(held.holder()) || isReleased.test(held.holder()))
            ? takeFrom(held.holder().owner(), me)
            : found;
  }

  /** Takes it from a run, and from nobody else: one of two who try that at the same time has it then. */
  Optional<LockFailure> takeFrom(String run, Holder me) throws HostFailure, InterruptedException {
    return ask("take", run, me);
  }

  /** The same with a file that names nobody. */
  Optional<LockFailure> takeFromNobody(Holder me) throws HostFailure, InterruptedException {
    return takeFrom("", me);
  }

  /** Removes a lock of this run. */
  void release(Holder me) throws HostFailure, InterruptedException {
    execute(script("release", node.key(), record(), me.owner()));
  }

  /** Removes a lock of this process or of an earlier one of the run. */
  void releaseEarlier(Holder me) throws HostFailure, InterruptedException {
    release(me.fence() > 1 ? peek().map(LockFailure.Held::holder).filter(me::succeeds).orElse(me) : me);
  }

  private String record() {
    return changed ? node.record() : "";
  }

  private static String script(String... arguments) {
    return NodeScript.LOCK.with(List.of(arguments));
  }

  private Optional<LockFailure> ask(String action, String former, Holder me) throws HostFailure, InterruptedException {
    var lines = execute(script(action, node.key(), record(), me.owner(), former, me.text().replace('\0', ' '))).lines()
        .toList();
    boolean isOurs = lines.equals(List.of("ours"));
    wasOurs |= isOurs;
    return isOurs ? Optional.empty() : Optional.of(found(lines));
  }

  /** @param lines a word, the node's time, and the file */
  private LockFailure found(List<String> lines) {
    var fields = Holder.fields(lines.subList(Math.min(2, lines.size()), lines.size()));
    return fields.getOrDefault("run", "").isEmpty()
        ? new LockFailure.Unreadable(node.name(), lines.size() > 2 ? lines.get(2) : "")
        : new LockFailure.Held(node.name(), Holder.of(fields), idle(lines, fields));
  }

  private String execute(String script) throws HostFailure, InterruptedException {
    var environment = node.folder().map(folder -> Map.of(LockNode.FOLDER, folder)).orElse(Map.of());
    var result = result(
        new Command(script, Optional.empty(), Optional.empty(), environment, Optional.empty(), Optional.empty(),
            TIMEOUT, Optional.empty()));
    if (!result.succeeded()) {
      throw new HostFailure.CannotWrite(node.name(), "can't write the lock file: "
          + (result.stderr().isBlank() ? "exit status " + result.code() : result.stderr().strip()),
          "Make sure the lock directory is writable and its disk isn't full.");
    }
    return result.stdout();
  }

  /** All of the scripts may be repeated, so one broken connection doesn't keep a run from its lock. */
  CommandResult result(Command command) throws HostFailure, InterruptedException {
    try {
      return node.host().execute(command, OutputListener.NONE);
    } catch (HostFailure.ConnectionLost e) {
      return node.host().execute(command, OutputListener.NONE);
    }
  }

  /** A clock that went backwards has no say: the lock counts as fresh. */
  private static Duration idle(List<String> lines, Map<String, String> fields) {
    var now = lines.size() < 2 ? "" : lines.get(1).replaceFirst("^now=", "");
    var renewed = fields.getOrDefault("renewed", "");
    if (!now.matches("\\d{1,12}") || !renewed.matches("\\d{1,12}")) {
      return Duration.ZERO;
    }
    return Duration.ofSeconds(Math.max(0, Long.parseLong(now) - Long.parseLong(renewed)));
  }
}
