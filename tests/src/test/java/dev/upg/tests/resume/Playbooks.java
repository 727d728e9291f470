package dev.upg.tests.resume;

import dev.upg.tests.resume.Statement.Kind;
import dev.upg.tests.resume.Statement.Option;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Generates playbooks that are well-typed, succeed when undisturbed, and are safe: a violation is never the playbook's own fault. For example, no
 * {@code rescue} hides a server that is down.
 */
final class Playbooks {
  private static final int DEEPEST = 4;
  private static final int MOST_STATEMENTS = 12;
  private static final List<Kind> WEIGHTED = new TreeMap<>(Map.ofEntries(Map.entry(Kind.WORK, 9),
      Map.entry(Kind.UPLOAD, 1), Map.entry(Kind.RESTART, 6), Map.entry(Kind.SAVE, 2), Map.entry(Kind.CHECK, 2),
      Map.entry(Kind.ENSURE, 1), Map.entry(Kind.NODES, 2), Map.entry(Kind.TASKS, 1), Map.entry(Kind.PICK, 1),
      Map.entry(Kind.SCOPE, 4), Map.entry(Kind.TRY, 2), Map.entry(Kind.GUARD, 1), Map.entry(Kind.BRANCH, 2),
      Map.entry(Kind.CALL, 2), Map.entry(Kind.STEP, 1), Map.entry(Kind.LOCAL, 1))).entrySet().stream()
      .flatMap(weight -> Collections.nCopies(weight.getValue(), weight.getKey()).stream()).toList();

  private enum Rule {
    NO_RESTART, NO_RESCUE,
    /** A server may be stopped here, and then can't tell its role. */
    NO_ROLES,
    /** Equal items send equal requests, so the oracle couldn't tell their decisions apart. */
    NO_DECISIONS
  }

  /**
   * Where a statement stands.
   *
   * @param nodes the ids of the statements that name a node, outermost first
   * @param loops the ids of the enclosing loops
   * @param turn the id of the outermost loop over nodes, or 0; only its node may be restarted
   */
  private record Position(int depth, List<Integer> nodes, List<Integer> loops, int turn, Set<Rule> rules) {
    Position inside(Rule... more) {
      var all = EnumSet.noneOf(Rule.class);
      all.addAll(rules);
      all.addAll(List.of(more));
      return new Position(depth + 1, nodes, loops, turn, all);
    }

    Position naming(int id) {
      return new Position(depth, with(nodes, id), loops, turn, rules);
    }

    Position looping(int id, boolean overNodes) {
      return new Position(depth, nodes, with(loops, id), overNodes && turn == 0 ? id : turn, rules);
    }

    private static List<Integer> with(List<Integer> ids, int id) {
      return Stream.concat(ids.stream(), Stream.of(id)).toList();
    }
  }

  private final RandomGenerator random;
  private final boolean secrets;
  /** Beyond so many statements, blocks get only the least that they need. */
  private final int size;
  private int ids;

  private Playbooks(RandomGenerator random, boolean secrets, int size) {
    this.size = size;
    this.random = random;
    this.secrets = secrets;
  }

  static Playbook generate(RandomGenerator random, boolean secrets) {
    var top = new Position(0, List.of(), List.of(), 0, Set.of());
    var generator = new Playbooks(random, secrets, random.nextInt(2, MOST_STATEMENTS + 1));
    var statements = generator.block(top, 1, 2);
    if (generator.chance(12)) {
      statements
          .addFirst(new Statement(++generator.ids, Kind.CHECK, 0, Set.of(Option.SLOW_PREFLIGHT), List.of(), List.of()));
    }
    return new Playbook(statements);
  }

  private List<Statement> block(Position at, int least, int most) {
    var block = new ArrayList<Statement>();
    for (int left = ids >= size ? least : random.nextInt(least, most + 1); left > 0; left--) {
      block.add(statement(kind(at), at));
    }
    return block;
  }

  private Kind kind(Position at) {
    if (at.depth >= DEEPEST || ids >= size) {
      return Kind.WORK;
    }
    if (at.depth <= 1 && at.turn == 0 && isAllowed(Kind.NODES, at) && chance(45)) {
      return Kind.NODES;
    }
    return Stream.generate(() -> secrets && chance(25) ? Kind.SAVE : WEIGHTED.get(random.nextInt(WEIGHTED.size())))
        .filter(kind -> isAllowed(kind, at)).findFirst().orElseThrow();
  }

  private static boolean isAllowed(Kind kind, Position at) {
    return switch (kind) {
      case WORK, UPLOAD, CHECK, GUARD, CALL, STEP, LOCAL -> true;
      case RESTART -> !at.rules.contains(Rule.NO_RESTART)
          && !(at.nodes.isEmpty() && at.rules.contains(Rule.NO_DECISIONS));
      case NODES, TASKS -> at.loops.size() < 2 && !at.rules.contains(Rule.NO_DECISIONS);
      case SAVE, ENSURE, PICK, SCOPE, TRY, BRANCH -> !at.rules.contains(Rule.NO_DECISIONS);
    };
  }

  private Statement statement(Kind kind, Position at) {
    int id = ++ids;
    var options = EnumSet.noneOf(Option.class);
    boolean needsName = (kind == Kind.RESTART || kind == Kind.SAVE) && at.nodes.isEmpty();
    if (needsName || kind == Kind.PICK) {
      maybe(options, 60, Option.LEADER);
      var inside = at.inside().naming(id);
      return new Statement(id, Kind.PICK, -random.nextInt(2), options,
          needsName ? List.of(statement(kind, inside)) : block(inside, 1, 3), List.of());
    }
    int target = target(kind, at);
    var body = switch (kind) {
      case WORK -> {
        maybe(options, 35, Option.RERUN, Option.SKIP);
        maybe(options, secrets ? 50 : 10, secrets ? Option.SECRET : Option.CLAUSES);
        maybe(options, 12, Option.READS_OUTPUT);
        yield List.<Statement>of();
      }
      case UPLOAD -> List.<Statement>of();
      case CHECK, ENSURE -> {
        maybe(options, 50, Option.WAIT);
        if (kind == Kind.ENSURE && id % 3 == 0) {
          options.add(Option.FIX_IN_SCOPE);
          maybe(options, 40, Option.HARMFUL);
        }
        yield List.<Statement>of();
      }
      case RESTART -> {
        maybe(options, 45, Option.RERUN, Option.RERUN, Option.IN_MODULE);
        maybe(options, 30, Option.AWAITS_EXIT);
        maybe(options, 85, Option.WAIT, Option.WAIT, Option.WAIT_THRICE, Option.WAIT_IN_LAMBDA, Option.WAIT_ROLLS_BACK,
            Option.IF_ROLLS_BACK, Option.ENSURE_STARTED);
        yield block(at.inside(Rule.NO_RESTART, Rule.NO_RESCUE, Rule.NO_ROLES), 0, 1);
      }
      case SAVE -> {
        maybe(options, 50, Option.FROM_REMOTE);
        maybe(options, secrets ? 90 : 30, secrets ? Option.SECRET : Option.AS_ARGUMENT);
        yield block(at.inside(), 0, 2);
      }
      case NODES -> block(loopOverNodes(id, options, at), 1, 3);
      case TASKS -> {
        maybe(options, 70, Option.DUPLICATES, Option.PROBED);
        yield block((options.contains(Option.DUPLICATES) ? at.inside(Rule.NO_DECISIONS) : at.inside()).looping(id,
            false), 1, 2);
      }
      case SCOPE -> {
        maybe(options, 70, Option.STAYS, Option.STAYS, Option.HARMFUL, Option.HARMFUL, Option.IN_MODULE);
        maybe(options, 40, Option.ENTER_RERUN, Option.ENTER_ENSURE);
        maybe(options, target > 0 ? 30 : 0, Option.DRAINS);
        // Guards and restarts are what scopes usually surround.
        var usual = chance(50) ? Kind.GUARD : Kind.RESTART;
        yield chance(25) && at.depth < DEEPEST && isAllowed(usual, at)
            ? List.of(statement(usual, at.inside()))
            : block(at.inside(), 1, 3);
      }
      case TRY -> {
        maybe(options, at.rules.contains(Rule.NO_RESCUE) ? 0 : 60, Option.RESCUE, Option.RESCUE_FAILS);
        var inside = options.isEmpty() ? at.inside() : at.inside(Rule.NO_RESTART);
        maybe(options, options.isEmpty() ? 100 : 30, Option.ALWAYS);
        yield block(inside, 1, 3);
      }
      case BRANCH -> {
        maybe(options, 60, Option.LEADER);
        yield block(at.inside(), 1, 2);
      }
      case CALL -> {
        maybe(options, 75, Option.RETURNS_VALUE, Option.RETURNS_FROM_LOOP, Option.RETURNS_FROM_BLOCK);
        yield block(at.inside(), 1, 3);
      }
      case LOCAL -> {
        maybe(options, 70, Option.CONFIRM, Option.PAUSE);
        yield List.<Statement>of();
      }
      case PICK, GUARD, STEP -> block(at.inside(), 1, 3);
    };
    return new Statement(id, kind, target, options, body, kind == Kind.BRANCH ? block(at.inside(), 0, 2) : List.of());
  }

  private int target(Kind kind, Position at) {
    if (kind == Kind.RESTART && at.turn > 0) {
      return at.turn;
    }
    if (at.nodes.isEmpty() || (kind != Kind.RESTART && kind != Kind.SAVE && chance(15))) {
      return -random.nextInt(2);
    }
    return chance(75) ? at.nodes.getLast() : at.nodes.get(random.nextInt(at.nodes.size()));
  }

  /** Chooses the list and the clauses, and returns the position of the body. */
  private Position loopOverNodes(int id, Set<Option> options, Position at) {
    var inside = (at.turn > 0 ? at.inside(Rule.NO_ROLES, Rule.NO_RESTART) : at.inside(Rule.NO_ROLES)).naming(id)
        .looping(id, true);
    maybe(options, 50, Option.NAMED_NODE);
    if (at.depth == 0 && chance(8)) {
      options.add(Option.LEADER_LAST);
      return inside;
    }
    if (chance(4)) {
      options.add(Option.DUPLICATES);
      return inside.inside(Rule.NO_DECISIONS);
    }
    maybe(options, 35, Option.FILTERED, Option.FILTERED, Option.RECORDS, Option.RECORDS_WITH_PID);
    boolean overRecords = options.contains(Option.RECORDS) || options.contains(Option.RECORDS_WITH_PID);
    maybe(options, 25, Option.WHERE);
    maybe(options, 35, Option.BY_NAME, at.rules.contains(Rule.NO_ROLES) ? Option.BY_NAME : Option.BY_ROLE);
    if (chance(25)) {
      maybe(options, 100, Option.BATCH, Option.GROWING_BATCH, Option.HALF_BATCH);
      maybe(options, overRecords ? 0 : 30, Option.SPREAD);
    } else if (chance(25)) {
      options.add(Option.PARALLEL);
      maybe(options, overRecords ? 0 : 70, Option.GROUPED, Option.APART, Option.SPREAD);
    }
    maybe(options, at.depth == 0 && !overRecords ? 15 : 0, Option.STOP_AFTER);
    return inside;
  }

  private void maybe(Set<Option> options, int percent, Option... oneOf) {
    if (chance(percent)) {
      options.add(oneOf[random.nextInt(oneOf.length)]);
    }
  }

  private boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }
}
