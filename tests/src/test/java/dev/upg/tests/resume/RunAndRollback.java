package dev.upg.tests.resume;

import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunStore;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** One process's view of a store with a run, and with room for its rollback. */
record RunAndRollback(MemoryStore run, MemoryStore rollback) implements RunStore {
  @Override
  public RunFiles create(Instant now) {
    return rollback;
  }

  @Override
  public List<RunFiles> list(String prefix) {
    return Stream.of(rollback, run).flatMap(one -> one.list(prefix).stream()).toList();
  }

  @Override
  public List<RunFiles> unfinished() {
    return list("");
  }

  @Override
  public String location() {
    return "memory";
  }
}
