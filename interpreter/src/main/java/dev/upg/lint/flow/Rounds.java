package dev.upg.lint.flow;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Mark;
import dev.upg.language.command.Invocation;
import dev.upg.language.meaning.Availability;
import dev.upg.language.meaning.Availability.Proof;
import dev.upg.language.meaning.Term;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Two rounds of a loop: what the first one leaves down, and what the second one takes down then. */
public final class Rounds {
  /** What counts against a loop. */
  public enum Doubt {
    /** Only commands that are known to disrupt, and checks that are known to be blind. */
    NONE,
    /** Also what marks say about steps and checks, which way a list of problems is tested, and checks of a server that nothing has started. */
    MARKS,
    /** Also checks that are probably too weak. */
    CHECKS,
    /** Also commands that lint doesn't know. */
    COMMANDS
  }

  private final Functions functions;
  private final CheckedModule module;
  private final Foreach loop;
  private final Doubt doubt;
  private final Map<Expression, Flaw> flaws = new HashMap<>();
  private final Set<Span> read = new HashSet<>();
  private final Set<Span> stale = new HashSet<>();
  private boolean changed;
  private Health left = Health.WHOLE;

  public Rounds(Functions functions, CheckedModule module, Foreach loop, Doubt doubt) {
    this.functions = functions;
    this.module = module;
    this.loop = loop;
    this.doubt = doubt;
  }

  /** {@code around} is what the loop is in: a {@code guard} is checked before each change, and a {@code let} was read before the first. */
  public HealthPaths follow(List<Node> around, Predicate<Expression> counts) {
    var paths = new HealthPaths(functions, module, counts, Optional.of(this));
    around.forEach(outer -> Children.each(outer, this::passes));
    var body = loop.body().statements();
    paths.follow(body, Health.WHOLE).normal().ifPresent(end -> {
      changed = false;
      left = end;
      var start = end.nextRound();
      for (var outer : around) {
        start = outer instanceof Statement.Guard guard ? paths.checked(guard, guard.condition(), true, start) : start;
      }
      paths.follow(body, start);
    });
    return paths;
  }

  /** The change that no check has cleared when a round ends. */
  public Optional<Expression> unchecked() {
    return Optional.ofNullable(left.down());
  }

  boolean readsMarks() {
    return doubt != Doubt.NONE;
  }

  /** What is wrong with the check that follows a change, if one does. */
  public Optional<Flaw> flawAfter(Expression change) {
    if (left.server() == Availability.STOPPED && left.down().equals(change)) {
      return Optional.of(new Flaw(loop.variable().span(), "its stop is not always followed by a known start",
          "Start the server outside any `if`, or with `ensure`, then check its health. "
              + "If an action here starts it, mark that `## @starts`.",
          Doubt.MARKS));
    }
    return Optional.ofNullable(flaws.get(change));
  }

  /** Whether a check is strong enough for the state in which a change has left its server. */
  boolean suffices(Term check, Supplier<Proof> proof, Expression change, Availability server) {
    if (server == Availability.STOPPED) {
      // The library may have stopped it for good. Then the next round only needs a check of the remaining servers.
      return server.isUpAfter(proof.get()) || (isOfLibrary(check) && Term.of(change, module)
          .reaches(called -> called.module().isLibrary() && called.marks().has(Mark.Kind.DISRUPTS)));
    }
    if (doubt != Doubt.CHECKS || !server.isOutage() || server.isUpAfter(proof.get())) {
      return true;
    }
    // A monitor's gate covers no node by its mark, but its query can name one.
    if (server == Availability.STARTED && isOfLibrary(check) && check.isAbout(loop)) {
      return true;
    }
    flaws.putIfAbsent(change, tooWeak(check.node().span(), server));
    return false;
  }

  private static boolean isOfLibrary(Term check) {
    return check.reaches(called -> called.module().isLibrary() && called.marks().checksHealth());
  }

  private static Flaw tooWeak(Span check, Availability server) {
    if (server == Availability.STARTED) {
      return new Flaw(check, "doesn't show that the server is running",
          "Use a `wait until` that only a running server passes, or mark the probe `## @gate`.", Doubt.CHECKS);
    }
    return new Flaw(check, "no known start comes before this check",
        "If an action here starts or restarts the server, mark it `## @starts`.", Doubt.CHECKS);
  }

  boolean concerns(Term change) {
    return functions.commands().concerns(change, loop);
  }

  boolean suspects(Invocation command) {
    return doubt == Doubt.COMMANDS && functions.commands().isUnknown(command);
  }

  void passes(Node step) {
    if (step instanceof Statement.Let) {
      read.add(step.span());
      stale.remove(step.span());
    }
  }

  void disrupted() {
    stale.addAll(read);
    changed = true;
  }

  /** Whether a check shows that the server of a change is healthy again. */
  boolean clears(Term check, boolean wanted, Expression change, boolean previous) {
    if (module.isLibrary()) {
      return true;
    }
    var group = Nodes.of(loop, Term.of(loop, module)).map(Nodes::group);
    var flaw = new Conditions(new Coverage(functions.commands(), module, loop, group, previous),
        new Answers(functions.commands()), let -> stale.contains(let.span())).flaw(check, wanted)
        .filter(found -> found.doubt() == Doubt.CHECKS ? doubt == Doubt.CHECKS : found.doubt().compareTo(doubt) <= 0);
    // In the second round, a check that follows a change is meant for that one.
    flaw.filter(any -> !previous || !changed)
        .ifPresent(found -> flaws.merge(change, found, (first, later) -> previous ? first : later));
    return flaw.isEmpty();
  }
}
