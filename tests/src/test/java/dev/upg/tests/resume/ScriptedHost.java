package dev.upg.tests.resume;

import dev.upg.run.clock.Clock;
import dev.upg.tests.resume.Cluster.Words;
import dev.upg.tests.resume.Event.Outcome;
import dev.upg.tests.resume.Node.Job;
import dev.upg.tests.resume.Story.Disaster.Kind;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.MachineIdentity;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SudoLogin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The connection of one process to one node. Commands take no time. */
record ScriptedHost(Cluster cluster, Node node, Invocation invocation, Clock clock) implements Host {
  private static final int TERMINATED = 128 + 15;
  private static final String REBOOTED = "The node was rebooted while the command ran.";

  @Override
  public CommandResult execute(Command command, OutputListener output) throws HostFailure {
    if (command.text().startsWith("set -- ")) {
      var arguments = ShellWords.of(command.text());
      synchronized (cluster) {
        connect();
        return result(
            new Job.Exited(0, LockScript.run(arguments.subList(2, arguments.size()), node.locks, clock.now())),
            output);
      }
    }
    var words = words(command);
    return result(words.isProbe() ? probe(words, command) : change(words, command, output), output);
  }

  private static Words words(Command command) {
    if (command.upload().isPresent()) {
      var upload = command.upload().get();
      try {
        return new Words("upload", upload.to().replace(".part", ""), Files.readString(upload.file()), false);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    var all = ShellWords.of(command.text()).stream().filter(word -> !word.equals(Printer.OLD_FLAG)).toList();
    var words = all.stream().filter(word -> !List.of("nice", "--new", Printer.NEW_FLAG).contains(word)).toList();
    return new Words(words.get(1), words.size() > 2 ? words.get(2) : "",
        command.stdin().orElse(words.size() > 3 ? words.get(3) : clauses(command)),
        words.size() < all.size());
  }

  private static String clauses(Command command) {
    return Stream.of(command.user().stream(), command.directory().stream(), command.environment().values().stream())
        .flatMap(parts -> parts).collect(Collectors.joining(" "));
  }

  private Job.Exited probe(Words words, Command command) throws HostFailure {
    synchronized (cluster) {
      connect();
      return cluster.probe(node, words, command.timeout());
    }
  }

  private Job.Exited change(Words words, Command command, OutputListener output) throws HostFailure {
    var job = command.job().map(this::folder);
    synchronized (cluster) {
      requireAlive();
      if (command.text().contains(Printer.OLD_FLAG)) {
        cluster.sentWithOldFlag.add(node.name + ": " + command.text());
      }
      if (!node.answers()) {
        cluster.record(node, words, Outcome.UNREACHABLE);
      }
      connect();
      var earlier = job.map(node.jobs::get);
      if (earlier.isPresent()) {
        return exited(earlier.get());
      }
    }
    // Both of these call into upg, so they must not hold the cluster's monitor.
    var disasters = invocation.atChange(Event.Request.statement(words.key()));
    var ended = run(words, job, disasters);
    output.begun();
    if (ended instanceof Job.Rebooted || disasters.contains(Kind.LOST_REPLY)
        || disasters.contains(Kind.OUTAGE_AFTER_EFFECT)) {
      throw lost(job);
    }
    return exited(ended);
  }

  private Job run(Words words, Optional<String> job, List<Kind> disasters) throws HostFailure {
    synchronized (cluster) {
      requireAlive();
      if (node.diskFull && job.isPresent()) {
        cluster.record(node, words, Outcome.FAILED);
        throw new HostFailure.NoJobDirectory(node.name, "No space left on device");
      }
      disasters.forEach(disaster -> strike(disaster, words));
      if (disasters.contains(Kind.LOST_REQUEST) || disasters.contains(Kind.OUTAGE_BEFORE_EFFECT)) {
        cluster.record(node, words, Outcome.INTERRUPTED);
        throw lost(job);
      }
      Job ended = new Job.Rebooted();
      if (disasters.contains(Kind.REBOOT_BEFORE_EFFECT)) {
        cluster.record(node, words, Outcome.INTERRUPTED);
      } else {
        var exited = cluster.change(node, words);

        if (!disasters.contains(Kind.REBOOT_AFTER_EFFECT)) {
          ended = disasters.contains(Kind.SHUTDOWN)
              ? new Job.Exited(TERMINATED, "")
              : new Job.Exited(exited.code(), exited.output(),
                  disasters.contains(Kind.HUGE_OUTPUT) && words.verb().equals("work"));
        }
      }
      if (job.isPresent()) {
        node.jobs.put(job.get(), ended);
      }
      return ended;
    }
  }

  private void strike(Kind disaster, Words words) {
    switch (disaster) {
      case FAILED_COMMAND -> cluster.failing.add(words.verb() + " " + words.key());
      case FAILED_START -> cluster.nextStartFails = true;
      case UNHEALTHY -> cluster.unhealthy = true;
      case OUTAGE_BEFORE_EFFECT, OUTAGE_AFTER_EFFECT -> node.unreachable = true;
      case FULL_DISK -> node.diskFull = true;
      default -> {
      }
    }
  }

  @Override
  public JobAnswer attach(String job, Duration timeout, SudoLogin sudo, OutputListener output) throws HostFailure {
    Job found;
    synchronized (cluster) {
      connect();
      found = node.jobs.computeIfAbsent(folder(job), absent -> new Job.Cancelled());
    }
    return switch (found) {
      case Job.Cancelled cancelled -> new JobAnswer.NeverStarted();
      case Job.Rebooted rebooted -> new JobAnswer.Unknown(REBOOTED);
      case Job.Exited exited -> {
        output.begun();
        yield new JobAnswer.Finished(result(exited, output));
      }
    };
  }

  @Override
  public boolean forget(List<String> jobs) {
    synchronized (cluster) {
      if (invocation.isKilled() || !node.answers()) {
        return false;
      }
      jobs.forEach(job -> node.jobs.remove(folder(job)));
      return true;
    }
  }

  @Override
  public void close() {}

  @Override
  public String job(String id) throws HostFailure {
    synchronized (cluster) {
      node.involved = true;
      connect();
      return folder(id);
    }
  }

  @Override
  public MachineIdentity identity() throws HostFailure {
    synchronized (cluster) {
      connect();
      return new MachineIdentity("key-" + node.machine, "");
    }
  }

  /** A bare id means the home directory of the current login. */
  private String folder(String job) {
    return job.startsWith("/") ? job : "/home/" + cluster.login + "/.upg/jobs/" + job;
  }

  private void connect() throws HostFailure {
    requireAlive();
    if (!node.answers()) {
      cluster.hadOutage = true;
      throw new HostFailure.Unreachable(node.name, "ssh " + node.name, "No route to host", null);
    }
  }

  private void requireAlive() throws HostFailure {
    if (invocation.isKilled()) {
      throw new HostFailure.CannotRun(node.name, "upg was killed", "");
    }
  }

  private HostFailure lost(Optional<String> job) {
    return new HostFailure.ConnectionLost(node.name, job.isPresent(), "Connection reset", null);
  }

  private Job.Exited exited(Job job) throws HostFailure {
    if (job instanceof Job.Exited exited) {
      return exited;
    }
    throw new HostFailure.EndUnknown(node.name, job instanceof Job.Rebooted ? REBOOTED : "The job was cancelled.");
  }

  private static CommandResult result(Job.Exited exited, OutputListener output) {
    exited.output().lines().forEach(line -> output.line(OutputListener.Stream.STDOUT, line));
    return new CommandResult(exited.code(), exited.output(), "", exited.isHuge(), Duration.ZERO);
  }
}
