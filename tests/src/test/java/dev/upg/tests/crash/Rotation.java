package dev.upg.tests.crash;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The rehearsals that let seeds reach every disaster. A line of {@code rehearsals.txt} has a few kinds on one node, and starts
 * with the commands that take a server down. Here its playbook has all kinds on all nodes, and each turn continues the last.
 */
final class Rotation {
  /** A whole playbook is slow, so each has a turn with one seed in this many. */
  static final int PERIOD = 4;
  /** Keeps {@code --skip} within a long. */
  private static final long MAX_TURNS = 1_000_000_000_000L;

  private Rotation() {}

  /** @param points how many disasters a turn tries */
  static List<Rehearsal> turns(List<Rehearsal> lines, long seed, int points) {
    var whole = lines.stream().map(line -> line.without("--limit", "--only", "--points")).distinct().toList();
    long skip = Math.floorMod(seed / PERIOD, MAX_TURNS) * points;
    return IntStream.range(0, whole.size()).filter(index -> points > 0 && Math.floorMod(seed + index, PERIOD) == 0)
        .mapToObj(index -> whole.get(index).with("--seed 1 --skip " + skip + " --points " + points)).toList();
  }
}
