package dev.upg.language.check;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A line of a function's {@code ##} comment that starts with {@code @}. The language reference describes each kind.
 *
 * @param rest the text after the name
 */
public record Mark(Kind kind, String rest) {
  public enum Kind {
    DISRUPTS, STARTS, DRAINS, PREPARES, FINALIZES, DESTROYS, CLUSTER, INTERLOCK, RESUMABLE, REMEDIES, HARMFUL, CURRENT, DUE, GATE, DOWN, STOPPED, STATUS, ROLLBACK, COVERS, EXCUSES, STEP, SHARDED, ORDER, BRIEF, UNDO, SCOPE, TAKES, LEAST, KEEPS, LEADER_LAST, AFTER, NEEDS, VERSIONS, DEPRECATED, UNAVAILABLE, REQUIRES, ADDED, INTERNAL;

    public static Optional<Kind> named(String name) {
      return Stream.of(values()).filter(kind -> kind.word().equals(name)).findFirst();
    }

    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** The argument of {@code @step}: a part of a rolling change, in their order. */
  public enum Step {
    PREFLIGHT, BACKUP, HAND_OVER, DRAIN, STOP, INSTALL, START, CHECK, VERIFY, CONCLUDE;

    public static Optional<Step> named(String name) {
      return Stream.of(values()).filter(step -> step.word().equals(name)).findFirst();
    }

    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** The arguments, without the {@link #groups}. */
  public List<String> words() {
    var all = split();
    return groups().isEmpty() ? all : all.subList(0, all.indexOf("for"));
  }

  /** The inventory groups after the {@code for} of {@code @needs} or {@code @leader-last}. Empty if the mark applies to every node. */
  public List<String> groups() {
    return split().stream().dropWhile(word -> !((kind == Kind.NEEDS || kind == Kind.LEADER_LAST) && word.equals("for")))
        .skip(1).toList();
  }

  private List<String> split() {
    return rest.isEmpty() ? List.of() : List.of(rest.split("[\\s,]+"));
  }
}
