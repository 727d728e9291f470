package dev.upg.clusters.openmldb.model;

/** A call that the nameserver or a tablet refuses, with the code and the words of 0.8.5. */
public final class Refused extends Exception {
  private final int code;

  /** @param code as in {@code base/status.h} of OpenMLDB */
  public Refused(int code, String message) {
    super(message);
    this.code = code;
  }

  public static Refused notLeader() {
    return new Refused(300, "nameserver is not leader");
  }

  static Refused invalid() {
    return new Refused(307, "invalid parameter");
  }

  static Refused unknownPartition() {
    return new Refused(308, "pid does not exist");
  }

  /** As in the JSON replies. */
  public int code() {
    return code;
  }
}
