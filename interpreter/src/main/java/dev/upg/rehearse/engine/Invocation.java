package dev.upg.rehearse.engine;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.rehearse.inject.KillSwitch;
import dev.upg.run.clock.Clock;
import dev.upg.run.effect.Stoppable;
import dev.upg.run.event.EventListener;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.Confirmation;
import dev.upg.run.execute.FailurePolicy;
import dev.upg.run.execute.Operator;
import dev.upg.run.execute.Run;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.session.FrontEnd;
import dev.upg.run.session.ThisProcess;
import dev.upg.show.evidence.EvidenceFile;
import dev.upg.show.evidence.ProcessFacts;
import dev.upg.show.view.RunLog;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** One {@code upg run}, {@code resume} or {@code abort} of a trial. It has no webhooks. Its operator answers yes to questions, and never answers a failure prompt: in the end the run is stopped. */
final class Invocation implements FrontEnd, FrontEnd.Observer {
  private final KillSwitch process;
  private final Clock clock;
  private final EventListener listener;
  private final Confirmation person;
  private final Runnable prompted;
  private Optional<RunFiles> folder = Optional.empty();
  private volatile Optional<Diagnostic> failure = Optional.empty();
  private Optional<Start> began = Optional.empty();
  private final Collection<RunEvent> events = new ConcurrentLinkedQueue<>();

  private record Start(Instant at, String how) {}

  Invocation(KillSwitch process, Clock clock, EventListener listener, Consumer<String> asked, Runnable prompted) {
    this.prompted = prompted;
    this.process = process;
    this.clock = clock;
    this.listener = listener;
    this.person = question -> {
      if (process.isKilled()) {
        throw new InterruptedException();
      }
      asked.accept(question);
      return true;
    };
  }

  /** Empty unless it got the cluster lock. */
  Optional<RunFiles> folder() {
    return folder;
  }

  Optional<Diagnostic> failure() {
    return failure;
  }

  @Override
  public void show(List<Diagnostic> diagnostics) {
    failure = diagnostics.stream().findFirst();
  }

  @Override
  public void hint(String text) {}

  @Override
  public void error(String text) {
    failure = Optional.of(Diagnostic.error(Code.PRACTICE, text));
  }

  /** A node's clock knows nothing of virtual time, so a setup run can look like a later change. No other run exists here. */
  @Override
  public Confirmation person() {
    return question -> question.startsWith("Other runs changed") || person.confirm(question);
  }

  @Override
  public boolean canConfirm() {
    return true;
  }

  /** A killed run unwinds sooner if it is also stopped. The kill may come from a thread that holds the run's locks. */
  @Override
  public boolean attach(Stoppable work) {
    return process.register(() -> Thread.startVirtualThread(() -> work.stop("kill")));
  }

  @Override
  public void stop(String why) {
    error(why);
  }

  @Override
  public FrontEnd.Observer observe(RunFiles run) throws IOException {
    folder = Optional.of(run);

    return this;
  }

  @Override
  public Operator operator() {
    return new Operator("rehearsal", question -> true, true, person, Optional.of(matter -> {
      if (!process.isKilled()) {
        prompted.run();
      }
      return FailurePolicy.Decision.STOP;
    }));
  }

  @Override
  public void started(String how) {
    began = Optional.of(new Start(clock.now(), how));
  }

  @Override
  public void on(RunEvent event) {
    if (process.isKilled()) {
      return;
    }
    if (event instanceof RunEvent.Failed failed) {
      failure = Optional.of(failed.cause());
    }
    events.add(event);
    listener.on(event);
  }

  @Override
  public RunEvent.Outcome execute(Run execution) {
    clock.atWork(-1);
    try {
      return execution.execute();
    } finally {
      clock.atWork(1);
    }
  }

  /** Most runs pass and are thrown away, so the log and the evidence are written only on demand. */
  void writeLogs(RunFiles run) throws IOException {
    if (began.isEmpty()) {
      return;
    }
    var how = began.get().how();
    try (var log = RunLog.open(run, ZoneId.systemDefault()); var evidence = EvidenceFile.open(run)) {
      log.begin(began.get().at(), List.of("rehearsal: upg " + how));
      evidence.began(began.get().at(),
          new ProcessFacts(how, System.getProperty("user.name"), ThisProcess.machine(), ProcessHandle.current().pid(),
              System.getProperty("user.dir"), ThisProcess.upg(), System.getProperty("java.version"),
              System.getProperty("os.name"), Map.of(), List.of(), Map.of()));
      events.forEach(log::on);
      events.forEach(evidence::on);
    }
  }
}
