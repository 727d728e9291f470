package dev.upg.tests.mutation;

import java.util.Locale;

/**
 * A playbook with one mistake.
 *
 * @param playbook the original's path from the repository's root
 * @param statement the first line of the statement that was changed
 */
record Mutant(Operator operator, String playbook, int line, String statement, String text) {
  enum Operator {
    DROP_CHECK("UPG71..|UPG7202", "slow,crash"), DROP_PREFLIGHT("UPG71..", "crash,drift"), OTHER_NODE("UPG71..",
        "slow,crash"), WIDEN_BATCH("UPG74..",
            "slow,crash"), UNSCOPE("UPG72..", "abort"), LEADER_FIRST("UPG7402", "leader");

    /** Matches the lint codes that are about this mistake. */
    final String codes;
    /** The kinds of disaster that are most likely to expose it. */
    final String disasters;

    Operator(String codes, String disasters) {
      this.codes = codes;
      this.disasters = disasters;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  String file() {
    return playbook.replace(".upg", "-" + line + "-" + operator + ".upg");
  }

  @Override
  public String toString() {
    return operator + " " + playbook.replace("playbooks/", "") + ":" + line + " " + statement;
  }
}
