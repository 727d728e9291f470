package dev.upg.run.event;

import dev.upg.language.diagnostic.Names;
import dev.upg.run.json.JsonField;
import dev.upg.run.json.JsonField.Written;
import dev.upg.transport.host.ShellQuote;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * How a run leaves its cluster, or has it now: what a person needs to know before going to bed.
 *
 * @param nodes in the order of the loops
 * @param settings temporary ones that nobody has restored, each with its node and old values
 * @param health what the last health check said; empty when the run had none
 * @param commands what can be typed now
 * @param briefSettings the settings for the screen, without long values
 * @param serving empty unless a status probe has answered
 */
public record ClusterStatus(List<Node> nodes, @JsonField(name = "stillSet") List<String> settings,
    Optional<Health> health,
    @JsonField(written = Written.NEVER) List<Command> commands,
    @JsonField(written = Written.NEVER) List<String> briefSettings,
    @JsonField(written = Written.NEVER) Optional<Serving> serving) {
  public ClusterStatus(List<Node> nodes, List<String> settings, Optional<Health> health, List<Command> commands,
      List<String> briefSettings) {
    this(nodes, settings, health, commands, briefSettings, Optional.empty());
  }

  public ClusterStatus {
    nodes = List.copyOf(nodes);
    settings = List.copyOf(settings);
    commands = List.copyOf(commands);
    briefSettings = List.copyOf(briefSettings);
  }

  public enum State {
    DONE, IN_PROGRESS,
    /** A change that may disrupt it was sent, and no check has passed since. */
    MAY_BE_DOWN,
    /** Changed, and its work didn't come to its end; but no change was disruptive, or a check has passed since. */
    UNFINISHED,
    /** A loop was through with it, and another one wasn't yet. */
    PENDING,
    /** By a command that succeeded, outside of loops or in a helper loop. */
    CHANGED, NOT_TOUCHED,
    /** The operator has declared it dead for good. */
    GIVEN_UP
  }

  /** What the terminal says instead of a state, where more is known. Programs keep reading the state. */
  public enum Detail {
    /** Of {@code MAY_BE_DOWN}: its server had no process when the run ended. */
    DOWN,
    /** Of {@code NOT_TOUCHED}, {@code UNFINISHED} and {@code PENDING}: it only got an upload, made a backup, or handed over. */
    PREPARED_ONLY,
    /** Of {@code MAY_BE_DOWN}: its server was started and responded when the run ended, but no health check has passed. */
    RESPONDING_BUT_NOT_VERIFIED,
    /** Of {@code NOT_TOUCHED} in a rollback: it is as the undone run has left it. */
    NOT_ROLLED_BACK;

    private String words() {
      return this == PREPARED_ONLY ? "not restarted" : name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /**
   * One of several servers on a node.
   *
   * @param down whether it had no process when the run ended
   * @param responding whether it reported its version then
   * @param before its version before the run. {@code version} and {@code changedSince} are as for a {@link Node}
   */
  public record Server(String name, boolean mayBeDown, boolean down,
      @JsonField(written = Written.NEVER) boolean responding, Optional<String> before, Optional<String> version,
      boolean changedSince) {
    public static Server untouched(String name, boolean mayBeDown) {
      return new Server(name, mayBeDown, false, false, Optional.empty(), Optional.empty(), false);
    }
  }

  /** Such as {@code db-1 (tablet)}. */
  public static String title(String node, List<String> servers) {
    return servers.isEmpty() ? node : node + " (" + String.join(", ", servers) + ")";
  }

  /**
   * @param version the one seen last; empty when none was seen
   * @param changedSince whether it may run another one by now
   * @param unchanged whether it is done although its loops changed nothing
   * @param servers empty unless it is known to have several
   * @param installed the version that the run has installed on its only server
   */
  public record Node(String name, State state, Optional<String> version, boolean changedSince,
      @JsonField(written = Written.IF_SET) boolean unchanged, Optional<Detail> detail,
      @JsonField(written = Written.IF_SET) List<Server> servers,
      @JsonField(written = Written.NEVER) Optional<String> installed) {
    public Node(String name, State state, Optional<String> version, boolean changedSince, boolean unchanged) {
      this(name, state, version, changedSince, unchanged, Optional.empty(), List.of(), Optional.empty());
    }

    /** The same after a probe has found these servers without a process. A node's only server needs no name. */
    public Node foundDown(Collection<String> names) {
      var found = servers.stream().map(server -> new Server(server.name(), server.mayBeDown(),
          server.down() || names.contains(server.name()), server.responding(), server.before(), server.version(),
          server.changedSince()));
      return new Node(name, state, version, changedSince, unchanged, Optional.of(Detail.DOWN), found.toList(),
          installed);
    }

    public Node foundResponding() {
      return new Node(name, state, version, changedSince, unchanged, Optional.of(Detail.RESPONDING_BUT_NOT_VERIFIED),
          servers, installed);
    }

    public boolean isDown() {
      return detail.equals(Optional.of(Detail.DOWN));
    }

    /** Its name, with the servers that its {@link #label} is about if that says that they may be down. */
    public String title() {
      boolean isProven = servers.stream().anyMatch(Server::down);
      return ClusterStatus.title(name, inQuestion(server -> server.down() || !isProven));
    }

    /** Its {@link #label} for each server in question: {@code tablet down, nameserver may be down}. */
    public String labelByServer() {
      var proven = inQuestion(Server::down);
      var responding = inQuestion(server -> !server.down() && server.responding());
      var others = inQuestion(server -> !server.down() && !server.responding());
      var parts = new ArrayList<String>();
      if (!proven.isEmpty()) {
        parts.add(String.join(", ", proven) + " " + label());
      }
      if (!others.isEmpty()) {
        parts.add(String.join(", ", others) + " " + (proven.isEmpty() ? label() : word()));
      }
      if (!responding.isEmpty()) {
        parts.add(String.join(", ", responding) + " " + Detail.RESPONDING_BUT_NOT_VERIFIED.words());
      }
      return parts.isEmpty() ? label() : String.join(", ", parts);
    }

    /** The servers that have a version; none if the node's own is true of all. */
    public List<Server> differingVersions() {
      var seen = servers.stream().filter(server -> server.version().isPresent()).toList();
      boolean areAlike = seen.size() == servers.size()
          && seen.stream().allMatch(one -> one.version().equals(version) && one.changedSince() == changedSince)
          && seen.stream().flatMap(one -> one.before().stream()).distinct().count() <= 1;
      return areAlike ? List.of() : seen;
    }

    private List<String> inQuestion(Predicate<Server> isWanted) {
      return servers.stream()
          .filter(server -> state == State.MAY_BE_DOWN && server.mayBeDown() && isWanted.test(server))
          .map(Server::name).toList();
    }

    /** Its state in the terminal. */
    public String label() {
      return detail.map(Detail::words).orElseGet(this::word);
    }

    /** Its state in the reports. */
    public String word() {
      return unchanged ? "checked only" : state.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /**
   * @param passes empty when it couldn't be asked
   * @param text the condition, and who keeps it from holding or why it couldn't be asked
   */
  public record Health(Instant at, Optional<Boolean> passes, String text) {}

  /**
   * @param purpose one word: {@code continue}
   * @param text as it is typed
   * @param remark may be empty
   */
  public record Command(String purpose, String text, String remark) {
    public static final String FIX_FIRST = "after fixing the cause";
    /** Of a practice run: its cluster has ended with it. */
    public static final Command AGAIN = new Command("continue", "run the same command again", "");

    /** This command with the option that it needs, if any, and then with each option that is a choice. */
    public List<Command> with(List<Option> options) {
      BiFunction<String, Option, Command> adding = (title, option) -> new Command(title,
          option.text().isEmpty() ? text : text + (equals(AGAIN) ? " with " : " ") + option.text(), option.remark());
      return Stream.concat(
          Stream.of(options.stream().filter(Option::isNeeded).findFirst().map(option -> adding.apply(purpose, option))
              .orElse(this)),
          options.stream().filter(option -> !option.isNeeded()).map(option -> adding.apply("or", option))).toList();
    }

    /** @param remark may be empty */
    public static Command abort(String typed, String remark) {
      return new Command("abandon", typed, remark);
    }

    public static List<Command> toResume(String resume, String remark, List<Option> options) {
      return new Command("continue", resume, remark)
          .with(options.stream().filter(option -> option.fallback().isEmpty()).toList());
    }

    /** Of a run that can be resumed. */
    public static List<Command> toContinue(String resume, String remark, Optional<Command> rollback, String abort,
        List<Option> options, ClusterStatus status) {
      return Stream.of(toResume(resume, remark, options).stream(), rollback.stream(),
          Stream.of(abort(abort + Option.neededBy("abort", options), abortRemark(status))),
          options.stream().flatMap(option -> option.toFallBack(abort))).flatMap(some -> some).toList();
    }

    /** Restoring a setting can put a server that is down back into service, so the remark names both. */
    private static String abortRemark(ClusterStatus status) {
      var down = status.mayBeDown();
      if (status.briefSettings.isEmpty()) {
        return "ends the run: no rollback" + (down.isEmpty() ? "" : ", no start of " + Names.of(down));
      }
      return "ends the run: no rollback; restores the settings"
          + (down.isEmpty() ? "" : ", even if " + Names.of(down) + (down.size() == 1 ? " is" : " are") + " down");
    }
  }

  /**
   * An option that leads past the failure that ended a run.
   *
   * @param text empty for the command as it is, after an option that is needed
   * @param isNeeded whether the command would fail the same way without it, or probably would
   * @param fallback if it is no option of a resume: the command that follows the abort. Both take the option
   * @param alsoFor the other commands that need it: {@code rollback}, {@code abort}
   */
  public record Option(String text, String remark, boolean isNeeded,
      Optional<String> fallback, @JsonField(written = Written.IF_SET) List<String> alsoFor) {
    public Option(String text, String remark, boolean isNeeded, Optional<String> fallback) {
      this(text, remark, isNeeded, fallback, List.of());
    }

    public Option(String text, String remark, boolean isNeeded) {
      this(text, remark, isNeeded, Optional.empty());
    }

    public static final Option RERUN = new Option("--rerun", "repeats the commands before the failure", false);
    public static final Option RERUN_SKIPPED = new Option("--rerun", "repeats the command despite `on resume skip`",
        true);
    public static final Option RERUN_FOR_SECRET = new Option("--rerun", "repeats the change for a new secret", true);
    public static final Option RERUN_EDITED = new Option("--edited rerun",
        "runs the new command; `--edited skip` doesn't", true);

    /** The answer to the {@code confirm} that a run has stopped at, if it has, and else these. */
    public static List<Option> of(Optional<String> waitingFor, List<Option> others) {
      return waitingFor.map(
          confirm -> List.of(new Option("--approve " + ShellQuote.word(confirm), "answers yes to this question", true)))
          .orElse(others);
    }

    /** What to add to a command other than a resume, with a leading space; may be empty. */
    public static String neededBy(String command, List<Option> options) {
      return options.stream().filter(option -> option.isNeeded && option.alsoFor.contains(command)).findFirst()
          .map(option -> " " + option.text).orElse("");
    }

    public static Option givingUp(String node, Optional<String> fallback) {
      var remark = "only if " + node + " will never return" + (fallback.isEmpty() ? "" : "; the others need it");
      return new Option("--give-up " + ShellQuote.word(node) + " --reason TEXT", remark, false, fallback);
    }

    public Stream<Command> toFallBack(String abort) {
      return fallback.stream().flatMap(
          next -> Stream.of(new Command("or", abort + " " + text, remark), new Command("then", next + " " + text, "")));
    }
  }

  /** Without nodes that have left the inventory before anything was changed there. */
  public ClusterStatus onlyTouchedOr(Set<String> inventory) {
    return new ClusterStatus(nodes.stream().filter(node -> node.state() != State.NOT_TOUCHED || inventory.contains(node
        .name())).toList(), settings, health, commands, briefSettings, serving);
  }

  public ClusterStatus with(List<Command> typed) {
    return new ClusterStatus(nodes, settings, health, typed, briefSettings, serving);
  }

  /** The titles of the nodes that are down, or may be. One that responds isn't among them. */
  public List<String> mayBeDown() {
    return nodes.stream()
        .filter(node -> node.state() == State.MAY_BE_DOWN
            && !node.detail().equals(Optional.of(Detail.RESPONDING_BUT_NOT_VERIFIED)))
        .map(Node::title).toList();
  }
}
