package dev.upg.rehearse.engine;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.Span;
import dev.upg.language.diagnostic.Names;
import dev.upg.practice.ClusterControl;
import dev.upg.practice.ClusterControl.Feature;
import dev.upg.practice.PracticeException;
import dev.upg.rehearse.Disaster;
import dev.upg.rehearse.RehearsalListener;
import dev.upg.rehearse.RehearsalRequest;
import dev.upg.rehearse.RehearsalResult;
import dev.upg.rehearse.TrialResult;
import dev.upg.rehearse.inject.KillSwitch;
import dev.upg.rehearse.plan.Baseline;
import dev.upg.rehearse.plan.Scenario;
import dev.upg.run.clock.Clock;
import dev.upg.run.effect.Stoppable;
import dev.upg.run.journal.Journal;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs one rehearsal. */
public final class Rehearser implements Stoppable {
  private final RehearsalRequest request;
  private final RehearsalListener listener;
  private final UnaryOperator<Journal> journals;
  private final Clock wall = Clock.system();
  private final KillSwitch cancellation = new KillSwitch();
  private final Map<Integer, TrialResult> results = new TreeMap<>();
  /** The time that a worker spent on each trial, with the start or reset of its cluster. */
  private final Map<Disaster, Duration> costs = new HashMap<>();
  private final Activity activity;
  private final AtomicInteger next = new AtomicInteger();

  private record Plan(String cluster, TrialResult undisturbed, Baseline baseline, List<Disaster> available,
      List<Span> statements, List<Scenario> scenarios, List<String> unsupported, Duration cost) {}

  public Rehearser(RehearsalRequest request, RehearsalListener listener) {
    this(request, listener, UnaryOperator.identity());
  }

  /** @param journals wraps the journal of each process */
  public Rehearser(RehearsalRequest request, RehearsalListener listener, UnaryOperator<Journal> journals) {
    this.journals = journals;
    this.request = request;
    this.listener = listener;
    this.activity = new Activity(listener);
  }

  /**
   * All clusters are gone when this returns.
   *
   * @throws InterruptedIOException if it was stopped before the undisturbed run ended
   * @throws IOException if a cluster can't start, or the request is {@linkplain PracticeException refused}
   */
  public RehearsalResult execute() throws IOException {
    var plan = inParallel(1, this::plan).stream().findAny().orElseThrow(() -> new InterruptedIOException("stopped"));
    if (plan.undisturbed.violations().isEmpty()) {
      listener.planned(plan.cluster, plan.undisturbed, plan.scenarios.stream().map(Scenario::disaster).toList(),
          plan.available.size());
      var start = wall.now();
      inParallel(Math.min(request.jobs(), plan.scenarios.size()), () -> work(plan, start));
    }
    return new RehearsalResult(plan.cluster, plan.undisturbed, plan.available.size(), List.copyOf(results.values()),
        plan.statements, estimate(plan.available, plan), plan.unsupported, cancellation.isKilled());
  }

  /** The time for those of these disasters that haven't been tried. Each takes the average of its kind, of the single strikes, or the undisturbed run's. */
  private Duration estimate(List<Disaster> disasters, Plan plan) {
    var usual = averageCost(kind -> !kind.isRepeated()).orElse(plan.cost);
    var left = disasters.stream().filter(disaster -> !costs.containsKey(disaster))
        .collect(Collectors.groupingBy(Disaster::kind, Collectors.counting()));
    return left.entrySet().stream()
        .map(kind -> averageCost(kind.getKey()::equals).orElse(usual).multipliedBy(kind.getValue()))
        .reduce(Duration.ZERO, Duration::plus).dividedBy(request.jobs());
  }

  private Optional<Duration> averageCost(Predicate<Disaster.Kind> kinds) {
    var known = costs.keySet().stream().filter(disaster -> kinds.test(disaster.kind())).map(costs::get).toList();
    return known.stream().reduce(Duration::plus).map(sum -> sum.dividedBy(known.size()));
  }

  private Stage stage() throws IOException {
    activity.startingCluster(Thread.currentThread());
    try {
      return new Stage(request, cancellation, activity, journals);
    } finally {
      activity.ended(Thread.currentThread());
    }
  }

  private Plan plan() throws IOException, InterruptedException {
    var start = wall.now();
    try (var stage = stage(); var trial = trial(stage, Optional.empty(), Optional.empty())) {
      var result = trial.run(request.keepIn());
      var catalog = trial.catalog();
      boolean passed = result.violations().isEmpty();
      return new Plan(stage.cluster.description(), result, trial.baseline(), catalog.disasters(),
          passed ? catalog.statements() : List.of(),
          passed ? catalog.select(request.selection()) : List.of(),
          passed ? unsupported(stage, trial.baseline()) : List.of(), wall.since(start));
    }
  }

  private Void work(Plan plan, Instant start) throws IOException, InterruptedException {
    var index = take(plan, start);
    var last = start;
    while (index.isPresent()) {
      try (var stage = stage()) {
        do {
          try (
              var trial = trial(stage, Optional.of(plan.scenarios.get(index.getAsInt())), Optional.of(plan.baseline))) {
            finished(index.getAsInt(), trial.run(request.keepIn()), plan, wall.since(start), wall.since(last));
            last = wall.now();
          }
          index = take(plan, start);
        } while (index.isPresent() && stage.control.reset());
      }
    }
    return null;
  }

  private OptionalInt take(Plan plan, Instant start) {
    int index = next.getAndIncrement();
    boolean late = index > 0
        && request.selection().time().filter(time -> wall.since(start).compareTo(time) >= 0).isPresent();
    return index >= plan.scenarios.size() || late || cancellation.isKilled()
        ? OptionalInt.empty()
        : OptionalInt.of(index);
  }

  private Trial trial(Stage stage, Optional<Scenario> scenario, Optional<Baseline> baseline)
      throws IOException, InterruptedException {
    for (var playbook : stage.setup) {
      try (var setup = new Trial(stage, playbook, Optional.empty(), Optional.empty())) {
        var exit = setup.operate();
        if (!exit.finished()) {
          var failed = Diagnostic.error(Code.PRACTICE, "The setup playbook `" + playbook.source().file() + "` failed");
          throw new PracticeException(Stream.concat(Stream.of(failed), exit.failure().stream()).toList());
        }
      }
    }
    return new Trial(stage, stage.rehearsed, scenario, baseline);
  }

  private synchronized void finished(int index, TrialResult result, Plan plan, Duration elapsed, Duration cost) {
    // A stop can cut a trial's checks short.
    if (cancellation.isKilled()) {
      return;
    }
    results.put(index, result);
    costs.put(result.disaster().orElseThrow(), cost);
    var forAll = estimate(plan.scenarios.stream().map(Scenario::disaster).toList(), plan);
    var remaining = request.selection().time().map(time -> time.minus(elapsed))
        .filter(left -> left.compareTo(forAll) < 0).orElse(forAll);
    listener.finished(result, remaining.isNegative() ? Duration.ZERO : remaining);
  }

  /** The first failure stops the other workers. What they throw while they stop is ignored. */
  private <T> List<T> inParallel(int workers, Callable<T> work) throws IOException {
    var values = Collections.synchronizedList(new ArrayList<T>());
    var failure = new AtomicReference<Throwable>();
    var threads = IntStream.range(0, workers)
        .mapToObj(number -> Thread.ofPlatform().name("rehearsal-" + number).start(() -> {
          try {
            if (cancellation.register(Thread.currentThread()::interrupt)) {
              values.add(work.call());
            }
          } catch (Exception | Error e) {
            if (!cancellation.isKilled()) {
              failure.compareAndSet(null, e);
              cancellation.kill();
            }
          }
        })).toList();
    threads.forEach(this::join);
    return switch (failure.get()) {
      case null -> values;
      case IOException e -> throw e;
      case Throwable bug -> throw new IllegalStateException(bug);
    };
  }

  /** An interrupt stops the workers, which still have to shut down their clusters. */
  private void join(Thread worker) {
    while (worker.isAlive()) {
      try {
        worker.join();
      } catch (InterruptedException e) {
        cancellation.kill();
      }
    }
  }

  private static List<String> unsupported(Stage stage, Baseline baseline) {
    var cluster = stage.control;
    var lines = new ArrayList<String>();
    var features = cluster.features();
    if (!features.contains(Feature.SETTINGS)) {
      lines.add("Settings were not compared: the practice directory has no `settings` script.");
    }
    if (!features.contains(Feature.WRITES)) {
      lines.add("Lost writes were not checked: no client writes to this cluster during a rehearsal.");
    }
    if (!features.contains(Feature.CRASHES)) {
      lines.add("Crashes and reboots were not tried: they need Linux, and a model needs a `stop` script.");
    }
    var unknown = cluster.nodes().keySet().stream().filter(server -> !baseline.knowsProcessOf(server)).toList();
    if (!stage.isModel && !features.contains(Feature.SIMULATION) && !unknown.isEmpty()) {
      lines.add("Only known stop and restart commands counted as restarts of " + Names.of(unknown)
          + ": no server process was found that runs in the host's directory and listens on a TCP port.");
    }
    if (baseline.restarted().isEmpty()) {
      lines.add(
          "Server faults were not tried: no server was seen going down. If one does, mark that action `@disrupts`.");
      return lines;
    }
    if (features.contains(Feature.LEADERS) && !features.contains(Feature.ELECTIONS)) {
      lines.add("Elections before a stop were not tried: they need a practice directory with a `leads` script.");
    }
    if (!features.contains(Feature.FREEZES)) {
      lines.add("No server was made to hang: that needs real processes, and Linux.");
    } else if (!baseline.isOneAtATime()) {
      lines.add("Elections and hangs before a stop were not tried: several nodes may be down at once.");
    }
    for (var fault : List.of(ClusterControl.NEVER_STARTS, ClusterControl.SLOW)) {
      if (baseline.restarted().stream().noneMatch(server -> cluster.faults(server).contains(fault))) {
        lines.add("The fault `" + fault + "` was not tried: " + (features.contains(Feature.SIMULATION)
            ? "the simulation doesn't have it for these servers."
            : "the practice directory has no `faults/" + fault + "`."));
      }
    }
    return lines;
  }

  /** The clusters are about to be removed, so nothing needs restoring. */
  @Override
  public void stop(String by) {
    cancellation.kill();
  }

  @Override
  public void stopNow(String by) {
    stop(by);
  }
}
