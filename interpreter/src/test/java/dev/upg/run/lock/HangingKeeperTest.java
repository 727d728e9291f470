package dev.upg.run.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.transport.host.Host;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node that keeps the lock drops all packets, as after a power loss. Every change asks the lock first, even one that restores a setting. */
@Thorough
@Timeout(value = 1, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class HangingKeeperTest extends LocksInFolders {
  private final AtomicReference<Host> first = new AtomicReference<>(machine);
  private final Semaphore requests = new Semaphore(0);
  private final CountDownLatch responds = new CountDownLatch(1);

  @Test
  void changesDoNotWaitForIt() throws Exception {
    var lock = takeAndHang();
    clock.wake();
    requests.acquire();
    for (int minute = 0; minute < 3; minute++) {
      clock.passes(Duration.ofMinutes(1));
      assertEquals(Optional.empty(), lock.refusal());
    }
    assertEquals(0, requests.availablePermits(), "it has one request at a time");
    first.set(machine);
    lock.close();
    assertFalse(Files.exists(file("n1")));
  }

  @Test
  void itsLateReportOfATakeoverCounts() throws Exception {
    var lock = takeAndHang();
    lockOf("n1", BO, 1);
    clock.passes(Duration.ofSeconds(31));
    assertEquals(Optional.empty(), lock.refusal());
    responds.countDown();
    while (lock.refusal().isEmpty()) {
      clock.passes(Duration.ofSeconds(31));
    }
    assertTrue(lock.refusal().orElseThrow().endsWith("according to `n1`"));
    lock.close();
  }

  @Test
  void itIsWaitedForWhenTheMajorityNeedsIt() throws Exception {
    var lock = takeAndHang(new LockNode("n3", "n3", new JoblessHost((command, output) -> {
      if (requests.availablePermits() > 0) {
        responds.countDown();
      }
      return JoblessHost.down().execute(command, output);
    }), Optional.empty()));
    clock.passes(Duration.ofMinutes(3));
    assertEquals(Optional.empty(), lock.refusal());
    lock.close();
  }

  private ClusterLock takeAndHang() throws Exception {
    return takeAndHang(node("n3"));
  }

  private ClusterLock takeAndHang(LockNode third) throws Exception {
    var nodes = nodes();
    nodes.set(0, new LockNode("n1", "n1", new SwitchedHost(first), nodes.getFirst().folder()));
    nodes.set(2, third);
    var lock = take(nodes, ANN, claim());
    first.set(new JoblessHost((command, output) -> {
      requests.release();
      responds.await();
      return machine.execute(command, output);
    }));
    return lock;
  }
}
