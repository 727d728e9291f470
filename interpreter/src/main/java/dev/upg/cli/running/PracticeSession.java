package dev.upg.cli.running;

import dev.upg.cli.options.RunOptions.Practice;
import dev.upg.cli.options.RunTarget;
import dev.upg.cli.terminal.Environment;
import dev.upg.cli.terminal.Exit;
import dev.upg.cli.terminal.StopSignals;
import dev.upg.inventory.InventoryReader;
import dev.upg.inventory.InventoryUse;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.practice.PracticeCluster;
import dev.upg.run.clock.Clock;
import dev.upg.run.effect.Stoppable;
import dev.upg.show.view.Words;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** The part of {@code upg run --practice} around the run: a cluster for the playbook's database, up for as long as the run. */
record PracticeSession(Environment environment, Practice practice, Clock clock, RunDisplay display) {
  int execute(CheckedProgram program, StopSignals signals, ToIntFunction<RunTarget> run) {
    var startup = new Startup();
    try {
      var choice = PracticeChoice.of(practice, program, environment, display::progress);
      if (choice.listsFaults(environment.out())) {
        return Exit.FINE;
      }
      var plan = choice.plan(clock, "upg run");
      if (practice.isSimulated()) {
        display.progress("Starting a practice cluster on this machine…");
      } else if (!signals.attach(startup)) {
        return Exit.STOPPED;
      }
      try (var cluster = plan.start()) {
        int status = startup.finish() ? run(cluster, program, run) : Exit.STOPPED;
        cluster.failure().ifPresent(failure -> display.tell(List.of(failure)));
        return status == Exit.FINE && cluster.failure().isPresent() ? Exit.PROBLEMS : status;
      }
    } catch (IOException e) {
      if (!startup.finish()) {
        display.progress("Stopped. The practice cluster was removed.");
        return Exit.STOPPED;
      }
      display.tell(PracticeChoice.diagnostics(e));
      return Exit.REFUSED;
    }
  }

  /** Lets Ctrl-C interrupt downloads and the wait for servers, which can take minutes. */
  private static final class Startup implements Stoppable {
    private final Thread thread = Thread.currentThread();
    private boolean finished;
    private boolean stopped;

    @Override
    public synchronized void stop(String by) {
      stopped = true;
      if (!finished) {
        thread.interrupt();
      }
    }

    /** The cluster's watchdog cleans up. */
    @Override
    public void stopNow(String by) {
      System.exit(Exit.STOPPED);
    }

    /** Returns false if it was stopped. */
    synchronized boolean finish() {
      finished = true;
      Thread.interrupted();
      return !stopped;
    }
  }

  private int run(PracticeCluster cluster, CheckedProgram program, ToIntFunction<RunTarget> run) {
    var diagnostics = new Diagnostics();
    var inventory = InventoryReader.read(List.of(cluster.inventory()), InventoryUse.ALONE, diagnostics);
    if (inventory.isEmpty()) {
      display.tell(diagnostics.sorted());
      return Exit.REFUSED;
    }
    var settings = new LinkedHashMap<String, Object>(cluster.parameters());
    settings.keySet().retainAll(program.declaredParameters().keySet());
    return run.applyAsInt(
        new RunTarget(inventory, settings, Optional.of(cluster.sshConfig()), Optional.of(description(cluster)),
            cluster::measurements, cluster::remarks));
  }

  private String description(PracticeCluster cluster) {
    var pace = practice.speed()
        .map(speed -> speed.toString().replaceFirst("\\.0$", "") + " times faster than real time")
        .orElse("waits are skipped");
    return cluster.description() + (practice.isSimulated() ? Words.SIMULATED + pace : "");
  }
}
