package dev.upg.tests.adversary;

import java.util.List;
import java.util.Locale;

/** A module that implements {@code rolling} for the cluster, and its playbooks. Each is built from {@link Parts}. */
enum Database {
  CAREFUL(Parts.ROLL, Parts.PROBLEMS, Parts.HAND_OVER), DRAINING(Parts.ROLL_WITH_SOAK, Parts.PROBLEMS, Parts.HAND_OVER,
      Parts.DRAIN), FINALIZING(Parts.ROLL_AND_FINALIZE, Parts.PROBLEMS, Parts.HAND_OVER, Parts.FINALIZE), NO_HAND_OVER(
          Parts.ROLL, Parts.PROBLEMS), BLIND(Parts.ROLL, Parts.NO_PROBLEMS, Parts.HAND_OVER), BLIND_WITH_VIEWS(
              Parts.ROLL, Parts.NO_PROBLEMS, Parts.HAND_OVER, Parts.VIEWS), EMPTY_ADDITIONS(Parts.ROLL, Parts.PROBLEMS,
                  Parts.HAND_OVER, Parts.EMPTY_ADDITIONS), IDLE_HAND_OVER(Parts.ROLL, Parts.PROBLEMS,
                      Parts.IDLE_HAND_OVER), HASTY_HAND_OVER(Parts.ROLL, Parts.PROBLEMS,
                          Parts.HASTY_HAND_OVER), WAITING_HAND_OVER(Parts.ROLL, Parts.PROBLEMS,
                              Parts.handOverAfter(Parts.WAIT)), FLUSHING_HAND_OVER(Parts.ROLL, Parts.PROBLEMS,
                                  Parts.handOverAfter(Parts.FLUSH)), WAITING_STOP(Parts.ROLL, Parts.PROBLEMS,
                                      Parts.HAND_OVER, Parts.stopAfter(Parts.WAIT)), ASKING_STOP(Parts.ROLL,
                                          Parts.PROBLEMS, Parts.HAND_OVER, Parts.stopAfter(Parts.ASK)), FLUSHING_STOP(
                                              Parts.ROLL, Parts.PROBLEMS, Parts.HAND_OVER,
                                              Parts.stopAfter(Parts.FLUSH)), FLUSHING_STOP_WITHOUT_EXCUSED(Parts.ROLL,
                                                  Parts.PROBLEMS_OF_ALL, Parts.HAND_OVER,
                                                  Parts.stopAfter(Parts.FLUSH)), WAITING_DRAIN(Parts.ROLL,
                                                      Parts.PROBLEMS, Parts.HAND_OVER,
                                                      Parts.drainAfter(Parts.WAIT)), FLUSHING_DRAIN(Parts.ROLL,
                                                          Parts.PROBLEMS, Parts.HAND_OVER,
                                                          Parts.drainAfter(Parts.FLUSH)), REBOOTING(
                                                              Parts.ROLL_WITH_OS_UPDATE, Parts.PROBLEMS,
                                                              Parts.HAND_OVER, Parts.REBOOT), OWN_LOOP(Parts.OWN_LOOP,
                                                                  Parts.PROBLEMS, Parts.HAND_OVER), OWN_RESTART(
                                                                      Parts.OWN_RESTART, Parts.PROBLEMS,
                                                                      Parts.HAND_OVER), CANARY(Parts.canary("0s"),
                                                                          Parts.PROBLEMS, Parts.HAND_OVER,
                                                                          Parts.EMPTY_ADDITIONS), SOAKING_CANARY(
                                                                              Parts.canary("10s"), Parts.PROBLEMS,
                                                                              Parts.HAND_OVER),
  /** Its hook takes the member out of service. */
  HOOKED(Parts.ROLL_WITH_HOOK, Parts.PROBLEMS, Parts.HAND_OVER),
  /** Its module reads the version of the files. */
  WITH_FILES(Parts.ROLL, Parts.PROBLEMS, Parts.HAND_OVER, Parts.FILES, Parts.MAJOR_CONVERSION),
  /** The old version can't read the data once the new one has run. */
  CONVERTING(Parts.ROLL, Parts.PROBLEMS, Parts.HAND_OVER, Parts.FILES, Parts.CONVERSION);

  private final String steps;
  private final String members;

  Database(String steps, String... members) {
    this.steps = steps;
    this.members = String.join("\n", members);
  }

  String module() {
    return Parts.MODULE + members;
  }

  /** Returns the playbook for {@code Upgrade}, {@code Rollback} or {@code Restart}. */
  String playbook(String job) {
    return """
        playbook "%s"
        use service
        use "./kv.upg" as kv
        param target from service.%s
        inventory { group servers { nodes 3 } }
        let rollout = kv.for_%s(servers, target, service.Pace(heal_timeout: 20s, room: 0B))
        %s
        """.formatted(job, job, job.toLowerCase(Locale.ROOT), steps);
  }

  /** The jobs to sample. All but the upgrade begin with a failed stop or start of the second member. */
  List<Job> jobs() {
    return switch (this) {
      case CANARY, SOAKING_CANARY, OWN_RESTART, REBOOTING, CONVERTING -> List.of(Job.UPGRADE);
      // It meets a limit that the manual states, so it has only fixed stories.
      case FLUSHING_STOP_WITHOUT_EXCUSED -> List.of();
      default -> List.of(Job.values());
    };
  }

  boolean handsOver() {
    return this != NO_HAND_OVER;
  }

  /** A hand-over may do nothing, and upg can't make one between two commands of a module's own step. */
  boolean mayNeedManualHandOver() {
    return List.of(IDLE_HAND_OVER, FLUSHING_STOP, REBOOTING).contains(this);
  }

  /** Whether the module gives the library no way to distinguish this state from health. */
  boolean hides(Member.State state) {
    return switch (state) {
      case BEHIND -> this == BLIND || this == BLIND_WITH_VIEWS;
      case OUTSIDE -> this == BLIND;
      default -> false;
    };
  }

  boolean changes(Member member) {
    return !isCanary() || member.name.equals(Cluster.NAMES.getFirst());
  }

  private boolean isCanary() {
    return this == CANARY || this == SOAKING_CANARY;
  }
}
