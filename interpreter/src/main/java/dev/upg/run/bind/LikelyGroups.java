package dev.upg.run.bind;

import dev.upg.language.diagnostic.Spelling;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Guesses which of an inventory's groups a playbook means, for a hint. */
final class LikelyGroups {
  /** What else inventories call the servers of a database. */
  private static final Map<String, String> OTHER_NAMES = Map.of("patroni",
      "patroni|postgres(ql)?|(?<![a-z])pg(sql)?(?![a-z])",
      "kafka", "kafka|broker", "zookeeper", "zookeeper|(?<![a-z])zk", "redis", "redis|valkey");
  /** Words that say nothing about a group, as in {@code etcd_cluster}. */
  private static final String GENERIC = "cluster|node|server|host|member|ensemble|quorum|group|all|db";
  /** Words for a part of one cluster, as in {@code kafka_controller}. */
  private static final String ROLES = "broker|controller|master|primary|leader|slave|replica|standby|follower|observer|seed";

  /** Software that runs beside a database. */
  private static final Pattern COMPANIONS = Pattern
      .compile("(?i)connect|exporter|client|proxy|registry|mirror|backup|[-_](ui|rest)$");

  private LikelyGroups() {}

  /**
   * The values for {@code --group}, the most likely first.
   *
   * @param groups those that nothing else uses
   * @param least how many nodes the playbook needs
   */
  static List<String> among(Map<String, Set<String>> groups, String wanted, long least) {
    var database = OTHER_NAMES.getOrDefault(wanted, Pattern.quote(wanted));
    var named = groups.keySet().stream().filter(Pattern.compile("(?i)" + database).asPredicate()).toList();
    var usual = named.stream()
        .filter(
            name -> name.replaceAll("(?i)(" + String.join("|", database, GENERIC, ROLES) + ")s?|[-_.]", "").isEmpty())
        .toList();
    // The usual names are the parts of one cluster. A group that another one contains adds nothing.
    var parts = new ArrayList<String>();
    var nodes = new HashSet<String>();
    usual.stream().sorted(Comparator.comparingInt(name -> -groups.getOrDefault(name, Set.of()).size()))
        .filter(name -> nodes.addAll(groups.getOrDefault(name, Set.of()))).forEachOrdered(parts::add);
    if (nodes.size() >= least) {
      return List.of(String.join(",", parts));
    }
    var large = groups.keySet().stream()
        .filter(name -> !COMPANIONS.matcher(name).find() && groups.getOrDefault(name, Set.of()).size() >= least)
        .toList();
    var similar = large.size() == 1 ? large : large.stream().filter(named::contains).toList();
    return similar.isEmpty() ? Spelling.nearest(wanted.toLowerCase(Locale.ROOT), large).stream().toList() : similar;
  }
}
