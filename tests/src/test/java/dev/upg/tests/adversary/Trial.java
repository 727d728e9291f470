package dev.upg.tests.adversary;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.run.session.RunResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Plays one story, with an operator who does what a failure asks for. */
final class Trial {
  private final Upg upg;
  private final Story story;
  private final Adversary adversary;
  private final List<Map<String, ByteArrayOutputStream>> runs = new CopyOnWriteArrayList<>();

  enum Until {
    FIRST_FAILURE,
    /** After each failure the operator repairs the cluster and resumes, which must succeed unless there is another event. */
    SUCCESS
  }

  /** The first rule that was broken, the events that never happened, and those that could have followed the story's last. */
  record Result(Story story, Optional<Rule> broken, List<Event> missed, List<Event> possible, String transcript) {
    String summary() {
      return broken.map(Rule::name).orElse("no violation") + " -Dadversary.story=" + story;
    }

    String details() {
      return summary() + "\n" + transcript;
    }
  }

  private Trial(Upg upg, Story story) {
    this.upg = upg;
    this.story = story;
    this.adversary = new Adversary(story);
  }

  /** Plays a story whose events must all happen. */
  static Result playFixed(Upg upg, Story story, Until until) throws IOException {
    var result = before(upg, story.job()).play(story, until);
    assertEquals(List.of(), result.missed(), () -> "the run has no such point: " + result.details());
    return result;
  }

  /** Returns the state in which the job begins. */
  static Trial before(Upg upg, Job job) throws IOException {
    var trial = new Trial(upg, new Story(upg.database(), job));
    if (job != Job.UPGRADE) {
      trial.failUpgrade();
    }
    return trial;
  }

  private void failUpgrade() throws IOException {
    var members = adversary.cluster.members;
    members.get(1).failing = Optional.of(story.job() == Job.RESUME ? Verb.STOP : Verb.START);
    assertEquals(RunResult.FAILED, upg.upgrade(adversary, launch()), adversary.transcript::toString);
    assertEquals(Optional.empty(), adversary.transcript.broken(), adversary.transcript::toString);
    adversary.repair();
    if (story.job() == Job.RESUME) {
      members.getFirst().start();
    }
  }

  /** Plays a story of the same job on a copy of this state. */
  Result play(Story next, Until until) throws IOException {
    var trial = new Trial(upg, next);
    trial.copy(this);
    trial.finish(until);
    var played = trial.adversary;
    return new Result(next, played.transcript.broken(), played.pending(), played.possible(),
        played.transcript.toString());
  }

  private void copy(Trial other) throws IOException {
    adversary.clock.skip(other.adversary.clock.since(TrialClock.START));
    adversary.cluster.copy(other.adversary.cluster);
    if (story.job() != Job.ROLLBACK) {
      adversary.oracle.copy(other.adversary.oracle);
    }
    for (var run : other.runs) {
      var files = new ConcurrentHashMap<String, ByteArrayOutputStream>();
      for (var file : run.entrySet()) {
        file.getValue().writeTo(files.computeIfAbsent(file.getKey(), name -> new ByteArrayOutputStream()));
      }
      runs.add(files);
    }
  }

  private void finish(Until until) throws IOException {
    int manualHandOvers = story.database().mayNeedManualHandOver() ? Cluster.NAMES.size() : 0;
    while (adversary.transcript.broken().isEmpty()) {
      var result = story.job() == Job.ROLLBACK ? upg.rollBack(adversary, launch()) : upg.upgrade(adversary, launch());
      if (adversary.isKilled()) {
        continue;
      }
      adversary.transcript.add(result.name());
      if (result == RunResult.SUCCEEDED) {
        adversary.cluster.advance();
        adversary.oracle.onSuccess(story.job() == Job.ROLLBACK ? Cluster.OLD : Cluster.NEW);
        return;
      }
      if (adversary.isDisturbed()) {
        if (until == Until.FIRST_FAILURE) {
          return;
        }
        adversary.repair();
      } else if (manualHandOvers > 0 && adversary.isHandOverAdvised()) {
        manualHandOvers--;
        adversary.transcript.add("the operator moves leadership");
        adversary.cluster.moveLeadership();
      } else {
        adversary.transcript.violation(Rule.DEAD_END, "failed with " + adversary.cluster.members);
      }
    }
  }

  private MemoryRuns launch() {
    return new MemoryRuns(runs, adversary.launch());
  }
}
