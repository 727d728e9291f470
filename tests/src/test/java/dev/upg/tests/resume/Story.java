package dev.upg.tests.resume;

import java.util.List;
import java.util.stream.IntStream;

/**
 * What happens to a run. After the last round, the operator fixes every cause and repeats the last command until the run is over.
 *
 * @param size the number of nodes
 * @param leader the number of the node that leads at first, from 1
 * @param limit the value of {@code --limit}; empty for none
 * @param disasters those of {@code upg run}
 * @param rerunsEdits the operator's choice if a resume fails after an edit: {@code --edited rerun}, or else {@code --edited skip}. With the first, the operator also
 *        gives up a dead node at once, and otherwise only when upg offers that
 */
record Story(int size, int leader, List<String> limit, List<Disaster> disasters, List<Round> rounds,
    boolean rerunsEdits) {
  /**
   * A resume or an abort. After an abort, every round is one.
   *
   * @param fixes whether the operator first fixes what the earlier disasters and changes broke
   * @param changes what happens before the command
   */
  record Round(boolean fixes, List<Change> changes, boolean aborts, List<Disaster> disasters) {}

  /**
   * Strikes at a change that a node receives. It is tied to a statement, so it keeps its meaning when the playbook shrinks.
   *
   * @param statement the id that the change carries, {@link #ANY} or {@link #START}
   * @param skipped how many such changes pass first
   * @param entries for a kill, how many more journal entries are written first
   */
  record Disaster(Disaster.Kind kind, int statement, int skipped, int entries) {
    static final int ANY = 0;
    /** For a kill: count the entries from the start of the process. */
    static final int START = -1;

    enum Kind {
      KILL_BEFORE_ENTRY, KILL_AFTER_ENTRY,
      /** A kill that also loses the entries that weren't synced. */
      POWER_LOSS, CTRL_C,
      /** The command fails without an effect until the cause is fixed. */
      FAILED_COMMAND,
      /** The next start command succeeds, but the server doesn't come up. */
      FAILED_START,
      /** Checks and guards are false until the cause is fixed. */
      UNHEALTHY, LOST_REQUEST, LOST_REPLY,
      /** The node stays unreachable until the cause is fixed. */
      OUTAGE_BEFORE_EFFECT, OUTAGE_AFTER_EFFECT, REBOOT_BEFORE_EFFECT, REBOOT_AFTER_EFFECT,
      /** The command has its effect, and then gets SIGTERM. */
      SHUTDOWN, FULL_DISK,
      /** The control machine sleeps for an hour during the next wait. */
      SUSPENSION,
      /** The command succeeds, and prints more than upg keeps. */
      HUGE_OUTPUT,
      /** From now on, this process can't write to the store. It saves the rest of its journal on the nodes, where the next one finds it. */
      STORE_OUTAGE,
      /** The process has a terminal, and nobody answers its first prompt. In the end it gets Ctrl-C. */
      NO_ANSWER,
      /** The process has a terminal. At its first failure prompt, the operator fixes the cause and retries. */
      RETRY;

      boolean isTerminal() {
        return this == NO_ANSWER || this == RETRY;
      }

      boolean kills() {
        return this == KILL_BEFORE_ENTRY || this == KILL_AFTER_ENTRY || this == POWER_LOSS;
      }
    }

    @Override
    public String toString() {
      return kind + (kind.kills() ? " " + entries + " entries after " : " at ") + (statement == START
          ? "the start"
          : "change " + (skipped + 1) + (statement == ANY ? "" : " of s" + statement));
    }
  }

  /** @param subject the id of a statement for an edit, otherwise the number of a node */
  record Change(Change.Kind kind, int subject) {
    enum Kind {
      LEADER_MOVED, NODE_DOWN, NODE_DEAD, UPGRADED_BY_HAND, INVENTORY_REVERSED, FILE_REPLACED, OTHER_LOGIN, SETTINGS_EXPIRED, COMMAND_PREFIXED, COMMAND_INSERTED,
      /** Every {@code work} command does something else now. */
      COMMANDS_REPLACED,
      /** The operator starts a server that is down, with the new version. */
      STARTED_BY_HAND,
      /** The node keeps its name, and gets a machine from the old image. */
      MACHINE_REPLACED,
      /** The operator corrects the parameter of every {@code work} command, and passes it only until upg has taken it. */
      PARAMETER_CORRECTED,
      /** From this round on, the operator rolls the run back. The subject selects one of {@link RollbackPlaybooks}. */
      ROLLBACK;

      /** {@link Variants} adds these to a story. */
      boolean isVariant() {
        return this == PARAMETER_CORRECTED || this == ROLLBACK;
      }

      boolean isEdit() {
        return this == COMMAND_PREFIXED || this == COMMANDS_REPLACED || this == COMMAND_INSERTED;
      }
    }

    @Override
    public String toString() {
      return kind + switch (kind) {
        case LEADER_MOVED, NODE_DOWN, NODE_DEAD, UPGRADED_BY_HAND, STARTED_BY_HAND, MACHINE_REPLACED -> " n" + subject;
        case COMMAND_PREFIXED, COMMAND_INSERTED -> " s" + subject;
        case INVENTORY_REVERSED, FILE_REPLACED, OTHER_LOGIN, SETTINGS_EXPIRED, COMMANDS_REPLACED, PARAMETER_CORRECTED ->
          "";
        case ROLLBACK -> " " + subject;
      };
    }
  }

  List<String> nodes() {
    return IntStream.rangeClosed(1, size).mapToObj(number -> "n" + number).toList();
  }

  boolean has(Change.Kind kind) {
    return rounds.stream().flatMap(round -> round.changes.stream()).anyMatch(change -> change.kind == kind);
  }

  boolean selects(String node) {
    return limit.isEmpty() || limit.contains(node);
  }

  @Override
  public String toString() {
    var text = new StringBuilder(size + " nodes, n" + leader + " leads\nrun"
        + (limit.isEmpty() ? "" : " --limit " + String.join(",", limit)) + with(disasters));
    for (var round : rounds) {
      text.append(round.fixes ? "\nfix; " : "\n");
      round.changes.forEach(change -> text.append(change).append("; "));
      text.append(round.aborts ? "abort" : "resume").append(with(round.disasters));
    }
    return text.toString();
  }

  private static String with(List<Disaster> disasters) {
    return disasters.isEmpty() ? "" : " with " + disasters;
  }
}
