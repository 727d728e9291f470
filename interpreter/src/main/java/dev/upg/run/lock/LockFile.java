package dev.upg.run.lock;

import dev.upg.machines.host.Command;
import dev.upg.machines.host.CommandResult;
import dev.upg.machines.host.HostFailure;
import dev.upg.machines.host.NodeScript;
import dev.upg.machines.host.OutputListener;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The lock's file on one node. Each answer is judged by what {@code lock.sh} printed. */
final class LockFile {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final LockNode node;
  private volatile boolean changed;

  LockFile(LockNode node) {
    this.node = node;
  }

  String node() {
    return node.name();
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
    var text = execute(script("last", node.key(), node.record()));
    return found(text.lines().toList()) instanceof LockFailure.Held held ? Optional.of(held) : Optional.empty();
  }

  /** Takes the lock, or renews it where the run has it. @return why not: who has it, or that nobody knows who */
  Optional<LockFailure> hold(Holder me) throws HostFailure, InterruptedException {
    return ask("hold", "", me);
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
    execute(script("release", node.key(), record(), me.run()));
  }

  private String record() {
    return changed ? node.record() : "";
  }

  private static String script(String... arguments) {
    return NodeScript.LOCK.with(List.of(arguments));
  }

  private Optional<LockFailure> ask(String action, String former, Holder me) throws HostFailure, InterruptedException {
    var lines = execute(script(action, node.key(), record(), me.run(), former, me.text().replace('\0', ' '))).lines()
        .toList();
    return lines.equals(List.of("ours")) ? Optional.empty() : Optional.of(found(lines));
  }

  /** @param lines a word, the node's time, and the file */
  private LockFailure found(List<String> lines) {
    var fields = new LinkedHashMap<String, String>();
    for (var line : lines.subList(Math.min(2, lines.size()), lines.size())) {
      int equals = line.indexOf('=');
      if (equals > 0) {
        fields.put(line.substring(0, equals), line.substring(equals + 1));
      }
    }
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
  private CommandResult result(Command command) throws HostFailure, InterruptedException {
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
