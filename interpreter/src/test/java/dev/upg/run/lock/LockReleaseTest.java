package dev.upg.run.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.transport.host.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lock that was released while a node was down blocks no later run. */
final class LockReleaseTest extends LocksInFolders {
  /** Takes the lock, and releases it while `n3` and `n4` are down. */
  private Set<String> releaseWithNodesDown(Holder holder) throws Exception {
    var host = new AtomicReference<Host>(machine);
    var lock = take(List.of(node("n1"), node("n2"), switched("n3", host)), holder, claim());
    lock.take(switched("n4", host));
    host.set(JoblessHost.down());
    return lock.close(List.of(), true);
  }

  private LockNode switched(String name, AtomicReference<Host> host) throws IOException {
    return new LockNode(name, name, new SwitchedHost(host), node(name).folder());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aLockOnANodeThatWasDownAtTheReleaseBlocksNobody(int fence) throws Exception {
    assertEquals(Set.of(), releaseWithNodesDown(ANN.fenced(fence, 0)));
    assertTrue(Files.exists(file("n3")) && Files.exists(file("n4")));
    try (var next = take(BO)) {
      assertEquals(Optional.empty(), next.take(node("n4")));
    }
    assertEquals(List.of(), takenFrom);
    assertEquals(List.of(), waitedFor);
    assertFalse(Files.exists(file("n3")) || Files.exists(file("n4")));
  }

  @Test
  void norDoesItEndARunDuringWhichTheNodeComesBack() throws Exception {
    releaseWithNodesDown(ANN);
    var host = new AtomicReference<Host>(JoblessHost.down());
    try (var next = take(List.of(node("n1"), node("n2"), switched("n3", host)), BO, claim())) {
      host.set(machine);
      assertTrue(next.confirm());
      clock.passes(Duration.ofMinutes(1));
      assertEquals(Optional.empty(), next.refusal());
    }
  }

  @Test
  void aReleaseSaysNothingOfALaterProcessOfItsRun() throws Exception {
    releaseWithNodesDown(ANN);
    take(new Holder(ANN.run(), "ann", "control-1", 99, BO.since(), ANN.doing(), ANN.folder(), false, "")).leave("n1");
    assertDenied(LockFailure.Held.class, () -> take(BO));
  }

  @Test
  void aReleaseThatTooFewNodesKnowOfIsReported() throws Exception {
    var host = new AtomicReference<Host>(machine);
    var lock = take(List.of(node("n1"), switched("n2", host), switched("n3", host)), ANN, claim());
    host.set(JoblessHost.down());
    assertEquals(Set.of("n2", "n3"), lock.close(List.of(), true));
  }

  @Test
  void oneOfTwoKeepersReleasesTheLockOfOneThatWasGivenUp() throws Exception {
    var both = List.of(node("n1"), node("n2"));
    take(both, ANN, claim()).leave("n2");
    assertEquals(Set.of(), take(List.of(node("n1")), ANN, claim())
        .close(List.of(down("n2")), true));
    take(both, BO, claim()).close();
  }
}
