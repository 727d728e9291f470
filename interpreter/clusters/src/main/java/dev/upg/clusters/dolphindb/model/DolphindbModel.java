package dev.upg.clusters.dolphindb.model;

import dev.upg.clusters.dolphindb.model.Member.State;
import dev.upg.clusters.dolphindb.wire.Node.Refused;
import dev.upg.clusters.model.Model;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The whole cluster. Only data nodes count as down. */
public final class DolphindbModel extends Model<Mode, Member> {
  private static final Duration HEARTBEAT = Duration.ofSeconds(8);

  /** As with {@code enhancedSecurityVerification=true}. */
  private static final int FAILED_LOGINS_TO_LOCK = 5;

  private final Storage storage;
  private final Raft raft;
  private final Map<List<Member>, Raft> streamingGroups = new HashMap<>();
  private final Map<String, Duration> delays = new HashMap<>();
  private final Map<String, Instant> lost = new HashMap<>();
  private int failedLogins;

  /** @param leader alias of the controller that leads at first; none where there is no controller */
  public DolphindbModel(List<Member> members, Optional<String> leader, Storage storage, Instant now) {
    super(members, Set.of(Mode.DATANODE), now);
    this.storage = storage;
    this.raft = new Raft(of(Mode.CONTROLLER), leader.map(this::server));
  }

  @Override
  protected void step(Instant time) {
    servers().forEach(this::step);
    raft.step(time);
    streamingGroups.values().forEach(group -> group.step(time));
    storage.step(time, alive(), raft.leader().filter(leader -> !leader.recoverySuspended()).isPresent());
  }

  private void step(Member member) {
    if (member.state() == State.STARTING && !member.ready().isAfter(now())) {
      member.up(now());
      if (member.role() == Mode.DATANODE) {
        storage.returned(member.name(), now());
      }
    }
    if (lost.containsKey(member.name()) && !lost.get(member.name()).isAfter(now())) {
      lost.remove(member.name());
      storage.left(member.name());
    }
  }

  /** Data nodes whose replicas can be read. */
  private List<String> alive() {
    return of(Mode.DATANODE).stream().filter(Member::serves).map(Member::name).toList();
  }

  /** A process came up and listens. */
  public void started(String alias, String version) {
    var member = server(alias);
    var ready = member.starts() == 0 ? Duration.ZERO : switch (member.role()) {
      case DATANODE, SINGLE -> Duration.ofSeconds(6);
      case CONTROLLER -> Duration.ofSeconds(3);
      case AGENT -> Duration.ofSeconds(1);
    };
    boolean first = member.starts() == 0;
    lost.remove(alias);
    member.start(version, now(), ready.plus(delays.getOrDefault(alias, Duration.ZERO)));
    if (first) {
      member.up(now());
    }
  }

  /** A process was told to end: it takes no new work, and works off what it has. */
  public void stopping(String alias) {
    var member = server(alias);
    if (member.isAlive()) {
      member.stop(now(), Duration.ofSeconds(member.role() == Mode.DATANODE ? 5 : 2));
      if (member.role() == Mode.DATANODE) {
        storage.left(alias);
      }
      raft.step(now());
    }
  }

  /** Whether a process that was told to end has worked off what it had. */
  public boolean hasWorkedOff(String alias) {
    var member = server(alias);
    return member.state() == State.STOPPING && !member.ready().isAfter(now());
  }

  @Override
  public void ended(String alias) {
    var member = server(alias);
    if (member.isAlive() && member.role() == Mode.DATANODE) {
      lost.put(alias, now().plus(HEARTBEAT));
    }
    member.down(now());
  }

  /** From its next start on it is ready so much later. */
  public void delay(String alias, Duration longer) {
    delays.put(alias, longer);
  }

  /** Returns whether the administrator gets in. A successful login doesn't reset the failures, which is a strict guess. */
  public boolean logsIn(boolean hasRightPassword) {
    if (!hasRightPassword && ++failedLogins == FAILED_LOGINS_TO_LOCK) {
      harmed(FAILED_LOGINS_TO_LOCK + " failed logins have locked the administrator's account");
    }
    return hasRightPassword && failedLogins < FAILED_LOGINS_TO_LOCK;
  }

  /** {@code forceCorrectVersionByReplica}. */
  public void forceVersion(Chunk chunk, String alias) {
    int transactions = chunk.overwriteWith(alias);
    if (transactions > 0) {
      harmed("forceCorrectVersionByReplica has discarded " + transactions + " transactions of " + chunk.file());
    }
  }

  public void leaderLosesItsLead() {
    raft.resign(now());
  }

  public Optional<Member> leader() {
    return raft.leader();
  }

  /** The leader of the streaming Raft group of these nodes. The group begins with the first call, led by its first node. */
  public Optional<Member> streamingLeader(List<Member> members) {
    var group = streamingGroups.computeIfAbsent(members, all -> new Raft(all, Optional.of(all.getFirst())));
    group.step(now());
    return group.leader();
  }

  public Storage storage() {
    return storage;
  }

  public int elections() {
    return raft.elections();
  }

  /** Writes rows into the practice table, by way of this data node. */
  public void insert(Member through, List<Chunk.Row> rows) throws Refused {
    if (!through.serves()) {
      throw new Refused("<DataNodeNotReady>" + through.site());
    }
    if (leader().isEmpty()) {
      throw new Refused("<ControllerNotAvail>");
    }
    storage.insert(rows, alive(), now());
  }
}
