package dev.upg.tests.adversary;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Stands between upg and the cluster, and lets each event happen at its point. Its monitor guards the cluster and the oracle. */
final class Adversary {
  final TrialClock clock = new TrialClock();
  final Transcript transcript = new Transcript(clock);
  final Cluster cluster = new Cluster(clock);
  final Oracle oracle;
  private final List<Event> pending = new ArrayList<>();
  private final Map<Point, Integer> counts = new HashMap<>();
  private final List<Event> possible = new ArrayList<>();
  private int stage;
  private int launches;
  private boolean isKilled;
  private boolean hasFailedRequest;
  private boolean isDisturbed;
  private boolean isHandOverAdvised;

  Adversary(Story story) {
    pending.addAll(story.events());
    oracle = new Oracle(cluster, story.database(), clock, transcript);
  }

  /** Every event that could have followed the story's last one. */
  synchronized List<Event> possible() {
    return List.copyOf(possible);
  }

  /** The events whose point has not come. */
  synchronized List<Event> pending() {
    return List.copyOf(pending);
  }

  /** Begins a process of upg, and returns whether that one is still alive. */
  synchronized BooleanSupplier launch() {
    int launch = ++launches;
    isKilled = false;
    isHandOverAdvised = false;
    hasFailedRequest = false;
    clock.skip(Duration.ofMinutes(1));
    interrupt(Verb.LAUNCH);
    return () -> isAlive(launch);
  }

  private synchronized boolean isAlive(int launch) {
    return launch == launches && !isKilled;
  }

  synchronized boolean isKilled() {
    return isKilled;
  }

  /** Whether there was an event since the last repair. */
  synchronized boolean isDisturbed() {
    return isDisturbed;
  }

  synchronized void repair() {
    transcript.add("the operator repairs the cluster");
    cluster.repair();
    isDisturbed = false;
  }

  synchronized void read(String message) {
    transcript.add("upg: " + message.replace('\n', ' '));
    isHandOverAdvised |= message.toLowerCase(Locale.ROOT).contains("move leadership to another member");
  }

  /** Whether the last process has asked the operator to move leadership. */
  synchronized boolean isHandOverAdvised() {
    return isHandOverAdvised;
  }

  synchronized void prompt() {
    interrupt(Verb.PROMPT);
  }

  /** Whether the operator retries at a failure prompt: once after each failed request. */
  synchronized boolean retries() {
    if (!hasFailedRequest) {
      return false;
    }
    hasFailedRequest = false;
    prompt();
    return true;
  }

  private void interrupt(Verb verb) {
    transcript.add(verb.name());
    cluster.advance();
    oracle.endRound();
    reach("upg", verb);
  }

  synchronized CommandResult serve(Member member, Verb verb, Command command) {
    cluster.advance();
    oracle.onRequest(member, verb);
    var output = cluster.execute(member, verb, command);
    transcript.add(member.name + " " + verb + " " + output.orElse("fails").replace('\n', ' '));
    if (reach(member.name, verb) == Event.Delay.FAILED_REQUEST) {
      return new CommandResult(126, "", "Resource temporarily unavailable", false, Duration.ZERO);
    }
    return new CommandResult(output.isPresent() ? 0 : 1, output.orElse(""), "", false, Duration.ZERO);
  }

  private Event.Delay reach(String member, Verb verb) {
    if (!verb.isProbe()) {
      stage++;
    }
    var point = new Point(stage, member, verb, counts.merge(new Point(stage, member, verb, 0), 1, Integer::sum));
    if (pending.isEmpty()) {
      listEvents(point);
    } else if (pending.getFirst().point().equals(point)) {
      var event = pending.removeFirst();
      inflict(event);
      return event.delay();
    }
    return Event.Delay.NONE;
  }

  private void listEvents(Point point) {
    for (var member : cluster.members) {
      if (member.isCurrent()) {
        for (var fault : Fault.values()) {
          possible.add(new Event(point, member.name, fault, Event.Delay.NONE));
        }
      }
    }
  }

  private void inflict(Event event) {
    transcript.add("EVENT " + event);
    isDisturbed = true;
    cluster.inflict(cluster.member(event.member()), event.fault());
    switch (event.delay()) {
      case SUSPENSION -> clock.suspend(Duration.ofHours(1));
      case SLOW_REPLY -> clock.skip(Duration.ofSeconds(20));
      case FAILED_REQUEST -> hasFailedRequest = true;
      case KILL -> isKilled = true;
      case NONE -> {
      }
    }
  }
}
