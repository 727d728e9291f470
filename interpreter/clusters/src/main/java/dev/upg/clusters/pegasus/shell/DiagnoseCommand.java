package dev.upg.clusters.pegasus.shell;

import dev.upg.clusters.pegasus.model.Gpid;
import dev.upg.clusters.pegasus.model.Partition;
import dev.upg.clusters.pegasus.model.PegasusModel;
import dev.upg.clusters.pegasus.shell.MetaLink.NoLeader;
import java.util.List;

/**
 * {@code ddd_diagnose}, with the words of {@code shell.any.ddd_diagnose} (derived): partitions that lost all replicas. Here the leader takes
 * the last server back as soon as it lives, so those that are listed wait for a server that is down, and there is nothing to propose. The
 * decrees of a log aren't modelled: they read 0.
 */
final class DiagnoseCommand extends ShellCommand {
  private static final String RULE = "    ----\n";

  DiagnoseCommand() {
    super("ddd_diagnose", List.of("g=gpid:", "d=diagnose", "a=auto_diagnose", "s=skip_prompt",
        "o=output:"),
        "[-g|--gpid appid|appid.pidx] [-d|--diagnose] [-a|--auto_diagnose]",
        "[-s|--skip_prompt] [-o|--output file_name]");
  }

  @Override
  boolean run(Options options, MetaLink metas, Console console) throws NoLeader, InterruptedException {
    var wanted = options.value('g');
    if (!wanted.isEmpty() && !wanted.matches("\\d+") && Gpid.parse(wanted).isEmpty()) {
      return false;
    }
    console.out(metas.require(Query.CONTROL, "DDD diagnose failed with error ", leader -> told(metas, options)));
    return true;
  }

  private static String told(MetaLink metas, Options options) {
    var wanted = options.value('g');
    var model = metas.model();
    var lost = model.lost().stream().filter(partition -> wanted.isEmpty() || partition.id().toString().equals(wanted)
        || String.valueOf(partition.id().table()).equals(wanted)).toList();
    var text = new StringBuilder("Total " + lost.size() + " ddd partitions:\n\n");
    for (int i = 0; i < lost.size(); i++) {
      text.append(describe(i + 1, lost.get(i), model));
      if (options.has('d')) {
        text.append("\nProposed count: 0/").append(lost.size()).append("\n\n");
      }
    }
    return text.append("Diagnose ddd done.\n").toString();
  }

  private static String describe(int number, Partition partition, PegasusModel model) {
    var dropped = new StringBuilder();
    var lastDrops = new StringBuilder();
    var drops = partition.dropped();
    for (int i = 0; i < drops.size(); i++) {
      var node = drops.get(i).node();
      boolean alive = model.cluster().alive(node);
      dropped.append("    dropped[" + i + "]: node(" + node + "), drop_time(" + Names.time(drops.get(i).at())
          + ".000), alive(" + alive + "), collected(" + alive + "), ballot(" + partition.ballot()
          + "), last_committed(0), last_prepared(0)" + mark(i, drops.size()) + "\n");
      lastDrops.append("    last_drops[" + i + "]: node(" + node + ")" + mark(i, drops.size()) + "\n");
    }
    return "(" + number + ") " + partition.id() + "\n    config: ballot(" + partition.ballot()
        + "), last_committed(0)\n" + RULE + dropped + RULE + lastDrops + RULE;
  }

  private static String mark(int i, int count) {
    return i == count - 1 ? "  <== the latest" : i == count - 2 ? "  <== the secondary latest" : "";
  }
}
