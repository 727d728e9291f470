package dev.upg.tests.resume;

import dev.upg.tests.resume.Story.Change;
import dev.upg.tests.resume.Story.Disaster;
import dev.upg.tests.resume.Story.Round;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Adds the correction of a parameter, a rollback, or both to a story. */
final class Variants {
  /** One story in so many gets a variant. */
  private static final int SHARE = 4;
  private static final List<Disaster.Kind> DISASTERS = List.of(Disaster.Kind.FAILED_COMMAND, Disaster.Kind.FAILED_START,
      Disaster.Kind.KILL_BEFORE_ENTRY, Disaster.Kind.KILL_AFTER_ENTRY, Disaster.Kind.POWER_LOSS, Disaster.Kind.CTRL_C,
      Disaster.Kind.OUTAGE_AFTER_EFFECT);

  private Variants() {}

  /** The story itself, and perhaps a variant. */
  static List<Story> of(Story story, RandomGenerator random) {
    if (random.nextInt(SHARE) > 0) {
      return List.of(story);
    }
    boolean rollsBack = story.rounds().isEmpty() || random.nextBoolean();
    int kept = rollsBack ? random.nextInt(story.rounds().size() + 1) : story.rounds().size();
    var rounds = new ArrayList<>(story.rounds().subList(0, kept));
    if (!rollsBack || random.nextBoolean()) {
      rounds.addFirst(round(new Change(Change.Kind.PARAMETER_CORRECTED, 1), random));
    }
    if (rollsBack) {
      rounds.add(round(new Change(Change.Kind.ROLLBACK, 1 + random.nextInt(RollbackPlaybooks.count())), random));
    }
    return List.of(story,
        new Story(story.size(), story.leader(), story.limit(), story.disasters(), rounds, story.rerunsEdits()));
  }

  private static Round round(Change change, RandomGenerator random) {
    var kind = DISASTERS.get(random.nextInt(DISASTERS.size()));
    int entries = kind.kills() ? random.nextInt(8) : 0;
    var disaster = kind.kills() && random.nextInt(3) == 0
        ? new Disaster(kind, Disaster.START, 0, entries)
        : new Disaster(kind, Disaster.ANY, random.nextInt(5), entries);
    return new Round(random.nextBoolean(), List.of(change), false, List.of(disaster));
  }
}
