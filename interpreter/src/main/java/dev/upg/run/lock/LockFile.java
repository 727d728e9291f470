package dev.upg.run.lock;

import dev.upg.machines.host.Command;
import dev.upg.machines.host.CommandResult;
import dev.upg.machines.host.HostFailure;
import dev.upg.machines.host.OutputListener;
import dev.upg.machines.host.ShellQuote;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The lock's file on one node. Each answer is judged by what the script printed. */
final class LockFile {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /**
   * A folder in which everybody may replace everybody's file: in the folder for temporary files itself only its owner may. Not in
   * {@code TMPDIR}, which may be each user's own, and where it can be not in {@code /tmp}, which a restart empties.
   */
  private static final String PLACE = "n=$(date +%s);d=\"${" + LockNode.FOLDER + ":-}\";"
      + "[ -n \"$d\" ]||{ d=/var/tmp;[ -d $d ]&&[ -w $d ]||d=/tmp; };d=\"$d/upg-lock\";"
      + "[ -d \"$d\" ]||mkdir -m 0777 \"$d\" 2>/dev/null||[ -d \"$d\" ]||mkdir \"$d\"||exit 90;"
      + "[ ! -L \"$d\" ]||{ echo \"$d is a symbolic link\" >&2;exit 90; };";

  /** {@code ln} and {@code mv} would put the file into a folder, and say that all is well. */
  private static final String NO_FOLDER = "[ ! -d \"$l\" ]||{ echo \"$l is a directory\" >&2;exit 90; };";

  /** Reads the new content and puts the node's time under it; `-C`: nobody else's file is written over. */
  private static final String NEW = "rm -f \"$t\"&&(umask 022;set -C;{ cat&&printf 'renewed=%s\\n' \"$n\"; } >\"$t\")||exit 90;";

  private static final String TELL = "echo held;echo \"now=$n\";cat \"$l\"";

  /** Takes the place of a condition, and of what follows when the lock is had. */
  private static final String HOLD = "if ln \"$t\" \"$l\" 2>/dev/null;then rm -f \"$t\";%2$secho ours;"
      + "elif %1$s;then mv -f \"$t\" \"$l\"&&{ %2$secho ours; };else rm -f \"$t\";" + TELL + ";fi";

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
    var text = execute(place() + "r=" + record() + ";[ ! -f \"$r\" ]||{ echo last;echo \"now=$n\";cat \"$r\"; }",
        Optional.empty());
    return found(text.lines().toList()) instanceof LockFailure.Held held ? Optional.of(held) : Optional.empty();
  }

  /** Takes the lock, or renews it where the run has it. @return why not: who has it, or that nobody knows who */
  Optional<LockFailure> hold(Holder me) throws HostFailure, InterruptedException {
    return ask(place() + NEW + holding(me), me);
  }

  /** Takes it from a run, and from nobody else: one of two who try that at the same time has it then. */
  Optional<LockFailure> takeFrom(String run, Holder me) throws HostFailure, InterruptedException {
    return take(file -> isOf(run, file), me);
  }

  /** The same with a file that names nobody. */
  Optional<LockFailure> takeFromNobody(Holder me) throws HostFailure, InterruptedException {
    return take(file -> "! grep -q '^run=.' \"" + file + "\"", me);
  }

  private Optional<LockFailure> take(UnaryOperator<String> isGiven, Holder me)
      throws HostFailure, InterruptedException {
    return ask(
        place() + NEW + "if " + isGiven.apply("$l") + "&&mv \"$l\" \"$t.old\" 2>/dev/null;then " + isGiven.apply(
            "$t.old")
            + "||ln \"$t.old\" \"$l\" 2>/dev/null;rm -f \"$t.old\";fi;" + holding(me),
        me);
  }

  /** Removes a lock of this run. */
  void release(Holder me) throws HostFailure, InterruptedException {
    // The run may have worked on the node ever since its lock was renewed.
    var record = "(umask 022;{ grep -v '^renewed=' \"$l\";echo \"renewed=$n\"; } >\"$t\")&&mv -f \"$t\" " + record()
        + "||rm -f \"$t\";";
    execute(place() + "if " + isOf(me.run(), "$l") + ";then " + (changed ? record : "") + "rm -f \"$l\";fi", Optional
        .empty());
  }

  private String holding(Holder me) {
    var record = "ln -f \"$l\" " + record() + " 2>/dev/null;";
    return HOLD.formatted(isOf(me.run(), "$l"), changed ? record : "");
  }

  private String record() {
    return "\"$d/\"" + ShellQuote.word(node.record());
  }

  private String place() {
    return PLACE + "l=\"$d/\"" + ShellQuote.word(node.key()) + ";t=\"$l.$$\";" + NO_FOLDER;
  }

  private static String isOf(String run, String file) {
    return "grep -q -x -F " + ShellQuote.word("run=" + run) + " \"" + file + "\" 2>/dev/null";
  }

  private Optional<LockFailure> ask(String script, Holder me) throws HostFailure, InterruptedException {
    var lines = execute(script, Optional.of(me.text())).lines().toList();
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

  private String execute(String script, Optional<String> stdin) throws HostFailure, InterruptedException {
    var environment = node.folder().map(folder -> Map.of(LockNode.FOLDER, folder)).orElse(Map.of());
    var result = result(new Command(script, Optional.empty(), Optional.empty(), environment, stdin, Optional.empty(),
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
