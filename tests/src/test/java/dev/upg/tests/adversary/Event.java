package dev.upg.tests.adversary;

/** A member's fault, and what happens to upg at the same moment. */
record Event(Point point, String member, Fault fault, Delay delay) {
  enum Delay {
    NONE,
    /** For an hour. */
    SUSPENSION,
    /** The reply takes 20 seconds. */
    SLOW_REPLY,
    /** The reply is a failure. At the prompt, the operator retries. */
    FAILED_REQUEST,
    /** The operator resumes without repairing the cluster. */
    KILL
  }

  Event with(Delay other) {
    return new Event(point, member, fault, other);
  }

  static Event parse(String text) {
    var words = text.split("[.:]", -1);
    var point = new Point(Integer.parseInt(words[0]), words[1], Verb.valueOf(words[2]), Integer.parseInt(words[3]));
    return new Event(point, words[4], Fault.valueOf(words[5]), Delay.valueOf(words[6]));
  }

  @Override
  public String toString() {
    return point + ":" + member + ":" + fault + ":" + delay;
  }
}
