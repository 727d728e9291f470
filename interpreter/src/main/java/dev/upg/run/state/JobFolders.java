package dev.upg.run.state;

import dev.upg.language.value.Value;
import dev.upg.run.history.Machine;
import dev.upg.run.journal.Entry;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** The job folders of a run on its nodes: each is removed as soon as the journal has the job's result. Thread-safe. */
public final class JobFolders {
  private final Ledger ledger;
  private final String run;
  private final Connector connector;
  private final AtomicLong count = new AtomicLong();
  /** Jobs of this process whose results aren't in the journal. */
  private final Map<String, HostAddress> unknown = new ConcurrentHashMap<>();
  /** Jobs that are over, and the machines where their folders are still to be removed. */
  private final Map<String, HostAddress> over = new ConcurrentHashMap<>();
  /** The same of those that are to stay to the end. */
  private final Map<String, HostAddress> kept = new ConcurrentHashMap<>();
  /** What couldn't be reached when it was used last. */
  private final Set<HostAddress> lost = ConcurrentHashMap.newKeySet();

  JobFolders(Ledger ledger, String run, Connector connector) {
    this.ledger = ledger;
    this.run = run;
    this.connector = connector;
  }

  /** A name for a job folder that no other effect of any run has; empty for a run that isn't journaled. */
  public Optional<String> next() {
    return run.isEmpty() ? Optional.empty() : Optional.of(run + "-" + count.incrementAndGet());
  }

  /**
   * The name under which any login finds that job. Connects to the machine, and records which one it is.
   *
   * @throws HostFailure also if the node's earlier changes went to another machine, unless the job restores a setting
   */
  public String locate(String node, HostAddress machine, String job, boolean isRestoring)
      throws HostFailure, InterruptedException {
    var name = connector.host(machine).job(job);
    var now = identify(node, machine);
    var before = ledger.state().machine(node);
    // Another control machine may continue the run.
    if (before.isEmpty() || (node.equals(Value.NodeRef.THIS_MACHINE) && !before.get().equals(now))) {
      ledger.write(now::moment);
    } else if (!isRestoring && !before.get().differences(now).isEmpty()) {
      throw new HostFailure.CannotRun(node, before.get().replacedBy(now), "Run `upg resume` to decide about its work.");
    }
    return name;
  }

  /** Connects to the machine. */
  public Machine identify(String node, HostAddress address) throws HostFailure, InterruptedException {
    var identity = connector.host(address).identity();
    // The ID is confidential, see machine-id(5).
    return new Machine(node, address.host() + address.port().map(port -> ":" + port).orElse(""),
        identity.hostKey(), identity.machineId().isEmpty() ? "" : Results.digest("upg " + identity.machineId()));
  }

  /** The job may have a folder on its machine from now on. */
  public void tried(HostAddress machine, String job) {
    unknown.put(job, machine);
  }

  /** A later process must know that the node had it. */
  public void begun(String job) {
    ledger.write(now -> new Entry.Started(now, job));
  }

  /** A job's result is in the journal, unless that couldn't be written: its folder is removed with the others of its machine. */
  public void forget(HostAddress machine, String job) {
    if (ledger.isWhole()) {
      unknown.remove(job);
      over.put(job, machine);
    }
  }

  public void forgetAtEnd(HostAddress machine, String job) {
    unknown.remove(job);
    kept.put(job, machine);
  }

  /** Whether the machine answered when it was used last. */
  public void reached(HostAddress machine, boolean answered) {
    if (answered) {
      lost.remove(machine);
    } else {
      lost.add(machine);
    }
  }

  /** Removes the folders of jobs that are over from a machine. Where that fails, it is tried again at the run's end. */
  public void forgetOn(HostAddress machine) {
    var jobs = over.keySet().stream().filter(job -> machine.equals(over.get(job))).sorted().toList();
    if (jobs.isEmpty() || lost.contains(machine)) {
      return;
    }
    try {
      if (connector.host(machine).forget(jobs)) {
        jobs.forEach(job -> {
          over.remove(job);
          ledger.write(now -> new Entry.Forgotten(now, job));
        });
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * The same everywhere. What can't be reached keeps its folders for who goes on: nobody is to wait for it now.
   *
   * @param goesOn whether somebody may; otherwise it was decided what becomes of each change, also of those with an unknown end
   */
  public void forgetAll(boolean goesOn) {
    if (!goesOn && ledger.isWhole()) {
      over.putAll(unknown);
    }
    over.putAll(kept);
    kept.clear();
    // Collected before: what is removed on one machine takes several of its jobs away.
    for (var machine : new LinkedHashSet<>(new TreeMap<>(over).values())) {
      forgetOn(machine);
      // Once more, as the connection may have broken just then; at once, before the next one breaks.
      forgetOn(machine);
    }
  }

  public boolean isLost(HostAddress machine) {
    return lost.contains(machine);
  }
}
