package dev.upg.run.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.local.LocalHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClusterLockTest extends LocksInFolders {
  @Test
  void theSecondIsToldWhoIsFirst() throws Exception {
    var first = take(ANN);
    var failure = assertDenied(LockFailure.Held.class, () -> take(BO));
    assertEquals(ANN, failure.holder());
    assertFalse(failure.isStale());
    first.close();
    take(BO).close();
  }

  @Test
  void aRunThatWakesUpAfterItsRollbackMakesNoChange() throws Exception {
    try (var sleeper = take(ANN.withCopy(1))) {
      var rollback = take(BO, ANN.run());
      Takeovers.record(nodes(), ANN.run(), BO);
      rollback.close();
      clock.passes(ClusterLock.LEASE.plusSeconds(1));
      assertTrue(sleeper.refusal().orElseThrow().contains("taken over by run " + BO.run()));
      assertFalse(Files.exists(file("n1")));
    }
  }

  @Test
  void aLaterProcessOfAStoredRunFencesOffTheEarlierOne() throws Exception {
    var earlier = take(ANN.fenced(1, 5));
    earlier.take(node("n4"));
    var later = take(ANN.fenced(2, 7));
    assertFalse(earlier.confirm());
    assertEquals(Optional.of("it was taken over by ann@control-1, process 1"), earlier.refusal());
    earlier.close(nodes(), true);
    assertEquals(ANN.fenced(2, 7),
        assertDenied(LockFailure.Held.class, () -> take(ANN.fenced(1, 5), ANN.run())).holder());
    assertTrue(later.confirm() && Files.exists(file("n4")));
    later.close(List.of(node("n4")), true);
    assertFalse(Files.exists(file("n1")) || Files.exists(file("n4")));
  }

  @Test
  void anEarlierProcessThatHasNotNoticedCannotReleaseTheLock() throws Exception {
    var earlier = take(ANN.fenced(1, 0));
    try (var later = take(ANN.fenced(2, 0))) {
      earlier.close();
      assertTrue(later.confirm());
    }
  }

  @Test
  void aLockIsOnAllItsNodesAndGivenBack() throws Exception {
    var lock = take(ANN);
    assertTrue(Files.exists(file("n1")) && Files.exists(file("n2")) && Files.exists(file("n3")));
    lock.close();
    assertFalse(Files.exists(file("n1")) || Files.exists(file("n2")) || Files.exists(file("n3")));
  }

  @Test
  void whoIsRefusedLeavesNothingBehind() throws Exception {
    Files.createDirectories(file("n2").getParent());
    Files.writeString(file("n2"), ANN.text() + "renewed=" + Instant.now().getEpochSecond() + "\n");
    assertDenied(LockFailure.Held.class, () -> take(BO));
    assertFalse(Files.exists(file("n1")));
  }

  @Test
  void oneOfThreeNodesMayBeDown() throws Exception {
    var nodes = nodes();
    nodes.set(0, down("n1"));
    take(nodes, ANN, claim()).close();
  }

  @Test
  void aConnectionThatBreaksOnceDoesNotKeepARunFromItsLock() throws Exception {
    var last = nodes().getLast();
    var breaking = new LockNode(last.name(), last.key(), JoblessHost.breakingOnce(last.host(), new AtomicBoolean(true)),
        last.folder());
    take(List.of(breaking), ANN, claim()).close();
    assertFalse(Files.exists(file(last.name())));
  }

  @Test
  void withTooFewNodesNobodyKnows() throws Exception {
    var nodes = List.of(down("n1"), down("n2"), nodes().get(2));
    var failure = assertDenied(LockFailure.Unknown.class,
        () -> take(nodes, ANN, claim()));
    assertEquals(Map.of("n1", "no route", "n2", "no route"), failure.reasons());
    assertEquals(3, failure.nodes());
    assertFalse(Files.exists(file("n3")));
    take(nodes, ANN, claim(Claim.UNKNOWN)).close();
  }

  @Test
  void aStaleLockIsTakenOverOnlyByName() throws Exception {
    lockOf("n1", ANN, 121);
    var failure = assertDenied(LockFailure.Held.class, () -> take(BO));
    assertTrue(failure.isStale());
    assertDenied(LockFailure.Held.class, () -> take(BO, "20261121-010101-cccc"));
    take(BO, ANN.run()).close();
    assertEquals(List.of(), waitedFor);
  }

  @Test
  void aRunThatLivesIsGivenTimeToSeeThatItsLockIsGone() throws Exception {
    var first = take(ANN);
    var second = take(BO, ANN.run());
    assertEquals(List.of(ANN.run()), waitedFor);
    assertEquals(Duration.ofSeconds(30), clock.slept());
    clock.passes(Duration.ofSeconds(31));
    assertEquals("the cluster lock was taken over by run 20261121-020500-bbbb (bo@control-2), according to `n1`",
        first.refusal().orElseThrow());
    first.close();
    assertTrue(Files.readString(file("n1")).startsWith("run=" + BO.run()));
    second.close();
  }

  @Test
  void whoseProcessIsKnownToBeGoneIsNotWaitedFor() throws Exception {
    works = false;
    lockOf("n1", ANN, 1);
    take(BO, ANN.run()).close();
    assertEquals(Duration.ZERO, clock.slept());
    assertEquals(List.of(ANN), takenFrom);
  }

  @Test
  void whoIsRefusedByOneRunTakesNothingFromAnother() throws Exception {
    lockOf("n1", ANN, 1);
    lockOf("n2", CY, 1);
    assertEquals(CY, assertDenied(LockFailure.Held.class, () -> take(BO, ANN.run())).holder());
    assertEquals(List.of(), takenFrom);
    assertTrue(Files.readString(file("n1")).startsWith(ANN.text()));
    take(BO, ANN.run(), CY.run()).close();
    assertEquals(List.of(ANN, CY), takenFrom);
  }

  @Test
  void aRunIsToldOnceHoweverManyNodesItLoses() throws Exception {
    take(ANN).leave("half done: replica-3");
    take(BO, ANN.run()).close();
    assertEquals(List.of("half done: replica-3"), takenFrom.stream().map(Holder::now).toList());
  }

  @Test
  void aFileThatNamesNobodyIsTakenOnlyKnowingly() throws Exception {
    for (var text : List.of("", "\n", "who=ann\nrenewed=1\n", "run=\n", "\0\0\0\0")) {
      Files.createDirectories(file("n2").getParent());
      Files.createDirectories(file("n3").getParent());
      Files.writeString(file("n2"), text);
      Files.writeString(file("n3"), text);
      var failure = assertDenied(LockFailure.Unreadable.class, () -> take(BO, "?"));
      assertEquals("n2", failure.node());
      assertEquals(text.lines().findFirst().orElse(""), failure.line());
      assertFalse(Files.exists(file("n1")));
      assertEquals(text, Files.readString(file("n2")));
      var lock = take(BO, Claim.UNKNOWN);
      assertTrue(Files.readString(file("n2")).startsWith(BO.text()));
      lock.close();
      assertFalse(Files.exists(file("n2")));
    }
  }

  @Test
  void oneFileThatNamesNobodyKeepsNobodyOut() throws Exception {
    Files.createDirectories(file("n2").getParent());
    Files.writeString(file("n2"), "");
    var lock = take(BO);
    clock.passes(Duration.ofSeconds(31));
    assertEquals(Optional.empty(), lock.refusal());
    assertTrue(Files.readString(file("n2")).startsWith(BO.text()));
    lock.close();
    assertFalse(Files.exists(file("n2")));
  }

  @Test
  void unknownTakesNothingFromARunThatIsKnown() throws Exception {
    lockOf("n1", ANN, 1000);
    assertDenied(LockFailure.Held.class, () -> take(BO, Claim.UNKNOWN));
  }

  @Test
  void whoseFilesAreDamagedWritesThemAnew() throws Exception {
    var lock = take(ANN);
    Files.writeString(file("n2"), "");
    Files.writeString(file("n3"), "");
    clock.passes(Duration.ofSeconds(121));
    assertEquals(Optional.empty(), lock.refusal());
    assertTrue(Files.readString(file("n2")).startsWith(ANN.text()));
    assertTrue(Files.readString(file("n3")).startsWith(ANN.text()));
    lock.close();
  }

  @Test
  void aFolderInTheFilesPlaceIsToldAndIsNoLock() throws Exception {
    Files.createDirectories(file("n1"));
    var failure = assertDenied(LockFailure.Unknown.class,
        () -> take(List.of(node("n1")), ANN, claim()));
    assertTrue(failure.reasons().get("n1").endsWith("upg-lock/n1 is a directory"), failure.reasons().toString());
  }

  @Test
  void aNodeIsLockedBeforeItsFirstChange() throws Exception {
    var lock = take(ANN);
    assertFalse(Files.exists(file("h4")));
    assertEquals(Optional.empty(), lock.take(node("h4")));
    assertTrue(Files.readString(file("h4")).startsWith(ANN.text()));
    lock.close();
    assertFalse(Files.exists(file("h4")));
  }

  @Test
  void aNodeOfAnotherRunIsNotTaken() throws Exception {
    lockOf("h4", BO, 1);
    var lock = take(ANN);
    assertEquals(BO, lock.take(node("h4")).orElseThrow().holder());
    assertEquals(Optional.empty(), lock.refusal(), "the cluster is its own all the same");
    Files.delete(file("h4"));
    assertEquals(Optional.empty(), lock.take(node("h4")), "it is asked again");
    lock.close();
  }

  @Test
  void aNodeIsTakenFromARunThatIsNamed() throws Exception {
    lockOf("h4", BO, 1);
    var lock = take(ANN, BO.run());
    assertEquals(Optional.empty(), lock.take(node("h4")));
    assertEquals(List.of(BO), takenFrom);
    assertEquals(List.of(BO.run()), waitedFor);
    lock.close();
  }

  @Test
  void whoLosesOneNodeLosesTheCluster() throws Exception {
    var lock = take(ANN);
    lock.take(node("h4"));
    Files.writeString(file("h4"), BO.text() + "renewed=1\n");
    assertEquals(Optional.empty(), lock.take(node("h4")), "it was asked just now");
    clock.passes(Duration.ofSeconds(31));
    assertEquals(BO, lock.take(node("h4")).orElseThrow().holder());
    assertEquals("the cluster lock was taken over by run 20261121-020500-bbbb (bo@control-2), according to `h4`", lock
        .refusal().orElseThrow());
    lock.close();
    assertTrue(Files.readString(file("h4")).startsWith("run=" + BO.run()));
  }

  @Test
  void aNodeThatCannotKeepALockCanBeChanged() throws Exception {
    Files.createFile(folder.resolve("h4"));
    var lock = take(ANN);
    assertEquals(Optional.empty(), lock.take(new LockNode("h4", "h4", new LocalHost(), Optional.of(folder.resolve("h4")
        .toString()))));
    assertEquals(Optional.empty(), lock.take(down("h5")));
    lock.close();
  }

  @Test
  void whoStopsHalfWayKeepsTheNodesThatItChanged() throws Exception {
    var lock = take(ANN);
    lock.take(node("h4"));
    lock.leave("half done: h4");
    assertTrue(Files.readString(file("h4")).contains("stopped=true\nnow=half done: h4\n"));
    var next = take(ANN);
    next.close(List.of(node("h4")), true);
    assertFalse(Files.exists(file("h4")), "whoever goes on gives back what the process before had");
  }

  @Test
  void aNodeSaysWhoChangedItLast() throws Exception {
    var nodes = List.of(nodes().getFirst(), node("h4"), node("h5"), down("h6"));
    assertEquals(Map.of(), ClusterLock.lastChanges(nodes));
    var first = take(ANN);
    first.take(nodes.get(0));
    first.take(nodes.get(1));
    first.close();
    var second = take(BO);
    second.take(nodes.get(1));
    second.close();
    var last = ClusterLock.lastChanges(nodes);
    assertEquals(Set.of(nodes.get(0), nodes.get(1)), last.keySet(), "a lock alone is no change");
    assertEquals(ANN, last.get(nodes.get(0)).holder());
    assertEquals(BO, last.get(nodes.get(1)).holder());
  }

  @Test
  void theLastChangeIsAsLateAsTheRun() throws Exception {
    var lock = take(ANN);
    lock.take(node("h4"));
    lockOf("h4", ANN, 1000);
    lock.close();
    var last = ClusterLock.lastChanges(List.of(node("h4"))).get(node("h4"));
    assertEquals(ANN, last.holder());
    assertFalse(last.isStale());
  }

  /** A restart empties /tmp, and TMPDIR may be each user's own. */
  @Test
  void theMachinesOwnFolderOutlivesARestart() throws Exception {
    var place = Path.of(Files.isWritable(Path.of("/var/tmp")) ? "/var/tmp" : "/tmp").resolve("upg-lock");
    var key = "test-" + UUID.randomUUID();
    var node = new LockNode("n1", key, JoblessHost.withTmpdir(new LocalHost(), folder.toString()), Optional.empty());
    var lock = take(List.of(node), ANN, claim());
    assertTrue(Files.exists(place.resolve(key)));
    lock.close();
    assertFalse(Files.exists(place.resolve(key)));
  }

  @Test
  void whoGoesOnWithARunHasItsLock() throws Exception {
    lockOf("n1", ANN, 1);
    take(new Holder(ANN.run(), "ann", "control-1", 99, ANN.since(), ANN.doing(), ANN.folder(), false, "")).close();
    assertFalse(Files.exists(file("n1")));
  }

  @Test
  void whoStopsHalfWayTellsTheOthers() throws Exception {
    take(ANN).leave("half done: replica-3");
    var failure = assertDenied(LockFailure.Held.class, () -> take(BO));
    assertTrue(failure.holder().stopped());
    assertEquals("half done: replica-3", failure.holder().now());
    take(BO, ANN.run()).close();
    assertEquals(List.of(), waitedFor);
  }

  @Test
  void whoLosesTheLockIsTold() throws Exception {
    var lock = take(ANN);
    Files.writeString(file("n2"), BO.text() + "renewed=1\n");
    clock.wake();
    assertEquals("the cluster lock was taken over by run 20261121-020500-bbbb (bo@control-2), according to `n2`", lost
        .get(5, TimeUnit.MINUTES));
    lock.close();
    assertTrue(Files.readString(file("n2")).startsWith("run=" + BO.run()));
  }

  @Test
  void aLeaseThatCannotBeRenewedEnds() throws Exception {
    var nodes = nodes();
    var switched = new AtomicReference<Host>(nodes.getFirst().host());
    var lock = take(List.of(new LockNode("n1", "n1", new SwitchedHost(switched), Optional.of(folder
        .resolve("n1").toString()))), ANN, claim());
    switched.set(JoblessHost.down());
    clock.passes(Duration.ofSeconds(119));
    assertEquals(Optional.empty(), lock.refusal());
    clock.passes(Duration.ofSeconds(2));
    assertEquals("can't renew the cluster lock: too few of its nodes (n1) respond", lock.refusal().orElseThrow());
    switched.set(nodes.getFirst().host());
    assertEquals(Optional.empty(), lock.refusal());
    lock.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"size=8k", "nr_inodes=4"})
  void aRunKeepsItsLockOnAFullDisk(String limit) throws Exception {
    var nodes = List.of(node("n1"));
    var disk = folder.resolve("n1").toString();
    assumeTrue(shell("mount -t tmpfs -o " + limit + " tmpfs " + disk), "only root can mount a small disk to fill");
    try {
      var first = take(nodes, ANN.fenced(1, 0), claim());
      assertFalse(shell("cd " + disk + " && head -c 9000 /dev/zero >a && echo >b"));
      clock.passes(Duration.ofMinutes(3));
      assertEquals(Optional.empty(), first.refusal());
      first.leave("a setting that is still set, with a long description");
      var held = assertDenied(LockFailure.Held.class,
          () -> take(nodes, BO, claim()));
      assertTrue(held.holder().stopped());
      var abort = take(nodes, ANN.fenced(2, 0), claim());
      assertEquals(ANN.fenced(2, 0), ClusterLock.holders(nodes).getFirst().orElseThrow().holder());
      abort.close();
      assertFalse(Files.exists(file("n1")));
    } finally {
      shell("umount -l " + disk);
    }
  }

  private boolean shell(String command) throws HostFailure, InterruptedException {
    return machine.execute(Command.of(command, Duration.ofMinutes(1)), OutputListener.NONE).succeeded();
  }

  @Test
  void aFolderThatCannotBeWrittenIsTold() throws IOException {
    Files.createFile(folder.resolve("n1"));
    var failure = assertDenied(LockFailure.Unknown.class,
        () -> take(List.of(node("n1")), ANN, claim()));
    assertTrue(failure.reasons().get("n1").startsWith("can't write the lock file: mkdir: "), failure.reasons()
        .toString());
  }
}
