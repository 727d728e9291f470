package dev.upg.tests.adversary;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SudoLogin;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Three hosts with a member of two clusters each. It judges each stop and reboot by the clusters' state. A fault is excused only if nothing has been
 * changed since, and no time has passed.
 */
final class SharedHosts implements Connector {
  /** The first one stops first. */
  static final List<String> CLUSTERS = List.of("app", "store");
  private static final Duration BOOT = Duration.ofSeconds(40);

  /** @param request its number among all requests */
  record Change(int request, String host) {}

  /** It has the clock and the transcript. */
  final Adversary adversary = new Adversary(new Story(Database.CAREFUL, Job.UPGRADE));
  final List<Cluster> clusters = List.of(adversary.cluster, new Cluster(adversary.clock));
  final Map<String, Integer> reboots = new TreeMap<>();
  final List<String> violations = new ArrayList<>();
  final List<Change> changes = new ArrayList<>();
  private final int point;
  private final Consumer<SharedHosts> event;
  private int requests;
  private boolean failsNextStart;
  private Optional<Instant> unseenFault = Optional.empty();
  private AtomicBoolean isAlive = new AtomicBoolean();

  /** The event happens before the request with this number. */
  SharedHosts(int point, Consumer<SharedHosts> event) {
    this.point = point;
    this.event = event;
    clusters.getLast().members.forEach(member -> member.pid += 5000);
    clusters.getLast().moveLeadership();
  }

  /** Begins a process of upg, and returns whether that one is still alive. */
  synchronized BooleanSupplier launch() {
    adversary.clock.skip(Duration.ofMinutes(2));
    isAlive = new AtomicBoolean(true);
    return isAlive::get;
  }

  void killUpg() {
    isAlive.set(false);
  }

  /** The server runs all the same, because the reboot has started it. */
  void failNextStart() {
    failsNextStart = true;
  }

  boolean isKilled() {
    return !isAlive.get();
  }

  /** Strikes a member on a host that is not in its turn. */
  void inflict(Cluster cluster, Fault fault) {
    var victim = cluster.members.reversed().stream()
        .filter(member -> clusters.stream().allMatch(one -> one.member(member.name).isCurrent())).findFirst();
    victim.ifPresent(member -> cluster.inflict(member, fault));
    unseenFault = Optional.of(adversary.clock.now());
  }

  String secondHost() {
    return changes.stream().map(Change::host).distinct().toList().get(1);
  }

  List<Member> stopped() {
    return clusters.stream().flatMap(cluster -> cluster.members.stream())
        .filter(member -> member.state == Member.State.STOPPED).toList();
  }

  @Override
  public Host host(HostAddress address) {
    return new Machine(address.host(), isAlive);
  }

  @Override
  public void close() {}

  private Optional<String> serve(String host, Command command) {
    if (++requests == point) {
      event.accept(this);
    }
    clusters.forEach(Cluster::advance);
    var text = command.text();
    var boot = host + "-" + reboots.getOrDefault(host, 0);
    if (isKilled()) {
      return Optional.empty();
    } else if (text.startsWith("# schedule the reboot")) {
      reboot(host);
      return Optional.of("");
    } else if (text.matches("cat /proc/sys/kernel/random/boot_id( && .*)?")) {
      return Optional.of(text.contains("&&") ? boot + "\nrunning" : boot);
    } else if (text.equals("id -u")) {
      return Optional.of("0");
    } else if (text.startsWith("# list the services and containers")) {
      return Optional.of("complete");
    } else if (text.matches("(?s)(# check whether |# find replaced files|systemctl list-units).*")) {
      return Optional.of("");
    }
    var verb = Verb.of(text).orElseThrow(() -> new AssertionError("unknown request: " + text));
    var cluster = addressed(command);
    if (verb == Verb.STOP) {
      judgeStop(cluster, cluster.member(host));
    }
    require(verb != Verb.DRAIN || !reboots.containsKey(host), "a server was drained after its host's reboot");
    if (verb == Verb.START && failsNextStart) {
      failsNextStart = false;
      return Optional.empty();
    }
    if (!verb.isProbe()) {
      changed(host, verb + " " + CLUSTERS.get(clusters.indexOf(cluster)));
    }
    return cluster.execute(cluster.member(host), verb, command);
  }

  private Cluster addressed(Command command) {
    var second = clusters.getLast();
    var text = command.text();
    return text.contains(CLUSTERS.getLast()) || text.matches("(?s).*(/proc/|pid=)'?5\\d{3}.*")
        ? second
        : clusters.getFirst();
  }

  private void changed(String host, String what) {
    adversary.transcript.add(host + ": " + what);
    changes.add(new Change(requests, host));
    unseenFault = Optional.empty();
  }

  private void judgeStop(Cluster cluster, Member member) {
    if (member.hasProcess()) {
      require(!cluster.leads(member) || isExcused(), "a leader was stopped");
      requireSpare(cluster, member);
      require(cluster == clusters.getFirst() || !clusters.getFirst().member(member.name).hasProcess(),
          "the store was stopped before its consumer");
    }
  }

  private void reboot(String host) {
    for (var cluster : clusters) {
      require(!cluster.member(host).hasProcess(), "a host was rebooted under a running server");
      requireSpare(cluster, cluster.member(host));
    }
    changed(host, "reboot");
    reboots.merge(host, 1, Integer::sum);
    adversary.clock.skip(BOOT);
    // Only one of the units is enabled.
    clusters.getLast().member(host).start();
  }

  private void requireSpare(Cluster cluster, Member member) {
    require(cluster.others(member).stream().allMatch(Member::isCurrent) || isExcused(),
        member.name + " was taken from " + cluster.members);
  }

  private boolean isExcused() {
    return unseenFault.equals(Optional.of(adversary.clock.now()));
  }

  private void require(boolean condition, String violation) {
    if (!condition) {
      violations.add(violation);
      adversary.transcript.add("VIOLATION: " + violation);
    }
  }

  /** One process's connection to a host. */
  private final class Machine implements Host {
    private final String name;
    private final AtomicBoolean isOwnerAlive;

    Machine(String name, AtomicBoolean isOwnerAlive) {
      this.name = name;
      this.isOwnerAlive = isOwnerAlive;
    }

    /** The first member's node has the host's locks and jobs. */
    private MemberHost plain() {
      return new MemberHost(adversary, clusters.getFirst().member(name), isOwnerAlive::get);
    }

    @Override
    public CommandResult execute(Command command, OutputListener output) throws HostFailure, InterruptedException {
      var jobs = plain().member().jobs;
      CommandResult result;
      synchronized (SharedHosts.this) {
        if (!isOwnerAlive.get() || command.text().startsWith("set -- ") || command.job().map(jobs::get).isPresent()) {
          return plain().execute(command, output);
        }
        var reply = serve(name, command);
        if (!isOwnerAlive.get()) {
          return plain().execute(command, output);
        }
        result = new CommandResult(reply.isPresent() ? 0 : 1, reply.orElse(""), "", false, Duration.ZERO);
        command.job().ifPresent(job -> jobs.put(job, result));
      }
      output.begun();
      return result;
    }

    @Override
    public JobAnswer attach(String job, Duration timeout, SudoLogin sudo, OutputListener output) throws HostFailure {
      return plain().attach(job, timeout, sudo, output);
    }

    @Override
    public boolean forget(List<String> jobs) {
      return isOwnerAlive.get();
    }

    @Override
    public void close() {}
  }
}
