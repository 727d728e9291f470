package dev.upg.rehearse.plan;

import dev.upg.run.journal.Place;

/**
 * A journal entry, or a request to a host.
 *
 * @param name the same in every run of the playbook that gets there
 * @param place as in the journal; the root if it is unknown
 * @param text a noun phrase for people
 */
public record Point(Type type, String name, Place place, String text) {
  public enum Type {
    /** The journal entry before a change. */
    INTENT,
    /** The journal entry after a change. */
    RESULT,
    /** Any other journal entry. */
    ENTRY,
    /** A command that changes a node. */
    CHANGE,
    /** A read-only command. */
    PROBE,
    /** A connection for HTTP or a database's own protocol, or any request of {@code this_machine()}. */
    CALL,
    /** One of upg's own commands, for locks and job directories. */
    INTERNAL;

    public boolean isEntry() {
      return this == INTENT || this == RESULT || this == ENTRY;
    }
  }
}
