package dev.upg.cli.running;

import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.Environment.Colour;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.StopSignals;
import dev.upg.cli.terminal.Ticker;
import dev.upg.language.source.FileErrors;
import dev.upg.rehearse.Disaster;
import dev.upg.rehearse.RehearsalListener;
import dev.upg.rehearse.RehearsalRequest;
import dev.upg.rehearse.RehearsalResult;
import dev.upg.rehearse.TrialResult;
import dev.upg.rehearse.engine.Rehearser;
import dev.upg.rehearse.report.Finding;
import dev.upg.rehearse.report.RehearsalHtml;
import dev.upg.rehearse.report.RehearsalJson;
import dev.upg.rehearse.report.RehearsalJunit;
import dev.upg.rehearse.report.RehearsalProgress;
import dev.upg.rehearse.report.RehearsalReport;
import dev.upg.rehearse.report.RehearsalText;
import dev.upg.run.effect.Stoppable;
import dev.upg.run.journal.RunFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs a rehearsal: shows its progress, passes Ctrl-C on, and prints the result. */
public final class RehearsalSession {
  public enum Format { text, json, junit }

  private final Environment environment;
  private final Format format;
  private final Colour colour;
  private final RehearsalProgress progress;
  private Rehearser rehearser;
  private Optional<List<Disaster>> listed = Optional.empty();
  private volatile boolean interrupted;

  public RehearsalSession(Environment environment, RehearsalRequest.Selection selection, Format format, Colour colour) {
    this.environment = environment;
    this.format = format;
    this.colour = colour;
    this.progress = new RehearsalProgress(environment.err(), environment.errScreen(colour), Instant::now, selection);
  }

  public void note(String text) {
    progress.note(text);
  }

  /** @param command see {@link RehearsalReport#command} */
  public int execute(RehearsalRequest request, Parts parts, String command, boolean listOnly) throws IOException {
    var start = Instant.now();
    rehearser = new Rehearser(request, listOnly ? new Lister() : progress, parts::journal);
    var ticker = new Ticker(progress::tick, environment.size()::resized);
    RehearsalResult result;
    try (progress; var signals = StopSignals.listen(environment)) {
      if (!signals.attach(new Interruption())) {
        return Exit.STOPPED;
      }
      result = rehearser.execute();
    } finally {
      ticker.stop();
    }
    if (listed.isPresent()) {
      RehearsalText.list(listed.get(), environment.outScreen(colour), environment.out());
      return Exit.FINE;
    }
    environment.activity().show("Writing the reports");
    var report = withPages(new RehearsalReport(request.playbook().file(), result, request.selection(),
        Duration.between(start, Instant.now()), command, Map.of()));
    switch (format) {
      case text -> RehearsalText.write(report, environment.outScreen(colour), environment.out());
      case json -> RehearsalJson.write(report, environment.out());
      case junit -> RehearsalJunit.write(report, environment.out());
    }
    if (!report.findings().isEmpty()) {
      return Exit.PROBLEMS;
    }
    return result.stopped() ? Exit.STOPPED : Exit.FINE;
  }

  /** Says why there is no result, and returns the exit status. */
  public int refuse(IOException cause) {
    if (interrupted) {
      environment.err().println("Interrupted. The practice cluster was removed.");
      return Exit.STOPPED;
    }
    environment.tell(PracticeChoice.diagnostics(cause), colour);
    return Exit.REFUSED;
  }

  /** A page that can't be written must not cost the result of a long rehearsal. */
  private RehearsalReport withPages(RehearsalReport report) {
    var pages = new HashMap<TrialResult, Path>();
    var here = environment.directory().toAbsolutePath();
    for (var trial : report.findings().stream().map(Finding::trial).distinct().toList()) {
      trial.run().ifPresent(run -> {
        try {
          var page = RehearsalHtml.write(report, trial, new RunFolder(run), Instant.now());
          pages.put(trial, here.relativize(page.toAbsolutePath()));
        } catch (IOException e) {
          environment.err().println("upg: Can't write the HTML report in `" + run + "`: " + FileErrors.reason(e));
        }
      });
    }
    return new RehearsalReport(report.playbook(), report.result(), report.selection(), report.took(),
        report.command(), pages);
  }

  private final class Lister implements RehearsalListener {
    @Override
    public void planned(String cluster, TrialResult undisturbed, List<Disaster> selected, int available) {
      listed = Optional.of(selected);
      rehearser.stop("--list");
    }
  }

  private final class Interruption implements Stoppable {
    @Override
    public void stop(String by) {
      interrupted = true;
      progress.note("Stopping. Press Ctrl-C again to exit without a result.");
      rehearser.stop(by);
    }

    /** The watchdogs of the clusters clean up. */
    @Override
    public void stopNow(String by) {
      progress.close();
      System.exit(Exit.STOPPED);
    }
  }
}
