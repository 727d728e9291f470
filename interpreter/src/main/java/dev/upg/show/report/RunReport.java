package dev.upg.show.report;

import dev.upg.run.history.Absence;
import dev.upg.run.history.Caveats;
import dev.upg.run.history.RunRecord;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment.GivenAnswer;
import dev.upg.show.evidence.Evidence;
import dev.upg.show.evidence.ProcessFacts;
import dev.upg.show.view.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is known of a run.
 *
 * @param run its name
 * @param title the playbook's; empty when the journal can't be read
 * @param why what ended it; empty when nothing failed
 * @param record what the journal tells; empty when it is damaged
 * @param notKnown what this report can't tell, and why, a sentence each
 * @param made when the report was made, by which upg
 */
public record RunReport(String run, String title, State state, String why, Optional<RunRecord> record,
    Evidence evidence, List<NodeRow> nodes, List<String> notKnown, Instant made, String upg) {
  public enum State {
    RUNNING, SUCCEEDED, FAILED, STOPPED, ABORTED, DIED, DAMAGED;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    boolean isGood() {
      return this == SUCCEEDED || this == ABORTED;
    }
  }

  /**
   * A process of the run.
   *
   * @param events empty when it left no evidence
   */
  record Worker(Entry.Began began, Optional<Evidence.Process> events) {
    Optional<ProcessFacts> facts() {
      return events.flatMap(Evidence.Process::facts);
    }
  }

  /**
   * @param damage why there is no record
   * @param made the time by this machine's clock, which a practice run's isn't
   */
  public static RunReport of(String run, Optional<RunRecord> record, String damage, Evidence read, Instant made,
      String upg) {
    var evidence = record.filter(known -> isRunning(known, read)).isPresent() ? read.running() : read;
    return new RunReport(run, record.map(known -> known.opened().facts().getOrDefault("title", "")).orElse(""),
        record.map(known -> State.valueOf(known.state().name())).orElse(State.DAMAGED),
        record.map(RunRecord::why).orElse(damage), record, evidence, NodeRow.of(record, evidence),
        notKnown(record, evidence), made, upg);
  }

  /** Whether the last process of the evidence is at work. A later one may have recorded no events. */
  private static boolean isRunning(RunRecord record, Evidence evidence) {
    return record.state() == RunRecord.State.RUNNING && !evidence.isEmpty() && !record.processes().isEmpty()
        && evidence.processes().getLast().facts().map(facts -> facts.pid() == record.processes().getLast().pid())
            .orElse(true);
  }

  /** Whether the process that began an open change is still at work. */
  boolean isInProgress(Entry.Intent change) {
    return state == State.RUNNING
        && record.orElseThrow().processes().stream().noneMatch(process -> process.at().isAfter(change.at()));
  }

  /** Whether it stopped at a question that nobody could answer. */
  boolean isWaiting() {
    return record.flatMap(RunRecord::waitingFor).isPresent();
  }

  /** Its state, for people. */
  String label() {
    return record.map(RunRecord::word).orElse(state.word());
  }

  /** To the playbook's questions. */
  List<GivenAnswer> answers() {
    return record.map(RunRecord::answers).orElse(List.of());
  }

  /** When the cluster was short of this node's servers. */
  List<Absence> absences(String node) {
    return record.map(RunRecord::absences).orElse(List.of()).stream().filter(absence -> absence.node().equals(node))
        .toList();
  }

  Caveats caveats() {
    return record.map(Caveats::of).orElseGet(Caveats::new);
  }

  /** As the journal has them, or else the evidence. One process of the machine may run and then roll back, so each is matched once. */
  List<Worker> workers() {
    var recorded = new ArrayList<Worker>();
    evidence.processes().forEach(process -> process.facts()
        .map(facts -> new Entry.Began(process.began(), facts.how(), facts.user(), facts.host(), facts.pid()))
        .ifPresent(began -> recorded.add(new Worker(began, Optional.of(process)))));
    var workers = new ArrayList<Worker>();
    for (var began : record.map(RunRecord::processes).orElse(List.of())) {
      var same = recorded.stream().filter(worker -> worker.began().pid() == began.pid()
          && worker.began().host().equals(began.host())).findFirst();
      same.ifPresent(recorded::remove);
      workers.add(new Worker(began, same.flatMap(Worker::events)));
    }
    return workers.isEmpty() ? recorded : workers;
  }

  /** How a process ended, as the terminal said it: {@code failed after 12s}. */
  String ending(Evidence.Process process) {
    return process.end().map(end -> end.word() + " ").orElse("") + took(process);
  }

  /** The same without the outcome. */
  String took(Evidence.Process process) {
    return process.end().map(end -> Words.took(end, evidence.isSimulated()))
        .orElseGet(() -> "last event after " + Words.duration(process.took(), evidence.isSimulated()));
  }

  Optional<Instant> began() {
    return record.map(known -> known.processes().isEmpty() ? known.opened().at() : known.processes().getFirst().at())
        .or(() -> evidence.processes().stream().map(Evidence.Process::began).findFirst());
  }

  Optional<Instant> last() {
    return record.map(RunRecord::last).or(() -> evidence.processes().reversed().stream().map(Evidence.Process::last)
        .findFirst());
  }

  /** How long processes worked on it, without the time between them; empty when that isn't known. */
  Optional<Duration> worked() {
    return evidence.isEmpty()
        ? Optional.empty()
        : Optional.of(evidence.processes().stream().map(Evidence.Process::took).reduce(Duration.ZERO, Duration::plus));
  }

  /** What stands, the last first; then what went wrong on the way. */
  List<Evidence.Problem> failures() {
    return Stream.concat(standing().stream(), earlier().stream()).toList();
  }

  List<Evidence.Problem> earlier() {
    return evidence.problems().stream().filter(problem -> !stands(problem) && !isRepeated(problem)).toList();
  }

  List<Evidence.Problem> standing() {
    return evidence.problems().stream().filter(this::stands).toList().reversed();
  }

  /** Whether a failure is why the run is as it is. */
  boolean stands(Evidence.Problem problem) {
    return !state.isGood() && !problem.asked() && problem.process() == evidence.processes().size() - 1;
  }

  /** A person was asked about it, and it was told again when it ended the work on its node, or the run. */
  private boolean isRepeated(Evidence.Problem problem) {
    return problem.asked() && evidence.problems().stream().anyMatch(other -> !other.asked()
        && other.process() == problem.process() && other.title().equals(problem.title())
        && other.place().equals(problem.place()) && !other.at().isBefore(problem.at()));
  }

  private static List<String> notKnown(Optional<RunRecord> record, Evidence evidence) {
    if (evidence.isEmpty()) {
      return List.of("This run has no event log, so commands, waits, versions and timings are unknown. "
          + "It was deleted or never written. See `run.log` for the output.");
    }
    var sentences = new ArrayList<String>();
    if (record.isEmpty()) {
      sentences.add("The journal is unreadable, so unfinished nodes and temporary settings are unknown.");
    }
    if (evidence.unreadable() > 0) {
      sentences.add(count(evidence.unreadable(), "line")
          + " of the event log can't be read: upg died, the disk was full, or the file was edited.");
    }
    if (evidence.lost() > 0) {
      sentences.add(count(evidence.lost(), "event") + " couldn't be written: the disk was full. `run.log` may have "
          + "more.");
    }
    record.filter(known -> known.processes().size() > evidence.processes().size()).ifPresent(
        known -> sentences.add(count(known.processes().size() - evidence.processes().size(), "process")
            + " of this run recorded no events."));
    for (int i = 0; i < evidence.processes().size(); i++) {
      if (evidence.processes().get(i).end().isEmpty()
          && !(evidence.isRunning() && i == evidence.processes().size() - 1)) {
        sentences.add("The event log of process " + (i + 1) + " stops early, so work in progress at that point has no "
            + "result.");
      }
    }
    if (evidence.versions().isEmpty()) {
      sentences.add("Versions are unknown: the playbook didn't call `report.version`.");
    }
    var leftOut = evidence.commands().stream().filter(command -> command.leftOutLines() > 0).count();
    if (leftOut > 0) {
      sentences.add("The output of " + count(leftOut, "command") + " was truncated; see `run.log`.");
    }
    return sentences;
  }

  public static String count(long number, String noun) {
    return String.format(Locale.ROOT, "%,d ", number) + (number == 1
        ? noun
        : noun.endsWith("s") ? noun + "es" : noun + "s");
  }
}
