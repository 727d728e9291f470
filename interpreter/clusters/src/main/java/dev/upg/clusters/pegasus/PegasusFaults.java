package dev.upg.clusters.pegasus;

import dev.upg.clusters.hosted.ActiveFaults;
import dev.upg.clusters.hosted.FaultKind;
import dev.upg.clusters.pegasus.model.Address;
import dev.upg.clusters.pegasus.model.Gpid;
import dev.upg.clusters.pegasus.model.PegasusModel;
import dev.upg.clusters.pegasus.model.Role;
import dev.upg.clusters.pegasus.model.ServerState;
import dev.upg.clusters.pegasus.model.ServerVersion;
import dev.upg.clusters.pegasus.shell.ShellListener;
import dev.upg.practice.CommandWatcher;
import dev.upg.practice.CommandWatcher.Moment;
import dev.upg.practice.SshHost;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;

/** The faults of one practice cluster, each with the moment it strikes. Thread-safe: its state is guarded by the model's monitor. */
final class PegasusFaults implements ShellListener, CommandWatcher {
  private static final Duration FLAP_UP = Duration.ofSeconds(5);
  /** Longer than the failure detector's grace: a shorter absence would not be seen. */
  private static final Duration FLAP_DOWN = Duration.ofSeconds(30);
  /** Longer than the lease of replica servers. */
  private static final Duration ZOOKEEPER_GONE = Duration.ofSeconds(40);
  private static final Duration META_DOWN = Duration.ofSeconds(5);

  private final PegasusModel model;
  private final ServerVersion old;
  private final ActiveFaults faults;
  private final Set<Address> drained = new HashSet<>();
  /** Whether the server of {@code comes-back} had closed its replicas when the servers were last listed. */
  private boolean wasSeenEmpty;
  private Optional<String> ending = Optional.empty();

  PegasusFaults(PegasusModel model, ServerVersion old, ActiveFaults faults) {
    this.model = model;
    this.old = old;
    this.faults = faults;
  }

  /** Whether the server process ends at once; the value is what it says. */
  Optional<String> startFails(ServerState process, ServerVersion version) {
    return !version.equals(old) && faults.strikes(Fault.NEVER_STARTS, process.name())
        ? Optional.of("dsn exit with code 1: fault never-starts of the practice cluster")
        : Optional.empty();
  }

  /** The version that a server comes up with when it is started from files of {@code version}. */
  ServerVersion versionOf(ServerState process, ServerVersion version) {
    return !version.equals(process.version()) && faults.strikes(Fault.OLD_VERSION, process.name())
        ? process.version()
        : version;
  }

  /** To be told of each restart. */
  void restarted(ServerState process) {
    if (process.role() == Role.REPLICA && faults.strikes(Fault.STUCK_PARTITION)) {
      faults.argument(Fault.STUCK_PARTITION).flatMap(Gpid::parse).ifPresent(model::holdBack);
    }
    if (process.role() == Role.META && faults.strikesOnce(Fault.LEADER_MOVES)) {
      model.leaderLosesLock();
    }
    if (faults.strikes(Fault.LEARNING_STALLS, process.name())) {
      model.neverLearns(process.address());
    }
  }

  /** Whether this running server is to be ended now; the value is when its supervisor starts it again. */
  Optional<Duration> ends(ServerState process, Instant now) {
    if (ending.filter(process.name()::equals).isPresent()) {
      ending = Optional.empty();
      return Optional.of(META_DOWN);
    }
    boolean isDue = !process.version().equals(old) && !process.since().plus(FLAP_UP).isAfter(now);
    return isDue && faults.strikes(Fault.FLAPS, process.name()) ? Optional.of(FLAP_DOWN) : Optional.empty();
  }

  @Override
  public boolean warns(List<String> words) {
    synchronized (model) {
      return words.contains("-j") && faults.strikes(Fault.SHELL_WARNING);
    }
  }

  @Override
  public void before(List<String> words) throws InterruptedException {
    if (words.getFirst().equals("nodes")) {
      synchronized (model) {
        wasSeenEmpty = faults.argument(Fault.COMES_BACK).flatMap(model::replicaNamed)
            .filter(server -> server.counts().serving() == 0).isPresent();
      }
    }
    if (!words.getFirst().equals("balance") && !words.getFirst().equals("propose")) {
      return;
    }
    if (hangs(words)) {
      new CountDownLatch(1).await();
    }
    synchronized (model) {
      movesFrom(words).ifPresent(drained::add);
      if (strikesInDrain(Fault.LEADER_CHANGE)) {
        model.leaderLosesLock();
      }
      if (strikesInDrain(Fault.ZOOKEEPER_LOST)) {
        ending = model.leader().map(leader -> leader.server().name());
        model.zookeeperLost(ZOOKEEPER_GONE);
      }
    }
  }

  private boolean hangs(List<String> words) {
    synchronized (model) {
      return movesFrom(words).flatMap(model.cluster()::replica)
          .filter(server -> faults.strikes(Fault.SHELL_TIMEOUT, server.name())).isPresent();
    }
  }

  /** Whether a fault that strikes once, while a server is drained, does so now. */
  private boolean strikesInDrain(FaultKind fault) {
    var wanted = faults.argument(fault).flatMap(model::replicaNamed);
    boolean isDrained = wanted.isPresent() ? drained.contains(wanted.get().address()) : drained.size() > 1;
    return isDrained && faults.strikesOnce(fault);
  }

  /** The server whose replicas a balance or propose line takes away. */
  private static Optional<Address> movesFrom(List<String> words) {
    int option = words.indexOf(words.getFirst().equals("balance") ? "-f" : "-n");
    return option >= 0 && option + 1 < words.size() ? Address.parse(words.get(option + 1)) : Optional.empty();
  }

  @Override
  public boolean cutsConnection(SshHost host, String command, Moment moment) {
    if (moment == Moment.ARRIVED) {
      giveBack(host);
    }
    if (moment != Moment.ENDED || !faults.concerns(Fault.SSH_DROP, host.name())) {
      return false;
    }
    synchronized (model) {
      var server = model.server(host.name());
      return !server.running() && !Installation.isOf(Installation.home(host.folder()), server.version())
          && faults.strikesOnce(Fault.SSH_DROP);
    }
  }

  /** Strikes after the drain's last check. Until then, a command on this host may be a renewal of the lock. */
  private void giveBack(SshHost host) {
    synchronized (model) {
      var server = model.replicaNamed(host.name()).filter(ServerState::running).map(ServerState::address);
      if (server.filter(this::hasFinishedDrain).isPresent() && faults.strikesOnce(Fault.COMES_BACK, host.name())) {
        model.giveBack(server.orElseThrow());
      }
    }
  }

  /** A drain ends by closing the replicas. That of a blacklisted server leaves them open, and ends by restoring the assign delay. */
  private boolean hasFinishedDrain(Address server) {
    var cluster = model.cluster();
    return drained.contains(server) && cluster.replicasOf(server) == 0
        && model.leader().filter(leader -> leader.blackList.contains(server))
            .map(leader -> leader.assignDelayMs >= cluster.config().assignDelayMs()).orElse(wasSeenEmpty);
  }
}
