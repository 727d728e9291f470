package dev.upg.run.plan;

import dev.upg.run.eval.Interpreter.Traced;
import dev.upg.run.journal.Answer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What a plan has come to: the items so far, and what is known of the values. Whatever is looked at after the first change counts
 * as of now; so does what is computed from it. Of one thread.
 */
final class Foresight {
  /** The items so far of each block that is being planned, the innermost first, and last those of the plan. */
  private final Deque<List<PlanItem>> open = new ArrayDeque<>(List.of(new ArrayList<>()));
  private final Roster roster = new Roster();
  private final Set<String> noReturn = new LinkedHashSet<>();
  /** What the library's probes have found since the first change. Thread-safe. */
  private final Map<Object, Answer> answers;
  /** For each evaluation that is under way, the innermost first: the change after which its value is certain. */
  private final Deque<Optional<String>> traces = new ArrayDeque<>();
  /** The conditions, as of now, on whose account the plan is where it is. */
  private final Deque<Way> ways = new ArrayDeque<>();
  private Optional<String> lastChange = Optional.empty();
  private final Set<String> restarted = new HashSet<>();
  private final Set<List<String>> staged = new HashSet<>();
  /** The last change that may alter a node's files or rights. The empty key stands for all nodes. */
  private final Map<Optional<String>, String> alterations = new HashMap<>();

  Foresight() {
    this(new ConcurrentHashMap<>());
  }

  private Foresight(Map<Object, Answer> answers) {
    this.answers = answers;
  }

  /** For what is asked ahead: there, too, what is looked at counts as of now. */
  Foresight ahead() {
    var next = new Foresight(answers);
    next.staged.addAll(staged);
    next.alterations.putAll(alterations);
    next.lastChange = lastChange;
    return next;
  }

  /** @param isChosen whether another way would be taken if that turned out to be different */
  private record Way(String since, boolean isChosen) {}

  Plan plan(List<PlannedServer> servers) {
    return new Plan(open.getLast(), servers, List.copyOf(noReturn));
  }

  Roster roster() {
    return roster;
  }

  /** The messages that announce a point of no return. */
  Set<String> noReturn() {
    return noReturn;
  }

  void tell(PlanItem item) {
    open.getFirst().add(item);
  }

  /** Whatever is told meanwhile goes into a block. */
  <T> T block(Function<List<PlanItem>, PlanItem> block, Supplier<T> work) {
    open.push(new ArrayList<>());
    try {
      return work.get();
    } finally {
      var items = open.pop();
      tell(block.apply(List.copyOf(items)));
    }
  }

  <T> T block(PlanItem.Block.Kind kind, String title, Map<String, String> facts, Optional<String> since,
      Supplier<T> work) {
    return block(items -> new PlanItem.Block(kind, title, facts, items, since), work);
  }

  /** @param name the change, as people call it */
  void changed(String name) {
    lastChange = Optional.of(name);
  }

  boolean hasChange() {
    return lastChange.isPresent();
  }

  Map<Object, Answer> answers() {
    return answers;
  }

  /** A change may alter its own node and the one whose turn it is. Outside of a turn, it may alter any. */
  void alters(String node, Optional<String> turn, String name) {
    alterations.put(Optional.of(node), name);
    alterations.put(turn, name);
  }

  Optional<String> alteration(String node) {
    return Optional.ofNullable(alterations.getOrDefault(Optional.of(node), alterations.get(Optional.<String>empty())));
  }

  /** The nodes that the plan has taken out of service. Their present state says nothing about the run from here on. */
  Set<String> restarted() {
    return restarted;
  }

  /** The library's preparing changes so far, each as its node and its command. */
  Set<List<String>> staged() {
    return staged;
  }

  /** The value of a look counts as of now when something was changed before. */
  void looked() {
    lastChange.ifPresent(this::report);
  }

  /** Something that isn't certain before that change was used. */
  void report(String since) {
    if (!traces.isEmpty() && traces.peek().isEmpty()) {
      traces.pop();
      traces.push(Optional.of(since));
    }
  }

  /** What was seen so far of what is being evaluated. */
  Optional<String> seen() {
    return traces.isEmpty() ? Optional.empty() : traces.peek();
  }

  /** What was seen in a part was seen in the whole. */
  <T> Traced<T> traced(Supplier<T> work) {
    traces.push(Optional.empty());
    try {
      var value = work.get();
      return new Traced<>(value, seen());
    } finally {
      traces.pop().ifPresent(this::report);
    }
  }

  /** On a way that is taken as things are now. */
  <T> T onWay(Optional<String> since, Supplier<T> work) {
    return onWay(since, true, work);
  }

  /** With things that are as they are now, whichever way is taken. */
  <T> T with(Optional<String> since, Supplier<T> work) {
    return onWay(since, false, work);
  }

  private <T> T onWay(Optional<String> since, boolean isChosen, Supplier<T> work) {
    if (since.isEmpty()) {
      return work.get();
    }
    ways.push(new Way(since.get(), isChosen));
    try {
      return work.get();
    } finally {
      ways.pop();
    }
  }

  /** The change after which everything on the plan's way is certain; empty when it is now. */
  Optional<String> way() {
    return Optional.ofNullable(ways.peek()).map(Way::since);
  }

  /** The change after which it is certain that the plan's way is taken; empty when it is now. */
  Optional<String> choice() {
    return ways.stream().filter(Way::isChosen).map(Way::since).findFirst();
  }
}
