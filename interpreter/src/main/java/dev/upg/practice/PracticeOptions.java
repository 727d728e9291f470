package dev.upg.practice;

import dev.upg.run.clock.Clock;
import java.util.List;

/**
 * @param clock the cluster's time, shared with the run
 * @param faults as given on the command line: {@code name} or {@code name=argument}
 * @param rehearsal no SSH servers are started; the hosts are reached through {@link PracticeCluster#control}
 */
public record PracticeOptions(Clock clock, List<String> faults, PracticeShape shape, boolean rehearsal) {
  public PracticeOptions {
    faults = List.copyOf(faults);
  }

  public PracticeOptions(Clock clock, List<String> faults, PracticeShape shape) {
    this(clock, faults, shape, false);
  }
}
