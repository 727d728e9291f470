package dev.upg.run.plan;

import dev.upg.run.history.RunTimes;
import dev.upg.run.journal.Place;
import dev.upg.run.plan.PlanItem.Block;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The changes of a plan, in the parts whose times an earlier run has: the turns of its outermost loops over nodes, and the rest. */
public final class PlannedWork {
  /** @param isCertain false if its turns change something only under a condition that the run decides */
  private record Turns(Place loop, List<List<String>> waves, boolean isCertain) {}

  private static final Set<Block.Kind> CONDITIONAL = Set.of(Block.Kind.IF, Block.Kind.ELSE, Block.Kind.EACH,
      Block.Kind.ENSURE);
  /** A run has done other work if it made so many times more, or fewer, changes outside of turns. */
  private static final int SPREAD = 2;

  private final List<Turns> loops = new ArrayList<>();
  private int certainChanges;
  private int possibleChanges;

  public PlannedWork(Plan plan) {
    add(plan.items(), true);
  }

  private void add(List<PlanItem> items, boolean isCertain) {
    for (var item : items) {
      if (item instanceof PlanItem.Change) {
        possibleChanges++;
        certainChanges += isCertain ? 1 : 0;
      } else if (item instanceof Block block && block.loop().isPresent()) {
        var changed = block.items().stream().filter(node -> node.all().anyMatch(PlanItem.Change.class::isInstance))
            .map(node -> ((Block) node).title()).collect(Collectors.toSet());
        loops.add(new Turns(block.loop().get().route(), block.loop().get().waves().stream()
            .map(wave -> wave.stream().filter(changed::contains).toList()).filter(wave -> !wave.isEmpty()).toList(),
            isCertain && hasCertainChange(block)));
      } else if (item instanceof Block block) {
        add(block.items(), isCertain && !CONDITIONAL.contains(block.kind()));
      }
    }
  }

  private static boolean hasCertainChange(PlanItem item) {
    return item instanceof PlanItem.Change || (item instanceof Block block && !CONDITIONAL.contains(block.kind())
        && block.items().stream().anyMatch(PlannedWork::hasCertainChange));
  }

  /** How long it would take at the pace of a run; empty if that did other work. A node that the run didn't time takes the mean of its loop. */
  public Optional<Duration> timeLike(RunTimes run) {
    if (certainChanges > SPREAD * run.otherChanges() || run.otherChanges() > SPREAD * possibleChanges
        || !loops.stream().map(Turns::loop).toList().containsAll(run.turns().keySet())) {
      return Optional.empty();
    }
    var time = run.rest();
    for (var turns : loops) {
      var known = run.turns().getOrDefault(turns.loop(), Map.of());
      if (!known.isEmpty()) {
        var mean = known.values().stream().reduce(Duration.ZERO, Duration::plus).dividedBy(known.size());
        for (var wave : turns.waves()) {
          time = time.plus(Collections.max(wave.stream().map(node -> known.getOrDefault(node, mean)).toList()));
        }
      } else if (turns.isCertain() || (!turns.waves().isEmpty() && run.turns().containsKey(turns.loop()))) {
        return Optional.empty();
      }
    }
    return Optional.of(time);
  }

  /** The nodes that have a turn in the loops that a run has timed. */
  public Set<String> nodes(RunTimes run) {
    return loops.stream().filter(turns -> run.turns().containsKey(turns.loop()))
        .flatMap(turns -> turns.waves().stream())
        .flatMap(List::stream).collect(Collectors.toSet());
  }
}
