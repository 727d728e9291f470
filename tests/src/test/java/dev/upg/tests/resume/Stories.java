package dev.upg.tests.resume;

import dev.upg.tests.resume.Story.Change;
import dev.upg.tests.resume.Story.Disaster;
import dev.upg.tests.resume.Story.Round;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Generates stories whose first disaster strikes at a change that the playbook really makes. */
final class Stories {
  /** More than are written between two changes, so a kill can strike at any entry. */
  private static final int MOST_ENTRIES = 24;
  private static final List<Disaster.Kind> DISASTERS = Stream
      .concat(Stream.of(Disaster.Kind.values()).filter(kind -> !kind.isTerminal()),
          Stream.of(Disaster.Kind.KILL_BEFORE_ENTRY, Disaster.Kind.KILL_BEFORE_ENTRY, Disaster.Kind.KILL_AFTER_ENTRY,
              Disaster.Kind.KILL_AFTER_ENTRY, Disaster.Kind.FAILED_COMMAND, Disaster.Kind.FAILED_COMMAND,
              Disaster.Kind.FAILED_COMMAND, Disaster.Kind.FAILED_START))
      .toList();
  private static final List<Change.Kind> CHANGES = Stream.of(Change.Kind.values()).filter(kind -> !kind.isVariant())
      .toList();

  private final RandomGenerator random;
  private final Playbook playbook;
  private final Story undisturbed;
  private final List<Integer> changes;

  /** @param changes the statement of each change in the undisturbed run */
  Stories(RandomGenerator random, Playbook playbook, Story undisturbed, List<Integer> changes) {
    this.random = random;
    this.playbook = playbook;
    this.undisturbed = undisturbed;
    this.changes = changes;
  }

  static Story undisturbed(RandomGenerator random) {
    int size = random.nextInt(3, 5);
    var limit = random.nextInt(8) == 0
        ? random.ints(2, 1, size + 1).distinct().sorted().mapToObj(number -> "n" + number).toList()
        : List.<String>of();
    return new Story(size, random.nextInt(1, size + 1), limit, List.of(), List.of(), false);
  }

  Story next() {
    var disasters = chance(25) ? List.of(disaster(true), disaster(true)) : List.of(disaster(true));
    var rounds = new ArrayList<Round>();
    for (int left = chance(60) ? 1 : random.nextInt(2, 4); left > 0; left--) {
      var world = Stream.generate(this::change).limit(chance(35) ? 0 : chance(75) ? 1 : 2).toList();
      rounds.add(
          new Round(chance(70), world, chance(22), withTerminal(left > 1 ? List.of(disaster(chance(30))) : List.of())));
    }
    return new Story(undisturbed.size(), undisturbed.leader(), undisturbed.limit(), withTerminal(disasters), rounds,
        chance(50));
  }

  private List<Disaster> withTerminal(List<Disaster> disasters) {
    var terminal = new Disaster(chance(60) ? Disaster.Kind.NO_ANSWER : Disaster.Kind.RETRY, Disaster.START, 0, 0);
    boolean mayBreakGuard = disasters.stream().anyMatch(disaster -> disaster.kind() == Disaster.Kind.UNHEALTHY);
    return chance(mayBreakGuard ? 70 : 25)
        ? Stream.concat(disasters.stream(), Stream.of(terminal)).toList()
        : disasters;
  }

  /** @param anywhere false for one soon after the start, where a resume or an abort does its own work */
  private Disaster disaster(boolean anywhere) {
    var kind = Stream.generate(() -> oneOf(DISASTERS)).filter(this::matters).findFirst().orElseThrow();
    int entries = kind.kills() ? random.nextInt(chance(75) ? 6 : MOST_ENTRIES) : 0;
    if (kind.kills() && chance(anywhere ? 10 : 50)) {
      return new Disaster(kind, Disaster.START, 0, entries);
    }
    if (!anywhere || changes.isEmpty()) {
      return new Disaster(kind, Disaster.ANY, random.nextInt(3), entries);
    }
    int index = random.nextInt(changes.size());
    int statement = changes.get(index);
    return new Disaster(kind, statement, (int) changes.stream().limit(index).filter(id -> id == statement).count(),
        entries);
  }

  private boolean matters(Disaster.Kind kind) {
    return switch (kind) {
      case FAILED_START, SUSPENSION -> playbook.has(Statement.Kind.RESTART);
      case UNHEALTHY -> playbook.has(Statement.Kind.CHECK) || playbook.has(Statement.Kind.GUARD);
      case HUGE_OUTPUT -> playbook.has(Statement.Option.READS_OUTPUT);
      default -> true;
    };
  }

  private Change change() {
    var work = playbook.all().filter(it -> it.kind() == Statement.Kind.WORK).map(Statement::id).toList();
    var kind = Stream.generate(() -> oneOf(CHANGES)).filter(one -> switch (one) {
      case FILE_REPLACED -> playbook.has(Statement.Kind.UPLOAD);
      case SETTINGS_EXPIRED -> playbook.has(Statement.Kind.SCOPE);
      // Each edit costs two compilations.
      case COMMAND_PREFIXED, COMMANDS_REPLACED, COMMAND_INSERTED -> !work.isEmpty() && chance(25);
      case STARTED_BY_HAND -> playbook.has(Statement.Kind.RESTART);
      // Work that starts over decides afresh, and the oracle couldn't tell that from a wrong decision.
      case MACHINE_REPLACED ->
        Stream.of(Statement.Kind.BRANCH, Statement.Kind.PICK, Statement.Kind.SAVE, Statement.Kind.TRY)
            .noneMatch(playbook::has);
      case NODE_DEAD, OTHER_LOGIN -> chance(50);
      default -> true;
    }).findFirst().orElseThrow();
    return new Change(kind, kind.isEdit() ? oneOf(work) : random.nextInt(1, undisturbed.size() + 1));
  }

  private <T> T oneOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }
}
