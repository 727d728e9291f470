package dev.upg.rehearse.plan;

import dev.upg.rehearse.Disaster.Kind;

/** What can happen at a point. */
public enum Strike {
  /** The entry is not written. */
  KILL_BEFORE(Kind.KILL, "upg is killed before it records %s"),
  /** The entry is the last one that is written. */
  KILL_AFTER(Kind.KILL, "upg is killed after it records %s"),
  /** The job is still running when the next process asks for it. */
  KILL_DURING(Kind.KILL, "upg is killed during %s"),
  /** The command never arrives. */
  DROP_BEFORE(Kind.DROP, "the connection drops before %s"),
  /** The job is still running when upg reconnects. */
  DROP_DURING(Kind.DROP, "the connection drops during %s"),
  /** The command finishes, but its result is lost. */
  DROP_AFTER(Kind.DROP, "the connection drops at the end of %s"),
  /** The command has no effect. */
  FAIL(Kind.FAIL, "%s fails"),
  /** The command has no effect, and uses up its timeout. */
  HANG(Kind.HANG, "%s hangs"),
  /** The job and the host's servers are killed, and the servers start again. */
  REBOOT(Kind.REBOOT, "the node reboots during %s"),
  /** The command never arrives, and the host's servers are killed. */
  DIE(Kind.DEAD, "the node dies for good before %s");

  final Kind kind;
  private final String sentence;

  Strike(Kind kind, String sentence) {
    this.kind = kind;
    this.sentence = sentence;
  }

  public String at(Point point) {
    return sentence.formatted(point.text());
  }
}
