package dev.upg.tests.endtoend;

import static dev.upg.tests.endtoend.OpenmldbRun.isStep;
import static dev.upg.tests.endtoend.OpenmldbRun.sends;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.run.event.RunEvent.Outcome;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restore needs some nameserver, and no particular one. */
@Thorough
class OpenmldbRestoreTest {
  @Test
  void autoFailoverIsRestoredThroughTheSuccessorOfALeaderThatDiesAtTheRequest() throws Exception {
    try (var run = new OpenmldbRun(Map.of("allow_single_replica", true))) {
      var crashed = new AtomicBoolean();
      var failed = run.resume(event -> {
        if (sends(event, "\"value\":\"true\"") && !crashed.getAndSet(true)) {
          run.cluster().crash("nameserver-1");
        }
        return false;
      });
      assertTrue(failed.failure().title().contains("nameserver-1 is down"), failed::toString);
      run.assertSettingsRestored();
      run.assertScopesLeft();
    }
  }

  /** Without {@code auto_failover}, the restore has to mark the restarted tablet's replicas dead with the client. */
  @ParameterizedTest
  @CsvSource({"upg, recover the data, auto-failover-off", "tool, move leaders back, writes-paused"})
  void theLeadersReturnWithoutTheFirstNameserversHost(String by, String step, String fault) throws Exception {
    try (var run = new OpenmldbRun(OpenmldbRun.movedBy(by, true), fault); var closed = new Socket()) {
      var leaders = run.cluster().now().leaders();
      run.killAt(event -> isStep(event, step));
      run.cluster().crash("nameserver-1");
      closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      run.cluster().editInventory("(?m)^(nameserver-1 .*ansible_port=)\\d+", "$1" + closed.getLocalPort());

      var aborted = run.abort();
      assertEquals(Outcome.ABORTED, aborted.outcome(), aborted::toString);
      assertEquals(leaders, run.cluster().now().leaders());
      run.assertSettingsRestored();
    }
  }
}
