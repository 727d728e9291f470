package dev.upg.run.journal;

import java.io.IOException;

/** A journal that no other process can write until this one closes it. */
public interface OpenJournal extends Journal, AutoCloseable {
  @Override
  void close() throws IOException;
}
