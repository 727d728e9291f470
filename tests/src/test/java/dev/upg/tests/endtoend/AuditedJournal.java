package dev.upg.tests.endtoend;

import dev.upg.cli.Session;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Journal;
import dev.upg.run.state.Recording;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The journal of a run in the test's own process. It keeps a copy of the entries for {@link LastCheckRule}. Thread-safe. */
public final class AuditedJournal implements Journal {
  private final Journal journal;
  private final List<Entry> copy;

  private AuditedJournal(Journal journal, List<Entry> earlier) {
    this.journal = journal;
    this.copy = Collections.synchronizedList(new ArrayList<>(earlier));
  }

  /** For a run without a session, which doesn't record where a process begins. */
  static AuditedJournal of(Recording recording) {
    var audited = new AuditedJournal(recording.journal(), earlier(recording));
    audited.copy.add(new Entry.Began(Instant.EPOCH, "resume", "", "", 0));
    return audited;
  }

  private static List<Entry> earlier(Recording recording) {
    try {
      return recording.journal().entries();
    } catch (IOException writeOnly) {
      return recording.history().all(Entry.class).toList();
    }
  }

  /** A command line that asserts the rule after each command, also for the runs of a rehearsal. */
  public static Session session(Path folder) {
    var journals = new CopyOnWriteArrayList<AuditedJournal>();
    return new Session(folder).auditing(file -> {
      try {
        var audited = new AuditedJournal(file, file.entries());
        journals.add(audited);
        return audited;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }, () -> journals.forEach(audited -> LastCheckRule.assertOn(audited.copy())));
  }

  /** The same recording, in this journal. */
  Recording in(Recording recording) {
    return new Recording(this, recording.history(), recording.name(), recording.instructions(), recording.edits(),
        recording.selector(), recording.secretOptions());
  }

  List<Entry> copy() {
    return List.copyOf(copy);
  }

  @Override
  public void write(Entry entry) throws IOException {
    journal.write(entry);
    copy.addAll(entry.parts());
  }

  @Override
  public void keep(Entry entry) throws IOException {
    journal.keep(entry);
    copy.addAll(entry.parts());
  }

  @Override
  public List<Entry> entries() throws IOException {
    return journal.entries();
  }
}
