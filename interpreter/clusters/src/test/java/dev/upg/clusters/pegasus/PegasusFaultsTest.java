package dev.upg.clusters.pegasus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.practice.PracticeClusters;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeShape;
import dev.upg.run.clock.Clock;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PegasusFaultsTest {
  private static String refusal(String fault) {
    var options = new PracticeOptions(Clock.system(), List.of(fault), PracticeShape.USUAL);
    return assertThrows(IllegalArgumentException.class, () -> PracticeClusters.of("pegasus").plan(options))
        .getMessage();
  }

  @Test
  void unknownFaultNamesThoseThereAre() {
    var message = refusal("earthquake");
    assertTrue(message.startsWith("Unknown fault `earthquake`; the practice Pegasus cluster has: never-starts, "));
    PracticeClusters.of("pegasus").faults().forEach(fault -> assertTrue(message.contains(fault.name())));
  }

  @Test
  void wrongArgumentSaysWhatIsWanted() {
    assertEquals(
        "Invalid value `3.1` for the fault `stuck-partition`: expected a partition from 1.0 to 1.7, 2.0 to 2.7",
        refusal("stuck-partition=3.1"));
    assertTrue(refusal("shell-timeout=meta-1")
        .endsWith("a replica server: replica-1, replica-2, replica-3, replica-4, replica-5"));
    assertTrue(refusal("never-starts=replica-9").contains("a node: meta-1"));
    assertEquals("Invalid value `replica-1` for the fault `shell-warning`: expected no value",
        refusal("shell-warning=replica-1"));
    assertEquals("Invalid value `3` for the fault `thin-table`: expected a number of replicas: 1, 2",
        refusal("thin-table=3"));
  }

  @Test
  void aNodeThatIsNearlyRightIsNamed() {
    assertTrue(refusal("flaps=relpica-2").endsWith("; did you mean `replica-2`?"));
    assertTrue(refusal("zookeeper-lost=replica2").endsWith("; did you mean `replica-2`?"));
  }

  @Test
  void nodesAreThoseOfTheClusterThatIsAskedFor() {
    var shape = new PracticeShape(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(3));
    assertThrows(IllegalArgumentException.class, () -> PracticeClusters.of("pegasus")
        .plan(new PracticeOptions(Clock.system(), List.of("flaps=replica-4"), shape)));
    PracticeClusters.of("pegasus")
        .plan(new PracticeOptions(Clock.system(), List.of("flaps=replica-4"), PracticeShape.USUAL));
  }

  @Test
  void eachFaultIsOneLineAndTakesWhatItsHelpSays() {
    for (var fault : PracticeClusters.of("pegasus").faults()) {
      assertFalse(fault.description().contains("\n"), fault::toString);
      PracticeClusters.of("pegasus")
          .plan(new PracticeOptions(Clock.system(), List.of(fault.name()), PracticeShape.USUAL));
    }
  }

  @Test
  void unknownDatabaseNamesThoseThereAre() {
    assertEquals("There is no practice cluster for `oracle`; there is one for: dolphindb, openmldb, pegasus",
        assertThrows(IllegalArgumentException.class, () -> PracticeClusters.of("oracle").faults()).getMessage());
  }
}
