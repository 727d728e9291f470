package dev.upg.run.lock;

import dev.upg.transport.host.Command;
import dev.upg.transport.host.CommandResult;
import dev.upg.transport.host.NodeScript;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** What a run couldn't send to its store, saved on the nodes that keep the cluster lock. The lock needs a majority of them, and so does this. */
public record UnsentJournal(LockTargets nodes, String run) {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  /** Leaves room for the lines of other processes in the output of {@link #load}. */
  private static final int LONGEST = CommandResult.KEPT_CHARACTERS / 2;

  /** Replaces the line saved under this fencing number. Returns whether most nodes have it. */
  public boolean save(long fence, String line) {
    return line.length() <= LONGEST
        && isMost(ask(nodes.keepers(), Optional.of(line + "\n"), "save", run, "%09d".formatted(fence),
            Integer.toString(line.length())));
  }

  /** The lines of all processes. Empty if too few nodes respond to be sure of them. */
  public Optional<List<String>> load() {
    var outputs = ask(nodes.keepers(), Optional.empty(), "load", run);
    if (!isMost(outputs)) {
      return Optional.empty();
    }
    // An earlier process may have had other keepers.
    outputs.addAll(ask(nodes.others(), Optional.empty(), "load", run));
    return Optional.of(outputs.stream().flatMap(String::lines).distinct().toList());
  }

  public void remove() {
    ask(nodes.all(), Optional.empty(), "remove", run);
  }

  private boolean isMost(List<String> outputs) {
    return outputs.size() * 2 > nodes.keepers().size();
  }

  /** The output of each node where the script succeeded. */
  private static List<String> ask(List<LockNode> asked, Optional<String> stdin, String... arguments) {
    var command = new Command(NodeScript.JOURNAL.with(List.of(arguments)),
        Optional.empty(), Optional.empty(), Map.of(), stdin, Optional.empty(), TIMEOUT, Optional.empty());
    var outputs = new CopyOnWriteArrayList<String>();
    ClusterLock.everywhere(asked, node -> {
      var result = new LockFile(node).result(command);
      if (result.succeeded() && !result.truncated()) {
        outputs.add(result.stdout());
      }
    });
    return outputs;
  }
}
