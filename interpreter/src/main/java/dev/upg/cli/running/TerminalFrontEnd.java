package dev.upg.cli.running;

import dev.upg.cli.options.RunFacts;
import dev.upg.cli.options.RunOptions;
import dev.upg.cli.options.RunTarget;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.Question;
import dev.upg.cli.terminal.StopSignals;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.source.FileErrors;
import dev.upg.run.bind.Bound;
import dev.upg.run.clock.Clock;
import dev.upg.run.effect.Stoppable;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.Confirmation;
import dev.upg.run.execute.Operator;
import dev.upg.run.execute.Run;
import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunFolder;
import dev.upg.run.session.FrontEnd;
import dev.upg.run.session.ThisProcess;
import dev.upg.show.evidence.EvidenceFile;
import dev.upg.show.notify.Notices;
import dev.upg.show.view.RunLog;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Connects a run to the terminal, signals, its log, its evidence and webhooks.
 *
 * @param begun is told when the run has its folder and the cluster
 * @param rollback is set if one is to follow
 */
record TerminalFrontEnd(Environment environment, RunOptions options, RunDisplay display, Clock clock, Bound bound,
    RunTarget target, StopSignals signals, Consumer<RunFiles> begun,
    AtomicReference<NextRollback> rollback) implements FrontEnd {
  @Override
  public void show(List<Diagnostic> diagnostics) {
    display.tell(diagnostics);
  }

  @Override
  public void hint(String text) {
    display.hint(text);
  }

  @Override
  public void progress(String text) {
    display.progress(text);
  }

  @Override
  public void activity(String text) {
    environment.activity().show(text);
  }

  @Override
  public void error(String text) {
    environment.refuse(text);
  }

  @Override
  public Confirmation person() {
    return display.person();
  }

  @Override
  public boolean canConfirm() {
    return options.policy().yes() || environment.person().isPresent();
  }

  @Override
  public List<String> approved() {
    return options.policy().approved();
  }

  @Override
  public List<String> credentials() {
    return Credentials.toMask(environment, options, bound);
  }

  @Override
  public boolean attach(Stoppable work) {
    return signals.attach(work);
  }

  @Override
  public void stop(String why) {
    signals.stop(why);
  }

  @Override
  public Observer observe(RunFiles folder) throws IOException {
    return new Outputs(folder);
  }

  private final class Outputs implements Observer {
    private final RunFiles folder;
    private final RunLog log;
    private final EvidenceFile evidence;
    private final Notices notices;
    private BooleanSupplier canRollBack = () -> false;
    private Supplier<Optional<Instant>> deadline = Optional::empty;
    private UnaryOperator<String> mask = UnaryOperator.identity();

    Outputs(RunFiles folder) throws IOException {
      this.folder = folder;
      this.log = RunLog.open(folder, ZoneId.systemDefault());
      this.evidence = EvidenceFile.open(folder);
      this.notices = new Notices(display.isPreliminary() ? List.of() : options.policy().targets(), folder.name());
    }

    @Override
    public void started(String how) throws IOException {
      evidence.began(clock.now(), RunFacts.process(how, options, bound, environment));
      // `upg show --follow` would take the output of an earlier, detached process for this one's.
      if (!(folder instanceof RunFolder)) {
        folder.remove(RunFiles.OUTPUT);
      }
      begun.accept(folder);
      log.begin(clock.now(), RunFacts.lines(options, bound, environment));
      if (folder instanceof RunFolder local) {
        display.logIsIn(environment.directory().relativize(local.log()));
      } else {
        // The output of a job that is killed must already name the run.
        display.hint("Run " + folder.name() + " is kept in " + folder.location());
      }
    }

    @Override
    public Operator operator() {
      // Skipping a failed check would turn it into a success.
      var onFailure = options.policy().onFailure()
          .failurePolicy(() -> folder.isReadOnly()
              ? Optional.empty()
              : display.failurePolicy(bound, target.sshConfig(), target.practice().isPresent(),
                  () -> rollback.set(NextRollback.CHOSEN)));
      boolean yes = options.policy().yes();
      var question = new Question(yes, display.typed(), approved(), text -> notices.asked(clock.now(), text));
      return new Operator(System.getProperty("user.name") + "@" + ThisProcess.machine(), question, yes,
          display.person(), onFailure);
    }

    /** What a practice cluster has measured comes right before the end. That stops its client, so it waits for a rollback that follows. */
    @Override
    public void on(RunEvent event) {
      var seen = event instanceof RunEvent.RunEnded end ? beforeRollback(end) : event;
      if (event instanceof RunEvent.RunEnded end && rollback.get() == NextRollback.NONE) {
        target.measurements().get().forEach(measurement -> on(new RunEvent.Measured(end.at(), measurement.name(),
            measurement.title(), measurement.total(), measurement.parts())));
        target.remarks().get().forEach(remark -> on(new RunEvent.Said(end.at(), Optional.empty(), remark)));
      }
      evidence.on(event);
      // The log comes first: a thing that is seen is also written.
      log.on(seen);
      display.view().on(seen);
      notices.on(event);
    }

    /** If a rollback follows, there is nothing to type. */
    private RunEvent beforeRollback(RunEvent.RunEnded end) {
      if (end.outcome() != RunEvent.Outcome.FAILED || end.waitingFor().isPresent() || !canRollBack.getAsBoolean()) {
        rollback.set(NextRollback.NONE);
      } else if (options.policy().onFailure().rollsBack() || endsDowntime(end)) {
        rollback.set(NextRollback.AUTOMATIC);
      }
      return rollback.get() != NextRollback.NONE
          ? new RunEvent.RunEnded(end.at(), end.outcome(), end.took(),
              end.status().map(status -> status.with(List.of())), end.nodes(), end.unchanged(), end.waitingFor())
          : end;
    }

    /** A limited downtime outlasts the run only if the operator has said so. */
    private boolean endsDowntime(RunEvent.RunEnded end) {
      boolean isUnattended = options.policy().onFailure().asks() && !display.promptsOnFailure();
      return deadline.get().filter(last -> isUnattended || !end.at().isBefore(last)).isPresent();
    }

    @Override
    public RunEvent.Outcome execute(Run run) {
      canRollBack = run::canRollBack;
      deadline = run::deadline;
      credentials().forEach(run::mask);
      mask = run::hideSecrets;
      return display.execute(run, signals);
    }

    @Override
    public void ended() {
      display.finish(log);
      if (!(folder instanceof RunFolder)) {
        display.progress("Log: " + folder.describe(RunFiles.LOG));
      }
      evidence.failure().ifPresent(e -> error("The event log is incomplete: " + FileErrors.reason(e)
          + ". `upg report` will have gaps; the run wasn't affected."));
      notices.close();
      notices.complaints().forEach(complaint -> error(mask.apply(complaint) + ". The run wasn't affected."));
    }

    @Override
    public void close() throws IOException {
      evidence.close();
      log.close();
    }
  }
}
