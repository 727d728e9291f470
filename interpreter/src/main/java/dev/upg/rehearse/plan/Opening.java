package dev.upg.rehearse.plan;

import dev.upg.run.journal.Place;

/**
 * A moment before a node's stop. If the cluster changes then, the playbook can still notice it.
 *
 * @param name the same in every run that takes the same way for this node, such as {@code change-2}
 * @param text such as {@code during a pause for kv-2}
 * @param stop the place of the stop that followed
 */
public record Opening(String node, String name, String text, Place stop) {
  /** The name of the time between a kill directly before the stop, and the resume. */
  public static final String RESUME = "resume";
}
