package dev.upg.rehearse.inject;

import dev.upg.practice.DirectHost;
import dev.upg.rehearse.plan.Point;
import dev.upg.rehearse.plan.Scenario;
import dev.upg.rehearse.plan.Strike;
import dev.upg.rehearse.plan.Trace;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Journal;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Strikes at the scheduled points of one trial, across all its processes. Thread-safe. */
public final class Injector {
  /** The rest of the trial. */
  public interface Observer {
    void struck(String what);

    /** The entry is in the journal, and its thread waits. */
    void recorded(Entry entry);

    void reboot(DirectHost host);

    void destroy(DirectHost host);

    boolean isDead(DirectHost host);

    boolean hasHungServer();
  }

  private final Trace trace = new Trace();
  private final Set<String> struck = new HashSet<>();
  private final Scenario.Schedule schedule;
  private final List<DirectHost> hosts;
  private final HeldJobs held;
  private final SkippingClock clock;
  private final Observer observer;

  public Injector(Scenario.Schedule schedule, List<DirectHost> hosts, Path scratch, SkippingClock clock,
      Observer observer) {
    this.schedule = schedule;
    this.hosts = hosts;
    this.held = new HeldJobs(scratch);
    this.clock = clock;
    this.observer = observer;
  }

  public Trace trace() {
    return trace;
  }

  synchronized Optional<Strike> strike(Point point) {
    var strike = schedule.at(point);
    strike.ifPresent(any -> struck.add(point.name()));
    return strike;
  }

  /** Whether a request that can only fail is struck. That is reported. */
  boolean fails(Point point) {
    var strike = strike(point);
    strike.ifPresent(failure -> observer.struck(failure.at(point)));
    return strike.isPresent();
  }

  public synchronized List<Point> struck() {
    return trace.points().stream().filter(point -> struck.contains(point.name())).toList();
  }

  /** @param durable whether to wait for the disk as a real run does. A file survives a simulated kill without that */
  public Journal journal(Journal journal, KillSwitch process, boolean durable) {
    return new Journal() {
      /** A run often asks for its entries. Each process still parses them once, as a real resume does. */
      private Optional<List<Entry>> parsed = Optional.empty();

      @Override
      public void write(Entry entry) throws IOException {
        record(entry, false);
      }

      @Override
      public void keep(Entry entry) throws IOException {
        record(entry, durable);
      }

      private void record(Entry entry, boolean keep) throws IOException {
        synchronized (process) {
          process.requireAlive();
          var point = trace.entry(entry);
          var strike = strike(point);
          strike.ifPresent(kill -> {
            observer.struck(kill.at(point));
            process.kill();
          });
          var known = parsed;
          // After a failed write, only the journal knows whether it has the entry.
          parsed = Optional.empty();
          if (strike.equals(Optional.of(Strike.KILL_BEFORE))) {
            process.requireAlive();
          } else if (keep) {
            journal.keep(entry);
          } else {
            journal.write(entry);
          }
          known.ifPresent(entries -> entries.addAll(entry.parts()));
          parsed = known;
        }
        entry.parts().forEach(observer::recorded);
        process.requireAlive();
      }

      @Override
      public List<Entry> entries() throws IOException {
        synchronized (process) {
          if (parsed.isEmpty()) {
            parsed = Optional.of(new ArrayList<>(journal.entries()));
          }
          return List.copyOf(parsed.get());
        }
      }
    };
  }

  public Connector connector(KillSwitch process) {
    trace.newProcess();
    var known = new ConcurrentHashMap<HostAddress, Host>();
    return new Connector() {
      @Override
      public Host host(HostAddress address) {
        return known.computeIfAbsent(address,
            any -> new FaultyHost(hosts.stream().filter(host -> host.isAt(address)).findAny(),
                Injector.this, process, held, clock, observer));
      }

      /** The cluster owns the connections. */
      @Override
      public void close() {}
    };
  }
}
