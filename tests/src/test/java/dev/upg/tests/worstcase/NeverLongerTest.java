package dev.upg.tests.worstcase;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.inventory.InventoryReader;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.run.bind.Binder;
import dev.upg.run.bind.Bound;
import dev.upg.run.builtin.Natives;
import dev.upg.run.eval.Program;
import dev.upg.run.execute.Cluster;
import dev.upg.run.execute.Operator;
import dev.upg.run.execute.Run;
import dev.upg.run.state.Recording;
import dev.upg.run.worstcase.WorstCase;
import dev.upg.tests.check.Programs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** No run takes longer than was said before, even when everything takes all the time it has. */
final class NeverLongerTest {
  private static final Path FOLDER = Programs.RESOURCES.resolve("run");

  @Property(tries = 250)
  void noRunTakesLongerThanItsWorstCase(@ForAll long seed, @ForAll boolean failing) {
    var program = new RandomPrograms(new Random(seed)).program();
    var bound = bound(program);
    var longest = WorstCase.of(bound, Natives.all()).whole().known();
    assertTrue(longest.isPresent(), () -> "not known: " + WorstCase.of(bound, Natives.all()).whole() + "\n" + program);
    var took = run(bound, new Random(seed), failing ? 10 : 0);
    assertTrue(took.compareTo(longest.get()) <= 0,
        () -> "took " + took + ", said " + longest.get() + ", seed " + seed + ":\n" + program);
  }

  /** A list of one item isn't asked ahead, so the two lists take different paths. */
  @Example
  void aWaitThatRestoresSettingsLimitsTheProbesInALambda() {
    for (var nodes : List.of("web", "[web[0]]")) {
      var wait = "wait until " + nodes + ".any(it -> look(it)) timeout 20s";
      for (var statement : List.of("try { say \"changed\" } always { " + wait + " }",
          "with changed() { say \"inside\" }")) {
        var bound = bound("""
            playbook "Restoring"
            inventory { group web { nodes 1.. } }
            probe look(node: node) -> bool { return (probe node accept [0, 1] timeout 10m "look").code == 0 }
            scope changed() {
              enter { remote web[0] accept [0, 1] timeout 1s "change" }
              leave { %s }
            }
            %s
            """.formatted(wait, statement));
        var took = run(bound, new Random(0), 0);
        var longest = WorstCase.of(bound, Natives.all()).whole().known().orElseThrow();
        assertTrue(took.toSeconds() >= 20 && took.compareTo(longest) <= 0,
            () -> "took " + took + ", said " + longest + ": " + statement + " on " + nodes);
      }
    }
  }

  /** A bound of a year would always hold. */
  @Example
  void theWorstCaseIsNotFarFromWhatHappens() {
    int near = 0;
    for (int seed = 0; seed < 300; seed++) {
      var bound = bound(new RandomPrograms(new Random(seed)).program());
      var longest = WorstCase.of(bound, Natives.all()).whole().known().orElseThrow();
      var took = run(bound, new Random(seed), 0);
      near += took.multipliedBy(10).compareTo(longest.multipliedBy(8)) >= 0 ? 1 : 0;
    }
    assertTrue(near > 5, near + " of 300 runs take 80 % of their worst case");
  }

  private static Bound bound(String program) {
    var compilation = Programs.compile(program, FOLDER.resolve("random.upg"));
    assertTrue(compilation.program().isPresent(), () -> Programs.rendered(compilation.diagnostics()) + program);
    var diagnostics = new Diagnostics();
    var bound = Binder.bind(compilation.program().get(),
        InventoryReader.read(FOLDER.resolve("default.hosts"), diagnostics), Map.of(), List.of(), diagnostics);
    assertEquals("", Programs.rendered(diagnostics.sorted()), program);
    return bound.orElseThrow();
  }

  private static Duration run(Bound bound, Random answers, int failing) {
    var clock = new ThreadTimes();
    clock.now();
    new Run(new Program(bound, Natives.all()), Cluster.of(new SlowHosts(clock, answers, failing)), clock, event -> {},
        Operator.answering(question -> true), Recording.none()).execute();
    return clock.since(ThreadTimes.START);
  }
}
