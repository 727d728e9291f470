package dev.upg.cli.terminal;

/** What the shell is told. */
public final class Exit {
  public static final int FINE = 0;
  /** The linter found errors, or the run failed and can't be gone on with. */
  public static final int PROBLEMS = 1;
  /** A wrong command line, or a playbook, inventory or parameter that doesn't check: nothing was run. */
  public static final int REFUSED = 2;
  /** The run stopped, by itself or by a person, and can be gone on with. */
  public static final int STOPPED = 3;
  /** Another run holds the cluster, or the run. */
  public static final int HELD = 4;
  public static final int BUG = 70;

  private Exit() {}
}
