package dev.upg.tests.resume;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.tests.resume.Statement.Kind;
import dev.upg.tests.resume.Statement.Option;
import dev.upg.tests.resume.Story.Change;
import dev.upg.tests.resume.Story.Disaster;
import dev.upg.tests.resume.Story.Round;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shapes that the generator writes about once in 100,000 scenarios. */
final class RareScenariosTest {
  @TempDir
  private Path directory;

  @Test
  void theOptionThatLeadsOnIsNamedForAToleratedNode() throws IOException {
    play(statement(1, Kind.NODES, 0, Set.of(Option.STOP_AFTER),
        statement(2, Kind.WORK, 0, Set.of(Option.SKIP, Option.READS_OUTPUT))),
        new Disaster(Disaster.Kind.HUGE_OUTPUT, 2, 0, 0));
  }

  @Test
  void aRollbackLeavesAnotherItemsWorkOnAnotherNodeAlone() throws IOException {
    play(statement(1, Kind.TASKS, 0, Set.of(), statement(2, Kind.RESTART, 0, Set.of(Option.IF_ROLLS_BACK)),
        statement(3, Kind.WORK, -1, Set.of())), new Disaster(Disaster.Kind.FAILED_START, 3, 0, 0));
  }

  @Test
  void aDrainLapsesWithAScopeThatAResumeRestoredWithoutReachingIt() throws IOException {
    play(statement(1, Kind.NODES, 0, Set.of(Option.STOP_AFTER),
        statement(2, Kind.SCOPE, 0, Set.of(Option.STAYS, Option.ENTER_RERUN),
            statement(3, Kind.SCOPE, 1, Set.of(Option.DRAINS), statement(4, Kind.WORK, 0, Set.of()),
                statement(5, Kind.WORK, 0, Set.of())))),
        new Disaster(Disaster.Kind.KILL_BEFORE_ENTRY, Disaster.ANY, 1, 8),
        new Round(true, List.of(), false, List.of(new Disaster(Disaster.Kind.FAILED_COMMAND, Disaster.ANY, 0, 0))));
  }

  @Test
  void aDrainLapsesWithAScopeThatIsLeftAfterARescuedRestore() throws IOException {
    play(statement(1, Kind.NODES, 0, Set.of(),
        statement(2, Kind.SCOPE, 1, Set.of(Option.DRAINS),
            statement(3, Kind.TRY, 0, Set.of(Option.RESCUE), statement(4, Kind.SCOPE, 0, Set.of()),
                statement(5, Kind.WORK, 0, Set.of())))),
        new Disaster(Disaster.Kind.FAILED_COMMAND, 4, 1, 0), new Round(true, List.of(), false, List.of()));
  }

  @Test
  void workThatStartsOverKeepsTheListOfAScopeInForce() throws IOException {
    play(statement(1, Kind.NODES, 0, Set.of(), statement(2, Kind.RESTART, 1, Set.of()),
        statement(3, Kind.TASKS, 1, Set.of(Option.PROBED),
            statement(4, Kind.SCOPE, 0, Set.of(), statement(5, Kind.WORK, 0, Set.of())))),
        new Disaster(Disaster.Kind.FAILED_COMMAND, 4, 5, 0),
        new Round(true, List.of(new Change(Change.Kind.MACHINE_REPLACED, 2)), false, List.of()));
  }

  @Test
  void aRestartThatARollbackRepeatsIsCheckedAgain() throws IOException {
    play(statement(1, Kind.STEP, 0, Set.of(), statement(2, Kind.RESTART, -1, Set.of()),
        statement(3, Kind.TRY, -1, Set.of(Option.RESCUE_FAILS), statement(4, Kind.WORK, 0, Set.of()))),
        new Disaster(Disaster.Kind.FAILED_COMMAND, 4, 0, 0),
        new Round(true, List.of(), false, List.of(new Disaster(Disaster.Kind.FAILED_START, Disaster.ANY, 0, 0))));
  }

  @Test
  void aRepeatTakesTheBranchThatHasTheFailedCheck() throws IOException {
    var branch = new Statement(4, Kind.BRANCH, 0, Set.of(),
        List.of(statement(5, Kind.RESTART, 2, Set.of(Option.RERUN))),
        List.of(statement(6, Kind.WORK, 0, Set.of())));
    play(statement(1, Kind.CALL, 0, Set.of(),
        statement(2, Kind.NODES, 0, Set.of(), statement(3, Kind.WORK, 0, Set.of(Option.RERUN)), branch)),
        new Disaster(Disaster.Kind.FAILED_START, 3, 0, 0), new Round(false, List.of(), false, List.of()));
  }

  @Test
  void aRetryOutsideAHarmfulScopeFirstSettlesAllThatWasInterruptedInIt() throws IOException {
    play(statement(1, Kind.SCOPE, 0, Set.of(Option.HARMFUL),
        statement(2, Kind.TRY, 0, Set.of(Option.RESCUE_FAILS), statement(3, Kind.WORK, 0, Set.of()))),
        List.of(new Disaster(Disaster.Kind.OUTAGE_AFTER_EFFECT, 3, 0, 0),
            new Disaster(Disaster.Kind.RETRY, Disaster.START, 0, 0)));
  }

  @Test
  void anItemWhoseOnlyChangeWasRestoredNeedNotBeReachedAgain() throws IOException {
    play(
        statement(1, Kind.BRANCH, -1, Set.of(Option.LEADER),
            statement(2, Kind.NODES, 0, Set.of(), statement(3, Kind.SCOPE, 0, Set.of()))),
        new Disaster(Disaster.Kind.FAILED_COMMAND, 3, 0, 0),
        new Round(true, List.of(new Change(Change.Kind.LEADER_MOVED, 3)), false, List.of()));
  }

  @Test
  void finishedNodesThatStartOverWaitForRoom() throws IOException {
    var restart = statement(4, Kind.RESTART, 3, Set.of(), statement(5, Kind.WORK, 3, Set.of()),
        statement(7, Kind.LOCAL, 3, Set.of(Option.PAUSE)));
    play(
        statement(6, Kind.STEP, 0, Set.of(),
            statement(1, Kind.NODES, 0, Set.of(), statement(2, Kind.WORK, 0, Set.of())),
            statement(3, Kind.NODES, 0, Set.of(Option.PARALLEL), restart)),
        new Disaster(Disaster.Kind.FAILED_COMMAND, 4, 4, 0),
        new Round(true, List.of(new Change(Change.Kind.COMMANDS_REPLACED, 0)), false, List.of()));
  }

  @Test
  void anEarlierRestartIsNotRepeatedWhileALaterLoopHasAServerStopped() throws IOException {
    play(
        statement(6, Kind.STEP, 0, Set.of(),
            statement(1, Kind.NODES, 0, Set.of(), statement(2, Kind.RESTART, 1, Set.of())),
            statement(3, Kind.NODES, 0, Set.of(),
                statement(4, Kind.RESTART, 3, Set.of(), statement(5, Kind.WORK, 3, Set.of())))),
        new Disaster(Disaster.Kind.FAILED_COMMAND, 5, 0, 0),
        new Round(true, List.of(new Change(Change.Kind.MACHINE_REPLACED, 2)), false, List.of()));
  }

  @Test
  void anEarlierRestartIsNotRepeatedWhileAServerOutsideLoopsHasFailedItsCheck() throws IOException {
    play(
        statement(6, Kind.STEP, 0, Set.of(), statement(2, Kind.RESTART, 0, Set.of()),
            statement(3, Kind.RESTART, -1, Set.of())),
        new Disaster(Disaster.Kind.FAILED_START, 3, 0, 0),
        new Round(false, List.of(new Change(Change.Kind.MACHINE_REPLACED, 1)), false, List.of()));
  }

  @Test
  void anEditedRestartIsNotRepeatedWhileALaterLoopHasAServerStopped() throws IOException {
    play(
        statement(6, Kind.STEP, 0, Set.of(),
            statement(7, Kind.NODES, 0, Set.of(), statement(8, Kind.WORK, 7, Set.of())),
            statement(1, Kind.NODES, 0, Set.of(),
                statement(2, Kind.RESTART, 1, Set.of(), statement(5, Kind.WORK, 1, Set.of()))),
            statement(3, Kind.NODES, 0, Set.of(), statement(4, Kind.RESTART, 3, Set.of()))),
        new Disaster(Disaster.Kind.FAILED_COMMAND, 4, 3, 0),
        new Round(true, List.of(new Change(Change.Kind.COMMANDS_REPLACED, 0)), false, List.of()));
  }

  @Test
  void anOverriddenCheckIsProbedAfreshAfterARollback() throws IOException {
    play(
        statement(4, Kind.STEP, 0, Set.of(), statement(1, Kind.CHECK, 0, Set.of(Option.SLOW_PREFLIGHT)),
            statement(2, Kind.NODES, 0, Set.of(), statement(3, Kind.RESTART, 2, Set.of(Option.WAIT_ROLLS_BACK)))),
        new Disaster(Disaster.Kind.FAILED_COMMAND, 3, 1, 0),
        new Round(true, List.of(new Change(Change.Kind.MACHINE_REPLACED, 1)), false,
            List.of(new Disaster(Disaster.Kind.FAILED_START, Disaster.ANY, 0, 0))));
  }

  @Test
  void aLeaderWhoseScopeStaysContinuesOnceItNoLongerLeads() throws IOException {
    play(
        statement(1, Kind.NODES, 0, Set.of(Option.LEADER_LAST), statement(2, Kind.SCOPE, 0, Set.of(Option.STAYS),
            statement(3, Kind.TRY, 0, Set.of(Option.RESCUE_FAILS), statement(4, Kind.WORK, 0, Set.of())))),
        new Disaster(Disaster.Kind.FAILED_COMMAND, 4, 0, 0),
        new Round(true, List.of(new Change(Change.Kind.LEADER_MOVED, 1)), false, List.of()));
  }

  @Test
  void aNewLeaderWhoseScopeHasSentNothingGoesLast() throws IOException {
    var disasters = new ArrayList<>(List.of(new Disaster(Disaster.Kind.OUTAGE_BEFORE_EFFECT, 3, 0, 0)));
    // One of these comes between the scope's entry in the journal and its first command.
    for (int entries = 6; entries <= 11; entries++) {
      disasters.add(new Disaster(Disaster.Kind.KILL_AFTER_ENTRY, 2, 0, entries));
    }
    for (var scope : List.of(Set.<Option>of(), Set.of(Option.STAYS))) {
      for (var disaster : disasters) {
        play(
            statement(1, Kind.NODES, 0, Set.of(Option.LEADER_LAST), statement(2, Kind.WORK, -1, Set.of()),
                statement(3, Kind.SCOPE, -1, scope)),
            disaster, new Round(true, List.of(new Change(Change.Kind.LEADER_MOVED, 1)), false, List.of()));
      }
    }
  }

  @Test
  void aBlockRunsOnTheNodeOfItsScopeAfterTheLeaderHasMoved() throws IOException {
    var disasters = new ArrayList<>(List.of(new Disaster(Disaster.Kind.OUTAGE_BEFORE_EFFECT, Disaster.ANY, 0, 0)));
    // One of these comes between the scope's entry in the journal and its first command.
    for (int entries = 1; entries <= 11; entries++) {
      disasters.add(new Disaster(Disaster.Kind.KILL_AFTER_ENTRY, Disaster.START, 0, entries));
    }
    // A scope with an odd id is entered for a list.
    for (int id : List.of(2, 3)) {
      for (var options : List.of(Set.<Option>of(), Set.of(Option.STAYS), Set.of(Option.HARMFUL))) {
        var scope = statement(id, Kind.SCOPE, 1, options, statement(4, Kind.WORK, 1, Set.of()));
        for (var disaster : disasters) {
          play(statement(1, Kind.PICK, 0, Set.of(Option.LEADER), scope), disaster,
              new Round(true, List.of(new Change(Change.Kind.LEADER_MOVED, 3)), false, List.of()));
        }
      }
    }
  }

  @Test
  void aCommandInsertedDuringARollbackStartsOverWithTheRest() throws IOException {
    play(
        statement(1, Kind.NODES, 0, Set.of(), statement(2, Kind.WORK, -1, Set.of()),
            statement(3, Kind.RESTART, 0, Set.of(Option.IF_ROLLS_BACK))),
        List.of(new Disaster(Disaster.Kind.KILL_BEFORE_ENTRY, 3, 1, 4),
            new Disaster(Disaster.Kind.FAILED_START, 2, 0, 0)),
        new Round(true, List.of(new Change(Change.Kind.COMMAND_INSERTED, 2)), false, List.of()));
  }

  @Test
  void twoEqualQuestionsInAHarmfulScopeEnd() throws IOException {
    play(
        statement(2, Kind.SCOPE, 0, Set.of(Option.HARMFUL),
            statement(3, Kind.TRY, -1, Set.of(Option.ALWAYS), statement(4, Kind.TRY, -1, Set.of(Option.ALWAYS),
                statement(5, Kind.WORK, -1, Set.of()), statement(7, Kind.WORK, 0, Set.of())))),
        new Disaster(Disaster.Kind.STORE_OUTAGE, 5, 0, 0));
  }

  @Test
  void aResumeThatStopsAtAnEditAlsoNamesTheDeadNode() throws IOException {
    var work = statement(2, Kind.WORK, 0, Set.of());
    var corrected = new Round(true, List.of(new Change(Change.Kind.PARAMETER_CORRECTED, 1)), false, List.of());
    var dead = new Round(true, List.of(new Change(Change.Kind.NODE_DEAD, 1)), false, List.of());
    var killed = new Round(true, List.of(), false,
        List.of(new Disaster(Disaster.Kind.POWER_LOSS, Disaster.START, 0, 1)));
    var deadAndKilled = new Round(true, dead.changes(), false, killed.disasters());
    var playbook = new Playbook(List.of(statement(1, Kind.TASKS, 0, Set.of(), work)));
    var failure = List.of(new Disaster(Disaster.Kind.FAILED_COMMAND, Disaster.ANY, 1, 0));
    for (var rounds : List.of(List.of(corrected, dead, killed), List.of(corrected, deadAndKilled),
        List.of(dead, corrected, killed), List.of(corrected, killed, deadAndKilled))) {
      var story = new Story(3, 3, List.of(), failure, rounds, false);
      assertEquals(Optional.empty(), Trial.play(new Upg(directory), new Scenario(playbook, story)).violation());
    }
  }

  private static Statement statement(int id, Kind kind, int target, Set<Option> options, Statement... body) {
    return new Statement(id, kind, target, options, List.of(body), List.of());
  }

  private void play(Statement statement, Disaster disaster, Round... rounds) throws IOException {
    play(statement, List.of(disaster), rounds);
  }

  private void play(Statement statement, List<Disaster> disasters, Round... rounds) throws IOException {
    var story = new Story(3, 2, List.of(), disasters, List.of(rounds), true);
    assertEquals(Optional.empty(),
        Trial.play(new Upg(directory), new Scenario(new Playbook(List.of(statement)), story)).violation());
  }
}
