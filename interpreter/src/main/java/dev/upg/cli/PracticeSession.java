package dev.upg.cli;

import dev.upg.cli.RunOptions.Practice;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.source.FileErrors;
import dev.upg.machines.clock.Clock;
import dev.upg.machines.inventory.InventoryUse;
import dev.upg.practice.PracticeCluster;
import dev.upg.practice.PracticeClusters;
import dev.upg.practice.PracticeDatabase;
import dev.upg.practice.PracticeException;
import dev.upg.practice.PracticeFault;
import dev.upg.practice.PracticeFolders;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticePlan;
import dev.upg.run.effect.Stoppable;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** The part of {@code upg run --practice} around the run: a cluster for the playbook's database, up for as long as the run. */
final class PracticeSession {
  /** {@code --fault list}. */
  private static final String LIST = "list";

  private final Environment environment;
  private final Practice practice;
  private final Parts parts;
  private final Clock clock;
  private final RunDisplay display;

  PracticeSession(Environment environment, Practice practice, Parts parts, Clock clock, RunDisplay display) {
    this.environment = environment;
    this.practice = practice;
    this.parts = parts;
    this.clock = clock;
    this.display = display;
  }

  int execute(CheckedProgram program, StopSignals signals, ToIntFunction<RunTarget> run) {
    var startup = new Startup();
    try {
      var database = database(program);
      if (practice.faults().contains(LIST)) {
        database.faults().forEach(fault -> environment.out().println(line(fault)));
        if (database.faults().isEmpty()) {
          environment.out().println("This practice cluster has no faults.");
        }
        return Exit.FINE;
      }
      var plan = plan(database, program);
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
      display.tell(List.of(e instanceof PracticeException known
          ? known.diagnostic()
          : Diagnostic.error(Code.PRACTICE, "The practice cluster can't start: " + FileErrors.reason(e)
              + (e instanceof AccessDeniedException denied ? " (" + denied.getFile() + ")" : ""))
              .help("It needs a shell, free loopback ports, and free space in " + System.getProperty("java.io.tmpdir")
                  + ".")));
      return Exit.REFUSED;
    }
  }

  private PracticeDatabase database(CheckedProgram program) throws IOException {
    if (practice.folder().isPresent()) {
      return PracticeClusters.in(practice.folder().get(),
          new PracticeFolders.Context(environment.directory(), environment.variable(), display::progress));
    }
    var simulated = PracticeClusters.databases();
    return simulated.stream().filter(program.libraryModules()::contains).findFirst().map(PracticeClusters::of)
        .orElseThrow(() -> new PracticeException(Diagnostic
            .error(Code.PRACTICE, "This playbook has no practice cluster")
            .note("There is no practice/cluster.yml next to it, and it uses none of the simulated databases: "
                + String.join(", ", simulated) + ".")
            .help("Use `--practice DIR` (see playbooks/PRACTICE.md), or run it on your own cluster with `-i FILE`.")));
  }

  private PracticePlan plan(PracticeDatabase database, CheckedProgram program) throws PracticeException {
    var names = database.faults().stream().map(PracticeFault::name).toList();
    for (var fault : practice.faults()) {
      var name = fault.split("=", 2)[0];
      if (!names.contains(name)) {
        throw new PracticeException("Unknown fault `" + name + "`" + Suggestion.of(name, names),
            "`--fault list` lists the faults.");
      }
    }
    try {
      return database
          .plan(new PracticeOptions(clock, practice.faults(), practice.shape().forGroups(fewestNodes(program))));
    } catch (IllegalArgumentException e) {
      throw new PracticeException(e.getMessage(), "See `upg run --help` and `--fault list`.");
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
    var inventory = parts.inventory(List.of(cluster.inventory()), InventoryUse.ALONE, diagnostics);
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

  private static Map<String, Long> fewestNodes(CheckedProgram program) {
    return program.groups().values().stream()
        .collect(Collectors.toMap(group -> group.declaration().source().orElse(group.name()),
            group -> group.declaration().min(), Math::max));
  }

  private String description(PracticeCluster cluster) {
    var pace = practice.speed().map(speed -> shown(speed) + " times faster than real time").orElse("waits are skipped");
    return cluster.description() + (practice.isSimulated() ? "; simulated; " + pace : "");
  }

  private static String shown(double speed) {
    return speed == Math.rint(speed) ? Long.toString((long) speed) : Double.toString(speed);
  }

  private static String line(PracticeFault fault) {
    var name = fault.argument().isEmpty() ? fault.name() : fault.name() + "=" + fault.argument();
    return "%-28s %s".formatted(name, fault.description());
  }
}
