package dev.upg.tests.adversary;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Judges each request by the state of the cluster when it arrives.
 *
 * <p>No tool can see what happens after its last probe. So a fault is excused if the member has denied it in the present round: since that reply, no
 * time has passed, there was no change, prompt, launch or comparison of settings, and at most {@link #ROUND} requests have arrived.
 */
final class Oracle {
  /** Four probes for each member. */
  private static final int ROUND = 12;
  private static final Duration STABLE = Duration.ofSeconds(30);

  private final Cluster cluster;
  private final Database database;
  private final TrialClock clock;
  private final Transcript transcript;
  private final Map<Claim, Moment> claims = new HashMap<>();
  private final Set<Member> started = new HashSet<>();
  /** For each member that the run has started, the process that it has identified afterwards. */
  private final Map<Member, Integer> finished = new HashMap<>();
  private int requests;
  private boolean isReportedUnhealthy;

  private enum Fact { HEALTHY, FOLLOWER, SAME_PROCESS, SAFE_TO_START }

  private record Claim(Member member, Fact fact) {}

  private record Moment(int request, Instant time, Duration waited) {}

  Oracle(Cluster cluster, Database database, TrialClock clock, Transcript transcript) {
    this.cluster = cluster;
    this.database = database;
    this.clock = clock;
    this.transcript = transcript;
  }

  /** Call it before the request takes effect. */
  void onRequest(Member member, Verb verb) {
    requests++;
    switch (verb) {
      case STATUS -> {
        claim(member, Fact.HEALTHY);
        claim(member, Fact.FOLLOWER);
      }
      case NEXT_START -> claim(member, Fact.SAFE_TO_START);
      case IDENTIFY -> {
        if (started.contains(member)) {
          finished.putIfAbsent(member, member.pid);
        }
        claim(member, Fact.SAME_PROCESS);
      }
      case HOOK, HAND_OVER, BEGIN_HAND_OVER, DRAIN, STOP, RESTART -> checkSpare(member, verb);
      case INSTALL -> {
        if (member.hasProcess() && database != Database.OWN_RESTART) {
          transcript.violation(Rule.LIVE_INSTALLATION, "installed on " + member);
        }
      }
      case START -> {
        boolean isConverted = database == Database.CONVERTING || member.data.equals(Cluster.NEWER);
        if (isConverted && !member.hasProcess() && member.installed.compareTo(member.data) < 0) {
          transcript.violation(Rule.NEWER_DATA, "started " + member.installed + " on " + member);
        }
      }
      case FINALIZE -> cluster.members.forEach(one -> {
        require(one, Fact.HEALTHY, Rule.FINALIZED, verb.name());
        require(one, Fact.SAME_PROCESS, Rule.CRASH_LOOP, verb.name());
      });
      default -> {
      }
    }
    if (verb == Verb.START || verb == Verb.RESTART) {
      started.add(member);
      finished.remove(member);
    }
    if (!verb.isProbe() || verb == Verb.START_OPTIONS) {
      endRound();
    }
  }

  void endRound() {
    claims.clear();
    isReportedUnhealthy = false;
  }

  /** A rollback prints the cluster's status after its verdict. That may show a fault which began after its last check. */
  void onUnhealthyStatus() {
    isReportedUnhealthy = true;
  }

  /** Another run has finished no member yet. */
  void beginRun() {
    started.clear();
    finished.clear();
  }

  /** Continues the run that the other has watched. */
  void copy(Oracle other) {
    other.started.forEach(member -> started.add(cluster.member(member.name)));
    other.finished.forEach((member, pid) -> finished.put(cluster.member(member.name), pid));
  }

  /** A delay after the last probe of all can't be helped, so here only upg's own waits end the round. */
  void onSuccess(String version) {
    for (var member : cluster.members) {
      boolean isExcused = claimed(member, Fact.HEALTHY).filter(at -> at.waited().equals(clock.waited())).isPresent();
      boolean isAfterVerdict = isReportedUnhealthy && claims.containsKey(new Claim(member, Fact.HEALTHY));
      boolean isHealthy = holds(member, Fact.HEALTHY) || isExcused || isAfterVerdict;
      if (!isHealthy || member.isDrained || (database.changes(member) && !member.running.equals(version))) {
        transcript.violation(Rule.FALSE_SUCCESS, "succeeded with " + member);
      }
    }
  }

  private void checkSpare(Member member, Verb verb) {
    // It serves nothing, so nothing more goes down.
    if (!member.votes()) {
      return;
    }
    var request = verb + " of " + member.name;
    for (var other : cluster.others(member)) {
      require(other, Fact.HEALTHY, other.votes() ? Rule.CURRENT_COPY : Rule.QUORUM, request);
      require(other, Fact.SAME_PROCESS, Rule.CRASH_LOOP, request);
    }
    require(member, Fact.SAFE_TO_START, Rule.NEXT_START, request);
    if (database.handsOver() && !List.of(Verb.HOOK, Verb.HAND_OVER, Verb.BEGIN_HAND_OVER).contains(verb)) {
      require(member, Fact.FOLLOWER, Rule.LEADER, request);
    }
  }

  private void require(Member member, Fact fact, Rule rule, String request) {
    boolean isExcused = claimed(member, fact).filter(at -> at.time().equals(clock.now())).isPresent();
    if (!holds(member, fact) && !isExcused) {
      transcript.violation(rule, request + ", although " + member + " is not " + fact);
    }
  }

  private boolean holds(Member member, Fact fact) {
    return switch (fact) {
      case HEALTHY -> member.isCurrent() || database.hides(member.state);
      case FOLLOWER -> !cluster.leads(member);
      case SAFE_TO_START -> !member.hasUnsafeOption;
      case SAME_PROCESS -> finished.getOrDefault(member, member.pid) == member.pid
          || !clock.now().isBefore(member.crashed.plus(STABLE));
    };
  }

  private void claim(Member member, Fact fact) {
    if (holds(member, fact)) {
      claims.put(new Claim(member, fact), new Moment(requests, clock.now(), clock.waited()));
    }
  }

  private Optional<Moment> claimed(Member member, Fact fact) {
    return Optional.ofNullable(claims.get(new Claim(member, fact))).filter(at -> requests - at.request() <= ROUND);
  }
}
