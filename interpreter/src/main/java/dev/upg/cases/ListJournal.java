package dev.upg.cases;

import dev.upg.run.history.History;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Journal;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A journal in memory. It can be read while it is written, which retrying a statement requires. */
public final class ListJournal implements Journal {
  private final List<Entry> entries;

  public ListJournal() {
    this(List.of());
  }

  /** @param before what earlier processes wrote */
  public ListJournal(List<Entry> before) {
    entries = new CopyOnWriteArrayList<>(before);
  }

  @Override
  public void write(Entry entry) {
    entries.addAll(entry.parts());
  }

  @Override
  public void keep(Entry entry) {
    entries.addAll(entry.parts());
  }

  @Override
  public List<Entry> entries() {
    return List.copyOf(entries);
  }

  public History history() {
    return entries.isEmpty() ? History.none() : History.of(entries());
  }
}
