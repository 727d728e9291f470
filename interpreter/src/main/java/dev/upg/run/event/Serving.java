package dev.upg.run.event;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Whether a cluster serves, as a {@code @status} probe has found it after a failure.
 *
 * @param responding the servers that reported their version
 * @param silent the others
 * @param otherProblems those of the health check that excuses the silent servers, if any; empty if the module has no such check
 */
public record Serving(Instant at, List<String> responding, List<String> silent, Optional<List<String>> otherProblems) {
  public Serving {
    responding = List.copyOf(responding);
    silent = List.copyOf(silent);
  }

  /** With the module's name at each server and problem, where a node has those of several. */
  public Serving of(String module) {
    UnaryOperator<String> named = server -> server + " " + module;
    return new Serving(at, responding.stream().map(named).toList(), silent.stream().map(named).toList(),
        otherProblems.map(problems -> problems.stream().map(problem -> module + ": " + problem).toList()));
  }

  /** For several modules on the same nodes. The others are only known to be healthy if both have checked that. */
  public Serving and(Serving other) {
    return new Serving(at, joined(responding, other.responding), joined(silent, other.silent),
        otherProblems.flatMap(own -> other.otherProblems.map(more -> joined(own, more))));
  }

  private static List<String> joined(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }

  /** The same with each text replaced. */
  public Serving masked(UnaryOperator<String> mask) {
    return new Serving(at, responding.stream().map(mask).toList(), silent.stream().map(mask).toList(),
        otherProblems.map(problems -> problems.stream().map(mask).toList()));
  }
}
