package dev.upg.rehearse;

import dev.upg.language.source.Span;
import java.util.Locale;
import java.util.Optional;

/**
 * An invariant that didn't hold.
 *
 * @param subject the setting, or the title of the user's invariant; otherwise empty
 * @param message what was wrong, such as {@code balancer is off, expected on}
 * @param at the statement that broke it, if that is known
 */
public record Violation(Invariant invariant, String subject, String message, Optional<Span> at) {
  public enum Invariant {
    /** The playbook takes no server down while too many others are down. */
    AVAILABILITY("no more servers down than allowed"),
    /** Where the leader can hand over, it has done so before its stop. */
    HAND_OVER("the leader hands over before its stop"),
    /** No restart or unrepeatable change happens more often than in the undisturbed run, and an abort starts nothing new. */
    CHANGED_ONCE("each node changed once"),
    /** Settings end as they started. */
    SETTINGS_RESTORED("all settings restored"),
    /** No job directory, lock or stray file remains. */
    NOTHING_LEFT("nothing left on any node"),
    /** The run can be finished, and the cluster then matches the undisturbed one. */
    SAME_END("same result as the undisturbed run"),
    /** After a success, each server is healthy and on the right version. */
    NO_FALSE_SUCCESS("no success reported for an unfinished node"),
    /** The cluster's client finds all of its acknowledged writes. */
    NO_LOST_WRITES("no acknowledged write lost"),
    /** A resumed run sends each change to the same node, and in the same words, as the undisturbed run. */
    SAME_REQUESTS("same commands as the undisturbed run"),
    /** No loop takes down a node outside {@code --limit}. */
    LIMIT("no node outside --limit taken down"),
    /** No secret is in the journal, or in upg's directories on a node. */
    SECRETS("no secret in a file that upg wrote"),
    /** What a run says about nodes, settings and health when it exits is true. */
    TRUE_SUMMARY("the run's summary matches the cluster"),
    /** The user's own. */
    CUSTOM("invariants in cluster.yml");

    private final String title;

    Invariant(String title) {
      this.title = title;
    }

    public String id() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String title() {
      return title;
    }
  }
}
