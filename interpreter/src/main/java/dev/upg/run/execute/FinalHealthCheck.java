package dev.upg.run.execute;

import dev.upg.language.diagnostic.Names;
import dev.upg.language.meaning.Availability;
import dev.upg.language.value.Show;
import dev.upg.language.value.Value;
import dev.upg.run.bind.Bound;
import dev.upg.run.effect.Failure;
import dev.upg.run.effect.Observation;
import dev.upg.run.effect.RunServices;
import dev.upg.run.effect.Stopped;
import dev.upg.run.event.ClusterStatus;
import dev.upg.run.event.EventListener;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.Serving;
import dev.upg.run.history.NodeState;
import dev.upg.run.history.Outage;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Moment.Health.Kind;
import dev.upg.run.journal.ServerId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Repeats health checks at the end of a run: the operator needs to know how the cluster is now. It only probes, and always ends in time. */
final class FinalHealthCheck {
  private final RunServices run;
  private final Duration limit;
  private final int atOnce;
  private final CompletableFuture<String> cancelled = new CompletableFuture<>();
  private boolean isOver;

  private record Answer(Kind what, String text, Set<String> covered) {}

  /** {@code failing} has, by node, why its own check fails. */
  private record Answers(List<Answer> ofCluster, Map<String, String> failing) {
    /** The checks of single nodes can only show that the cluster isn't healthy. */
    Answer outweighing(Answer health) {
      if (health.what == Kind.UNHEALTHY || failing.isEmpty()) {
        return health;
      }
      var others = failing.keySet().stream().skip(1).toList();
      return new Answer(Kind.UNHEALTHY,
          failing.values().iterator().next() + (others.isEmpty() ? "" : "; also " + Names.of(others)), Set.of());
    }
  }

  /** @param limit by this machine's clock */
  FinalHealthCheck(RunServices run, Duration limit, int atOnce) {
    this.atOnce = atOnce;
    this.run = run;
    this.limit = limit;
  }

  /** Nobody wants to wait for it any more. From any thread. */
  void cancel() {
    cancelled.complete("check cancelled");
  }

  /** Records the cluster's health, and the nodes that are down or up again. Without any check, there is nothing to record. */
  void checkCluster(HealthGates gates, Bound bound, FinalRecoveries recoveries, List<StoppedProbe> stopped,
      List<StatusProbe> statuses) {
    explainMissingStarts();
    var checks = gates.ofCluster();
    var answers = askWithNodes(Stream.concat(checks.stream(), recoveries.probes().stream()).toList(),
        Stream.<HealthCheck>concat(stopped.stream(), statuses.stream()).toList(), gates);
    recordServing(statuses);
    var dead = foundBy(stopped);
    for (var server : dead) {
      run.reporter().report(now -> new RunEvent.Said(now, Optional.empty(), server.message()));
    }
    var health = ofCluster(checks, answers.ofCluster.subList(0, checks.size()), gates,
        bound.nodes().map(Value.NodeRef::name).distinct().toList());
    var verdict = withStopped(answers.outweighing(health), dead);
    if (verdict.what == Kind.HEALTHY
        && answers.ofCluster.stream().allMatch(answer -> answer.what == Kind.HEALTHY)) {
      recoveries.write(run);
    }
    recoveries.writeResponding(run);
    if (!gates.isEmpty() || verdict.what == Kind.UNHEALTHY) {
      record(verdict);
    }
  }

  /** Records only whether the cluster serves. */
  void checkServing(List<StatusProbe> statuses) {
    ask(List.copyOf(statuses), false, Optional.empty());
    recordServing(statuses);
  }

  /** A server without a process fails the check and is named, even if the cluster hasn't noticed it yet or responds too slowly. */
  private static Answer withStopped(Answer health, List<StoppedServer> stopped) {
    if (stopped.isEmpty()) {
      return health;
    }
    var known = health.what == Kind.UNHEALTHY ? health.text : "";
    var words = List.of(known.split("[^\\w.-]+", -1));
    var others = stopped.stream().filter(server -> !words.contains(server.node().name())).map(StoppedServer::finding);
    return new Answer(Kind.UNHEALTHY,
        Stream.concat(others, Stream.of(known)).filter(text -> !text.isEmpty()).collect(Collectors.joining("; ")),
        Set.of());
  }

  /** For the failure prompt. It records nothing, because the run may continue. */
  Outlook forPrompt(DownProbes probes, List<StatusProbe> statuses) {
    var before = run.ledger().state().status(false);
    var stopped = probes.stoppedProbes();
    var ofNodes = before.nodes().stream().filter(node -> node.state() == ClusterStatus.State.MAY_BE_DOWN)
        .flatMap(node -> probes.certain(node.name()).stream()).toList();
    var answers = ask(Stream.of(ofNodes, stopped, statuses).<HealthCheck>flatMap(List::stream).toList(), false,
        Optional.empty());
    var down = IntStream.range(0, ofNodes.size()).filter(at -> answers.get(at).what == Kind.UNHEALTHY)
        .mapToObj(ofNodes::get).toList();
    return Outlook.of(before, down, serving(statuses), foundBy(stopped));
  }

  /** Empty unless all have answered. */
  private Optional<Serving> serving(List<StatusProbe> statuses) {
    var found = statuses.stream().flatMap(status -> status.serving(run.clock().now())
        .map(serving -> statuses.size() > 1 ? serving.of(status.module().name()) : serving).stream()).toList();
    return found.stream().reduce(Serving::and).filter(_ -> found.size() == statuses.size())
        .map(serving -> serving.masked(run.reporter()::hideSecrets));
  }

  private void recordServing(List<StatusProbe> statuses) {
    serving(statuses).ifPresent(serving -> run.ledger().write(now -> new Moment.FoundServing(now, serving)));
    statuses.forEach(this::recordResponding);
  }

  /** A node with several servers has a result for each, so that the failure of one doesn't hide that another responds. */
  private void recordResponding(StatusProbe status) {
    var shared = run.ledger().state().nodes(false).stream().filter(node -> !node.status().servers().isEmpty())
        .map(NodeState::name).toList();
    for (var outage : run.ledger().state().outages()) {
      var server = status.server(outage.node())
          .filter(id -> shared.contains(outage.node()) && id.equals(outage.server()));
      if (server.isPresent() && outage.state() == Availability.STARTED && status.foundResponding(outage.node())) {
        run.ledger().write(now -> new Moment.FoundResponding(now, outage.node(), server));
      }
    }
  }

  private List<StoppedServer> foundBy(List<StoppedProbe> probes) {
    return probes.stream().flatMap(probe -> probe.servers(run).stream()).distinct()
        .sorted(Comparator.comparing(StoppedServer::message)).toList();
  }

  private void explainMissingStarts() {
    var state = run.ledger().state();
    var finished = state.nodes(false).stream().filter(NodeState::isFinished).map(NodeState::name).toList();
    var nodes = state.down(outage -> outage.lacksOnlyStart() && finished.contains(outage.node()));
    if (!nodes.isEmpty()) {
      var text = Names.of(nodes) + " passed a check without a start that upg knows. " + Outage.MARK_THE_START;
      run.reporter().report(now -> new RunEvent.Said(now, Optional.empty(), text));
    }
  }

  /**
   * Makes these checks, and beside them those of each node that the run has left unfinished or down. Records which of those fail.
   *
   * @param probes keep their own answers
   */
  private Answers askWithNodes(List<HealthCheck> ofCluster, List<HealthCheck> probes, HealthGates gates) {
    var checks = new ArrayList<>(ofCluster);
    var owners = new ArrayList<String>();
    var open = new ArrayList<String>();
    for (var node : run.ledger().state().nodes(false)) {
      boolean mayBeDown = node.status().state() == ClusterStatus.State.MAY_BE_DOWN;
      if (mayBeDown || node.isUnfinished()) {
        var own = new ArrayList<>(gates.failedOn(node.name(), mayBeDown));
        own.addAll(gates.downProbes().of(node.name(), mayBeDown && own.isEmpty()));
        open.add(node.name());
        checks.addAll(own);
        owners.addAll(Collections.nCopies(own.size(), node.name()));
      }
    }
    var answers = ask(Stream.concat(checks.stream(), probes.stream()).toList(), true, Optional.empty());
    var failing = new LinkedHashMap<String, String>();
    for (int i = ofCluster.size(); i < checks.size(); i++) {
      var node = owners.get(i - ofCluster.size());
      var server = checks.get(i) instanceof DownProbes.Marked marked
          ? Optional.of(marked.server())
          : Optional.<ServerId>empty();
      if (answers.get(i).what == Kind.UNHEALTHY) {
        failing.putIfAbsent(node, answers.get(i).text);
        run.ledger()
            .write(now -> new Moment.FoundDown(now, node, server.isPresent(), server.filter(ServerId::isNamed)));
      }
    }
    answers.subList(0, ofCluster.size()).stream().filter(answer -> answer.what == Kind.UNHEALTHY)
        .flatMap(answer -> open.stream().filter(answer.covered::contains)).distinct()
        .filter(node -> !failing.containsKey(node))
        .forEach(node -> run.ledger().write(now -> new Moment.FoundDown(now, node, false, Optional.empty())));
    return new Answers(answers.subList(0, ofCluster.size()), failing);
  }

  private void record(Answer health) {
    run.ledger().write(now -> new Moment.Health(now, health.what, run.reporter().hideSecrets(health.text)));
  }

  /** The cluster is healthy only if all of its checks hold, and they cover every node. */
  private static Answer ofCluster(List<HealthCheck> checks, List<Answer> answers, HealthGates gates,
      List<String> nodes) {
    var bad = IntStream.range(0, checks.size()).filter(at -> !gates.isPreflight(checks.get(at))).mapToObj(answers::get)
        .filter(answer -> answer.what == Kind.UNHEALTHY).findFirst()
        .or(() -> answers.stream().filter(answer -> answer.what != Kind.HEALTHY).findFirst()
            .map(answer -> unknown(answer.text)));
    if (bad.isPresent() || checks.isEmpty()) {
      return bad.orElse(unknown("no check covers every node"));
    }

    var missed = nodes.stream().filter(node -> answers.stream().noneMatch(answer -> answer.covered.contains(node)))
        .toList();
    var text = answers.stream().map(Answer::text).distinct().collect(Collectors.joining(" and "));
    return missed.isEmpty()
        ? new Answer(Kind.HEALTHY, text, Set.of())
        : unknown(text + " holds, but doesn't cover " + Names.of(missed));
  }

  /** Reports and records each server's version, and the health of each module's cluster. */
  void observe(List<StatusProbe> all, HealthGates gates) {
    var asked = askWithNodes(List.copyOf(all), List.of(), gates);
    // A playbook for several databases also calls the modules of those that the inventory doesn't have.
    var present = IntStream.range(0, all.size()).boxed().filter(
        at -> all.size() == 1 || asked.ofCluster.get(at).what != Kind.HEALTHY || !all.get(at).versions().isEmpty())
        .toList();
    var probes = present.stream().map(all::get).toList();
    var answers = new Answers(present.stream().map(asked.ofCluster::get).toList(), asked.failing);
    var answer = answers.outweighing(ofStatuses(probes, answers.ofCluster));
    var answered = IntStream.range(0, probes.size()).filter(at -> answers.ofCluster.get(at).what != Kind.HEALTH_UNKNOWN)
        .mapToObj(probes::get).toList();
    answered.forEach(this::recordVersions);
    recordServing(probes);
    var versions = versions(answered, probes.size() > 1);
    if (answer.what == Kind.HEALTHY && !versions.containsValue("")) {
      var unasked = run.ledger().state().outages().stream()
          .filter(outage -> probes.stream().noneMatch(probe -> probe.covers(outage)))
          .map(outage -> new Moment.AllUp.Unasked(outage.node(), outage.server())).toList();
      run.ledger().write(now -> new Moment.AllUp(now, unasked));
    }
    record(answer);
    var passes = answer.what == Kind.HEALTH_UNKNOWN
        ? Optional.<Boolean>empty()
        : Optional.of(answer.what == Kind.HEALTHY);
    run.reporter()
        .report(now -> new RunEvent.Observed(now, versions, new ClusterStatus.Health(now, passes, answer.text())));
  }

  /** The worst answer counts. If there are several, each is named by its module. */
  private static Answer ofStatuses(List<StatusProbe> probes, List<Answer> answers) {
    if (probes.size() == 1) {
      return answers.getFirst();
    }
    var worst = Stream.of(Kind.UNHEALTHY, Kind.HEALTH_UNKNOWN)
        .filter(kind -> answers.stream().anyMatch(answer -> answer.what == kind)).findFirst().orElse(Kind.HEALTHY);
    return new Answer(worst,
        IntStream.range(0, probes.size()).filter(at -> answers.get(at).what == worst)
            .mapToObj(at -> probes.get(at).module().name() + ": " + answers.get(at).text)
            .collect(Collectors.joining("; ")),
        Set.of());
  }

  private void recordVersions(StatusProbe probe) {
    probe.versions().forEach((node, version) -> {
      if (run.hosts().addresses().containsKey(node) && !version.isEmpty()) {
        run.ledger().write(now -> new Entry.VersionSeen(now, node, Optional.empty(),
            Optional.of(run.reporter().hideSecrets(version)), probe.server(node)));
      }
    });
  }

  private static Map<String, String> versions(List<StatusProbe> probes, boolean namesModules) {
    var versions = new LinkedHashMap<String, String>();
    for (var probe : probes) {
      probe.versions()
          .forEach(
              (server, version) -> versions.put(namesModules ? server + " " + probe.module().name() : server, version));
    }
    return versions;
  }

  /** Reports the checks of nodes that no longer hold or can't be made; not those for which there was no time. */
  void reportFailing(List<HealthCheck> ofNodes) {
    // Each of them may probe the whole cluster.
    var shared = ofNodes.stream().findFirst().map(check -> check.frame().in(Observation.NONE).freshObservation());
    var answers = ask(ofNodes, false, shared);
    for (int i = 0; i < answers.size(); i++) {
      var answer = answers.get(i);
      if (answer.what != Kind.HEALTHY && !answer.text.isEmpty()) {
        var node = ofNodes.get(i).frame().node().orElseThrow();
        run.reporter().report(now -> new RunEvent.CheckFailing(now, node, answer.text));
      }
    }
  }

  /**
   * Side by side. A check for which there was no time is unknown, and has a text only if {@code explainsLate}.
   *
   * @param shared the observation in which they send an equal probe once
   */
  private List<Answer> ask(List<HealthCheck> checks, boolean explainsLate, Optional<Observation> shared) {
    var threads = Executors.newFixedThreadPool(atOnce, Thread.ofVirtual().name("upg-last-look").factory());
    var answers = checks.stream().map(check -> CompletableFuture.supplyAsync(() -> ask(check, shared), threads))
        .toList();
    String why;
    try {
      CompletableFuture.anyOf(CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new)), cancelled)
          .get(limit.toMillis(), TimeUnit.MILLISECONDS);
      why = cancelled.getNow("");
    } catch (TimeoutException e) {
      why = "timed out after " + Show.duration(limit);
    } catch (InterruptedException e) {
      why = "stopped";
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
    var results = new ArrayList<Answer>();
    for (int i = 0; i < checks.size(); i++) {
      results.add(answers.get(i).getNow(unknown(explainsLate ? checks.get(i).title() + ": " + why : "")));
    }
    synchronized (this) {
      isOver = true;
    }
    threads.shutdownNow();
    return results;
  }

  private Answer ask(HealthCheck check, Optional<Observation> shared) {
    run.clock().atWork(1);
    try {
      var context = Executor.readOnly(check.frame().context().program(),
          run.afterwards(heard(), check instanceof StatusProbe || check instanceof StoppedProbe));
      var frame = check.frame().in(context).shield().unrecorded();
      var finding = check.ask(shared.map(frame::in).orElse(frame));
      return finding.problem()
          .map(why -> new Answer(Kind.UNHEALTHY, check.title() + (why.isEmpty() ? "" : ": " + why),
              finding.covered()))
          .orElse(new Answer(Kind.HEALTHY, check.title(), finding.covered()));
    } catch (Failure failure) {
      return unknown(check.title() + ": " + failure.getMessage());
    } catch (Stopped stopped) {
      return unknown(check.title() + ": stopped");
    } catch (RuntimeException | Error bug) {
      return unknown(check.title() + ": this is a bug in upg: " + bug);
    } finally {
      run.clock().atWork(-1);
    }
  }

  private static Answer unknown(String why) {
    return new Answer(Kind.HEALTH_UNKNOWN, why, Set.of());
  }

  /** Passes on the probes, until the run is over. */
  private EventListener heard() {
    return event -> {
      boolean isProbe = event instanceof RunEvent.CommandStarted || event instanceof RunEvent.CommandOutput
          || event instanceof RunEvent.CommandEnded;
      synchronized (this) {
        if (!isOver && isProbe) {
          run.reporter().report(now -> event);
        }
      }
    };
  }
}
