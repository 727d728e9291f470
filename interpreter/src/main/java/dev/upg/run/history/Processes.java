package dev.upg.run.history;

import dev.upg.run.event.ClusterStatus.Health;
import dev.upg.run.event.Serving;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import dev.upg.run.journal.Moment.GivenAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Follows the processes of a run, and what the latest one is doing besides its work. */
final class Processes {
  final List<Entry.Began> all = new ArrayList<>();
  final List<RunInputs> inputs = new ArrayList<>();
  final List<GivenAnswer> answers = new ArrayList<>();
  final List<Entry.Skipped> skipped = new ArrayList<>();
  /** The questions that have no answer yet. */
  final List<String> questions = new ArrayList<>();
  /** The call of each scope that it has restored. */
  final List<String> restored = new ArrayList<>();
  boolean isStopping;
  Optional<Health> health = Optional.empty();
  Optional<Serving> serving = Optional.empty();
  Optional<Entry.Ended> ended = Optional.empty();

  void apply(Entry entry) {
    switch (entry) {
      case Entry.Opened run -> inputs.add(new RunInputs(run.identity(), run.facts()));
      case Entry.Revised revision when !inputs.isEmpty() -> inputs.add(revision.facts()
          .map(facts -> new RunInputs(revision.identity(), facts))
          .orElseGet(() -> inputs.getFirst().revisedWithoutFacts(revision.identity())));
      case Entry.Began process -> {
        if (process.facts().isPresent() && !inputs.isEmpty()) {
          inputs.add(new RunInputs(inputs.getLast().identity(), process.facts().get()));
        }
        all.add(process);
        questions.clear();
        restored.clear();
        isStopping = false;
        health = Optional.empty();
        serving = Optional.empty();
        ended = Optional.empty();
      }
      case Entry.Ended end -> ended = Optional.of(end);
      case Entry.Skipped skip -> skipped.add(skip);
      case Moment.PromptOpened prompt -> questions.add(prompt.question());
      case Moment.PromptClosed prompt -> questions.remove(prompt.question());
      case GivenAnswer answer -> answers.add(answer);
      case Moment.Stopping stop -> isStopping = true;
      case Moment.Health check -> health = Optional.of(new Health(check.at(), check.passes(), check.text()));
      case Moment.FoundServing found -> serving = Optional.of(found.serving());
      default -> {
      }
    }
  }
}
