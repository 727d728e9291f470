package dev.upg.tests.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.Thorough;
import dev.upg.cases.ListJournal;
import dev.upg.cli.ScreenRule;
import dev.upg.inventory.InventoryReader;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.run.bind.Binder;
import dev.upg.run.bind.Bound;
import dev.upg.run.builtin.Natives;
import dev.upg.run.eval.Program;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.Cluster;
import dev.upg.run.execute.Confirmation;
import dev.upg.run.execute.Operator;
import dev.upg.run.execute.Retrying;
import dev.upg.run.execute.Run;
import dev.upg.run.history.History;
import dev.upg.run.state.Recording;
import dev.upg.tests.check.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The golden files under {@code run/}: a playbook, what its hosts answer, and all that happens then. No time passes. */
final class RunTest {
  static final Path FOLDER = Programs.RESOURCES.resolve("run");
  /** Every case that has a secret has this one. */
  private static final String SECRET = "s3cret-w0rd";

  @TestFactory
  Stream<DynamicTest> happensAsTold() {
    return happensAsTold(FOLDER);
  }

  /** What upg gives up only after seconds of work. */
  @Thorough
  @TestFactory
  Stream<DynamicTest> whatTakesLongHappensAsTold() {
    return happensAsTold(FOLDER.resolve("long"));
  }

  private static Stream<DynamicTest> happensAsTold(Path folder) {
    return Golden.files(folder, ".upg").stream().filter(file -> file.getParent().equals(folder))
        .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(),
            () -> {
              var log = assertTimeoutPreemptively(Duration.ofMinutes(3), () -> run(file));
              assertFalse(log.contains(SECRET), log);
              Golden.compare(sibling(file, ".log"), log);
            }));
  }

  @Test
  void everyGoldenFileHasItsPlaybook() {
    Stream.of(".log", ".case", ".hosts").flatMap(ending -> Golden.files(FOLDER, ending).stream())
        .filter(file -> !file.getFileName().toString().equals("default.hosts"))
        .forEach(file -> assertTrue(Files.exists(file.resolveSibling(file.getFileName().toString()
            .replaceFirst("\\.[a-z]+$", ".upg"))), file + " has no playbook"));
  }

  /** Whoever waits for the end of a failed run needn't wait for a node that doesn't answer. */
  @Test
  void aStopEndsTheLastLook() {
    var file = FOLDER.resolve("health-after-a-failure.upg");
    var events = new ArrayList<RunEvent>();
    var run = new AtomicReference<Run>();
    var script = Case.read(sibling(file, ".case"));
    var clock = new HandClock();
    var connector = script.hosts(clock, line -> {
      if (events.stream().anyMatch(RunEvent.Failed.class::isInstance)) {
        run.get().stop("test");
        new Semaphore(0).acquireUninterruptibly();
      }
    });
    run.set(
        new Run(new Program(bound(file, script), Natives.all()),
            new Cluster(connector, Optional::empty, Optional.empty(), Optional.of(Duration.ofMinutes(1))), clock,
            events::add, Operator.answering(question -> false),
            new Recording(new ListJournal(), History.none(), "", false)));
    assertEquals(RunEvent.Outcome.FAILED, run.get().execute());
    var health = ((RunEvent.RunEnded) events.getLast()).status().orElseThrow().health().orElseThrow();
    assertEquals(Optional.empty(), health.passes());
    assertEquals("web.all(other -> healthy(other)): check cancelled", health.text());
  }

  /** What a run of a playbook does, with the {@code .case} and {@code .hosts} beside it. */
  static String run(Path file) {
    var script = Case.read(sibling(file, ".case"));
    var bound = bound(file, script);
    var clock = new HandClock();
    var lines = new EventLines();
    var events = new ConcurrentLinkedQueue<RunEvent>();
    var run = new AtomicReference<Run>();
    var connector = script.hosts(clock, line -> {
      script.stopAt.filter(line::contains).ifPresent(found -> run.get().stop("test"));
      script.pauseAt.filter(line::contains).ifPresent(found -> run.get().pause(true));
      script.stopNowAt.filter(line::contains).ifPresent(found -> run.get().stopNow("test"));
      if (script.stopAfter.filter(limit -> clock.since(HandClock.START).compareTo(limit) >= 0).isPresent()) {
        script.stopAfter = Optional.empty();
        run.get().stop("test");
      }
    });
    run.set(new Run(
        new Program(bound, Natives.all(), 1), new Cluster(script.requests ? new Requests(connector, lines) : connector,
            Optional::empty, Optional.empty(), Optional.of(Duration.ofMinutes(1)).filter(limit -> script.checksHealth)),
        clock, event -> {
          lines.on(event);
          events.add(event);
          if (event instanceof RunEvent.Paused) {
            clock.every(script.goOnAfter.orElseThrow(), () -> run.get().pause(false));
          }
          if (event instanceof RunEvent.NodeEnded ended) {
            script.happened("ended node " + ended.node());
          }
        },
        new Operator("", question -> confirm(script, lines, question, run.get()), false, question -> false,
            script.retries > 0 ? Optional.of(new Retrying(script.retries, Optional.empty())) : Optional.empty()),
        new Recording(new ListJournal(), History.none(), "", false)));
    var outcome = run.get().execute();
    assertFalse(Thread.interrupted(), "the interrupt of a stop outlives the run");
    ScreenRule.assertOn(List.copyOf(events), file);
    var text = lines.text(script.byNode);
    assertTrue(text.contains(outcome + "\n"), text);
    return text;
  }

  /** A playbook with the parameters of its case, and the {@code .hosts} beside it. */
  static Bound bound(Path file, Case script) {
    var compilation = Programs.compile(file);
    // A warning is for the linter: what is warned of runs.
    assertTrue(compilation.program().isPresent(), () -> Programs.rendered(compilation.diagnostics()));
    var diagnostics = new Diagnostics();
    var hosts = Files.exists(sibling(file, ".hosts")) ? sibling(file, ".hosts") : FOLDER.resolve("default.hosts");
    var bound = Binder.bind(compilation.program().orElseThrow(), InventoryReader.read(hosts, diagnostics),
        script.settings, script.limit, diagnostics);
    assertEquals("", Programs.rendered(diagnostics.sorted()));
    return bound.orElseThrow();
  }

  private static boolean confirm(Case script, EventLines lines, String question, Run run)
      throws Confirmation.CannotAsk, InterruptedException {
    lines.request("", "asked: " + question);
    return switch (script.confirm) {
      case "yes" -> true;
      case "no" -> false;
      case "ctrl-c" -> {
        run.stop("test");
        new CountDownLatch(1).await();
        yield true;
      }
      default -> throw new Confirmation.CannotAsk("there is no terminal");
    };
  }

  static Path sibling(Path file, String ending) {
    return file.resolveSibling(file.getFileName().toString().replace(".upg", ending));
  }
}
