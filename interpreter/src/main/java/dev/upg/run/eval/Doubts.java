package dev.upg.run.eval;

import dev.upg.language.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** What {@link Discovery} couldn't establish. The library reports the candidates, and asks for the guesses. Thread-safe. */
public final class Doubts {
  /** A node may be in several groups that have a variable of the same name, so the value counts too. */
  private record Guess(String node, String variable, Value value) {}

  /**
   * Several servers that all fit a node.
   *
   * @param servers a description of each
   * @param selector the variable that would select one
   */
  public record Candidates(List<String> servers, String selector) {}

  private final Set<Guess> guesses = ConcurrentHashMap.newKeySet();
  private final Map<String, Candidates> candidates = new ConcurrentHashMap<>();

  void addGuess(String node, String variable, Value value) {
    guesses.add(new Guess(node, variable, value));
  }

  public boolean isGuessed(Value.NodeRef node, String variable) {
    return guesses.contains(new Guess(node.name(), variable, node.variables().getOrDefault(variable, Value.NONE)));
  }

  /** The node's first report counts. */
  public void addCandidates(String node, Candidates several) {
    candidates.putIfAbsent(node, several);
  }

  Optional<Candidates> candidates(String node) {
    return Optional.ofNullable(candidates.get(node));
  }

  /** Each group has its own. */
  void forgetCandidates() {
    candidates.clear();
  }
}
