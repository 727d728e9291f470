package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.inventory.InventoryReader;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.compile.Compilation;
import dev.upg.language.compile.Compiler;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.library.Library;
import dev.upg.language.source.SourceFile;
import dev.upg.run.bind.Binder;
import dev.upg.run.bind.Bound;
import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.run.eval.NativeFunction;
import dev.upg.run.eval.Program;
import dev.upg.run.event.RunEvent;
import dev.upg.run.event.RunEvent.Outcome;
import dev.upg.run.execute.Cluster;
import dev.upg.run.execute.Operator;
import dev.upg.run.execute.Run;
import dev.upg.run.plan.Planning;
import dev.upg.run.state.Recording;
import dev.upg.transport.host.Connector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Statements in a playbook, run on the hosts that a test provides.
 *
 * @param playbook with {@code %s} where the statements stand
 */
public record LibraryCase(Path file, String playbook) {
  private static final Library LIBRARY = Library.standard();
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  /** How a run went: what it said, and its failures as people see them. */
  public record Told(Outcome outcome, List<String> said, List<String> failed) {
    /** @param failure a part of what the run is to fail with; empty: it is to succeed */
    public void assertEnds(Optional<String> failure) {
      assertEquals(failure.isPresent() ? Outcome.FAILED : Outcome.SUCCEEDED, outcome, failed::toString);
      failure.ifPresent(part -> assertTrue(failed.toString().contains(part), failed::toString));
    }
  }

  /** @param fewest no fewer are found, or the folder isn't the right one */
  public static List<Path> files(Path folder, int fewest) throws IOException {
    try (var files = Files.walk(folder)) {
      var cases = files.filter(file -> file.toString().endsWith(".case")).sorted().toList();
      assertTrue(cases.size() >= fewest, () -> "only " + cases.size() + " cases found in " + folder.toAbsolutePath());
      return cases;
    }
  }

  public Compilation compile(String statements) {
    return new Compiler(LIBRARY).compile(new SourceFile("case.upg", playbook.formatted(statements)), file);
  }

  /** @param otherwise stands for the statements where these don't check */
  public CheckedProgram program(String statements, String otherwise) {
    var first = compile(statements);
    return first.program().or(() -> compile(otherwise).program())
        .orElseThrow(() -> new AssertionError(first.diagnostics().toString()));
  }

  public static Bound bind(CheckedProgram program, Path inventory, Map<String, Object> parameters) {
    var diagnostics = new Diagnostics();
    return Binder.bind(program, InventoryReader.read(inventory, diagnostics), parameters, List.of(), diagnostics)
        .orElseThrow(() -> new AssertionError(diagnostics.sorted().toString()));
  }

  public static Told run(Bound bound, Map<String, NativeFunction> natives, Connector connector, Clock clock) {
    return run(bound, natives, connector, clock, Recording.none());
  }

  /**
   * If the run fails before its first change, so does the plan, with the same title.
   *
   * @param hosts makes them afresh, once for each
   */
  public static void assertPlanFailsLikeRun(Bound bound, Function<Clock, Connector> hosts) {
    var program = new Program(bound, Natives.all(), 1);
    var events = new ConcurrentLinkedQueue<RunEvent>();
    var clock = Clock.virtual(START);
    new Run(program, Cluster.of(hosts.apply(clock)), clock, events::add, Operator.answering(question -> false),
        Recording.none()).execute();
    events.stream().takeWhile(event -> !(event instanceof RunEvent.CommandStarted command && command.changes()))
        .flatMap(event -> event instanceof RunEvent.Failed failed ? Stream.of(failed.cause()) : Stream.empty())
        .filter(failure -> failure.code() != Code.UNANSWERED).findFirst().ifPresent(failure -> {
          var again = Clock.virtual(START);
          assertEquals(Optional.of(failure.title()),
              new Planning(program, hosts.apply(again), again, event -> {}).execute().failure().map(Diagnostic::title));
        });
  }

  static Told run(Bound bound, Map<String, NativeFunction> natives, Connector connector, Clock clock,
      Recording recording) {
    var said = new ArrayList<String>();
    var failed = new ArrayList<String>();
    // One node at a time, as cases say in which order a function asks.
    var run = new Run(new Program(bound, natives, 1), Cluster.of(connector), clock, event -> {
      switch (event) {
        case RunEvent.Said(var at, var node, var text, _) -> said.add(text);
        case RunEvent.Failed(var at, var node, var diagnostic, var facts, var waiting) ->
          failed.add(diagnostic.toString());
        default -> {
          // Not looked at.
        }
      }
    }, Operator.answering(question -> false), recording);
    return new Told(run.execute(), said, failed);
  }
}
