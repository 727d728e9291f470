package dev.upg.run.plan;

import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.value.Value;
import dev.upg.run.bind.Bound;
import dev.upg.run.eval.ServerFacts;
import dev.upg.run.plan.PlannedServer.LeftOut;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Collects a plan's servers: what the library and the playbook report about them, and when the loops take them. Of one thread. */
final class Roster {
  /** A node with other variables is another server of the same host. */
  private record Server(Value.NodeRef node, Map<String, Value> variables) {
    static Server of(Value.NodeRef node) {
      return new Server(node, node.variables());
    }
  }

  /** How much a turn does to its server, the least first. */
  private enum Weight {
    NONE, PREPARES, CHANGES, STOPS_OR_STARTS
  }

  private static final class Turn {
    final Server server;
    final int wave;
    final int index;
    Weight weight = Weight.NONE;

    Turn(Server server, int wave, int index) {
      this.server = server;
      this.wave = wave;
      this.index = index;
    }
  }

  private final Map<Server, ServerFacts> described = new LinkedHashMap<>();
  /** The nodes of the outermost loops, taken or not, each with its loop's role. */
  private final Map<Server, String> listed = new LinkedHashMap<>();
  private final Map<Server, String> versionsNow = new HashMap<>();
  private final Map<Server, String> versionsAfterwards = new HashMap<>();
  private final List<Turn> turns = new ArrayList<>();
  /** The innermost first. */
  private final Deque<Turn> open = new ArrayDeque<>();
  private int waves;

  /** A later report may have been made after a change, so the first one counts. */
  void describe(ServerFacts facts) {
    described.putIfAbsent(Server.of(facts.node()), facts);
  }

  void versionSeen(Value.NodeRef node, Optional<String> before, Optional<String> after) {
    before.ifPresent(version -> versionsNow.putIfAbsent(Server.of(node), version));
    after.ifPresent(version -> versionsAfterwards.put(Server.of(node), version));
  }

  /** Returns a number for servers that go side by side. */
  int nextWave() {
    return ++waves;
  }

  /** Plans a loop over {@code all}. Those that it leaves out are listed if it changes another, or takes none. */
  <T> T loop(List<Value.NodeRef> all, String role, Supplier<T> work) {
    int first = turns.size();
    var result = work.get();
    var own = turns.subList(first, turns.size());
    if (open.isEmpty() && (own.isEmpty() || own.stream().anyMatch(turn -> turn.weight != Weight.NONE))) {
      all.forEach(node -> listed.putIfAbsent(Server.of(node), role));
    }
    return result;
  }

  <T> T turn(Value.NodeRef node, int wave, Supplier<T> work) {
    open.push(add(node, wave));
    try {
      return work.get();
    } finally {
      open.pop();
    }
  }

  private Turn add(Value.NodeRef node, int wave) {
    turns.add(new Turn(Server.of(node), wave, turns.size()));
    return turns.getLast();
  }

  /** A stop or a start belongs to the turn of its target, if that has one. Any other change belongs to the outermost turn. */
  void changed(Value.NodeRef target, ChangeMeaning meaning) {
    if (meaning.takesDown() || meaning.transition().isStart()) {
      open.stream().filter(turn -> turn.server.node().equals(target)).findFirst()
          .or(() -> Optional.ofNullable(open.peek()))
          .or(() -> Optional.of(target).filter(Value::isInventoryNode).map(node -> add(node, nextWave())))
          .ifPresent(turn -> turn.weight = Weight.STOPS_OR_STARTS);
    } else if (!open.isEmpty()) {
      var weight = meaning.onlyPrepares() ? Weight.PREPARES : Weight.CHANGES;
      var turn = open.getLast();
      turn.weight = weight.compareTo(turn.weight) > 0 ? weight : turn.weight;
    }
  }

  /** In the order of the turns, then those without one. A plan that has ended early can't tell who has none. */
  List<PlannedServer> servers(Bound bound, Predicate<String> isGivenUp, boolean isComplete) {
    var main = mainTurns();
    var numbers = new HashMap<Integer, Integer>();
    var rows = new LinkedHashMap<Server, PlannedServer>();
    main.values().stream().sorted(Comparator.comparingInt(turn -> turn.index)).forEach(turn -> {
      numbers.putIfAbsent(turn.wave, numbers.size() + 1);
      rows.put(turn.server, row(turn.server, Optional.ofNullable(numbers.get(turn.wave)), Optional.empty()));
    });
    described.values().stream().filter(facts -> !facts.takesTurn()).map(facts -> Server.of(facts.node()))
        .forEach(server -> rows.put(server, row(server, Optional.empty(), Optional.empty())));
    if (isComplete) {
      var others = new ArrayList<>(described.keySet());
      listed.keySet().stream().filter(server -> !isHostDescribed(server)).forEach(others::add);
      others.forEach(server -> rows.computeIfAbsent(server,
          any -> row(server, Optional.empty(), Optional.of(whyLeftOut(server, bound, isGivenUp)))));
    }
    return List.copyOf(rows.values());
  }

  /** Each server's first turn among those that do the most to it. For a described one, nothing less than a stop or a start counts. */
  private Map<Server, Turn> mainTurns() {
    boolean onlyPrepares = turns.stream().allMatch(turn -> turn.weight.compareTo(Weight.CHANGES) < 0);
    var main = new HashMap<Server, Turn>();
    for (var turn : turns) {
      var least = isHostDescribed(turn.server)
          ? Weight.STOPS_OR_STARTS
          : onlyPrepares ? Weight.PREPARES : Weight.CHANGES;
      var facts = described.get(turn.server);
      if (turn.weight.compareTo(least) >= 0 && (facts == null || facts.takesTurn())) {
        main.merge(turn.server, turn, (first, next) -> next.weight.compareTo(first.weight) > 0 ? next : first);
      }
    }
    return main;
  }

  private boolean isHostDescribed(Server server) {
    return described.keySet().stream().anyMatch(other -> other.node().equals(server.node()));
  }

  private LeftOut whyLeftOut(Server server, Bound bound, Predicate<String> isGivenUp) {
    if (isGivenUp.test(server.node().name())) {
      return LeftOut.GIVEN_UP;
    }
    if (!bound.isInLimit(server.node())) {
      return bound.undone().isPresent() ? LeftOut.NOT_ROLLED_BACK : LeftOut.OUTSIDE_LIMIT;
    }
    var facts = described.get(server);
    return facts != null && facts.running().isPresent() && facts.running().equals(facts.goal())
        ? LeftOut.UP_TO_DATE
        : LeftOut.SKIPPED;
  }

  private PlannedServer row(Server server, Optional<Integer> turn, Optional<LeftOut> leftOut) {
    var facts = Optional.ofNullable(described.get(server));
    var now = facts.isPresent() ? facts.get().running() : Optional.ofNullable(versionsNow.get(server));
    var goal = facts.isPresent() ? facts.get().goal() : Optional.ofNullable(versionsAfterwards.get(server));
    return new PlannedServer(server.node().name(), server.node().host(),
        facts.map(ServerFacts::role).orElseGet(() -> listed.getOrDefault(server, "")), turn, now,
        leftOut.isPresent() ? now : goal, facts.filter(ServerFacts::isDown).isPresent(), leftOut);
  }
}
