package dev.upg.tests.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Sample;
import dev.upg.Sampled;
import dev.upg.inventory.InventoryReader;
import dev.upg.language.compile.Compilation;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.run.bind.Binder;
import dev.upg.run.builtin.Natives;
import dev.upg.run.eval.Program;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.Cluster;
import dev.upg.run.execute.Operator;
import dev.upg.run.execute.Run;
import dev.upg.run.state.Recording;
import dev.upg.run.worstcase.WorstCase;
import dev.upg.tests.check.Programs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** What checks can be trusted: its run ends well or with a failure that is told, never with a mistake inside of upg. */
final class TrustTest {
  private static final String SECRET = "s3cret-w0rd";
  private static final Path FOLDER = Programs.RESOURCES.resolve("run");

  @Property(tries = 300)
  void whatChecksNeverBreaksUpg(@ForAll long seed) {
    endsAsTold(new RandomExpressions(new Random(seed)).program());
  }

  /** A generator of programs that never check would prove nothing. */
  @Example
  void manyRandomProgramsCheck() {
    int checked = 0;
    for (int seed = 0; seed < 400; seed++) {
      var program = new RandomExpressions(new Random(seed)).program();
      checked += compile(program).program().isPresent() ? 1 : 0;
    }
    assertTrue(checked > 100, checked + " of 400 check");
  }

  @Sampled
  @Test
  void trickyExpressionsNeverBreakUpg() {
    for (var expression : Sample.of(15, TrickyExpressions.ALL)) {
      for (var use : RandomExpressions.USES) {
        endsAsTold(RandomExpressions.program(expression, use));
      }
    }
  }

  private static Compilation compile(String program) {
    return Programs.compile(program, FOLDER.resolve("random.upg"));
  }

  private static void endsAsTold(String program) {
    var compilation = assertTimeoutPreemptively(Duration.ofMinutes(3), () -> compile(program), program);
    compilation.program().ifPresent(checked -> {
      var diagnostics = new Diagnostics();
      var bound = Binder.bind(checked, InventoryReader.read(FOLDER.resolve("default.hosts"), diagnostics),
          Map.of("hidden", SECRET), List.of(), diagnostics);
      assertEquals("", Programs.rendered(diagnostics.sorted()), program);
      WorstCase.of(checked, Natives.all());
      WorstCase.of(bound.orElseThrow(), Natives.all());
      var bugs = new ArrayList<String>();
      var clock = new HandClock();
      var hosts = Case.read(FOLDER.resolve("random.case")).hosts(clock, line -> {});
      var run = new Run(new Program(bound.orElseThrow(), Natives.all()), Cluster.of(hosts), clock, event -> {
        if (event.toString().contains(SECRET)) {
          bugs.add("a secret is told: " + event);
        }
        if (event instanceof RunEvent.Failed failed && failed.diagnostic().code() == Code.BUG) {
          bugs.add(Programs.rendered(List.of(failed.diagnostic())));
        }
      }, Operator.answering(question -> true), Recording.none());
      try {
        assertTimeoutPreemptively(Duration.ofMinutes(3), run::execute, program);
      } catch (RuntimeException e) {
        throw new AssertionError("broke upg:\n" + program, e);
      }
      assertEquals(List.of(), bugs, program);
    });
  }
}
