package dev.upg.tests.endtoend;

import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.RunFolder;
import dev.upg.run.journal.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Asserts on a journal that whatever takes a server out of service directly follows a last check for its node: a stop, a restart, a reboot, and the
 * first change of a drain or a hand-over. No other change for the node, prompt, resume or wait may come between.
 *
 * <p>The journal has nodes, not processes, so a node that the run has stopped needs no further check until its next start. It shows a wait only by
 * the time that has passed. The machines' scenarios run this file as a program, so it uses no other test class.
 */
public final class LastCheckRule {
  /** The interpreter repeats a check that is five seconds old, however slow the machine is. It sends no request between that and the intent. */
  private static final Duration LIFETIME = Duration.ofSeconds(15);
  private static final String DRAIN = "_drain";
  private static final String HOST_TURN = "patch_with";
  /** No mark identifies a hand-over. The last two move the leaders of Pegasus's and OpenMLDB's partitions. */
  private static final Set<String> HAND_OVERS = Set.of("transfer_leadership", "hand_over", "migrate_node", DRAIN);
  /** OpenMLDB repairs replicas before it moves any leader, and within its {@code stop}. That takes nothing out of service. */
  private static final String REPAIR = "recover_replicas";
  /**
   * DolphinDB's offline steps and Patroni's major upgrade stop the whole database on purpose, and Kafka's {@code restore_config} stops a broker that has
   * failed to start.
   */
  private static final Set<String> EXEMPT_FUNCTIONS = Set.of("stop_all", "roll_back_all", "roll_back_single",
      "restore_config", "_stop_patroni");
  /** These have no database's protocol: a test's own calls of single steps, and the playbooks for toy servers. */
  private static final List<String> EXEMPT_PLAYBOOKS = List.of("statements.upg", "crash/every-statement.upg",
      "fleet/upgrade.upg");

  private final Map<String, Turn> turns = new HashMap<>();
  private final Map<Place, Entry.Intent> intents = new HashMap<>();
  private final List<String> violations = new ArrayList<>();
  private List<String> lastChecked = List.of();

  /** The work on one node. */
  private static final class Turn {
    private Instant checked = Instant.EPOCH;
    /** Why there is no current check; empty if there is one. */
    private String flaw = "there was no last check";
    private boolean isStopped;
    private boolean isDraining;
    private boolean isHandingOver;

    void end() {
      isStopped = false;
      isDraining = false;
      isHandingOver = false;
    }

    void outdate(String cause) {
      if (flaw.isEmpty()) {
        flaw = cause + " came after the last check";
      }
    }
  }

  private LastCheckRule() {}

  /** Asserts the rule for the runs of the current directory. */
  public static void main(String[] arguments) throws IOException {
    assertOnRuns(Path.of("").toAbsolutePath());
  }

  static void assertOnRuns(Path directory) throws IOException {
    for (var run : RunFolder.all(directory)) {
      if (Files.exists(run.journal())) {
        assertOn(run.contents().entries());
      }
    }
  }

  /** Asserts the rule for a journal that names its playbook. */
  static void assertOn(List<Entry> entries) {
    assertOn(Path.of(((Entry.Opened) entries.getFirst()).facts().get("playbook")), entries);
  }

  static void assertOn(Path playbook, List<Entry> entries) {
    var found = violations(entries);
    if (!found.isEmpty() && EXEMPT_PLAYBOOKS.stream().noneMatch(playbook::endsWith)) {
      throw new AssertionError(
          playbook + " took a server out of service without a fresh last check:\n" + String.join("\n", found));
    }
  }

  static List<String> violations(List<Entry> entries) {
    var rule = new LastCheckRule();
    entries.forEach(rule::follow);
    return rule.violations;
  }

  private void follow(Entry entry) {
    switch (entry) {
      case Moment.LastCheck check -> checked(check);
      case Moment.PromptClosed prompt -> outdateAll("a prompt");
      case Entry.Began began -> outdateAll("a " + began.how());
      case Entry.Node node when node.state() == Entry.Node.State.DONE && !node.helper() -> turn(node.node()).end();
      case Entry.Intent intent when intent.key().calls().contains(REPAIR) -> turn(subject(intent)).outdate("a repair");
      case Entry.Intent intent -> begin(intent);
      case Entry.Result result when intents.containsKey(result.key()) -> complete(intents.get(result.key()));
      default -> {
      }
    }
  }

  private void checked(Moment.LastCheck check) {
    lastChecked = List.copyOf(check.nodes());
    for (var node : check.nodes()) {
      turn(node).checked = check.at();
      turn(node).flaw = "";
    }
  }

  private void begin(Entry.Intent intent) {
    intents.put(intent.key(), intent);
    var node = subject(intent);
    var turn = turn(node);
    boolean drains = intent.meaning().kind() == ChangeMeaning.Kind.DRAINS;
    boolean handsOver = handsOver(intent);
    boolean takesOut = intent.meaning().takesDown() || (drains && !turn.isDraining)
        || (handsOver && !turn.isHandingOver);
    var age = Duration.between(turn.checked, intent.at());
    if (age.compareTo(LIFETIME) > 0) {
      turn.outdate("a wait of " + age.toSeconds() + "s");
    }
    if (takesOut && !turn.isStopped && !turn.flaw.isEmpty() && !isExempt(intent.key())) {
      violations.add(node + ": " + turn.flaw + ", before `" + intent.title() + "` in " + intent.key().calls());
    }
    turn.isDraining |= drains;
    turn.isHandingOver |= handsOver;
    turn.outdate("`" + intent.title() + "`");
  }

  private void complete(Entry.Intent intent) {
    var kind = intent.meaning().kind();
    // A hand-over inside a `@disrupts` action is recorded as a stop, but its server still runs.
    if ((kind == ChangeMeaning.Kind.STOPS && !handsOver(intent)) || kind == ChangeMeaning.Kind.STARTS) {
      turn(subject(intent)).isStopped = kind == ChangeMeaning.Kind.STOPS;
    }
  }

  private static boolean handsOver(Entry.Intent intent) {
    return intent.key().calls().stream().anyMatch(HAND_OVERS::contains);
  }

  /**
   * The node whose turn it is. The change may be sent to another, also from a loop within that turn. Outside a loop over nodes, the journal doesn't
   * say whose leaders a drain moves, so that is taken from the last check. So is the drained server in a host's turn, which may have another's name.
   */
  private String subject(Entry.Intent intent) {
    var candidates = new ArrayList<>(intent.key().itemNames().toList().reversed());
    if (intent.key().calls().contains(DRAIN)) {
      candidates.addAll(lastChecked);
    }
    if (intent.key().calls().contains(HOST_TURN)
        && (handsOver(intent) || intent.meaning().kind() == ChangeMeaning.Kind.DRAINS)) {
      candidates.addAll(0, lastChecked);
    }
    intent.node().ifPresent(candidates::add);
    return intent.target().orElse(candidates.isEmpty() ? "" : candidates.getFirst());
  }

  /** No check may hold up the restore of a setting. */
  private static boolean isExempt(Place place) {
    return place.isIn(Step.Part.LEAVE) || place.calls().stream().anyMatch(EXEMPT_FUNCTIONS::contains);
  }

  private void outdateAll(String cause) {
    turns.values().forEach(turn -> turn.outdate(cause));
  }

  private Turn turn(String node) {
    return turns.computeIfAbsent(node, name -> new Turn());
  }
}
