package dev.upg.run.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.run.clock.Clock;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.NodeScript;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two inventories have the same six machines in opposite orders, and so no keeper in common. */
final class LockOrderTest extends LocksInFolders {
  private static final List<String> FORWARD = List.of("n1", "n2", "n3", "n4", "n5", "n6");
  private static final List<String> BACKWARD = FORWARD.reversed();

  /** Each inventory numbers the machines in its own order. */
  private LockTargets targets(List<String> machines, Host host, String... down) throws IOException {
    var nodes = new ArrayList<LockNode>();
    for (var name : machines) {
      nodes.add(new LockNode("db" + (nodes.size() + 1), "machine",
          List.of(down).contains(name) ? JoblessHost.down() : host, node(name).folder()));
    }
    return new LockTargets(nodes.subList(0, 3), nodes.subList(3, nodes.size()));
  }

  private ClusterLock lock(Holder holder, List<String> machines, String... down) throws Exception {
    return ClusterLock.take(targets(machines, machine, down), () -> holder, claim(), clock, lost::complete);
  }

  private List<String> holders() throws IOException {
    return ClusterLock.holders(targets(FORWARD, machine).all()).stream().flatMap(Optional::stream)
        .map(held -> held.holder().user()).toList();
  }

  @Test
  void theSecondRunIsRefusedWhicheverNodesAreDown() throws Exception {
    var first = lock(ANN, FORWARD, "n1", "n6");
    assertEquals(ANN, assertDenied(LockFailure.Held.class, () -> lock(BO, BACKWARD, "n2", "n5")).holder());
    assertEquals(Collections.nCopies(4, "ann"), holders());
    assertEquals(Set.of(), first.close(List.of(), true));
    assertEquals(List.of(), holders());
  }

  @Test
  void ofTwoRunsThatEachHaveSomeNodesOneProceeds() throws Exception {
    var together = new Phaser(2);
    var forward = targets(FORWARD, inStep(together));
    var backward = targets(BACKWARD, inStep(together));
    try (var threads = Executors.newSingleThreadExecutor()) {
      var first = threads.submit(() -> ClusterLock.take(forward, () -> ANN, claim(), Clock.system(), lost::complete));
      assertEquals(ANN, assertDenied(LockFailure.Held.class,
          () -> ClusterLock.take(backward, () -> BO, claim(), Clock.system(), lost::complete)).holder());
      try (var lock = first.get()) {
        assertEquals(Collections.nCopies(6, "ann"), holders());
        assertEquals(Optional.empty(), lock.refusal());
      }
    }
  }

  /** Waits for the other run before and after its first write. */
  private Host inStep(Phaser together) {
    var writes = new AtomicInteger();
    return new JoblessHost((command, output) -> {
      if (!command.text().replace(NodeScript.LOCK.text(), "").contains("hold") || writes.getAndIncrement() > 0) {
        return machine.execute(command, output);
      }
      together.awaitAdvanceInterruptibly(together.arrive());
      var result = machine.execute(command, output);
      together.awaitAdvanceInterruptibly(together.arrive());
      return result;
    });
  }

  /** That is what 0.3.0 does. */
  @Test
  void aRunThatLocksOnlyItsKeepersExcludesAndIsExcluded() throws Exception {
    var keepers = BACKWARD.subList(0, 3);
    lock(BO, keepers).leave("n6");
    assertDenied(LockFailure.Held.class, () -> lock(ANN, FORWARD));
    lock(BO, FORWARD).close();
    lock(ANN, FORWARD).leave("n1");
    assertDenied(LockFailure.Held.class, () -> lock(BO, keepers));
  }

  @Test
  void aReleaseIsFoundOnNodesThatAreNoKeepersNow() throws Exception {
    lock(ANN, FORWARD).leave("n1");
    lock(ANN, FORWARD, "n4", "n5", "n6").close();
    lock(BO, BACKWARD).close();
    assertEquals(List.of(), holders());
  }

  @Test
  void aLockOnANodeThatHasLeftTheInventoryEndsWithItsRun() throws Exception {
    lock(ANN, FORWARD).leave("n1");
    lock(ANN, FORWARD.subList(0, 5)).close(List.of(), false);
    lock(BO, BACKWARD).close();
    assertEquals(List.of(), holders());
  }

  @Test
  void aLockOnANodeThatIsDownEndsWithARollback() throws Exception {
    lock(ANN.fenced(1, 0), FORWARD).leave("n1");
    ClusterLock.release(ANN.fenced(2, 0), targets(FORWARD, machine, "n5"), List.of(), true);
    assertEquals(List.of("ann"), holders());
    lock(BO, BACKWARD).close();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aRefusedResumeKeepsItsLock(int fence) throws Exception {
    lock(ANN.fenced(fence, 0), FORWARD).leave("n1");
    assertDenied(LockFailure.Unknown.class, () -> lock(ANN.fenced(2L * fence, 0), FORWARD, "n1", "n2"));
    assertEquals(ANN.fenced(fence, 0).stoppedWith("n1"),
        assertDenied(LockFailure.Held.class, () -> lock(BO, BACKWARD, "n1", "n2")).holder());
  }

  @Test
  void severalAddressesOfAMachineAreTakenOverAndGivenBackTogether() throws Exception {
    lock(ANN, FORWARD).leave("n1");
    var twice = targets(List.of("n6", "n5", "n6", "n1", "n1", "n1", "n2", "n3", "n4"), machine);
    var lock = ClusterLock.take(twice, () -> BO, claim(ANN.run()), clock, lost::complete);
    assertEquals(Collections.nCopies(6, "bo"), holders());
    lock.giveBack(held -> true, Optional.empty());
    assertEquals(Collections.nCopies(6, "ann"), holders());
  }

  @Test
  void aNodeRecordsAChangeButNotItsLock() throws Exception {
    var nodes = targets(FORWARD, machine);
    try (var lock = lock(ANN, FORWARD)) {
      assertEquals(Map.of(), ClusterLock.lastChanges(nodes.all()));
      assertEquals(Optional.empty(), lock.take(nodes.others().getLast()));
    }
    assertEquals(Set.of(nodes.others().getLast()), ClusterLock.lastChanges(nodes.all()).keySet());
  }

  @Test
  void aRenewalFindsTheTakeoverOfANodeThatIsNoKeeper() throws Exception {
    var nodes = new LockTargets(List.of(node("n1")), List.of(node("n4")));
    try (var lock = ClusterLock.take(nodes, () -> ANN, claim(), clock, lost::complete)) {
      lockOf("n4", BO, 1);
      while (lock.refusal().isEmpty()) {
        assertFalse(Thread.interrupted());
        clock.wake();
      }
      clock.wake();
      assertTrue(lost.get(1, TimeUnit.MINUTES).endsWith("according to `n4`"));
    }
    assertTrue(Files.readString(file("n4")).startsWith(BO.text()));
  }
}
