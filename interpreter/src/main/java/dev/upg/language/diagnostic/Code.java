package dev.upg.language.diagnostic;

import java.util.Arrays;
import java.util.Optional;

/**
 * The stable codes. The first digit is the phase; a number is never used again for something else. Each has a page
 * {@code explain/UPG….md}, which {@code upg explain} prints. Its first line is the code's title.
 */
public enum Code {
  // 1: syntax
  UNEXPECTED("UPG1001"), UNCLOSED("UPG1002"), BAD_CHARACTER("UPG1003"), UNCLOSED_STRING("UPG1004"), BAD_ESCAPE(
      "UPG1005"), NUMBER_TOO_LARGE("UPG1006"), NESTED_TOO_DEEP(
          "UPG1007"), MISSING_CLAUSE("UPG1008"), MISPLACED("UPG1009"), UNREADABLE_FILE("UPG1010"), BAD_UNIT("UPG1011"),

  // 2: names
  UNKNOWN_NAME("UPG2001"), UNKNOWN_FUNCTION("UPG2002"), UNKNOWN_TYPE("UPG2003"), UNKNOWN_FIELD(
      "UPG2004"), UNKNOWN_MODULE("UPG2005"), ALREADY_DECLARED(
          "UPG2006"), NOT_A_VALUE("UPG2007"), NOT_CALLABLE(
              "UPG2008"), MODULE_CYCLE("UPG2009"), BAD_MEMBER("UPG2010"), UNAVAILABLE("UPG2011"),

  // 3: types
  WRONG_TYPE("UPG3001"), WRONG_ARGUMENT_COUNT("UPG3002"), UNKNOWN_ARGUMENT("UPG3003"), MISSING_UNIT(
      "UPG3004"), BAD_OPERANDS("UPG3005"), MAY_BE_NONE("UPG3006"), NO_COMMON_TYPE("UPG3007"), SECRET_SHOWN(
          "UPG3008"), MISSING_VARIABLE("UPG3009"), JSON_NOT_NARROWED("UPG3010"), MISSING_RETURN(
              "UPG3011"), QUOTED_HOLE("UPG3012"), BAD_CONSTANT("UPG3013"), CODE_ALWAYS_ZERO("UPG3014"),

  // 4: effects
  CHANGE_IN_PURE("UPG4001"), CHANGE_IN_PROBE("UPG4002"), CHANGE_IN_CONDITION("UPG4003"), LOOK_IN_PURE("UPG4004"),

  // 5: limits and program structure
  UNBOUNDED_WAIT("UPG5001"), RECURSION("UPG5002"), NOT_A_SCOPE("UPG5003"), RESULT_UNUSED("UPG5004"), BAD_BATCH(
      "UPG5005"), OUTSIDE_FUNCTION("UPG5006"), BAD_SCOPE(
          "UPG5007"), POLL_LONGER_THAN_TIMEOUT("UPG5008"), BAD_FAILURE_LIMIT("UPG5009"), NEVER_REACHED("UPG5010"),

  // 6: inventory and parameters
  INVENTORY_SYNTAX("UPG6001"), MISSING_GROUP("UPG6002"), NODE_COUNT("UPG6003"), MISSING_NODE_VARIABLE(
      "UPG6004"), BAD_NODE_VARIABLE("UPG6005"), UNKNOWN_PARAMETER("UPG6006"), MISSING_PARAMETER(
          "UPG6007"), BAD_PARAMETER("UPG6008"), UNKNOWN_LIMIT(
              "UPG6009"), NO_INVENTORY(
                  "UPG6010"), PRACTICE("UPG6011"), CLUSTER_HELD("UPG6012"), SKIPPED_BY_LIMIT("UPG6013"),

  STORE("UPG6020"), PROJECT_SETTINGS("UPG6021"),

  // 7: lint
  BAD_ALLOWANCE("UPG7001"), ALLOWANCE_OVER("UPG7002"), UNUSED_ALLOWANCE("UPG7003"), LINT_SETTINGS("UPG7004"), BAD_MARK(
      "UPG7005"), NO_GATE("UPG7101"), NODE_GATE_ONLY("UPG7102"), GATE_TRUE_ON_FAILURE(
          "UPG7103"), CONDITION_NEVER_CHANGES("UPG7104"), CONSTANT_CONDITION("UPG7105"), VACUOUS_GATE(
              "UPG7106"), NO_PRECONDITION("UPG7107"), NEWLINE_COMPARED("UPG7108"), WEAK_GATE(
                  "UPG7109"), UNCHECKED_CHANGE("UPG7110"), VERSION_AS_TEXT("UPG7111"), MISSING_CHECK(
                      "UPG7112"), LINE_ANCHOR("UPG7113"), MISSED_UNDO(
                          "UPG7201"), SCOPE_ENDS_EARLY("UPG7202"), USE_SCOPE("UPG7203"), FAILURE_SWALLOWED(
                              "UPG7204"), BACK_WHILE_DOWN("UPG7205"), TIMEOUT_GOES_ON("UPG7301"), TIMEOUT_TOO_SHORT(
                                  "UPG7302"), OVER_WINDOW("UPG7303"), POLL_OUTLASTS_TIMEOUT("UPG7304"), BATCH_TOO_LARGE(
                                      "UPG7401"), LEADER_NOT_LAST("UPG7402"), ROLES_UNORDERED("UPG7403"), MIXED_ROLES(
                                          "UPG7404"), GOES_ON_AFTER_FAILURE("UPG7405"), NODES_SHARE_HOST(
                                              "UPG7406"), FINALIZED_EARLY("UPG7407"), NO_HAND_OVER(
                                                  "UPG7409"), STEP_OUT_OF_ORDER("UPG7410"), RAW_INTERPOLATION(
                                                      "UPG7501"), RESULT_IGNORED(
                                                          "UPG7502"), ERROR_SWALLOWED("UPG7503"), KILL_9(
                                                              "UPG7504"), RM_MAYBE_EMPTY("UPG7505"), SLEEP_IN_COMMAND(
                                                                  "UPG7506"), NO_TIMEOUT("UPG7507"), SUDO_IN_COMMAND(
                                                                      "UPG7508"), INTERACTIVE_COMMAND(
                                                                          "UPG7509"), BASHISM(
                                                                              "UPG7510"), SHELLCHECK(
                                                                                  "UPG7511"), LINES_WITHOUT_SET_E(
                                                                                      "UPG7512"), BROAD_KILL(
                                                                                          "UPG7513"), BACKGROUND_OUTPUT(
                                                                                              "UPG7514"), SSH_IN_COMMAND(
                                                                                                  "UPG7515"), NOT_REPLACED(
                                                                                                      "UPG7516"), SECOND_SHELL(
                                                                                                          "UPG7517"), NO_BACKUP(
                                                                                                              "UPG7601"), NOT_REPEATABLE(
                                                                                                                  "UPG7602"), RERUN_NOT_REPEATABLE(
                                                                                                                      "UPG7603"), STALE_PROBE(
                                                                                                                          "UPG7604"), PROBE_CHANGES(
                                                                                                                              "UPG7605"), DESTROYS_DATA(
                                                                                                                                  "UPG7606"), LATE_BACKUP(
                                                                                                                                      "UPG7607"), SECRET_IN_CLEAR(
                                                                                                                                          "UPG7701"), HOST_IN_PLAYBOOK(
                                                                                                                                              "UPG7702"), UNUSED_NAME(
                                                                                                                                                  "UPG7703"), DEPRECATED(
                                                                                                                                                      "UPG7704"), VERSION_UNSUPPORTED(
                                                                                                                                                          "UPG7705"), SECRET_RECORDED(
                                                                                                                                                              "UPG7706"),

  // 9: runs
  COMMAND_FAILED("UPG9001"), COMMAND_TIMED_OUT("UPG9002"), WAIT_TIMED_OUT("UPG9003"), NOT_MET(
      "UPG9004"), FAILED_BY_PLAYBOOK("UPG9005"), HOST_UNREACHABLE("UPG9006"), CONNECTION_LOST(
          "UPG9007"), HOST_KEY_UNKNOWN("UPG9008"), HOST_KEY_CHANGED("UPG9009"), KEY_REFUSED(
              "UPG9010"), KILLED_BY_SIGNAL("UPG9011"), BAD_VALUE("UPG9012"), INTERRUPTED("UPG9013"), LEAVE_FAILED(
                  "UPG9014"), NODES_FAILED("UPG9015"), JOURNAL("UPG9018"), UNSETTLED("UPG9019"), CLUSTER_LOST(
                      "UPG9020"), UNANSWERED(
                          "UPG9021"), NO_SHELL("UPG9016"), GUARD_BROKEN(
                              "UPG9017"), DIVERGED("UPG9022"), SECOND_OUTAGE("UPG9023"), BUG("UPG9099");

  private final String id;

  Code(String id) {
    this.id = id;
  }

  /** As people write it beside the number: {@code no-gate}. */
  public String word() {
    return name().toLowerCase(java.util.Locale.ROOT).replace('_', '-');
  }

  public String id() {
    return id;
  }

  /** @param id with or without the letters before the number; of a rule of lint also its word */
  public static Optional<Code> of(String id) {
    return Arrays.stream(values())
        .filter(code -> code.id.equalsIgnoreCase(id) || code.id.equals("UPG" + id)
            || code.id.startsWith("UPG7") && code.word().equals(id))
        .findFirst();
  }
}
