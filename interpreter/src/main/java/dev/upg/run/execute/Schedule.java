package dev.upg.run.execute;

import dev.upg.language.value.Quantities;
import dev.upg.run.clock.DailyWindow;
import dev.upg.run.clock.TimeText;
import dev.upg.run.history.RunState;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import dev.upg.run.state.Ledger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** A run's maintenance window, and how long its nodes take. Both outlast a resume. Thread-safe. */
public final class Schedule {
  /** The names of the options, and of their facts. */
  public static final String WINDOW = "window";
  public static final String NODE_TIME = "node-time";
  public static final List<String> OPTIONS = List.of(WINDOW, NODE_TIME);

  private final Map<String, String> given;
  /** By the source text of a loop's list, which an edit elsewhere doesn't change. */
  private final Map<String, Duration> slowest = new ConcurrentHashMap<>();
  private Optional<DailyWindow> window = Optional.empty();
  private Optional<Duration> nodeTime = Optional.empty();

  /** Reads the entries of earlier processes, then the facts of this one. */
  public Schedule(List<Entry> earlier, Map<String, String> given) {
    this.given = given;
    earlier.forEach(this::read);
    options(given, Instant.EPOCH).forEach(this::read);
  }

  public static Schedule none() {
    return new Schedule(List.of(), Map.of());
  }

  private static List<Moment> options(Map<String, String> facts, Instant at) {
    var options = new ArrayList<Moment>();
    Optional.ofNullable(facts.get(WINDOW)).ifPresent(hours -> options.add(new Moment.Window(at, hours)));
    Optional.ofNullable(facts.get(NODE_TIME)).flatMap(Quantities::duration)
        .ifPresent(time -> options.add(new Moment.NodeTime(at, time)));
    return options;
  }

  private void read(Entry entry) {
    switch (entry) {
      case Entry.Opened opened -> options(opened.facts(), opened.at()).forEach(this::read);
      case Moment.Window option ->
        window = option.hours().equals("none") ? Optional.empty() : Optional.of(DailyWindow.parse(option.hours()));
      case Moment.NodeTime option -> {
        nodeTime = Optional.of(option.time());
        // Otherwise one node that took longer than the window would block the run for good.
        slowest.clear();
      }
      case Moment.Took item -> slowest.merge(item.list(), item.time(), BinaryOperator.maxBy(Comparator.naturalOrder()));
      default -> {
      }
    }
  }

  /** Why a process may not start now. A server that may be down doesn't wait for the next window. */
  public Optional<String> refusal(Instant now, List<Entry> earlier) {
    if (window.isEmpty() && given.containsKey(NODE_TIME)) {
      return Optional.of("`--node-time` needs a maintenance window; add `--window`");
    }
    return lackOfTime(now, earlier)
        .map(why -> why + ".\nupg: Not started. To start now, pass other hours with `--window`, or `--window none`.");
  }

  /** What precedes the first loop may already take servers down, so {@code --node-time} applies to it too. */
  Optional<String> lackOfTime(Instant now, List<Entry> earlier) {
    return window.filter(any -> !new RunState(earlier).isAnyDown()).flatMap(hours -> {
      var name = "The maintenance window (" + hours + ") ";
      var left = left(now);
      return left.isEmpty()
          ? Optional.of(name + "is closed until " + hours.next(now))
          : nodeTime.filter(time -> time.compareTo(left.get()) > 0).map(time -> name + "closes in "
              + TimeText.whole(left.get()) + ", and `--node-time` is " + TimeText.whole(time));
    });
  }

  /** Empty if the window is closed, or there is none. */
  Optional<Duration> left(Instant now) {
    return window.flatMap(hours -> hours.closes(now)).map(end -> Duration.between(now, end));
  }

  Optional<DailyWindow> window() {
    return window;
  }

  /** Records this process's options for later ones. */
  void save(Ledger ledger) {
    ledger.keep(options(given, ledger.time()));
  }

  void measured(String list, Duration took, Ledger ledger) {
    var item = new Moment.Took(ledger.time(), list, took);
    read(item);
    ledger.write(now -> item);
  }

  /** The time of the list's slowest item, or else of any list's, but at least {@code --node-time}. Zero if nothing is known. */
  Duration expected(String list) {
    var measured = slowest.containsKey(list) ? Stream.of(slowest.get(list)) : slowest.values().stream();
    return Stream.concat(measured, nodeTime.stream()).max(Comparator.naturalOrder()).orElse(Duration.ZERO);
  }
}
