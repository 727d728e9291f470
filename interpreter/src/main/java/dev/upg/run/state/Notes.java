package dev.upg.run.state;

import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Moment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Stream;

/** What the library or a rollback remembers of a server beyond one call, such as its process. It outlasts a resume. Thread-safe. */
public final class Notes {
  private final Map<String, Note> notes = new ConcurrentHashMap<>();
  private final Set<String> beforeRetry = ConcurrentHashMap.newKeySet();
  private final Set<Subject> recorded = ConcurrentHashMap.newKeySet();
  private final Map<String, Moment.Recovery> recoveries = new ConcurrentHashMap<>();
  private final Set<String> failingNodes = new CopyOnWriteArraySet<>();
  /** Not journaled: each process probes its nodes afresh. */
  private final Set<String> passingAgain = ConcurrentHashMap.newKeySet();
  private final Downtime downtime = new Downtime(this);
  private final AcceptOffers offers = new AcceptOffers(this);
  private volatile Optional<Notes> leader = Optional.empty();

  /** A value, and whether an earlier process of the run wrote it. */
  public record Note(String value, boolean isInherited) {}

  private record Subject(Class<?> kind, List<Object> parts) {
    static Subject of(Moment.Once moment) {
      return new Subject(moment.getClass(), moment.subject());
    }
  }

  /** From now on, these notes can be read here too. They are never written to. */
  void follow(Notes others) {
    leader = Optional.of(others);
  }

  /** Reads an entry of an earlier process. */
  void inherit(Entry entry) {
    if (entry instanceof Moment.Noted note) {
      notes.put(note.key(), new Note(note.value(), true));
    } else if (entry instanceof Moment.Once moment) {
      add(moment);
    } else if (entry instanceof Moment.Recovery recovery) {
      recoveries.put(recovery.node(), recovery);
    }
  }

  private void add(Moment.Once moment) {
    recorded.add(Subject.of(moment));
    if (moment instanceof Moment.FailedCheck check) {
      failingNodes.add(check.node());
    }
  }

  /** Records the moment unless the run has one about its subject, and returns whether it did. */
  public synchronized boolean once(Moment.Once moment, Ledger ledger) {
    if (has(moment)) {
      return false;
    }
    add(moment);
    ledger.write(now -> moment);
    return true;
  }

  /** Whether the run has a moment about the subject of this one. */
  public boolean has(Moment.Once moment) {
    return recorded.contains(Subject.of(moment)) || leader.filter(others -> others.has(moment)).isPresent();
  }

  /** The nodes that have a {@link Moment.FailedCheck}, the earliest first. */
  public List<String> failingNodes() {
    return Stream.concat(leader.stream().flatMap(others -> others.failingNodes().stream()), failingNodes.stream())
        .distinct().toList();
  }

  /** Records whether one of the {@link #failingNodes} has just passed the check that it had failed. */
  public void passesAgain(String node, boolean passes) {
    if (passes) {
      passingAgain.add(node);
    } else {
      passingAgain.remove(node);
    }
  }

  public boolean isStillFailing(String node) {
    return leader.map(others -> others.isStillFailing(node)).orElse(false)
        || (failingNodes.contains(node) && !passingAgain.contains(node));
  }

  public Optional<Moment.Recovery> recovery(String node) {
    return Optional.ofNullable(recoveries.get(node)).or(() -> leader.flatMap(others -> others.recovery(node)));
  }

  public void record(Moment.Recovery recovery, Ledger ledger) {
    recoveries.put(recovery.node(), recovery);
    ledger.write(now -> recovery);
  }

  /** A resume passes completed statements again, so a value that is already there stays as it is. */
  public void put(String key, String value, Ledger ledger) {
    if (!get(key).map(Note::value).equals(Optional.of(value))) {
      notes.put(key, new Note(value, false));
      beforeRetry.remove(key);
      ledger.write(now -> new Moment.Noted(now, key, value));
    }
  }

  /** Stores the value unless the key has one, and returns the key's value. */
  public synchronized String first(String key, String value, Ledger ledger) {
    var first = get(key).map(Note::value).orElse(value);
    put(key, first, ledger);
    return first;
  }

  /** The operator has chosen to retry, and may have worked on the nodes before that. */
  public void retried() {
    beforeRetry.addAll(notes.keySet());
  }

  public boolean isBeforeRetry(String key) {
    return beforeRetry.contains(key) || leader.filter(others -> others.isBeforeRetry(key)).isPresent();
  }

  public AcceptOffers offers() {
    return offers;
  }

  public Downtime downtime() {
    return downtime;
  }

  public Optional<Note> get(String key) {
    return Optional.ofNullable(notes.get(key)).or(() -> leader.flatMap(others -> others.get(key)));
  }
}
