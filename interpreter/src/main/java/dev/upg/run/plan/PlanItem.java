package dev.upg.run.plan;

import dev.upg.run.journal.Place;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Something that a run would do. {@code since} says after which change it is known for certain: what stands here is as of now. It is
 * empty where nothing that the run does before can make it different.
 */
public sealed interface PlanItem {
  Optional<String> since();

  /** This item, then all that are inside of it. */
  default Stream<PlanItem> all() {
    List<PlanItem> inside = switch (this) {
      case Block block -> block.items();
      case Wait wait -> wait.nudges();
      default -> List.of();
    };
    return Stream.concat(Stream.of(this), inside.stream().flatMap(PlanItem::all));
  }

  /**
   * A command that would be sent, or another change of a node.
   *
   * @param text as sent, secrets hidden; what isn't known yet is in it as {@code (known after …)}
   * @param user as whom, when that isn't the login's
   * @param directory where, when that isn't the login's
   * @param stdin what it reads, secrets hidden
   * @param timeout after which it is ended
   * @param retry that clause, with its values
   * @param target what it changes: the node, or "the cluster"
   */
  record Change(String node, String text, Optional<String> user, Optional<String> directory, Optional<String> stdin,
      Duration timeout, Optional<String> retry, String target, Optional<String> since) implements PlanItem {}

  /**
   * What would be waited for.
   *
   * @param condition as written
   * @param text what its {@code as} clause says now; empty without one
   * @param library whether the library waits
   * @param times so often in a row
   * @param values of the parts of the condition that look at the cluster, as of now
   * @param holds whether it holds now; empty when that can't be told
   * @param nudges what is repeated until it holds
   */
  record Wait(String condition, String text, boolean library, long times, Duration every, Duration timeout,
      Map<String, String> values,
      Optional<Boolean> holds, List<PlanItem> nudges, Optional<String> since) implements PlanItem {}

  /**
   * A statement that isn't a change.
   *
   * @param shown its text for people, which saved plans don't compare
   * @param brief that text without the library's source; empty if nothing else is worth a line
   */
  record Remark(Kind kind, String text, Optional<String> since, String shown, Optional<String> brief)
      implements
        PlanItem {
    public Remark(Kind kind, String text, Optional<String> since) {
      this(kind, text, since, text);
    }

    public Remark(Kind kind, String text, Optional<String> since, String shown) {
      this(kind, text, since, shown, Optional.of(shown));
    }

    public enum Kind {
      /** Holds already: an {@code ensure} with nothing to do. */
      HOLDS,
      /** A {@code require}, or a {@code fail} that isn't expected, that the run decides. */
      CHECK,
      /** A question to the person at the terminal. */
      ASK, PAUSE, SAY,
      /** A version that was seen. */
      VERSION,
      /** Variables that were discovered. */
      FOUND,
      /** How a file would change: a heading, and then the lines of a unified diff. */
      DIFF,
      /** What fails unless an earlier change removes its cause. */
      WARNING,
      /** What can't be foretold. */
      UNKNOWN,
      /** For people only: a hook's title, and then the lines of its command. */
      HOOK
    }
  }

  /**
   * Items that belong together.
   *
   * @param title as people call it: the node's name, the scope's call, the step's title, the loop's header
   * @param facts more about it, by name
   * @param loop present for a loop over nodes
   */
  record Block(Kind kind, String title, Map<String, String> facts, List<PlanItem> items, Optional<String> since,
      Optional<Loop> loop)
      implements
        PlanItem {
    public Block(Kind kind, String title, Map<String, String> facts, List<PlanItem> items, Optional<String> since) {
      this(kind, title, facts, items, since, Optional.empty());
    }

    /** @param waves the names of the nodes that work side by side */
    public record Loop(Place route, List<List<String>> waves) {}

    /** A fact of a block that the library declares. */
    public static final String LIBRARY = "library";
    /** For people only: a fact of a block whose title is the source of a ready-made playbook. */
    public static final String READY_MADE = "ready-made";
    /** Facts of a scope: what {@code enter as} and {@code leave as} say. */
    public static final String TEXT = "text";
    public static final String RESTORES = "restores";
    /** A fact of a loop with {@code parallel}: a line for each wave, with what limits it. */
    public static final String WAVES = "waves";
    /** Of a loop: its group, if one of its nodes has another server in another group. */
    public static final String ROLE = "role";
    /** A fact of an {@code ensure} that is expected to hold without its block. */
    public static final String REPAIR = "repair";

    public boolean isRepair() {
      return facts.containsKey(REPAIR);
    }

    public enum Kind {
      /** A loop over nodes: {@code nodes}, {@code skipped}, {@code batch}. */
      LOOP,
      /** One node of a loop, {@code index} from 1. */
      NODE, STEP, SCOPE,
      /** How a scope is entered and left, with what it says itself: {@code on resume}, {@code on failure}. */
      ENTER, LEAVE, GUARD,
      /** Only if its title turns out to be so. */
      IF, ELSE,
      /** Once for each item of a list that isn't known yet. */
      EACH,
      /** As the condition of an {@code ensure} doesn't hold. */
      ENSURE
    }
  }
}
