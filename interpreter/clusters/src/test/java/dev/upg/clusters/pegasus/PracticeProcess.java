package dev.upg.clusters.pegasus;

import dev.upg.practice.PracticeClusters;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeShape;
import dev.upg.run.clock.Clock;
import java.io.IOException;
import java.util.List;

/** A process with a practice cluster, to be killed: prints the cluster's folder and waits. */
public final class PracticeProcess {
  private PracticeProcess() {}

  /** @param arguments the database, and faults */
  public static void main(String[] arguments) throws IOException {
    try (var practice = PracticeClusters.of(arguments[0])
        .plan(new PracticeOptions(Clock.system(), List.of(arguments).subList(1, arguments.length), PracticeShape.USUAL))
        .start()) {
      System.out.println(practice.inventory().getParent());
      System.in.read();
    }
  }
}
