package dev.upg.tests.resume;

import dev.upg.tests.resume.CommandLine.Verb;
import dev.upg.tests.resume.Event.Topic;
import dev.upg.tests.resume.Exit.Status;
import dev.upg.tests.resume.Story.Change;
import dev.upg.tests.resume.Story.Disaster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plays the operator of one scenario, and asks the oracle after each command. */
final class Trial {
  /** After the cause is fixed, the screen leads to an end in so many commands. */
  private static final int COMMANDS = 3;
  private static final String RUN = "20260101-000000-test";
  private static final Pattern RERUN = Pattern.compile("upg resume( --set-file FILE)? --rerun");
  private static final Pattern GIVE_UP = Pattern.compile("--give-up (\\S+)");
  /** Longer than a suspension, so time never goes back. */
  private static final Duration BETWEEN_COMMANDS = Duration.ofHours(2);

  private final Upg upg;
  private final Playbook playbook;
  private final Story story;
  private final Cluster cluster;
  private final Oracle oracle;
  private final Map<String, ByteArrayOutputStream> files = MemoryStore.empty();
  private final Map<String, ByteArrayOutputStream> rollbackFiles = MemoryStore.empty();
  private final Correction correction = new Correction();
  private final Map<String, String> parameters = new HashMap<>();
  private final List<Change> edits = new ArrayList<>();
  private final List<String> givenUp = new ArrayList<>();
  private String text;
  private List<String> inventory;
  private Optional<String> edited = Optional.empty();
  private boolean reruns;
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private int builds;

  private Trial(Upg upg, Scenario scenario) {
    this.upg = upg;
    this.playbook = scenario.playbook();
    this.story = scenario.story();
    this.cluster = new Cluster(story);
    this.oracle = new Oracle(scenario, cluster);
    this.text = Printer.print(playbook, edits);
    this.inventory = story.nodes();
  }

  record Result(Scenario scenario, Log log, Optional<Violation> violation) {
    boolean breaks(String rule) {
      return violation.filter(found -> found.rule().equals(rule)).isPresent();
    }

    @Override
    public String toString() {
      return violation.map(Violation::getMessage).orElse("passed") + "\n\n" + scenario + "\n\n" + log + "\n";
    }
  }

  static Result play(Upg upg, Scenario scenario) {
    var trial = new Trial(upg, scenario);
    try {
      trial.play();
      return new Result(scenario, trial.cluster.log, Optional.empty());
    } catch (Violation violation) {
      return new Result(scenario, trial.cluster.log, Optional.of(violation));
    }
  }

  private void play() {
    if (playbook.has(Statement.Option.SECRET)) {
      parameters.put("password", Cluster.PASSWORD);
    }
    if (playbook.has(Statement.Kind.UPLOAD)) {
      parameters.put("archive", upg.archive().toString());
      build();
    }
    var exit = invoke(Verb.RUN, false, story.disasters());
    if (exit.status() == Status.REFUSED) {
      return;
    }
    var verb = Verb.RESUME;
    for (var round : story.rounds()) {
      var rollback = round.changes().stream().filter(change -> change.kind() == Change.Kind.ROLLBACK).findFirst();
      if (rollback.isPresent() && cluster.nodes().stream().noneMatch(node -> node.dead || node.machine > 0)) {
        rollBack(round, RollbackPlaybooks.text(rollback.get().subject()));
        return;
      }
      if (exit.endsRun()) {
        continue;
      }
      if (round.fixes()) {
        fix();
      }
      round.changes().forEach(this::apply);
      verb = round.aborts() ? Verb.ABORT : verb;
      exit = resumeOrAbort(verb, round.disasters());
    }
    finish(verb, exit);
  }

  private void rollBack(Story.Round round, String rollback) {
    var judge = new RollbackOracle(cluster);
    correction.abandon();
    if (round.fixes()) {
      fix();
    }
    reruns = false;
    var exit = invokeRollback(rollback, judge, false, round.disasters());
    for (int typed = 0; typed < COMMANDS && !RollbackOracle.isOver(exit); typed++) {
      fix();
      read(exit, Verb.ROLLBACK, typed > 0);
      exit = invokeRollback(rollback, judge, exit.errors().contains("--accept-changes"), List.of());
    }
    if (!RollbackOracle.isOver(exit)) {
      throw new Violation("no dead end: the rollback doesn't finish", exit.toString());
    }
  }

  private Exit invokeRollback(String rollback, RollbackOracle judge, boolean acceptsChanges, List<Disaster> disasters) {
    var line = line(Verb.ROLLBACK, acceptsChanges);
    var invocation = begin(line, disasters);
    var store = new RunAndRollback(new MemoryStore(RUN, files, invocation),
        new MemoryStore("20260102-000000-back", rollbackFiles, invocation));
    var exit = upg.rollBack(line, rollback, cluster, store, now);
    cluster.log.note(Topic.EXIT, exit);
    judge.check(exit);
    correction.check(exit, cluster);
    return exit;
  }

  private Invocation begin(CommandLine line, List<Disaster> disasters) {
    cluster.log.note(Topic.COMMAND, line);
    now = now.plus(BETWEEN_COMMANDS);
    cluster.justStarted.clear();
    cluster.sentWithOldFlag.clear();
    return new Invocation(disasters, cluster.log);
  }

  private void finish(Verb wanted, Exit last) {
    var exit = last;
    for (int typed = 0; typed < COMMANDS && !exit.endsRun(); typed++) {
      fix();
      if (exit.errors().contains(Printer.LEADER_LAST)) {
        cluster.moveLeaderOffSetting();
      }
      exit = resumeOrAbort(read(exit, wanted, typed > 0), List.of());
    }
    if (!exit.endsRun()) {
      throw new Violation(
          cluster.nodes().stream().noneMatch(node -> node.dead)
              ? "no dead end: the cause is fixed"
              : "no dead end: a node is dead",
          exit.toString());
    }
    if (!exit.killed() && cluster.nodes().stream().anyMatch(node -> !node.answers())) {
      startNextRun();
    }
  }

  /**
   * Takes the next command from the screen alone, and returns its verb.
   *
   * @param wasFixed whether the last command has failed although the causes had been fixed
   */
  private Verb read(Exit screen, Verb wanted, boolean wasFixed) {
    var text = Stream.concat(screen.commands().stream().map(Exit.Line::command), Stream.of(screen.errors()))
        .collect(Collectors.joining(" "));
    boolean hadGivenUp = !givenUp.isEmpty();
    GIVE_UP.matcher(text).results().map(option -> option.group(1))
        .filter(node -> cluster.node(node) != null && cluster.node(node).dead && !givenUp.contains(node))
        .forEach(givenUp::add);
    var next = screen.commands().stream().filter(line -> line.title().equals("continue")).map(Exit.Line::command)
        .findFirst().orElse("");
    reruns = next.contains("--rerun") || (wasFixed && RERUN.matcher(text).find());
    if (next.contains("--edited")) {
      edited = Optional.of(story.rerunsEdits() ? "rerun" : "skip");
    }
    // Without the dead node, the playbook may be unable to continue.
    return wasFixed && hadGivenUp && !next.contains("--edited") ? Verb.ABORT : wanted;
  }

  /** On another control machine, after the missing nodes have come back. It is killed as soon as it has the lock. */
  private void startNextRun() {
    cluster.nodes().forEach(node -> node.dead = false);
    givenUp.clear();
    fix();
    cluster.log.note(Topic.COMMAND, "upg run, on another machine");
    var kill = new Disaster(Disaster.Kind.KILL_BEFORE_ENTRY, Disaster.START, 0, 0);
    var exit = upg.execute(line(Verb.RUN, false), cluster, "20260102-000000-next", MemoryStore.empty(),
        new Invocation(List.of(kill), new Log()), now.plus(BETWEEN_COMMANDS), any -> {});
    if (exit.status() == Status.HELD) {
      throw new Violation("no dead end: a finished run blocks the next", exit.toString());
    }
  }

  /** Accepts changes only after upg has refused them, as a terminal would ask within the same command. */
  private Exit resumeOrAbort(Verb verb, List<Disaster> disasters) {
    var exit = invoke(verb, false, disasters);
    return exit.status() == Status.REFUSED && exit.errors().contains("--accept-changes")
        ? invoke(verb, true, disasters)
        : exit;
  }

  private Exit invoke(Verb verb, boolean acceptsChanges, List<Disaster> disasters) {
    var line = line(verb, acceptsChanges);
    var invocation = begin(line, disasters);
    var exit = upg.execute(line, cluster, RUN, files, invocation, now, oracle::checkPrompt);
    cluster.log.note(Topic.EXIT, exit);
    oracle.check(line, exit, files.values());
    correction.check(exit, cluster);
    return exit;
  }

  private CommandLine line(Verb verb, boolean acceptsChanges) {
    var typed = new HashMap<>(parameters);
    if (correction.isPending()) {
      typed.put("flag", Printer.NEW_FLAG);
    } else if (verb == Verb.RUN && story.rerunsEdits() && story.has(Change.Kind.PARAMETER_CORRECTED)) {
      // The other stories start with the default, so their correction adds a parameter.
      typed.put("flag", Printer.OLD_FLAG);
    }
    return new CommandLine(verb, text, inventory, typed, story.limit(), acceptsChanges, List.copyOf(givenUp),
        verb == Verb.RESUME ? edited : Optional.empty(), (verb == Verb.RESUME || verb == Verb.ROLLBACK) && reruns);
  }

  private void fix() {
    cluster.log.note(Topic.FIX, "");
    cluster.fix();
  }

  private void apply(Change change) {
    var node = cluster.node("n" + Math.min(change.subject(), story.size()));
    // The lock needs most of the nodes, so only one is missing at a time.
    boolean othersAnswer = cluster.nodes().stream().allMatch(other -> other.answers() || other.name.equals(node.name));
    boolean isPossible = switch (change.kind()) {
      case LEADER_MOVED, UPGRADED_BY_HAND -> node.isUp() && !node.dead;
      case STARTED_BY_HAND -> !node.isUp() && !node.dead;
      case MACHINE_REPLACED -> !node.dead;
      case NODE_DOWN, NODE_DEAD -> othersAnswer && !node.dead;
      case ROLLBACK -> false;
      default -> true;
    };
    if (!isPossible) {
      return;
    }
    cluster.log.note(Topic.CHANGE, change.kind().isEdit()
        ? change
        : new Change(change.kind(), Math.min(change
            .subject(), story.size())));
    switch (change.kind()) {
      case LEADER_MOVED -> cluster.leader = node.name;
      case NODE_DOWN -> node.unreachable = true;
      case NODE_DEAD -> {
        node.dead = true;
        givenUp.addAll(story.rerunsEdits() ? List.of(node.name) : List.of());
        cluster.elect();
      }
      case UPGRADED_BY_HAND -> node.upgrade();
      case STARTED_BY_HAND -> node.startByHand();
      case MACHINE_REPLACED -> {
        node.machine++;
        node.upgraded = false;
        node.jobs.clear();
        node.locks.clear();
      }
      case INVENTORY_REVERSED -> inventory = List.copyOf(inventory.reversed());
      case PARAMETER_CORRECTED -> correction.make();
      case ROLLBACK -> throw new IllegalStateException("a rollback is a command, not a change of the cluster");
      case FILE_REPLACED -> build();
      case OTHER_LOGIN -> cluster.login = "bob";
      case SETTINGS_EXPIRED -> cluster.nodes().forEach(one -> one.settings.keySet().removeAll(one.expiring));
      case COMMAND_PREFIXED, COMMANDS_REPLACED, COMMAND_INSERTED -> {
        edits.add(change);
        text = Printer.print(playbook, edits);
      }
    }
  }

  /** Each build has another size, because a file's time may not change within a trial. */
  private void build() {
    try {
      Files.writeString(upg.archive(), "build-" + "I".repeat(++builds));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
