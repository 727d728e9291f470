package dev.upg.tests.adversary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Seed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;

/** The stories of one job, derived from the requests of its undisturbed run. */
final class Stories {
  private final Trial start;
  private final Story plain;
  private final List<Event> events;
  private final Random random;

  Stories(Upg upg, Job job) throws IOException {
    start = Trial.before(upg, job);
    plain = new Story(upg.database(), job);
    events = following(plain);
    random = new Random(Seed.VALUE + plain.toString().hashCode());
  }

  /** One story for each gap between two requests. The faults take turns, and strike the member that has just reported its status, if there is one. */
  List<Story> oneAtEachPoint() {
    var stories = new ArrayList<Story>();
    for (var point : events.stream().map(Event::point).distinct().toList()) {
      var fault = Fault.basic().get(Math.floorMod(Seed.VALUE + stories.size(), Fault.basic().size()));
      var here = events.stream().filter(event -> event.point().equals(point) && event.fault() == fault).toList();
      var earliest = here.stream().filter(Stories::isEarliest).toList();
      stories.add(plain.and(sample(1, earliest.isEmpty() ? here : earliest).getFirst()));
    }
    return stories;
  }

  /**
   * Covers every point with fewer stories. Between two changes, the faults take turns on a member that isn't the next to be changed. Each story stands
   * for the points up to the next probe that can show its fault.
   */
  List<Story> oneForEachGap() {
    var stories = new ArrayList<Story>();
    int turn = random.nextInt(Fault.basic().size());
    for (int stage = 1; stage <= events.getLast().point().stage(); stage++) {
      var own = inStage(stage);
      var next = inStage(stage + 1).stream().map(event -> event.point().member()).findFirst().orElse("");
      var victim = sample(1, own.stream().map(Event::member).filter(name -> !name.equals(next)).toList()).getFirst();
      var candidates = own.stream().filter(event -> event.member().equals(victim) && isEarliest(event)).toList();
      for (var point : candidates.stream().map(Event::point).distinct().toList()) {
        if (!point.verb().isProbe() || point.verb() == Verb.STATUS) {
          turn++;
        }
        var event = new Event(point, victim, Fault.basic().get(turn % Fault.basic().size()), Event.Delay.NONE);
        // An election is at its worst if the next member wins it.
        var worse = new Event(point, next, event.fault(), Event.Delay.NONE);
        if (candidates.contains(event)) {
          stories.add(plain.and(event.fault() == Fault.WINS_ELECTION && own.contains(worse) ? worse : event));
        }
      }
    }
    return stories;
  }

  private List<Event> inStage(int stage) {
    return events.stream().filter(event -> event.point().stage() == stage).toList();
  }

  /**
   * Each of these faults of each member at each point. Whether a fault comes before or after a probe that can't show it makes no difference to any
   * reply, so only the earlier story is listed.
   */
  List<Story> singles(List<Fault> faults) {
    return events.stream().filter(event -> faults.contains(event.fault()) && isEarliest(event)).map(plain::and)
        .toList();
  }

  private static boolean isEarliest(Event event) {
    var point = event.point();
    return !point.verb().isProbe() || (point.member().equals(event.member()) && event.fault().showsIn(point.verb()));
  }

  /** Each basic fault of each member, while upg is held up at each request. A status that is slow only makes the check's own round longer. */
  List<Story> delayed(Event.Delay delay) {
    return events.stream()
        .filter(event -> Fault.basic().contains(event.fault()) && Cluster.NAMES.contains(event.point().member()))
        .filter(event -> delay != Event.Delay.SLOW_REPLY || event.point().verb() != Verb.STATUS)
        .map(event -> plain.and(event.with(delay))).toList();
  }

  /** Samples first events, and for each some that follow, also in the resume that the first makes necessary. */
  List<Story> pairs(int firsts, int seconds) throws IOException {
    var stories = new ArrayList<Story>();
    for (var first : sample(firsts, singles(List.of(Fault.values())))) {
      stories.addAll(sample(seconds, following(first).stream().filter(Stories::isEarliest).map(first::and).toList()));
    }
    return stories;
  }

  /** The order in which the probes of several members arrive is up to the threads, and must not affect a sample. */
  private List<Event> following(Story story) throws IOException {
    var result = start.play(story, Trial.Until.SUCCESS);
    assertEquals(Optional.empty(), result.broken(), result::details);
    var order = Comparator.comparingInt(Point::stage).thenComparing(point -> point.verb().isProbe())
        .thenComparing(Point::member);
    return result.possible().stream().sorted(Comparator.comparing(Event::point, order)).toList();
  }

  <T> List<T> sample(int size, List<T> all) {
    var shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, random);
    return shuffled.stream().limit(size).toList();
  }

  /** Plays all stories. Fails with a line for each that breaks a rule, and the transcript of the first. */
  void assertSafe(List<Story> stories, Trial.Until until) throws IOException {
    assertFalse(stories.isEmpty());
    var failures = new ArrayList<Trial.Result>();
    var missed = new ArrayList<Event>();
    for (var story : stories) {
      var result = start.play(story, until);
      missed.addAll(result.missed());
      if (result.broken().isPresent()) {
        failures.add(result);
      }
    }
    assertTrue(failures.isEmpty(), () -> failures.stream().map(Trial.Result::summary).collect(Collectors.joining("\n"))
        + "\n" + failures.getFirst().transcript());
    // `any` and `all` may cancel a probe that the undisturbed run has sent, but that is rare.
    assertTrue(missed.size() <= 1 + stories.size() / 20, () -> "these events never happened: " + missed);
  }
}
