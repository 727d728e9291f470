package dev.upg.rehearse.plan;

/** What can happen at a point. */
public enum Strike {
  /** The entry is not written. */
  KILL_BEFORE("upg is killed before it records %s"),
  /** The entry is the last one that is written. */
  KILL_AFTER("upg is killed after it records %s"),
  /** The job is still running when the next process asks for it. */
  KILL_DURING("upg is killed during %s"),
  /** The command never arrives. */
  DROP_BEFORE("the connection drops before %s"),
  /** The job is still running when upg reconnects. */
  DROP_DURING("the connection drops during %s"),
  /** The command finishes, but its result is lost. */
  DROP_AFTER("the connection drops at the end of %s"),
  /** The command has no effect. */
  FAIL("%s fails"),
  /** The command has no effect, and uses up its timeout. */
  HANG("%s hangs"),
  /** The job and the host's servers are killed, and the servers start again. */
  REBOOT("the node reboots during %s"),
  /** The command never arrives, and the host's servers are killed. */
  DIE("the node dies for good before %s");

  private final String sentence;

  Strike(String sentence) {
    this.sentence = sentence;
  }

  public String at(Point point) {
    return sentence.formatted(point.text());
  }
}
