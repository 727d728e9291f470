package dev.upg.run.eval;

import dev.upg.language.meaning.Changes;
import dev.upg.language.meaning.CheckMeaning;
import dev.upg.language.source.Span;
import dev.upg.run.bind.Bound;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A bound playbook, ready to be evaluated.
 *
 * @param natives the Java behind {@code native} declarations, by qualified name
 * @param globals parameters and groups; {@link Globals} evaluates them
 * @param checks the conditions that have been classified, each with the value with which it passes
 * @param earlier by node, the notes of earlier runs, the latest first
 * @param down what {@link DownNodes} starts with; empty where it doesn't apply
 * @param results what the library's functions have returned recently
 * @param routes how the library reaches a cluster now, such as through which node. Unlike notes, the final checks have them, and a resume doesn't
 */
public record Program(Bound bound, Map<String, NativeFunction> natives, Environment globals, HomeFolders homes,
    SideBySide sideBySide, Changes changes, Map<Map.Entry<Span, Boolean>, CheckMeaning> checks,
    Function<String, Stream<Discovery.Earlier>> earlier, Optional<DownNodes.Start> down, Doubts doubts,
    RecentResults results, Services services, Map<String, String> routes) {
  /** So many nodes are probed at the same time for the items of a list: as many as log in at once. */
  public static final int AT_ONCE = 32;

  public Program(Bound bound, Map<String, NativeFunction> natives) {
    this(bound, natives, AT_ONCE);
  }

  public Program(Bound bound, Map<String, NativeFunction> natives, int atOnce) {
    this(bound, natives, new Environment(), new HomeFolders(bound.program()),
        new SideBySide(atOnce, !bound.program().hasOtherLibrary(), !bound.program().hasOtherLibrary()),
        new Changes(bound.program().module()), new ConcurrentHashMap<>(), node -> Stream.empty(), DownNodes.of(bound),
        new Doubts(), new RecentResults(), new Services(), new ConcurrentHashMap<>());
  }

  public Program after(Function<String, Stream<Discovery.Earlier>> runs) {
    return new Program(bound, natives, globals, homes, sideBySide, changes, checks, runs, down, doubts, results,
        services, routes);
  }

  /** The most probes that may run at the same time. */
  public int atOnce() {
    return sideBySide.most();
  }

  public Program oneAtATime() {
    return probing(new SideBySide(1, sideBySide.shares(), sideBySide.checksEarly()));
  }

  /** A wait checks only at its interval, as the tests of 0.3.0 expect. */
  public Program withoutEarlyChecks() {
    return probing(new SideBySide(sideBySide.most(), sideBySide.shares(), false));
  }

  /** Sends every probe that is evaluated, one at a time, as the tests of 0.2.0 list them. */
  public Program withoutSharing() {
    return probing(new SideBySide(1, false, false));
  }

  private Program probing(SideBySide how) {
    return new Program(bound, natives, globals, homes, how, changes, checks, earlier, down, doubts, results, services,
        routes);
  }

  /** Where a failure of the whole run points. */
  public Span title() {
    return bound.program().unit().title().orElseThrow().span();
  }

  /**
   * How a run sends its probes.
   *
   * @param most how many nodes it probes at the same time for the items of lists
   * @param free held by each thread that does so
   * @param shares whether an observation sends an equal probe once; an older library relies on the order of its probes
   * @param checksEarly whether a wait starts with shorter pauses than its interval
   */
  record SideBySide(int most, Semaphore free, boolean shares, boolean checksEarly) {
    SideBySide(int most, boolean shares, boolean checksEarly) {
      this(most, new Semaphore(most), shares, checksEarly);
    }
  }
}
