package dev.upg.clusters.openmldb.model;

import dev.upg.clusters.model.Model;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** The whole cluster. Only tablets count as down. */
public final class OpenmldbModel extends Model<Role, Component> {
  /** The databases that OpenMLDB makes for itself, as {@code openmldb_ops.py} goes through them. */
  public static final List<String> INTERNAL = List.of("__INTERNAL_DB", "__PRE_AGG_DB", "INFORMATION_SCHEMA");

  /** {@code zk_session_timeout} of the templates. */
  private static final Duration SESSION = Duration.ofSeconds(10);
  private static final Duration POLL = Duration.ofSeconds(2);
  /** {@code system_table_replica_num} of the template. */
  private static final int SYSTEM_REPLICAS = 2;

  private final List<Table> tables;
  private final Map<String, Tablet> tablets = new HashMap<>();
  private final OpQueue queue;
  private final Failover failover;
  private final Application application;
  private final Set<String> mute = new HashSet<>();
  private final Set<String> doomed = new HashSet<>();
  /** The nameserver with the oldest node in ZooKeeper, also while its process is gone and the node isn't. */
  private Optional<Component> elected = Optional.empty();
  private boolean autoFailover = true;
  private int nextNode;
  private Instant nextPoll;
  private Optional<Job> job = Optional.empty();

  /**
   * A cluster whose processes are still to be started; once all are, its time begins.
   *
   * @param tables in the order of {@code SHOW TABLE STATUS}
   * @param writes whether there is an application that writes
   */
  public OpenmldbModel(List<Component> components, List<Table> tables, boolean writes, int firstOp, Instant now) {
    super(components, Set.of(Role.TABLET), now);
    this.tables = List.copyOf(tables);
    this.nextPoll = now;
    of(Role.TABLET).forEach(one -> tablets.put(one.endpoint(), new Tablet(one)));
    var work = new OpWork(tablets);
    nextNode = components.size();
    queue = new OpQueue(work, firstOp);
    failover = new Failover(
        this.tables.stream().sorted(Comparator.comparing(Table::db).thenComparing(Table::name)).toList(), queue);
    application = new Application(this.tables, work, writes);
    for (var table : tables) {
      table.partitions().forEach(this::load);
    }
  }

  private void load(Partition partition) {
    for (var replica : partition.replicas()) {
      var copy = new Copy(replica.isLeader(), replica.offset(), Partition.FIRST_TERM, now());
      if (replica.isLeader()) {
        partition.liveFollowers().forEach(one -> copy.followers().add(one.endpoint()));
      }
      tablets.get(replica.endpoint()).put(partition.id(), copy);
    }
  }

  @Override
  protected void step(Instant now) {
    servers().forEach(one -> one.loseExpiredNode(now));
    servers().stream().filter(Component::running).filter(one -> !one.serves()).forEach(this::tryToServe);
    if (elects()) {
      takenOver();
    }
    if (leader().isPresent()) {
      var before = tablets().stream().map(TabletView::state).toList();
      tablets.values().forEach(tablet -> failover.step(tablet, autoFailover, now));
      if (!before.equals(tablets().stream().map(TabletView::state).toList())) {
        distributeMode();
      }
      queue.step(now, STEP);
      poll();
    }
    application.step(now, STEP);
  }

  /** The nameserver resets the mode of all tablets when it takes over, and when a tablet comes or goes. */
  private void distributeMode() {
    tablets.values().forEach(tablet -> tablet.refuseWrites(false));
  }

  private void takenOver() {
    distributeMode();
    queue.takenOver();
    failover.takenOver(now());
    if (of(Role.TABLET).stream().filter(Component::isRegistered).count() < SYSTEM_REPLICAS) {
      leader().ifPresent(one -> doomed.add(one.name()));
    }
  }

  /** A taskmanager waits for the node of the last one; a standby nameserver of 0.9.1 and later for the table of users. */
  private void tryToServe(Component component) {
    boolean waits = switch (component.role()) {
      case TASKMANAGER -> component.isRegistered();
      case NAMESERVER -> component.starts() > 1 && component.version().isAtLeast("0.9.1") && leader().isPresent()
          && !leader().get().version().isAtLeast("0.8.5")
          && tables.stream().noneMatch(table -> table.name().equals("USER"));
      default -> false;
    };
    if (waits) {
      return;
    }
    component.serve();
    if (!mute.contains(component.name())) {
      // Those that are there from the beginning have their order from that of the components, not from how fast they came up.
      component.register(component.starts() == 1 ? servers().indexOf(component) : nextNode++, now());
    }
  }

  private void poll() {
    if (nextPoll.isAfter(now())) {
      return;
    }
    nextPoll = now().plus(POLL);
    for (var table : tables) {
      for (var partition : table.partitions()) {
        partition.replicas().forEach(replica -> {
          var copy = tablets.get(replica.endpoint()).copy(partition.id()).filter(one -> one.isLoaded(now()));
          copy.ifPresent(one -> replica.offset(one.offset()));
          replica.held(copy.isPresent());
        });
      }
    }
  }

  /**
   * A process came up.
   *
   * @return why it ends at once
   */
  public Optional<String> started(String name, Build build) {
    var component = server(name);
    boolean needsNode = component.role() == Role.TABLET || component.role() == Role.NAMESERVER;
    if (needsNode && component.isRegistered()) {
      return Optional.of("Register failed, endpoint " + component.endpoint() + " err -110");
    }
    boolean first = component.starts() == 0;
    boolean needsLeader = component.role() == Role.APISERVER || component.role() == Role.TASKMANAGER;
    if (needsLeader && !first && leader().isEmpty()) {
      return Optional.of("Fail to init");
    }
    component.start(build, now());
    tryToServe(component);
    if (first && component.role() == Role.TABLET) {
      failover.sees(component, now());
    }
    if (first) {
      elects();
    }
    return Optional.empty();
  }

  /** A taskmanager has found this Spark distribution. */
  public void foundSpark(String name, String told) {
    server(name).companion(told);
  }

  /** A process is gone, however that came. Its node in ZooKeeper lives until its session ends. */
  @Override
  public void ended(String name) {
    var component = server(name);
    doomed.remove(name);
    if (component.role() == Role.TABLET) {
      tablets.get(component.endpoint()).end();
    }
    if (component.role() == Role.TASKMANAGER) {
      job = job.map(one -> one.killed(now()));
    }
    component.end(now(), now().plus(SESSION));
  }

  /** A tablet is told to load a partition, as leader or follower. */
  public void loadTable(String endpoint, PartitionId id, boolean leads, OptionalLong term) throws Refused {
    var tablet = tablets.get(endpoint);
    if (tablet.copy(id).isPresent()) {
      throw new Refused(101, "table already exists");
    }
    tablet.load(id, leads, term, now().plusMillis(1500));
  }

  /** Counting a big table's rows kills its tablets (OpenMLDB issue 4031). In the model, every table counts as big. */
  public void countRows(String name) {
    tables.stream().filter(table -> table.name().equals(name)).flatMap(table -> table.partitions().stream())
        .flatMap(partition -> partition.leader().stream())
        .forEach(leader -> doomed.add(tablets.get(leader.endpoint()).component().name()));
  }

  public OpQueue queue() {
    return queue;
  }

  void queue(OpType type, Table table, Partition partition, String endpoint) {
    queue.add(type, table, partition, endpoint, now());
  }

  /** An operation that ended before this cluster was brought up. */
  public void remember(int id, OpType type, Table table, int pid, OpStatus status, Instant start, Instant end) {
    queue.remember(id, type, table, table.partition(pid).orElseThrow(), status, start, end);
  }

  /** From its next start on this component makes no node in ZooKeeper. */
  public void neverRegisters(String name) {
    mute.add(name);
  }

  /** All tablets make snapshots of what they lead, as each night from 23:00 on. */
  public void makeSnapshots(Instant until) {
    tablets.values().stream().flatMap(tablet -> tablet.copies().values().stream()).filter(Copy::isLeader)
        .forEach(copy -> copy.makeSnapshot(until));
  }

  /** The taskmanager has a job from the start to the end. */
  public void runJob(Instant start, Instant end) {
    job = Optional.of(new Job(start, end, false));
  }

  public Optional<Job> job() {
    return job;
  }

  /** Components whose processes end by themselves now(). */
  public Set<String> doomed() {
    return Set.copyOf(doomed);
  }

  /** The nameserver that leads and answers. */
  public Optional<Component> leader() {
    return elected.filter(Component::serves);
  }

  /** Nameservers with a node in ZooKeeper, the leader first. */
  public List<Component> registeredNameservers() {
    return of(Role.NAMESERVER).stream().filter(Component::isRegistered)
        .sorted(Comparator.comparingInt(Component::sequence)).toList();
  }

  /** Whether another nameserver leads from now on. */
  private boolean elects() {
    var before = elected;
    elected = registeredNameservers().stream().findFirst();
    return elected.isPresent() && !elected.equals(before);
  }

  public Optional<Tablet> tablet(String endpoint) {
    return Optional.ofNullable(tablets.get(endpoint));
  }

  /** The tablets that the leader lists, as it sees them. */
  public List<TabletView> tablets() {
    return failover.views();
  }

  boolean isHealthy(String endpoint) {
    return tablets().stream().anyMatch(view -> view.endpoint().equals(endpoint) && view.isHealthy());
  }

  public Table table(PartitionId id) {
    return tables.stream().filter(table -> table.tid() == id.tid()).findFirst().orElseThrow();
  }

  public List<Table> tables() {
    return tables;
  }

  /** Not the internal ones. */
  public List<String> databases() {
    return tables.stream().filter(table -> !table.isInternal()).map(Table::db).distinct().sorted().toList();
  }

  /** By id. */
  public List<Op> ops() {
    return queue.ops();
  }

  void setAutoFailover(boolean on) {
    autoFailover = on;
  }

  public boolean autoFailover() {
    return autoFailover;
  }

  public NameserverCalls calls() {
    return new NameserverCalls(this);
  }

  public Health health() {
    return new Health(this);
  }

  public synchronized void pauseWrites() {
    application.pause();
  }

  /** How many rows the application was told of. */
  public long acknowledgedRows() {
    return application.rows;
  }

  public long halfStoredRows() {
    return application.halfStored;
  }

  public Map<PartitionId, Long> lostRows() {
    return new HashMap<>(application.lost);
  }

  public Map<PartitionId, Duration> withoutLeader() {
    return new HashMap<>(application.withoutLeader);
  }
}
