package dev.upg.run.eval;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.FindingCode;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.meaning.ChangeMeaning;
import dev.upg.language.source.Span;
import dev.upg.run.effect.Failure;
import dev.upg.run.journal.Moment.Recovery.Progress;
import dev.upg.run.journal.Place;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Refuses to continue a rollback while a node may be down, and says what to do. {@link DownNodes} decides when that matters. */
record SecondOutage(Frame frame) {
  private static final String ACCEPT = FindingCode.MAY_BE_DOWN;

  /** Fails unless these nodes are up before a change of {@code next}. */
  void requireUp(List<String> nodes, String next, ChangeMeaning change, Span at) {
    var down = unexcused(nodes.stream().filter(node -> !stateOf(node).is(Progress.UP)));
    if (down.isEmpty()) {
      return;
    }
    var refusal = refusal(down, "`" + next + "` was not changed", at, "this could take a second server down");
    if (frame.section().isOfScope() && !change.isMarked()) {
      refusal = refusal.help("If this command stops no server, call it through a script without `stop` in its name, "
          + "such as `./pause-balancer`.");
    }
    boolean isUnchecked = down.stream().anyMatch(node -> stateOf(node).is(Progress.CHANGED));
    if (isUnchecked) {
      refusal = refusal
          .help("End each node's turn with a `wait until` for its health, or `require` a `@gate node` probe.")
          .help(
              "Mark a function `@starts` if upg doesn't recognize its start, or `@prepares` if it only uploads files.")
          .help("If the playbook stops all servers on purpose, mark the function that does so `@interlock`.");
    }
    if (down.stream().allMatch(node -> !stateOf(node).hasFailed() && isReturned(node))
        && !frame.section().turns().isEmpty()) {
      // A rollback that has changed something stays open, and blocks the next one.
      var abort = frame.ledger().state().changedNodes(Place.ROOT).isEmpty() ? "" : "`upg abort` and ";
      refusal = refusal.help("If a later loop " + (isUnchecked ? "checks" : "returns")
          + " it, run " + abort + "`upg rollback --limit " + String.join(",", down) + "` first, then `upg rollback`.");
    }
    throw withOverrides(refusal, down);
  }

  /** Fails unless the rollback has brought back those of these nodes that are within its limit. */
  void requireReturned(List<String> nodes) {
    var left = unexcused(nodes.stream().filter(node -> stateOf(node).isInLimit())
        .filter(node -> stateOf(node).is(Progress.UNTOUCHED) || stateOf(node).hasFailed()));
    if (!left.isEmpty()) {
      throw withOverrides(refusal(left, "The rollback is not complete", frame.program().title(),
          "this playbook hasn't brought it back"), left);
    }
  }

  /** Those that the operator has neither given up nor vouched for. */
  private List<String> unexcused(Stream<String> nodes) {
    var down = nodes.filter(node -> !frame.ledger().isGivenUp(node)).toList();
    var reason = down.isEmpty() ? Optional.<String>empty() : Findings.acceptance(ACCEPT, frame);
    if (reason.isEmpty()) {
      return down;
    }
    down.forEach(node -> Findings.accept(ACCEPT, Optional.of(node), "may be down", reason.get(), frame));
    return List.of();
  }

  private static Diagnostic refusal(List<String> down, String consequence, Span at, String label) {
    return Diagnostic.failed(Code.SECOND_OUTAGE, consequence + ": " + Names.of(down) + " may still be down", at, label);
  }

  private static Failure withOverrides(Diagnostic refusal, List<String> down) {
    return Failure.ofRefusal(refusal.help("If you have started it and it is healthy, add `--accept '" + ACCEPT
        + "=REASON'`. If it will never return, add `--give-up " + String.join(",", down) + " --reason TEXT`."));
  }

  /** Whether this rollback or a later one has the node. */
  private boolean isReturned(String node) {
    return stateOf(node).isInLimit() || frame.program().bound().undone().orElseThrow().postponed().contains(node);
  }

  private DownNode stateOf(String name) {
    return new DownNode(name, frame);
  }
}
