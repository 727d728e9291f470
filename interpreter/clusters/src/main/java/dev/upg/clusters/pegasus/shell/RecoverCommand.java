package dev.upg.clusters.pegasus.shell;

import dev.upg.clusters.pegasus.model.PegasusModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.lang3.StringUtils;

/**
 * {@code recover}, with the words of {@code shell.any.recover} (derived). Nothing is lost in a practice cluster, so it ends well once all
 * the servers it is given answer; what a server says that isn't told to recover isn't known.
 */
final class RecoverCommand extends ShellCommand {
  private static final String RULE = "=".repeat(29);
  private static final int USUAL_PATIENCE = 100;

  RecoverCommand() {
    super("recover", "s:w:", "[-f|--node_list_file file_name] [-s|--node_list_str str]",
        "[-w|--wait_seconds num] [-b|--skip_bad_nodes]", "[-l|--skip_lost_partitions] [-o|--output file_name]");
  }

  @Override
  boolean run(Options options, MetaLink metas, Console console) throws InterruptedException {
    var patience = options.has('w') ? options.value('w') : String.valueOf(USUAL_PATIENCE);
    if (!patience.matches("\\d{1,6}")) {
      return false;
    }
    if (!options.has('s')) {
      console.errorLine("should specify one of node_list_file/node_list_str");
      return false;
    }
    var nodes = new ArrayList<String>();
    for (var node : StringUtils.split(options.value('s'), ',')) {
      if (nodes.contains(node)) {
        console.line("duplicate replica node " + node + ", just ingore it");
      } else {
        nodes.add(node);
      }
    }
    console.line("Wait seconds: " + patience);
    console.line("Skip bad nodes: false");
    console.line("Skip lost partitions: false");
    console.line("Node list:");
    console.line(RULE);
    nodes.forEach(console::line);
    console.line(RULE);
    for (int second = 0; !recovers(nodes, metas); second++) {
      if (second == Integer.parseInt(patience)) {
        console.line("Wait recovery failed, administrator should check the meta for progress");
        return true;
      }
      metas.sleep(Duration.ofSeconds(1));
      console.line("Wait recovery for " + second + " seconds");
    }
    console.line("Recover result: " + PegasusModel.OK);
    return true;
  }

  private static boolean recovers(List<String> nodes, MetaLink metas) {
    metas.catchUp();
    var model = metas.model();
    synchronized (model) {
      return model.leader().isPresent() && nodes.stream().allMatch(node -> Names.read(node, metas.shell())
          .flatMap(model.cluster()::replica).filter(server -> server.process().running()).isPresent());
    }
  }
}
