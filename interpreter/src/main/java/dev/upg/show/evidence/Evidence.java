package dev.upg.show.evidence;

import dev.upg.language.diagnostic.Note;
import dev.upg.run.event.RunEvent;
import dev.upg.show.view.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What is known of a run from its evidence; all lists in the order in which things began.
 *
 * <p>The components of {@link Poll}, {@link Problem} and {@link Remark} are their names in the JSON report.
 *
 * @param practice the practice cluster's description; empty for a real one, or when the run never came so far
 * @param versions by node
 * @param leftOut nodes that a loop's {@code where} left out, by node the loop as written
 * @param unreadable lines that couldn't be read
 * @param lost events that couldn't be written
 * @param isRunning whether its last process is still at work, which only the journal can say
 */
public record Evidence(List<Process> processes, Optional<String> practice, List<Span> visits, List<Span> steps,
    List<Command> commands, List<Wait> waits, List<Span> scopes, List<Guard> guards,
    Map<String, RunEvent.VersionSeen> versions, List<Problem> problems, List<RunEvent.Decided> decisions,
    List<Remark> remarks, List<RunEvent.Measured> measurements, Map<String, String> leftOut, long unreadable,
    long lost, boolean isRunning) {

  public Evidence running() {
    return new Evidence(processes, practice, visits, steps, commands, waits, scopes, guards, versions, problems,
        decisions, remarks, measurements, leftOut, unreadable, lost, true);
  }

  /** Whether it has no end because its process is still at it. */
  public boolean isInProgress(Time time) {
    return isRunning && time.end().isEmpty() && time.process() == processes.size() - 1;
  }

  /** Its result in words, also while it is in progress. */
  public String outcome(Span span) {
    return isInProgress(span.time()) ? "in progress" : span.outcome();
  }

  /** Of a run that kept none. */
  public boolean isEmpty() {
    return processes.isEmpty();
  }

  /** When it was over: for what was cut, when its process was last heard of. */
  public Instant end(Time time) {
    return time.end().orElse(processes.get(time.process()).last());
  }

  public Duration took(Time time) {
    return time.took().orElseGet(() -> Duration.between(time.start(), end(time)));
  }

  public Duration took(List<Span> spans) {
    return spans.stream().map(span -> took(span.time())).reduce(Duration.ZERO, Duration::plus);
  }

  /** Whether its times are those of a simulation. */
  public boolean isSimulated() {
    return practice.filter(description -> description.contains(Words.SIMULATED)).isPresent();
  }

  /**
   * @param facts empty when its first line is missing
   * @param last the time of its last event
   * @param end empty when it didn't come to its end
   */
  public record Process(Optional<ProcessFacts> facts, Instant began, Instant last, Optional<RunEvent.RunEnded> end) {
    /** As the terminal showed it, or else up to its last event. */
    public Duration took() {
      return end.map(RunEvent.RunEnded::took).orElseGet(() -> Duration.between(began, last));
    }
  }

  /**
   * From when to when, in which process.
   *
   * @param process its place in {@link Evidence#processes}
   * @param end empty when the process died before, or is still at it
   * @param took as the terminal showed it; empty with {@code end}
   */
  public record Time(int process, Instant start, Optional<Instant> end, Optional<Duration> took) {
    Time ended(Instant at, Duration duration) {
      return new Time(process, start, Optional.of(at), Optional.of(duration));
    }
  }

  /**
   * @param node where it ran
   * @param changes false for a probe
   * @param code empty when there was none, or the process died before
   * @param leftOutLines of the output that weren't kept, {@code leftOutCharacters} long
   */
  public record Command(Time time, long id, String node, boolean changes, String text, Optional<String> input,
      Optional<Integer> code, List<Line> output, long leftOutLines, long leftOutCharacters) {
    /** Whether it exited with 0. */
    public boolean isZero() {
      return code.equals(Optional.of(0));
    }
  }

  /**
   * @param error whether it went to stderr
   * @param gapBefore whether lines before it weren't kept
   */
  public record Line(boolean error, boolean gapBefore, String text) {}

  public record Wait(Span span, Duration timeout, int checks, List<Poll> polls) {
    /** False if it passed on the first check. */
    public boolean heldUp() {
      return checks > 1 || !span.isOk();
    }

    /** A poll's text without the title: {@code 6 left}. A title that has changed is part of the values. */
    public String values(Poll poll) {
      var text = poll.text();
      boolean hasTitle = text.startsWith(span.title()) && polls.getFirst().text().startsWith(span.title());
      return hasTitle ? text.substring(span.title().length()).replaceFirst("^:? ", "") : text;
    }
  }

  /**
   * @param values of the parts of the condition that change
   * @param text as the terminal shows it
   */
  public record Poll(Instant at, Map<String, String> values, String text) {}

  /**
   * @param span its outcome is why it failed, if it did
   * @param isDetail whether it is the library's
   */
  public record Guard(Span span, Duration every, boolean isDetail) {}

  /**
   * A failure.
   *
   * @param node of one that failed while the loop went on
   * @param place {@code file:line:column}
   * @param reason the label of the place where it was met, such as an exit status
   * @param asked whether a person was asked what becomes of it
   */
  public record Problem(int process, Instant at, Optional<String> node, String code, String title,
      Optional<String> place, String label, String reason, List<Note> notes, boolean asked) {
    private static final Set<String> PROGRESS = Set.of("done", "not finished", "left", "put back", "NOT put back",
        "still set", "next");

    /** The notes without those on how far the run has come, which the journal knows better. */
    public List<Note> details() {
      return notes.stream().filter(note -> !PROGRESS.contains(note.name())).toList();
    }
  }

  /** @param kind {@code said}, {@code drifted} or {@code stop-asked} */
  public record Remark(Instant at, Optional<String> node, String kind, String text) {}
}
