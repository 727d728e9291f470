package dev.upg.tests.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cases.ListJournal;
import dev.upg.inventory.InventoryReader;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.run.bind.Binder;
import dev.upg.run.bind.Bound;
import dev.upg.run.builtin.Natives;
import dev.upg.run.eval.Program;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.execute.Cluster;
import dev.upg.run.execute.Operator;
import dev.upg.run.execute.Run;
import dev.upg.run.history.History;
import dev.upg.run.journal.Entry;
import dev.upg.run.plan.Planning;
import dev.upg.run.state.Recording;
import dev.upg.show.view.PlanText;
import dev.upg.show.view.Screen;
import dev.upg.tests.check.Programs;
import dev.upg.tests.library.JoblessHost;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.OutputListener.Stream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes are asked side by side for the items of a list, and nothing but the time it takes is different. */
final class AskedAheadTest {
  private static final Path FOLDER = Programs.RESOURCES.resolve("asked-ahead");
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** What a node answers, or how it fails. */
  @FunctionalInterface
  private interface Answers { String of(String node, String command) throws HostFailure, InterruptedException; }

  private record Hosts(Answers answers) implements Connector {
    @Override
    public Host host(HostAddress address) {
      return new JoblessHost((command, output) -> {
        var said = answers.of(address.host(), command.text());
        output.line(Stream.STDOUT, said);
        return new CommandResult(0, said + "\n", "", false, Duration.ZERO);
      });
    }

    @Override
    public void close() {
      // Nothing is open.
    }
  }

  private static Bound bound(String playbook) {
    var file = FOLDER.resolve(playbook);
    var diagnostics = new Diagnostics();
    return Binder.bind(Programs.compile(file).program().orElseThrow(), InventoryReader.read(FOLDER.resolve("hosts.ini"),
        diagnostics), Map.of(), List.of(), diagnostics).orElseThrow();
  }

  /** What was told, without the commands, and all that is in the journal. */
  private record Happened(Outcome outcome, List<String> told, List<Entry> journal) {}

  private static Happened run(Bound bound, int atOnce, List<Entry> before, Answers answers) {
    var told = new ArrayList<String>();
    var journal = new ListJournal(before);
    var run = new Run(new Program(bound, Natives.all(), atOnce), Cluster.of(new Hosts(answers)), new HandClock(),
        event -> {
          switch (event) {
            case RunEvent.CommandStarted command when !command.changes() -> {
              // Their order is what differs.
            }
            case RunEvent.CommandStarted command -> told.add(command.node() + ": " + command.text());
            case RunEvent.Said said -> told.add(said.text());
            case RunEvent.Finding finding -> told.add("finding " + finding.code());
            case RunEvent.Failed failed -> told.add(Programs.rendered(List.of(failed.diagnostic())));
            default -> {
              // Their numbers are given in the order of the commands.
            }
          }
        }, Operator.answering(question -> true), new Recording(journal, before.isEmpty()
            ? History.none()
            : History.of(before), "test", false));
    return new Happened(run.execute(), told, journal.entries());
  }

  /** Nodes that are well, unwell, broken or gone: what a command says depends on nothing else. */
  private static Answers some(long seed, boolean isMended) {
    return (node, command) -> {
      int chance = new Random(seed * 31 + (node + command).hashCode()).nextInt(isMended ? 14 : 16);
      if (chance == 15) {
        throw new HostFailure.Unreachable(node, "ssh " + node, "connection refused", null);
      }
      if (chance == 14) {
        throw new HostFailure.KilledBySignal(node, "KILL");
      }
      return chance > 10 ? "no" : "yes";
    };
  }

  @Property(tries = 15)
  void nothingButTimeIsDifferent(@ForAll long seed) {
    var bound = bound("everything.upg");
    var inTurn = run(bound, 1, List.of(), some(seed, false));
    assertEquals(inTurn, run(bound, 32, List.of(), some(seed, false)));
    // The journal of a run that asked one after the other is gone on with.
    assertEquals(run(bound, 1, inTurn.journal(), some(seed, true)), run(bound, 32, inTurn.journal(), some(seed, true)));
  }

  private static String plan(Bound bound, int atOnce, Answers answers) {
    var run = new Planning(new Program(bound, Natives.all(), atOnce), new Hosts(answers), new HandClock(), event -> {});
    var foreseen = run.execute();
    return String.join("\n", PlanText.lines(foreseen.plan(), Screen.plain(true), true)) + foreseen.failure().map(
        failure -> Programs.rendered(List.of(failure))).orElse("");
  }

  @Property(tries = 15)
  void aPlanIsTheSame(@ForAll long seed) {
    var bound = bound("everything.upg");
    assertEquals(plan(bound, 1, some(seed, true)), plan(bound, 32, some(seed, true)));
  }

  /** None of the first 32 answers before all of them are asked. */
  private static final class Crowd {
    private final CountDownLatch gathered = new CountDownLatch(32);
    private final AtomicInteger now = new AtomicInteger();
    private final AtomicInteger most = new AtomicInteger();

    private String answer() throws InterruptedException {
      most.accumulateAndGet(now.incrementAndGet(), Math::max);
      gathered.countDown();
      assertTrue(gathered.await(LIMIT.toSeconds(), TimeUnit.SECONDS), "asked one after the other");
      now.decrementAndGet();
      return "yes";
    }
  }

  @Test
  void threadsThatNeedTheSameAnswerSendOneProbe() {
    var crowd = new Crowd();
    var sent = new AtomicInteger();
    assertEquals(Outcome.SUCCEEDED, run(bound("leader.upg"), 32, List.of(), (node, command) -> {
      if (!command.equals("leader")) {
        return crowd.answer();
      }
      sent.incrementAndGet();
      return "yes";
    }).outcome());
    assertEquals(1, sent.get());
  }

  @ParameterizedTest
  @ValueSource(strings = {"all.upg", "indirect.upg"})
  void thirtyTwoNodesAreAskedAtOnce(String playbook) {
    var crowd = new Crowd();
    assertEquals(Outcome.SUCCEEDED, run(bound(playbook), 32, List.of(), (node, command) -> crowd.answer()).outcome());
    assertEquals(32, crowd.most.get());
  }

  @Test
  void theChecksOfAPreflightProbeTogether() {
    var both = new CountDownLatch(2);
    var happened = run(bound("preflight.upg"), 32, List.of(), (node, command) -> {
      if (List.of("rights", "health").contains(command)) {
        both.countDown();
        assertTrue(both.await(LIMIT.toSeconds(), TimeUnit.SECONDS), "asked one after the other");
      }
      return "yes";
    });
    assertEquals(Outcome.SUCCEEDED, happened.outcome(), happened.told()::toString);
    assertEquals(0, both.getCount());
    assertEquals(List.of("finding has-rights", "yes [has-rights]"), happened.told());
  }

  @Test
  void aPlanAsksForAllNodesOfALoopAtOnce() {
    var crowd = new Crowd();
    var changes = new ArrayList<RunEvent>();
    var run = new Planning(new Program(bound("loop.upg"), Natives.all()), new Hosts((node, command) -> crowd.answer()),
        new HandClock(), event -> {
          if (event instanceof RunEvent.CommandStarted command && command.changes()) {
            changes.add(event);
          }
        });
    var lines = PlanText.lines(run.execute().plan(), Screen.plain(true), true);
    assertEquals(32, crowd.most.get());
    assertEquals(List.of(), changes);
    assertEquals(40, lines.stream().filter(line -> line.strip().equals("./restart")).count(),
        () -> String.join("\n", lines));
  }

  /** Else a plan for a thousand nodes would ask a million times. */
  @Test
  void aPlanAsksOnceWhatTheWorkOnEachNodeWantsToKnow() {
    var asked = new ConcurrentHashMap<String, Integer>();
    var run = new Planning(new Program(bound("others.upg"), Natives.all()), new Hosts((node, command) -> {
      asked.merge(node, 1, Integer::sum);
      return "yes";
    }), new HandClock(), event -> {});
    assertEquals(Optional.empty(), run.execute().failure());
    assertEquals(40, asked.size());
    // Once more where the work on a node asks it again itself.
    assertTrue(asked.values().stream().allMatch(times -> times <= 2), asked::toString);
  }

  /** The others don't answer before they are told that nobody wants to know any more. */
  @Test
  void nobodyWaitsForNodesThatDecideNothing() {
    var bound = bound("any.upg");
    var happened = assertTimeoutPreemptively(LIMIT, () -> run(bound, 32, List.of(), (node, command) -> {
      if (!node.equals("web-2")) {
        if (node.equals("web-1")) {
          return "no";
        }
        new Semaphore(0).acquire();
      }
      return "yes";
    }));
    assertEquals(Outcome.SUCCEEDED, happened.outcome());
  }
}
