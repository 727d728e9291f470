package dev.upg.run.history;

import dev.upg.language.diagnostic.Names;
import dev.upg.language.source.Lines;
import dev.upg.language.value.Version;
import dev.upg.run.event.ClusterStatus.Command;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a rollback of a run would return, according to its journal.
 *
 * @param playbook the one that rolls it back, as it would be typed
 * @param nodes those that the run has changed, each with the parameters that return it. Those that may be down come first
 * @param reported by node, the version that it reported before the run. Its parameter may be a package's version instead
 * @param obstacle why they can't return
 */
public record WayBack(String playbook, Map<String, Map<String, String>> nodes, Map<String, String> reported,
    Optional<String> obstacle) {
  /** The fact that names the playbook. */
  public static final String PLAYBOOK = "rollback";
  /** Instead of that: the parameters for which there is a rollback, as a message names them. */
  public static final String ONLY_FOR = "rollback-only-for";
  /** The fact of a rollback that names the run which it undoes. */
  public static final String ROLLS_BACK = "rolls-back";
  /** The fact of a rollback with the version of {@code --to}. */
  public static final String GOAL = "rolls-back-to";
  /** Begins the facts of a rollback with what that run still had set. */
  public static final String INHERITED = "inherited ";
  /** The parameter that gets a node's former version. */
  public static final String VERSION = "version";
  /** The library's parameter with the SHA-256 of each archive that the run has installed on a node, or {@code unknown}. */
  public static final String UNDOES = "undoes";
  /** The library's parameter with the run whose files are restored. */
  public static final String RESTORE_FILES = "restore_files";
  /** What the library records of the changes besides the programs: the words {@code files} and {@code command}. */
  public static final String UNDOES_CHANGES = "undoes_changes";

  public WayBack only(Collection<String> selected) {
    var some = new LinkedHashMap<>(nodes);
    some.keySet().retainAll(Set.copyOf(selected));
    return new WayBack(playbook, some, reported, obstacle);
  }

  /** The same, with an obstacle if one of its nodes is among these. */
  public WayBack needing(List<String> unreachable) {
    var needed = unreachable.stream().filter(nodes::containsKey).toList();
    return needed.isEmpty() || obstacle.isPresent()
        ? this
        : new WayBack(playbook, nodes, reported, Optional.of("it needs a connection to " + Names.of(needed)));
  }

  /** With defaults for the parameters that weren't recorded, and with those that replace the recorded ones. */
  public WayBack with(Map<String, String> defaults, Map<String, String> given) {
    var changed = new LinkedHashMap<String, Map<String, String>>();
    nodes.forEach((node, recorded) -> {
      var parameters = new TreeMap<>(defaults);
      parameters.putAll(recorded);
      parameters.putAll(given);
      changed.put(node, parameters);
    });
    return new WayBack(playbook, changed, reported, obstacle);
  }

  /** The version that the node returns to. */
  public Optional<String> former(String node) {
    return Optional.ofNullable(reported.get(node)).or(() -> parameter(node));
  }

  private Optional<String> parameter(String node) {
    return Optional.ofNullable(nodes.getOrDefault(node, Map.of()).get(VERSION));
  }

  /** False if the run has recorded an empty version for the node, as a restart does. */
  public boolean changesVersion(String node) {
    return nodes.containsKey(node) && !parameter(node).equals(Optional.of(""));
  }

  /** Whether the node returns to this version of its server or its package. If none was recorded, it can be given any. */
  public boolean leadsTo(String node, String version) {
    return !differ(former(node), Optional.of(version)) || parameter(node).equals(Optional.of(version));
  }

  /** The oldest of the versions that the nodes return to. */
  public Optional<String> oldestVersion() {
    return nodes.keySet().stream().filter(this::changesVersion).flatMap(node -> former(node).stream())
        .filter(Version::isValid)
        .min(Comparator.comparing(Version::parse));
  }

  public static boolean isSame(String one, String other) {
    return one.equals(other)
        || (Version.isValid(one) && Version.isValid(other) && Version.parse(one).equals(Version.parse(other)));
  }

  /** Whether both versions are known, and not the same. */
  public static boolean differ(Optional<String> one, Optional<String> other) {
    return one.isPresent() && other.isPresent() && !isSame(one.get(), other.get());
  }

  /** The selected nodes by their parameters. One run returns the nodes of one entry. */
  private Map<Map<String, String>, List<String>> batches(Predicate<String> isSelected) {
    var batches = new LinkedHashMap<Map<String, String>, List<String>>();
    nodes.forEach((node, parameters) -> {
      if (isSelected.test(node)) {
        batches.computeIfAbsent(parameters, any -> new ArrayList<>()).add(node);
      }
    });
    return batches;
  }

  /** The {@link #batches} in the order of their runs. No run has a healthy node while a later one has a node that may be down. */
  public List<Map.Entry<Map<String, String>, List<String>>> inOrder(Predicate<String> mayBeDown) {
    var down = batches(mayBeDown);
    if (down.size() > 1) {
      return Stream.of(down, batches(mayBeDown.negate())).flatMap(some -> some.entrySet().stream()).toList();
    }
    return batches(node -> true).entrySet().stream()
        .sorted(Comparator.comparing(batch -> !down.containsKey(batch.getKey()))).toList();
  }

  /** Such as {@code kv-1, kv-2 to 3.4.23}. */
  public String text() {
    return text(batches(node -> true).entrySet());
  }

  public static String text(Collection<Map.Entry<Map<String, String>, List<String>>> batches) {
    return batches.stream().map(batch -> text(batch.getValue(), batch.getKey()))
        .collect(Collectors.joining("; "));
  }

  public static String text(List<String> nodes, Map<String, String> parameters) {
    var version = parameters.getOrDefault(VERSION, "");
    if (!version.isEmpty()) {
      return Names.of(nodes) + " to " + Lines.squeezed(version);
    }
    return Names.of(nodes) + " to the " + (changes(parameters).contains("files") ? "files" : "state")
        + " before the run";
  }

  /** The words of {@link #UNDOES_CHANGES} in a node's parameters. */
  public static List<String> changes(Map<String, String> parameters) {
    return List.of(parameters.getOrDefault(UNDOES_CHANGES, "").split(" ", -1));
  }

  /** The line of a summary that offers it, or says why not. */
  public Command command(String typed, List<String> unreachable) {
    var condition = needing(unreachable).obstacle.map(why -> "; " + why).orElse("");
    return obstacle.map(why -> new Command("rollback", "not possible", why))
        .orElseGet(() -> new Command("rollback", typed, "returns " + text() + condition));
  }
}
