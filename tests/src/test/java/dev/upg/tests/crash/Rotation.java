package dev.upg.tests.crash;

import java.util.List;

/**
 * The rehearsals that let the sweep reach every disaster. A line of {@code rehearsals.txt} has a few kinds on one node, and starts
 * with the commands that take a server down. Here its playbook has all kinds on all nodes, and each turn continues the last.
 */
final class Rotation {
  /** Keeps {@code --skip} within a long. */
  private static final long MAX_TURNS = 1_000_000_000_000L;

  private Rotation() {}

  /** @param points how many disasters a turn tries */
  static List<Rehearsal> turn(List<Rehearsal> lines, long number, int points) {
    long skip = Math.floorMod(number, MAX_TURNS) * points;
    return lines.stream().map(line -> line.without("--limit", "--only", "--points")).distinct()
        .map(whole -> whole.with("--seed 1 --skip " + skip + " --points " + points)).toList();
  }
}
