package dev.upg.rehearse.plan;

import dev.upg.run.journal.Entry;
import java.util.List;
import java.util.Set;

/**
 * The playbook took a node out of service.
 *
 * @param by the last change for that node
 * @param others the nodes of its groups that were down already
 * @param unchecked those of them that are up again, but that the playbook hasn't checked since a {@code @disrupts} action
 * @param batch the nodes that the playbook was working on
 */
public record Takedown(String node, Entry.Intent by, Set<String> others, Set<String> unchecked, Set<String> batch) {
  /** How many of the node's outages came from a command that upg knows as a stop or restart. */
  public static long knownStops(List<Takedown> takedowns, String node) {
    return takedowns.stream().filter(takedown -> takedown.node.equals(node) && takedown.by.meaning().takesDown())
        .count();
  }
}
