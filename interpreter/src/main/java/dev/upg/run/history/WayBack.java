package dev.upg.run.history;

import dev.upg.language.diagnostic.Names;
import dev.upg.language.source.Lines;
import dev.upg.run.event.ClusterStatus.Command;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a rollback of a run would return, according to its journal.
 *
 * @param playbook the one that rolls it back, as it would be typed
 * @param nodes those that the run has changed, each with the parameters that return it. Those that may be down come first
 * @param obstacle why they can't return
 */
public record WayBack(String playbook, Map<String, Map<String, String>> nodes, Optional<String> obstacle) {
  /** The fact that names the playbook. */
  public static final String PLAYBOOK = "rollback";
  /** The fact of a rollback that names the run which it undoes. */
  public static final String ROLLS_BACK = "rolls-back";
  /** Begins the facts of a rollback with what that run still had set. */
  public static final String INHERITED = "inherited ";
  /** The parameter that gets a node's former version. */
  public static final String VERSION = "version";

  /** The selected nodes by their parameters, with these replaced. One run returns the nodes of one entry. */
  private Map<Map<String, String>, List<String>> batches(Predicate<String> isSelected, Map<String, String> given) {
    var batches = new LinkedHashMap<Map<String, String>, List<String>>();
    nodes.forEach((node, recorded) -> {
      var parameters = new TreeMap<>(recorded);
      parameters.putAll(given);
      if (isSelected.test(node)) {
        batches.computeIfAbsent(parameters, any -> new ArrayList<>()).add(node);
      }
    });
    return batches;
  }

  /** The {@link #batches} in the order of their runs. No run has a healthy node while a later one has a node that may be down. */
  public List<Map.Entry<Map<String, String>, List<String>>> inOrder(Predicate<String> isSelected,
      Predicate<String> mayBeDown, Map<String, String> given) {
    var down = batches(isSelected.and(mayBeDown), given);
    if (down.size() > 1) {
      return Stream.of(down, batches(isSelected.and(mayBeDown.negate()), given))
          .flatMap(some -> some.entrySet().stream()).toList();
    }
    return batches(isSelected, given).entrySet().stream()
        .sorted(Comparator.comparing(batch -> !down.containsKey(batch.getKey()))).toList();
  }

  /** Such as {@code kv-1, kv-2 to 3.4.23}. */
  public String text() {
    return text(batches(node -> true, Map.of()).entrySet());
  }

  public static String text(Collection<Map.Entry<Map<String, String>, List<String>>> batches) {
    return batches.stream().map(batch -> text(batch.getValue(), batch.getKey()))
        .collect(Collectors.joining("; "));
  }

  public static String text(List<String> nodes, Map<String, String> parameters) {
    return Names.of(nodes) + " to " + Lines.squeezed(parameters.getOrDefault(VERSION, "the state before the run"));
  }

  /** The line of a summary that offers it, or says why not. */
  public Command command(String typed) {
    return obstacle.map(why -> new Command("rollback", "not possible", why))
        .orElseGet(() -> new Command("rollback", typed, "returns " + text()));
  }
}
