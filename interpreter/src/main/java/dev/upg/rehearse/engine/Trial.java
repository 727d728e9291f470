package dev.upg.rehearse.engine;

import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Label;
import dev.upg.practice.ClusterControl;
import dev.upg.practice.PracticeState;
import dev.upg.rehearse.Disaster;
import dev.upg.rehearse.Disaster.Kind;
import dev.upg.rehearse.TrialResult;
import dev.upg.rehearse.Violation;
import dev.upg.rehearse.check.Inspection;
import dev.upg.rehearse.check.Monitor;
import dev.upg.rehearse.check.Stops;
import dev.upg.rehearse.inject.Injector;
import dev.upg.rehearse.inject.SkippingClock;
import dev.upg.rehearse.plan.Baseline;
import dev.upg.rehearse.plan.Catalog;
import dev.upg.rehearse.plan.Scenario;
import dev.upg.rehearse.plan.SourceMap;
import dev.upg.run.bind.Bound;
import dev.upg.run.clock.Clock;
import dev.upg.run.event.RunEvent;
import dev.upg.run.history.WayBack;
import dev.upg.run.journal.Entry;
import dev.upg.run.session.LaterRuns;
import dev.upg.run.session.RolledBack;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;

/** One run of a playbook with at most one disaster, and an operator who sees it through to the end. */
final class Trial implements AutoCloseable {
  /** After these, upg alone must end exactly as the undisturbed run does. */
  private static final Set<Kind> TRANSPARENT = EnumSet.of(Kind.KILL, Kind.KILLS, Kind.ABORT, Kind.DROP, Kind.DROPS);
  /** These stop servers behind the playbook's back. */
  private static final Set<Kind> TAMPERING = EnumSet.of(Kind.CRASH, Kind.REBOOT, Kind.DRIFT, Kind.DEAD, Kind.FREEZE,
      Kind.FAULT);
  /** After a disaster, a wait times out early once it has polled as often as in the undisturbed run, plus this. */
  private static final int SPARE_POLLS = 4;
  /** A slow server gets longer, so that a gate has the chance to pass too early. */
  private static final int SLOW_FACTOR = 3;
  /** Without a limit, a run that can't be finished would poll through a timeout of hours. */
  private static final int LAST_FACTOR = 30;
  /** Nobody gives up a node at once, so a simulation has had time for an election. */
  private static final Duration GIVE_UP_AFTER = Duration.ofMinutes(2);
  /** How long the operator waits for a simulation to recover before the last attempt. */
  private static final int RECOVERY_MINUTES = 10;

  /** What the operator tries after each failure, in order. */
  private enum Remedy {
    NONE, FIX_CAUSE, START_SERVERS, RERUN, REPAIR_DATA
  }

  private final Clock wall = Clock.system();
  private final Instant start = wall.now();
  private final Story story = new Story();
  private final Map<String, Integer> polls = new ConcurrentHashMap<>();
  private final Stage stage;
  private final Stage.BoundPlaybook playbook;
  /** The runs that have rolled this one back. */
  private final List<Trial> rollbacks = new ArrayList<>();
  private final ClusterControl cluster;
  private final SourceMap sources;
  private final Optional<Disaster> disaster;
  private final PracticeState before;
  private final SkippingClock clock;
  private final Monitor monitor;
  private final Stops stops;
  private final Servers servers;
  private final Injector injector;
  private final ControlMachine upg;
  private final List<Violation> violations = new ArrayList<>();
  private final Set<String> atPrompt = new ConcurrentSkipListSet<>();
  private Optional<Baseline> baseline;
  /** The command of the last process, and the summary that it printed. */
  private String command = "";
  private volatile Optional<RunEvent.RunEnded> summary = Optional.empty();
  /** A failure leaves scopes and may put changes in doubt, so the resume repeats some. */
  private boolean hasFailed;
  private volatile Remedy remedy = Remedy.NONE;

  /** The undisturbed run has neither a scenario nor a baseline. */
  Trial(Stage stage, Stage.BoundPlaybook playbook, Optional<Scenario> scenario, Optional<Baseline> baseline)
      throws IOException {
    this.stage = stage;
    this.playbook = playbook;
    this.cluster = stage.control;
    this.sources = new SourceMap(playbook.source().program());
    this.disaster = scenario.map(Scenario::disaster);
    this.baseline = baseline;
    this.before = baseline.isPresent() ? baseline.get().before() : cluster.state();
    this.clock = new SkippingClock(stage.clock);
    this.monitor = new Monitor(cluster, playbook.bound(), sources, before, stage.isModel && scenario.isEmpty());
    this.stops = new Stops(cluster, monitor, sources);
    this.servers = new Servers(cluster, monitor, stops, story, scenario.flatMap(Scenario::event));
    this.injector = new Injector(scenario.map(one -> one.schedule().get()).orElse(Scenario.Schedule.NEVER),
        cluster.hosts(), cluster.scratch(), clock, servers);
    this.upg = new ControlMachine(stage, playbook, injector, clock);
  }

  Baseline baseline() {
    return baseline.orElseThrow();
  }

  Catalog catalog() {
    return new Catalog(baseline(), cluster, sources, monitor::arePeers,
        playbook.source().rollback().isPresent() && !playbook.bound().hasNothingToUndo(),
        servers.openings());
  }

  TrialResult run(Path keepIn) throws IOException, InterruptedException {
    var exit = operate();
    var state = cluster.state();
    monitor.restarts().observe();
    if (baseline.isEmpty()) {
      baseline = Optional.of(new Baseline(before, state, upg.entries(), injector.trace().points(), monitor.takedowns(),
          monitor.stops().keySet(), monitor.restarts().counts(),
          cluster.maxDown().orElseGet(monitor::intendedDown), Map.copyOf(polls), Inspection.files(cluster),
          injector.trace().changes()));
    }
    checkSummary(state);
    violations.addAll(monitor.brokenInvariants());
    atPrompt.forEach(scope -> violations.add(new Violation(Violation.Invariant.SETTINGS_RESTORED, scope,
        scope + " stayed set while upg waited at the failure prompt", Optional.empty())));
    if (rollbacks.isEmpty()) {
      inspect(exit, state);
    } else {
      inspectRollback(exit, state);
    }
    violations.sort(Comparator.comparing(Violation::invariant));
    var hit = disaster.map(Disaster::path).filter(path -> !path.isEmpty()).map(Set::copyOf).orElseGet(() -> injector
        .struck().stream().flatMap(point -> sources.statements(point.place()).stream()).collect(Collectors.toSet()));
    return story.result(disaster, servers.isTriggered(state), hit, monitor.outage(),
        violations.stream().map(upg::withoutSecrets).toList(),
        violations.isEmpty() ? Optional.empty() : (rollbacks.isEmpty() ? this : rollbacks.getLast()).upg.keep(keepIn),
        wall.since(start));
  }

  /** Runs, and resumes or aborts until the run is finished or the operator has nothing left to try. */
  ControlMachine.Exit operate() throws IOException, InterruptedException {
    var mode = ControlMachine.Mode.RESUME;
    while (true) {
      int strikes = story.strikes();
      summary = Optional.empty();
      command = upg.hasStarted() ? mode.command() : "the run";
      var waits = new ConcurrentHashMap<Long, Integer>();
      var exit = upg.invoke(mode, event -> {
        monitor.on(event);
        servers.on(event);
        stage.activity.on(this, event);
        if (event instanceof RunEvent.RunEnded ended) {
          summary = Optional.of(ended);
        }
        followWaits(event, waits);
      }, question -> story.intervened("the operator answers yes: " + question.replace('\n', ' ')),
          () -> atPrompt.addAll(monitor.harmfulScopes()));
      stage.activity.ended(this);
      servers.throwFailure();
      servers.endHang();
      if (exit.finished()) {
        story.add(command + " succeeds");
        return exit;
      }
      if (is(Set.of(Kind.ROLLBACK)) && upg.hasStarted() && story.strikes() > 0 && remedy == Remedy.NONE
          && upg.toRollBack().run().record().wayBack().filter(way -> way.obstacle().isEmpty()).isPresent()) {
        if (!exit.killed()) {
          checkSummary(cluster.state());
          story.add(command + " fails: " + exit.reason());
        }
        return rollBack();
      }
      if (exit.killed()) {
        servers.drift();
        mode = is(Set.of(Kind.ABORT)) ? ControlMachine.Mode.ABORT : mode;
        continue;
      }
      hasFailed = true;
      if (disaster.isPresent()) {
        checkSummary(cluster.state());
      }
      var failure = command + " fails: " + exit.reason();
      if (story.strikes() > strikes) {
        story.add(failure);
        servers.drift();
        if (is(TRANSPARENT)) {
          continue;
        }
      } else {
        story.intervened(failure);
      }
      if (disaster.isEmpty() || remedy == Remedy.REPAIR_DATA || exit.isBug()) {
        return exit;
      }
      applyNextRemedy();
      if (!servers.dead().isEmpty() && remedy != Remedy.FIX_CAUSE) {
        mode = ControlMachine.Mode.ABORT;
      }
      mode = remedy == Remedy.RERUN && mode == ControlMachine.Mode.RESUME ? ControlMachine.Mode.RERUN : mode;
    }
  }

  /** What upg offers must work without any remedy. */
  private ControlMachine.Exit rollBack() throws IOException, InterruptedException {
    if (RolledBack.isUnsettled(upg.toRollBack().run().record())) {
      upg.invoke(ControlMachine.Mode.RESTORE, monitor::on, question -> {}, () -> {});
    }
    summary = Optional.empty();
    var exit = new ControlMachine.Exit(false, false, Optional.empty());
    var record = upg.toRollBack().run().record();
    var way = record.wayBack().orElseThrow();
    var later = new LaterRuns(record, List.of());
    var down = later.mayBeDown();
    var left = new ArrayList<>(way.nodes().keySet());
    for (var batch : way.inOrder(down::contains)) {
      // The operator passes a version that the run hasn't recorded.
      var parameters = new HashMap<>(batch.getKey());
      parameters.putIfAbsent(WayBack.VERSION, before.servers().getFirst().version());
      var back = stage.rollback(playbook.source(), batch.getValue(), parameters);
      var bound = back.bound()
          .undoing(Bound.Undone.of(left, batch.getValue(), down).withUnconfirmed(later.unconfirmed()));
      left.removeAll(batch.getValue());
      var rollback = new Trial(stage, new Stage.BoundPlaybook(back.source(), bound), Optional.empty(),
          Optional.empty());
      rollbacks.add(rollback);
      rollback.upg.rollsBack(upg.toRollBack());
      exit = rollback.operate();
      story.add("`upg rollback` " + (exit.finished()
          ? "returns " + WayBack.text(batch.getValue(), batch.getKey())
          : "fails: " + exit.reason()));
      if (!exit.finished()) {
        break;
      }
    }
    return exit;
  }

  private void inspectRollback(ControlMachine.Exit exit, PracticeState state) {
    for (var rollback : rollbacks) {
      new Inspection(cluster, baseline(), rollback.monitor, rollback.sources, state, List.of(), violations)
          .availability(false);
    }
    var inspection = inspection(state);
    if (exit.finished()) {
      inspection.rolledBack();
      inspection.settings();
      inspection.nothingLeft(true);
      inspection.writes();
    } else {
      inspection.add(Violation.Invariant.SAME_END, "upg offers a rollback, but it fails: " + exit.reason(),
          exit.failure().flatMap(Diagnostic::at).map(Label::span));
    }
  }

  private Inspection inspection(PracticeState state) {
    return new Inspection(cluster, baseline(), monitor, sources, state, servers.dead(), violations);
  }

  /** Call it before the operator changes anything. */
  private void checkSummary(PracticeState state) {
    summary.ifPresent(ended -> inspection(state).summary(command, ended, upg.entries(), injector.trace()));
    summary = Optional.empty();
  }

  private void applyNextRemedy() throws IOException, InterruptedException {
    remedy = Remedy.values()[remedy.ordinal() + 1];
    if (remedy == Remedy.FIX_CAUSE) {
      servers.heal();
      if (stage.isModel && !servers.dead().isEmpty()) {
        clock.sleepAtWork(GIVE_UP_AFTER);
      }
      upg.giveUp(servers.dead().stream().map(cluster.nodes()::get))
          .forEach(node -> story.add("the operator gives up " + node));
      return;
    }
    var down = cluster.state().servers().stream().filter(server -> !server.running()).map(PracticeState.Server::name)
        .filter(name -> !servers.dead().contains(name))
        .filter(name -> baseline().after().server(name).running() || !monitor.stops().containsKey(name)).toList();
    if (!down.isEmpty()) {
      story.add("the operator starts " + String.join(", ", down));
      servers.start(down);
    }
    if (remedy == Remedy.REPAIR_DATA) {
      // A simulation's time passes only while something waits, and a preflight may not wait for a recovery that is under way.
      for (int minute = 0; stage.isModel && minute < RECOVERY_MINUTES && servers.dead().isEmpty()
          && !cluster.state().healthy(); minute++) {
        clock.sleepAtWork(Duration.ofMinutes(1));
      }
      cluster.repairData();
    }
  }

  /** An early timeout only makes the run stop safely. The last attempt gets far longer, because its timeout is a violation. On a model, so do
   * the attempts with all servers up: a recovery that the undisturbed run never needed must not use them up. */
  private void followWaits(RunEvent event, Map<Long, Integer> waits) {
    if (event instanceof RunEvent.WaitPolled poll) {
      int count = waits.merge(poll.id(), 1, Integer::sum);
      polls.merge(poll.condition(), count, Math::max);
      boolean isPatient = remedy.compareTo(stage.isModel ? Remedy.START_SERVERS : Remedy.REPAIR_DATA) >= 0;
      if (disaster.isPresent() && !is(TRANSPARENT)
          && count > (baseline().polls().getOrDefault(poll.condition(), 0) + SPARE_POLLS)
              * (isPatient ? LAST_FACTOR : is(Set.of(Kind.SLOW)) ? SLOW_FACTOR : 1)) {
        servers.noticeFault();
        if (story.strikes() > 0) {
          clock.skip(poll.left());
        }
      }
    }
  }

  private void inspect(ControlMachine.Exit exit, PracticeState state) throws IOException {
    var inspection = inspection(state);
    boolean exact = is(TRANSPARENT) && remedy.compareTo(Remedy.FIX_CAUSE) <= 0;
    if (is(Set.of(Kind.FREEZE))) {
      // Beside a server that hangs, a failed check of another is no sign of a stop.
      stops.besideHungServer().ifPresent(violations::add);
    } else if (!is(Set.of(Kind.DRIFT, Kind.REBOOT))) {
      // Those two can strike between a health check and the next change, where no playbook can notice them.
      inspection.availability(exact);
    }
    if (!is(TAMPERING) && baseline().isOneAtATime()) {
      stops.ofLeader().ifPresent(violations::add);
    }
    playbook.bound().limit().ifPresent(inspection::limit);
    upg.leaks().forEach(file -> inspection.add(Violation.Invariant.SECRETS, file + " contained a secret"));
    if (!exit.finished()) {
      inspection.add(Violation.Invariant.SAME_END,
          (disaster.isEmpty() ? "the playbook fails without any disaster: " : "the run can't be finished: ")
              + exit.reason(),
          exit.failure().flatMap(Diagnostic::at).map(Label::span));
      return;
    }
    boolean aborted = upg.entries().stream()
        .anyMatch(entry -> entry instanceof Entry.Began began && began.how().equals("abort"));
    if (aborted) {
      inspection.abortStartedNothing(upg.entries());
    } else {
      inspection.success(is(TAMPERING));
    }
    if (disaster.isEmpty()) {
      inspection.allServersBack();
    }
    if (exact) {
      inspection.changedOnce(!aborted, !stage.isModel);
    }
    // Real servers differ from one cluster to the next, for example in their leader.
    if (exact && stage.isModel && !hasFailed) {
      inspection.requests(injector.trace().changes(), !aborted);
    }
    if (!aborted && (exact || is(Set.of(Kind.FAIL, Kind.HANG)))) {
      inspection.noStrayFiles();
    }
    inspection.settings();
    inspection.nothingLeft(!exit.killed());
    // A database with asynchronous replication loses writes in a crash, whatever the playbook does.
    if (!is(TAMPERING)) {
      inspection.writes();
    }
  }

  private boolean is(Set<Kind> kinds) {
    return disaster.map(Disaster::kind).filter(kinds::contains).isPresent();
  }

  @Override
  public void close() throws IOException {
    cluster.thaw();
    upg.close();
    for (var rollback : rollbacks) {
      rollback.close();
    }
  }
}
