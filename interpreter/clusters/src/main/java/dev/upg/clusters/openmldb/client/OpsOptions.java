package dev.upg.clusters.openmldb.client;

import java.util.HashMap;
import java.util.List;

/** The command line of {@code openmldb_ops.py}, as python's optparse reads it: {@code --name=value}, {@code --name value}, unique beginnings. */
record OpsOptions(String folder, String binary, String zookeeper, String root, String command, List<String> endpoints,
    String statfile, boolean allowsSingleReplica, String database, String filter) {
  private static final List<String> NAMES = List.of("openmldb_bin_path", "zk_cluster", "zk_root_path", "cmd",
      "endpoints", "statfile", "allow_single_replica", "db", "filter");

  /** @throws IllegalArgumentException for an option that there isn't, with optparse's words */
  static OpsOptions parse(String folder, List<String> words) {
    var values = new HashMap<String, String>();
    for (int i = 0; i < words.size(); i++) {
      var parts = words.get(i).split("=", 2);
      var given = parts[0].replaceFirst("^--", "");
      var matching = NAMES.stream().filter(name -> name.equals(given)).findFirst()
          .or(() -> NAMES.stream().filter(name -> name.startsWith(given)).findFirst());
      if (!parts[0].startsWith("--") || matching.isEmpty()) {
        throw new IllegalArgumentException("no such option: " + parts[0]);
      }
      boolean isFlag = matching.get().equals("allow_single_replica");
      values.put(matching.get(),
          isFlag ? "true" : parts.length > 1 ? parts[1] : i + 1 < words.size() ? words.get(++i) : "");
    }
    return new OpsOptions(folder, values.getOrDefault("openmldb_bin_path", ""), values.getOrDefault("zk_cluster", ""),
        values.getOrDefault("zk_root_path", ""), values.getOrDefault("cmd", "None"),
        values.containsKey("endpoints") ? List.of(values.get("endpoints").split(",")) : List.of(),
        values.getOrDefault("statfile", ".stat"), values.containsKey("allow_single_replica"),
        values.getOrDefault("db", ""), values.getOrDefault("filter", ""));
  }
}
