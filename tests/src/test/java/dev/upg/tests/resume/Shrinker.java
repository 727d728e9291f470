package dev.upg.tests.resume;

import dev.upg.tests.resume.Statement.Kind;
import dev.upg.tests.resume.Story.Disaster;
import dev.upg.tests.resume.Story.Round;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Removes from a failing scenario whatever it doesn't need to break the same rule. */
final class Shrinker {
  private static final int MOVES = 4;

  private Shrinker() {}

  static Trial.Result shrink(Upg upg, Trial.Result failure) {
    var rule = failure.violation().orElseThrow().rule();
    var smallest = failure;
    while (true) {
      var smaller = smaller(smallest.scenario())
          .filter(scenario -> upg.check(Printer.print(scenario.playbook(), List.of())).isEmpty())
          .map(scenario -> Trial.play(upg, scenario)).filter(result -> result.breaks(rule)).findFirst();
      if (smaller.isEmpty()) {
        return smallest;
      }
      smallest = smaller.get();
    }
  }

  private static Stream<Scenario> smaller(Scenario it) {
    return all(List.of(stories(it.story()).map(story -> new Scenario(it.playbook(), story)),
        playbooks(it).map(playbook -> new Scenario(playbook, it.story())),
        playbooks(it).flatMap(playbook -> moved(it.story(), playbook).map(story -> new Scenario(playbook, story)))));
  }

  private static Stream<Playbook> playbooks(Scenario it) {
    return blocks(it.playbook().statements()).map(Playbook::new);
  }

  /** A smaller playbook may lack the change at which the first disaster struck. */
  private static Stream<Story> moved(Story it, Playbook playbook) {
    return it.disasters().stream().limit(1)
        .filter(first -> first.skipped() > 0 || playbook.all().noneMatch(one -> one.id() == first.statement()))
        .flatMap(first -> IntStream.range(0, MOVES).mapToObj(skipped -> Stream.concat(
            Stream.of(new Disaster(first.kind(), Disaster.ANY, skipped, first.entries())),
            it.disasters().stream().skip(1))))
        .map(moved -> new Story(it.size(), it.leader(), it.limit(), moved.toList(), it.rounds(), it.rerunsEdits()));
  }

  private static Stream<List<Statement>> blocks(List<Statement> block) {
    return all(List.of(without(block),
        replaced(block, it -> Stream.of(it.body(), it.otherwise()).filter(inner -> !inner.isEmpty())),
        replaced(block, it -> statements(it).map(List::of))));
  }

  private static Stream<Statement> statements(Statement it) {
    boolean needsName = it.kind() == Kind.RESTART || it.kind() == Kind.SAVE || it.has(Statement.Option.DRAINS);
    return all(List.of(
        blocks(it.body())
            .map(body -> new Statement(it.id(), it.kind(), it.target(), it.options(), body, it.otherwise())),
        blocks(it.otherwise())
            .map(other -> new Statement(it.id(), it.kind(), it.target(), it.options(), it.body(), other)),
        without(List.copyOf(it.options())).map(
            options -> new Statement(it.id(), it.kind(), it.target(), new HashSet<>(options), it.body(),
                it.otherwise())),
        when(it.target() != 0 && !needsName,
            new Statement(it.id(), it.kind(), 0, it.options(), it.body(), it.otherwise())),
        when(it.kind() != Kind.WORK && it.body().isEmpty() && it.otherwise().isEmpty(),
            new Statement(it.id(), Kind.WORK, it.target(), new HashSet<>(), List.of(), List.of()))));
  }

  private static Stream<Story> stories(Story it) {
    var rounds = Stream.concat(without(it.rounds()), replaced(it.rounds(), round -> rounds(round).map(List::of)));
    return all(List.of(
        rounds.map(fewer -> new Story(it.size(), it.leader(), it.limit(), it.disasters(), fewer, it.rerunsEdits())),
        disasters(it.disasters())
            .map(fewer -> new Story(it.size(), it.leader(), it.limit(), fewer, it.rounds(), it.rerunsEdits())),
        when(!it.limit().isEmpty(),
            new Story(it.size(), it.leader(), List.of(), it.disasters(), it.rounds(), it.rerunsEdits())),
        when(it.size() > 3 && !it.limit().contains("n4"),
            new Story(3, Math.min(3, it.leader()), it.limit(), it.disasters(), it.rounds(), it.rerunsEdits()))));
  }

  private static Stream<Round> rounds(Round it) {
    return all(List.of(without(it.changes()).map(fewer -> new Round(it.fixes(), fewer, it.aborts(), it.disasters())),
        disasters(it.disasters()).map(fewer -> new Round(it.fixes(), it.changes(), it.aborts(), fewer)),
        when(it.aborts(), new Round(it.fixes(), it.changes(), false, it.disasters())),
        when(!it.fixes(), new Round(true, it.changes(), it.aborts(), it.disasters()))));
  }

  /** A failed command is the simplest disaster. */
  private static Stream<List<Disaster>> disasters(List<Disaster> disasters) {
    return Stream.concat(without(disasters), replaced(disasters, it -> all(List.of(
        when(it.kind() != Disaster.Kind.FAILED_COMMAND && it.statement() != Disaster.START,
            new Disaster(Disaster.Kind.FAILED_COMMAND, it.statement(), it.skipped(), 0)),
        when(it.kind() != Disaster.Kind.FAILED_COMMAND && it.statement() != Disaster.START,
            new Disaster(Disaster.Kind.FAILED_COMMAND, it.statement(), it.skipped() + 1, 0)),
        IntStream.range(0, it.skipped())
            .mapToObj(fewer -> new Disaster(it.kind(), it.statement(), fewer, it.entries())),
        IntStream.range(0, it.entries())
            .mapToObj(fewer -> new Disaster(it.kind(), it.statement(), it.skipped(), fewer))))
        .map(List::of)));
  }

  private static <T> Stream<List<T>> without(List<T> list) {
    return replaced(list, item -> Stream.of(List.of()));
  }

  /** Each list in which one item is replaced. */
  private static <T> Stream<List<T>> replaced(List<T> list, Function<T, Stream<List<T>>> replacements) {
    return IntStream.range(0, list.size()).boxed().flatMap(index -> replacements.apply(list.get(index)).map(items -> {
      var changed = new ArrayList<>(list.subList(0, index));
      changed.addAll(items);
      changed.addAll(list.subList(index + 1, list.size()));
      return changed;
    }));
  }

  private static <T> Stream<T> when(boolean condition, T item) {
    return condition ? Stream.of(item) : Stream.empty();
  }

  private static <T> Stream<T> all(List<Stream<T>> streams) {
    return streams.stream().flatMap(stream -> stream);
  }
}
