package dev.upg.clusters.dolphindb.script;

import dev.upg.clusters.dolphindb.model.Chunk;
import dev.upg.clusters.dolphindb.model.DolphindbModel;
import dev.upg.clusters.dolphindb.wire.Node.Refused;
import dev.upg.clusters.dolphindb.wire.Table;
import java.util.Collections;
import java.util.Comparator;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The {@code select} statements that are understood. Each reads one of two things: the chunks, or the practice table. */
record Queries(DolphindbModel model) {
  private static final String CHUNKS = "from getClusterChunksStatus\\(\\)";
  private static final Pattern TOTALS = Pattern
      .compile("select count\\(\\*\\) as cnt " + CHUNKS + " group by state, replicaCount");
  private static final Pattern UNSOUND = Pattern
      .compile("select top (\\d+) \\* " + CHUNKS + " where state != \"COMPLETE\" or replicaCount < (\\d+)");
  /** No replica of the model is ever corrupted. */
  private static final Pattern FLAGGED = Pattern.compile(
      "select top (\\d+) \\* " + CHUNKS + " where state != \"COMPLETE\"( or replicas like \"%:1:(false|true):%\")+");
  private static final Pattern LATEST = Pattern
      .compile("select top (\\d+) \\* " + CHUNKS + " order by lastUpdated desc");
  private static final Pattern ELSEWHERE = Pattern
      .compile("select count\\(\\*\\) as cnt " + CHUNKS + " where not \\((replicas like .+)\\)");
  private static final Pattern LIKE = Pattern.compile("replicas like \"(?:%,)?(\\w+):%\"");
  private static final Pattern CONTINUITY = Pattern.compile(
      "select count\\(\\*\\) as cnt, min\\(id\\) as minId, max\\(id\\) as maxId, nunique\\(id\\) as ids, max\\(time\\) as lastTime "
          + "from loadTable\\(\"dfs://stock\", \"stock\"\\)");

  static boolean isQuery(String script) {
    return script.startsWith("select ");
  }

  /** Whether it reads what only the leader has. */
  static boolean readsChunks(String script) {
    return script.contains("getClusterChunksStatus()");
  }

  Table run(String script) throws Refused {
    var views = new Views(model);
    var storage = model.storage();
    if (TOTALS.matcher(script).matches()) {
      return totals(views);
    }
    var unsound = UNSOUND.matcher(script);
    if (unsound.matches()) {
      int factor = Integer.parseInt(unsound.group(2));
      return views.chunks(storage.chunks().stream()
          .filter(chunk -> !views.state(chunk).equals("COMPLETE") || storage.live(chunk).size() < factor)
          .limit(Integer.parseInt(unsound.group(1))).toList());
    }
    var flagged = FLAGGED.matcher(script);
    if (flagged.matches()) {
      return views.chunks(storage.chunks().stream().filter(chunk -> !views.state(chunk).equals("COMPLETE"))
          .limit(Integer.parseInt(flagged.group(1))).toList());
    }
    var latest = LATEST.matcher(script);
    if (latest.matches()) {
      return views.chunks(storage.chunks().stream().sorted(Comparator.comparing(Chunk::lastUpdated).reversed())
          .limit(Integer.parseInt(latest.group(1))).toList());
    }
    var elsewhere = ELSEWHERE.matcher(script);
    if (elsewhere.matches()) {
      var nodes = LIKE.matcher(elsewhere.group(1)).results().map(found -> found.group(1)).toList();
      long count = storage.chunks().stream().filter(chunk -> Collections.disjoint(storage.live(chunk), nodes)).count();
      return new Table("cnt INT").row(count);
    }
    if (CONTINUITY.matcher(script).matches()) {
      return continuity();
    }
    throw new Refused("Not supported by the practice cluster: " + script);
  }

  private Table totals(Views views) {
    var counts = new TreeMap<String, Integer>();
    for (var chunk : model.storage().chunks()) {
      counts.merge(views.state(chunk) + " " + model.storage().live(chunk).size(), 1, Integer::sum);
    }
    var table = new Table("state STRING, replicaCount INT, cnt INT");
    counts.forEach((key, count) -> table.row(key.split(" ")[0], Integer.valueOf(key.split(" ")[1]), count));
    return table;
  }

  private Table continuity() {
    var rows = model.storage().rows();
    var times = rows.stream().map(Chunk.Row::time).max(Comparator.naturalOrder());
    var ids = rows.stream().mapToLong(Chunk.Row::id).summaryStatistics();
    return new Table("cnt INT, minId LONG, maxId LONG, ids INT, lastTime TIMESTAMP").row(rows.size(),
        rows.isEmpty() ? null : ids.getMin(), rows.isEmpty() ? null : ids.getMax(),
        (int) rows.stream().mapToLong(Chunk.Row::id).distinct().count(), times.orElse(null));
  }
}
