package dev.upg.tests.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.run.eval.Program;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.execute.Cluster;
import dev.upg.run.execute.Operator;
import dev.upg.run.execute.Retrying;
import dev.upg.run.execute.Run;
import dev.upg.run.history.History;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.JournalFile;
import dev.upg.run.state.Recording;
import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JobAnswer;
import dev.upg.transport.host.OutputListener;
import dev.upg.transport.host.SudoLogin;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run dies while the command {@code restart} works on {@code web-2}; what its node says of that to the process that comes then. */
class CutChangeTest {
  private static final String PLAYBOOK = """
      playbook "Cut"

      inventory { group web { nodes 1.. } }

      scope drained(target: node) {
        enter { remote target timeout 1m "drain" }
        leave { remote target timeout 1m "undrain" }
      }

      with drained(web[0]) {
        remote web[1] timeout 1m "restart"
      }
      say "done"
      """;

  @TempDir
  private Path folder;

  private CutRun run;
  private final List<String> ran = new ArrayList<>();
  private final List<String> asked = new ArrayList<>();
  private final List<String> told = new ArrayList<>();
  private final Deque<Boolean> answers = new ArrayDeque<>();
  private String unreachable = "";
  private boolean breaks;
  private boolean fillsDisk;
  private int restartStatus;
  private String playbook = PLAYBOOK;
  /** Which of the removals of job folders fail, from 1. */
  private Set<Integer> failing = Set.of();
  private int removals;
  private Looking looking = job -> new JobAnswer.NeverStarted();

  @FunctionalInterface
  private interface Looking { JobAnswer at(String job) throws HostFailure; }

  @BeforeEach
  void begin() throws IOException {
    run = CutRun.in(folder, "[web]\nweb-1\nweb-2\n");
  }

  private final class Scripted implements Host {
    private final String name;

    private Scripted(String name) {
      this.name = name;
    }

    @Override
    public String job(String id) {
      return "/home/ops/.upg/jobs/" + id;
    }

    @Override
    public CommandResult execute(Command command, OutputListener output) throws HostFailure {
      if (unreachable.equals(name)) {
        throw gone(name);
      }
      if (fillsDisk && command.job().isPresent() && !ran.isEmpty()) {
        throw new HostFailure.NoJobDirectory(name, "No space left on device");
      }
      ran.add(name + " " + command.text());
      output.begun();
      if (breaks && command.text().equals("restart")) {
        throw new HostFailure.ConnectionLost(name, true, "the connection was reset", null);
      }
      return exit(command.text().equals("restart") ? restartStatus : 0);
    }

    @Override
    public JobAnswer attach(String job, Duration timeout, SudoLogin sudo, OutputListener output) throws HostFailure {
      return looking.at(job);
    }

    @Override
    public boolean forget(List<String> jobs) {
      return !failing.contains(++removals);
    }

    @Override
    public void close() {}
  }

  private static CommandResult exit(int status) {
    return new CommandResult(status, "", "", false, Duration.ZERO);
  }

  private static HostFailure gone(String node) {
    return new HostFailure.Unreachable(node, "ssh " + node, "Can't connect to " + node, new IOException("refused"));
  }

  private CutRun.Process process(boolean aborting) {
    return (journal, history) -> execute(new Recording(journal, history, "cut", aborting));
  }

  private Outcome execute(Recording recording) {
    try (var machines = new Connector() {
      @Override
      public Host host(HostAddress address) {
        return new Scripted(address.host());
      }

      @Override
      public void close() {}
    }) {
      var operator = new Operator("", allByYes -> true, false, question -> {
        asked.add(question);
        return answers.remove();
      }, Optional.of(new Retrying(1, Optional.empty())));
      var process = new Run(new Program(run.bound(playbook, Map.of()), Natives.all()), Cluster.of(machines),
          Clock.leaping(), event -> {
            switch (event) {
              case RunEvent.Failed failed -> {
                told.add(failed.diagnostic().code().id());
                failed.diagnostic().notes().stream().filter(note -> note.name().equals("next")).forEach(
                    note -> told.add(note.text()));
              }
              case RunEvent.Drifted drifted -> told.add(drifted.text());
              default -> {
                // Not looked at.
              }
            }
          }, operator, recording);
      return process.execute();
    }
  }

  /** The journal is as a kill leaves it right after the first entry of that kind about the restart. */
  private void dieAfter(Class<? extends Entry> kind) throws IOException {
    run.dieAfter(entry -> kind.isInstance(entry) && (ran.contains("web-2 restart")
        || entry instanceof Entry.Intent intent && intent.what().equals("restart")), process(false));
    ran.clear();
    told.clear();
  }

  private Outcome goOn(boolean aborting) throws IOException {
    var outcome = run.goOn(process(aborting));
    if (outcome == Outcome.SUCCEEDED) {
      assertEquals(List.of(), List.copyOf(History.of(JournalFile.read(run.journal()).entries()).jobs()),
          "job folders left on nodes");
    }
    return outcome;
  }

  @Test
  void oneThatAShutdownKilledIsInDoubt() throws IOException {
    dieAfter(Entry.Started.class);
    for (var ending : List.<Looking>of(job -> new JobAnswer.Finished(exit(143)),
        job -> new JobAnswer.Finished(exit(129)),
        job -> {
          throw new HostFailure.KilledBySignal("web-2", "KILL");
        })) {
      looking = ending;
      answers.addAll(List.of(false, false));
      assertEquals(Outcome.FAILED, goOn(false));
      assertTrue(answers.isEmpty() && asked.getFirst().contains("as at a shutdown"), asked::toString);
      assertEquals(List.of(), ran);
    }
  }

  @Test
  void oneThatWasKilledWhileUpgWatchedIsInDoubtToo() throws IOException {
    playbook = PLAYBOOK.replace("remote web[1] timeout 1m", "remote web[1] timeout 1m on resume skip");
    restartStatus = 143;
    looking = job -> new JobAnswer.Finished(exit(143));
    run.dieAfter(entry -> ran.contains("web-1 undrain"), process(false));
    assertEquals(List.of("web-1 drain", "web-2 restart", "web-1 undrain"), ran);
  }

  @Test
  void onlyARestoreRunsWithoutAJobAndItsResultIsThenUnknown() throws IOException {
    fillsDisk = true;
    run.dieAfter(entry -> entry instanceof Entry.Intent intent && intent.job().isEmpty(), process(false));
    assertFalse(ran.contains("web-2 restart"));
    ran.clear();
    fillsDisk = false;
    answers.addAll(List.of(false, false));
    assertEquals(Outcome.FAILED, goOn(false));
    assertEquals("Can't tell whether this ran on web-1: undrain\nRun it again?", asked.getFirst());
  }

  @Test
  void aFullDiskDoesNotKeepAnAbortFromRestoring() throws IOException {
    dieAfter(Entry.Intent.class);
    fillsDisk = true;
    ran.add("filled");
    assertEquals(Outcome.ABORTED, goOn(true));
    assertEquals(List.of("filled", "web-1 undrain"), ran);
  }

  @Test
  void oneThatCrashedIsMadeAgain() throws IOException {
    dieAfter(Entry.Started.class);
    looking = job -> {
      throw new HostFailure.KilledBySignal("web-2", "SEGV");
    };
    assertEquals(Outcome.SUCCEEDED, goOn(false));
    assertEquals(List.of("web-2 restart", "web-1 undrain"), ran);
    assertEquals(List.of(), asked);
  }

  @Test
  void oneThatNeverBeganIsMade() throws IOException {
    dieAfter(Entry.Intent.class);
    assertEquals(Outcome.SUCCEEDED, goOn(false));
    assertEquals(List.of("web-2 restart", "web-1 undrain"), ran);
    assertEquals(List.of(), asked);
  }

  @Test
  void ofOneThatBeganAndThatTheNodeLostAPersonIsAsked() throws IOException {
    dieAfter(Entry.Started.class);
    answers.add(true);
    assertEquals(Outcome.SUCCEEDED, goOn(false));
    assertEquals(List.of("Can't tell whether this ran on web-2: restart\n"
        + "It started, but its job directory on the node is gone.\nRun it again?"), asked);
    assertEquals(List.of("web-2 restart", "web-1 undrain"), ran);
  }

  @Test
  void theQuestionNamesAScriptByItsTitle() throws IOException {
    playbook = PLAYBOOK.replace("\"restart\"", "\"# restart the server\\nstop\\nstart\"");
    run.dieAfter(entry -> entry instanceof Entry.Started && ran.size() == 2, process(false));
    answers.add(true);
    goOn(false);
    assertEquals("Can't tell whether this ran on web-2: restart the server (cut.upg:11)",
        asked.getFirst().lines().findFirst().orElseThrow());
  }

  @Test
  void aPersonMaySayThatItWasCarriedOut() throws IOException {
    dieAfter(Entry.Started.class);
    answers.addAll(List.of(false, true));
    assertEquals(Outcome.SUCCEEDED, goOn(false));
    assertEquals("Treat it as completed and continue?", asked.getLast());
    assertEquals(List.of("web-1 undrain"), ran);
  }

  @Test
  void aPersonMayHaveToLookFirst() throws IOException {
    dieAfter(Entry.Started.class);
    answers.addAll(List.of(false, false));
    assertEquals(Outcome.FAILED, goOn(false));
    assertTrue(told.contains("UPG9019"), told::toString);
    assertEquals(List.of(), ran);
  }

  @Test
  void anAbortPutsBackWhatItReachesAndAsksNothing() throws IOException {
    dieAfter(Entry.Started.class);
    assertEquals(Outcome.ABORTED, goOn(true));
    assertEquals(List.of("web-1 undrain"), ran);
    assertTrue(told.contains("Can't tell whether this ran on web-2: restart. "
        + "It started, but its job directory on the node is gone."), told::toString);
    assertEquals(List.of(), asked);
  }

  @Test
  void anAbortIsKeptByNoNodeThatIsGone() throws IOException {
    dieAfter(Entry.Started.class);
    looking = job -> {
      throw gone("web-2");
    };
    // It may still run there, so the cluster isn't given to others.
    assertEquals(Outcome.FAILED, goOn(true));
    assertEquals(List.of("web-1 undrain"), ran);
    assertTrue(told.contains("Can't tell whether this ran on web-2: restart. Can't connect to web-2"),
        told::toString);
    assertEquals(List.of("UPG9019", "Fix the cause, then run `upg abort` again."), told.subList(told.size() - 2, told
        .size()));
    looking = job -> new JobAnswer.Finished(new CommandResult(0, "", "", false, Duration.ZERO));
    assertEquals(Outcome.ABORTED, goOn(true));
    assertEquals(List.of("web-1 undrain"), ran);
  }

  @Test
  void oneThatMayStillRunIsNotMadeBesideIt() throws IOException {
    dieAfter(Entry.Started.class);
    looking = job -> {
      throw new HostFailure.TimedOut("web-2", Duration.ofMinutes(1), false);
    };
    answers.addAll(List.of(false, false));
    assertEquals(Outcome.FAILED, goOn(false));
    assertEquals(List.of(), ran);
  }

  @Test
  void whatTheNodeLostIsNotTriedAgainUnasked() throws IOException {
    breaks = true;
    answers.addAll(List.of(false, true));
    assertEquals(Outcome.SUCCEEDED, goOn(false));
    assertEquals(List.of("web-1 drain", "web-2 restart", "web-1 undrain"), ran);
    assertEquals(2, asked.size());
  }

  @Test
  void aPlaybookMayGoOnWithoutKnowing() throws IOException {
    breaks = true;
    playbook = PLAYBOOK.replace("remote web[1] timeout 1m \"restart\"",
        "try { remote web[1] timeout 1m \"restart\" } rescue problem { say problem }");
    assertEquals(Outcome.SUCCEEDED, goOn(false));
    assertEquals(List.of("web-1 drain", "web-2 restart", "web-1 undrain"), ran);
  }

  /** What was found by a walk of the crash matrix. */
  @Test
  void foldersAreRemovedWhereConnectionsBreakAgainAndAgain() throws IOException {
    failing = Set.of(1, 3);
    assertEquals(Outcome.SUCCEEDED, goOn(false));
    assertEquals(4, removals);
  }

  @Test
  void whatKeepsARunOutAfterABreakSaysNothingOfTheCommand() throws IOException {
    breaks = true;
    looking = job -> {
      throw new HostFailure.KeyRefused("web-2", "no key was accepted", "root: id_ed25519");
    };
    assertEquals(Outcome.FAILED, goOn(false));
    assertEquals(List.of("web-1 drain", "web-2 restart", "web-1 undrain"), ran);
    breaks = false;
    looking = job -> new JobAnswer.Finished(new CommandResult(0, "", "", false, Duration.ZERO));
    assertEquals(Outcome.SUCCEEDED, goOn(false));
    assertEquals(1, ran.stream().filter("web-2 restart"::equals).count());
  }

  @Test
  void anAbortThatCannotPutBackIsTriedAgain() throws IOException {
    dieAfter(Entry.Started.class);
    unreachable = "web-1";
    assertEquals(Outcome.FAILED, goOn(true));
    assertEquals("Restore the settings listed above manually, or fix the cause, then run `upg abort` again.",
        told.getLast());
    unreachable = "";
    assertEquals(Outcome.ABORTED, goOn(true));
    assertEquals(List.of("web-1 undrain"), ran);
  }
}
