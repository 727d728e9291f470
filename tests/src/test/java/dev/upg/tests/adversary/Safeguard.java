package dev.upg.tests.adversary;

import java.util.regex.Pattern;

/** Each check of {@code rolling}: the edit that removes it from its function, and a story that then breaks a rule. */
enum Safeguard {
  BEFORE_STOP("stop", "last_check(cluster, node, rollout)", "",
      Rule.QUORUM, "CAREFUL,UPGRADE,1.kv2.START_OPTIONS.1:kv2:DIES:NONE"), BEFORE_DRAIN("roll_member",
          "last_check(cluster, node, rollout)", "",
          Rule.QUORUM, "DRAINING,UPGRADE,1.kv2.START_OPTIONS.1:kv2:DIES:NONE"), BEFORE_HAND_OVER("transfer_leadership",
              "require_spare(cluster, node, rollout)", "",
              Rule.QUORUM, "CAREFUL,UPGRADE,7.kv2.START_OPTIONS.1:kv1:DIES:NONE"), BEFORE_REBOOT("install",
                  "_check_during_installation(cluster, node, rollout)", "",
                  Rule.QUORUM, "REBOOTING,UPGRADE,3.kv1.INSTALL.1:kv2:DIES:NONE"), PROBLEMS("_unhealthy",
                      "not found.is_empty()", "false",
                      Rule.CURRENT_COPY,
                      "EMPTY_ADDITIONS,UPGRADE,1.kv2.START_OPTIONS.1:kv2:FALLS_BEHIND:NONE"), OTHERS_RESPOND("_silent",
                          "{\n", "{\n  if true { return [] }\n",
                          Rule.QUORUM, "BLIND,UPGRADE,1.kv2.START_OPTIONS.1:kv2:HANGS:NONE"), SAME_MEMBERS(
                              "_disagreement", "{\n", "{\n  if true { return [] }\n",
                              Rule.QUORUM,
                              "BLIND_WITH_VIEWS,UPGRADE,1.kv2.START_OPTIONS.1:kv2:LEAVES:NONE"), NEXT_START(
                                  "_obstacles", "_require_safe_next_start(cluster, node, rollout)", "",
                                  Rule.NEXT_START,
                                  "CAREFUL,UPGRADE,1.kv1.START_OPTIONS.1:kv1:GETS_UNSAFE_OPTION:NONE"), NO_RESTARTS(
                                      "_restarts", "{\n", "{\n  if true { return [] }\n",
                                      Rule.CRASH_LOOP,
                                      "CAREFUL,UPGRADE,4.kv1.START_OPTIONS.1:kv1:RESTARTS:NONE"), NOT_THE_LEADER(
                                          "_leadership", "{\n", "{\n  if true { return [] }\n",
                                          Rule.LEADER,
                                          "CAREFUL,UPGRADE,1.kv1.START_OPTIONS.1:kv1:WINS_ELECTION:NONE"), AFTER_SLOW_PROBE(
                                              "_obstacles", "> 5s", "> 5h",
                                              Rule.QUORUM,
                                              "CAREFUL,UPGRADE,4.kv1.IDENTIFY.2:kv1:HANGS:SLOW_REPLY"), AFTER_PROMPT(
                                                  "_recheck", "{\n", "{\n  if true { return }\n",
                                                  Rule.QUORUM,
                                                  "ASKING_STOP,UPGRADE,2.upg.PROMPT.1:kv2:DIES:NONE"), AFTER_CHANGE(
                                                      "_recheck_after_change", "{\n", "{\n  if true { return }\n",
                                                      Rule.QUORUM,
                                                      "FLUSHING_STOP,UPGRADE,2.kv1.FLUSH.1:kv2:DIES:NONE"), AFTER_WAIT_IN_HAND_OVER(
                                                          "_recheck", "{\n", "{\n  if true { return }\n",
                                                          Rule.QUORUM,
                                                          "WAITING_HAND_OVER,UPGRADE,7.kv1.IDENTIFY.1:kv1:HANGS:NONE"), AFTER_CHANGE_IN_HAND_OVER(
                                                              "_recheck_after_change", "{\n",
                                                              "{\n  if true { return }\n",
                                                              Rule.QUORUM,
                                                              "FLUSHING_HAND_OVER,UPGRADE,8.kv3.FLUSH.1:kv1:LEAVES:NONE"), AFTER_START(
                                                                  "_lacking", "{\n", "{\n  if true { return [] }\n",
                                                                  Rule.FALSE_SUCCESS,
                                                                  "CANARY,UPGRADE,4.kv1.START.1:kv1:LEAVES:NONE"), AFTER_SOAK(
                                                                      "verify", "process.soaks(rollout.soak)", "false",
                                                                      Rule.FALSE_SUCCESS,
                                                                      "SOAKING_CANARY,UPGRADE,4.kv1.IDENTIFY.1:kv1:LEAVES:NONE"), AT_THE_END(
                                                                          "conclude",
                                                                          "_require_healthy(cluster, rollout)", "",
                                                                          Rule.FALSE_SUCCESS,
                                                                          "CAREFUL,UPGRADE,11.kv3.START_OPTIONS.1:kv1:LEAVES:NONE"), BEFORE_FINALIZING(
                                                                              "_finalize_if_due",
                                                                              "_check_before_finalizing(cluster, rollout)",
                                                                              "",
                                                                              Rule.FINALIZED,
                                                                              "FINALIZING,UPGRADE,12.upg.PROMPT.1:kv2:LEAVES:NONE"), AFTER_FINALIZING(
                                                                                  "_finalize_if_due",
                                                                                  "_require_healthy(cluster, rollout)\n    }",
                                                                                  "}",
                                                                                  Rule.FALSE_SUCCESS,
                                                                                  "FINALIZING,UPGRADE,13.kv1.FINALIZE.1:kv2:LEAVES:NONE"),
  /** A member dies between two turns. */
  BEFORE_HOOKS("roll_member", "check_before_hooks(cluster, node, rollout, hooks)", "", Rule.QUORUM,
      "HOOKED,UPGRADE,5.kv1.START_OPTIONS.1:kv3:DIES:NONE"),
  /** A finished member crashes while the question waits. */
  NO_RESTARTS_BEFORE_FINALIZING("_require_unchanged_members", "{\n", "{\n  if true { return }\n", Rule.CRASH_LOOP,
      "FINALIZING,UPGRADE,12.upg.PROMPT.1:kv2:RESTARTS:NONE");

  final Rule rule;
  final String story;
  private final String function;
  private final String code;
  private final String replacement;

  Safeguard(String function, String code, String replacement, Rule rule, String story) {
    this.function = function;
    this.code = code;
    this.replacement = replacement;
    this.rule = rule;
    this.story = story;
  }

  /** Edits the first match in the function, if the file has it. */
  String removeFrom(String file) {
    var found = Pattern.compile("(?ms)^(?:action|probe) " + function + "\\(.*?^}").matcher(file);
    return found.find()
        ? file.replace(found.group(), found.group().replaceFirst(Pattern.quote(code), replacement))
        : file;
  }
}
