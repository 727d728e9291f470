package dev.upg.run.state;

import dev.upg.run.journal.Entry;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** What the library remembers of a server beyond one call, such as its process. It outlasts a resume. Thread-safe. */
public final class Notes {

  private final Map<String, Note> notes = new ConcurrentHashMap<>();
  private volatile Optional<Notes> leader = Optional.empty();

  /** A value, and whether an earlier process of the run wrote it. */
  public record Note(String value, boolean isInherited) {}

  /** From now on, these notes can be read here too. They are never written to. */
  void follow(Notes others) {
    leader = Optional.of(others);
  }

  /** Reads an entry of an earlier process. */
  void inherit(Entry entry) {
    of(entry).ifPresent(note -> notes.put(note.getKey(), new Note(note.getValue(), true)));
  }

  /** The key and the value of an entry that is a note. */
  public static Optional<Map.Entry<String, String>> of(Entry entry) {
    if (!(entry instanceof Entry.Moment moment && moment.what() == Entry.Moment.Kind.NOTED)) {
      return Optional.empty();
    }
    int end = moment.text().lastIndexOf('\n');
    return Optional.of(Map.entry(moment.text().substring(0, Math.max(0, end)), moment.text().substring(end + 1)));
  }

  /**
   * A resume passes completed statements again, so a value that is already there stays as it is.
   *
   * @param value one line
   */
  public void put(String key, String value, Ledger ledger) {
    if (!get(key).map(Note::value).equals(Optional.of(value))) {
      notes.put(key, new Note(value, false));
      ledger.write(now -> new Entry.Moment(now, Entry.Moment.Kind.NOTED, key + "\n" + value));
    }
  }

  /** Stores the value unless the key has one, and returns the key's value. */
  public synchronized String first(String key, String value, Ledger ledger) {
    var first = get(key).map(Note::value).orElse(value);
    put(key, first, ledger);
    return first;
  }

  public Optional<Note> get(String key) {
    return Optional.ofNullable(notes.get(key)).or(() -> leader.flatMap(others -> others.get(key)));
  }
}
