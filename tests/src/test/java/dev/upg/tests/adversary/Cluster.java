package dev.upg.tests.adversary;

import dev.upg.run.clock.Clock;
import dev.upg.transport.host.Command;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Three members, each with a vote and a copy of the data. A member's replies are only about itself. */
final class Cluster {
  static final String OLD = "1.0.0";
  static final String NEW = "1.0.1";
  /** No run installs it. It converts the data. */
  static final String NEWER = "2.0.0";
  static final List<String> NAMES = List.of("kv1", "kv2", "kv3");
  private static final Duration ELECTION = Duration.ofSeconds(3);
  private static final Duration BRIEF_LAG = Duration.ofSeconds(8);

  final List<Member> members = NAMES.stream().map(Member::new).toList();
  private final Clock clock;
  private Optional<Member> leader = Optional.of(members.getLast());
  private Optional<Election> election = Optional.empty();
  private boolean isFinalized;

  private record Election(Member candidate, Instant end) {}

  Cluster(Clock clock) {
    this.clock = clock;
  }

  /** Takes the state of a cluster that has no fault. */
  void copy(Cluster other) {
    members.forEach(member -> member.copy(other.member(member.name)));
    leader = other.leader.map(member -> member(member.name));
  }

  Member member(String name) {
    return members.get(NAMES.indexOf(name));
  }

  List<Member> others(Member member) {
    return members.stream().filter(other -> !other.equals(member)).toList();
  }

  boolean leads(Member member) {
    return leader.equals(Optional.of(member));
  }

  /** Catches up with the clock. */
  void advance() {
    var now = clock.now();
    for (var member : members) {
      if (member.state == Member.State.BEHIND && !now.isBefore(member.catchesUp)) {
        member.state = Member.State.CURRENT;
      }
    }
    if (election.isPresent() && !now.isBefore(election.get().end())) {
      leader = Optional.of(election.get().candidate());
      election = Optional.empty();
    }
    if (members.stream().filter(Member::votes).count() < 2) {
      leader = Optional.empty();
      return;
    }
    leader = leader.filter(Member::isCurrent);
    if (leader.isEmpty() && election.isEmpty()) {
      members.stream().filter(Member::isCurrent).findFirst().ifPresent(this::nominate);
    }
  }

  private void nominate(Member member) {
    election = Optional.of(new Election(member, clock.now().plus(ELECTION)));
  }

  private void elect(Member member) {
    leader = Optional.of(member);
    election = Optional.empty();
  }

  private Optional<Member> successor(Member member) {
    return leads(member) ? others(member).stream().filter(Member::isCurrent).findFirst() : Optional.empty();
  }

  void moveLeadership() {
    leader.flatMap(this::successor).ifPresent(this::elect);
  }

  /** Returns the output, or nothing if the request fails. */
  Optional<String> execute(Member member, Verb verb, Command command) {
    if (member.failing.equals(Optional.of(verb))) {
      return Optional.empty();
    }
    return switch (verb) {
      case STATUS -> member.responds() ? Optional.of(status(member)) : Optional.empty();
      case NEXT_START -> Optional.of(member.hasUnsafeOption ? "--wipe" : "");
      case IS_FINALIZED -> Optional.of(String.valueOf(isFinalized));
      case FIND_PROCESS -> Optional.of(member.hasProcess() ? member.pid + " 1" : "");
      case FIND_ELSEWHERE, CHECK_SCRIPT -> Optional.of("");
      case FIND_DATABASES -> Optional.of("complete");
      case INSTALLED -> Optional.of(member.installed);
      case PAST_VERSIONS -> Optional.of(String.join("\n", member.pastVersions));
      case RECORD_VERSION -> {
        member.pastVersions.add(command.text().contains(NEW) ? NEW : OLD);
        yield Optional.of("");
      }
      case LOGIN_USER -> Optional.of("kv");
      case START_OPTIONS -> Optional.of(namesProcess(command, member) ? "user=1000\nopen_files=1024" : "");
      case IDENTIFY -> namesProcess(command, member)
          ? Optional.of("boot\n" + member.pid + " (kv) S " + "0 ".repeat(18) + member.pid)
          : Optional.empty();
      default -> {
        change(member, verb, command.environment());
        yield Optional.of("");
      }
    };
  }

  private static boolean namesProcess(Command command, Member member) {
    var text = command.text().replace("'", "");
    return member.hasProcess() && (text.contains("/proc/" + member.pid) || text.contains("pid=" + member.pid + " "));
  }

  private String status(Member member) {
    return String.join("\n", member.running, leads(member) ? "leader" : "follower", member.state.name(),
        member.votes() ? String.join(" ", NAMES) : member.name);
  }

  private void change(Member member, Verb verb, Map<String, String> environment) {
    switch (verb) {
      case HAND_OVER -> successor(member).ifPresent(this::elect);
      case BEGIN_HAND_OVER -> successor(member).ifPresent(this::nominate);
      case DRAIN, UNDRAIN -> member.isDrained = verb == Verb.DRAIN;
      case STOP -> member.state = Member.State.STOPPED;
      case INSTALL -> member.installed = environment.get("VERSION");
      case START -> {
        if (!member.hasProcess() && environment.get("UPG_RUNNING").equals("false")) {
          member.start();
        }
      }
      case RESTART -> member.start();
      case FINALIZE -> isFinalized = true;
      default -> {
      }
    }
    advance();
  }

  /** Only a healthy member is affected. */
  void inflict(Member member, Fault fault) {
    if (!member.isCurrent()) {
      return;
    }
    switch (fault) {
      case DIES -> member.state = Member.State.DEAD;
      case HANGS -> member.state = Member.State.HUNG;
      case LEAVES -> member.state = Member.State.OUTSIDE;
      case FALLS_BEHIND, LAGS_BRIEFLY -> {
        member.state = Member.State.BEHIND;
        member.catchesUp = fault == Fault.LAGS_BRIEFLY ? clock.now().plus(BRIEF_LAG) : Instant.MAX;
      }
      case WINS_ELECTION -> {
        leader = Optional.empty();
        nominate(member);
      }
      case TAKES_OVER -> elect(member);
      case RESTARTS -> {
        member.start();
        member.crashed = clock.now();
      }
      case GETS_UNSAFE_OPTION -> member.hasUnsafeOption = true;
    }
    advance();
  }

  /** Ends every fault. What upg has stopped or drained is left to upg. */
  void repair() {
    for (var member : members) {
      if (member.state == Member.State.DEAD) {
        member.start();
      } else if (member.hasProcess()) {
        member.state = Member.State.CURRENT;
      }
      member.crashed = Instant.MIN;
      member.hasUnsafeOption = false;
      member.failing = Optional.empty();
    }
    advance();
  }
}
