package dev.upg.tests.adversary;

import dev.upg.run.journal.RunFiles;
import dev.upg.run.journal.RunStore;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** One process's view of a store. It has the files of each run, the oldest run first. */
record MemoryRuns(List<Map<String, ByteArrayOutputStream>> runs, BooleanSupplier isAlive) implements RunStore {
  RunFiles get(int index) {
    return new MemoryRun("20260101-000000-000" + index, runs.get(index), isAlive);
  }

  @Override
  public RunFiles create(Instant now) {
    runs.add(new ConcurrentHashMap<>());
    return get(runs.size() - 1);
  }

  @Override
  public List<RunFiles> list(String prefix) {
    return IntStream.range(0, runs.size()).mapToObj(this::get).filter(run -> run.name().startsWith(prefix)).toList()
        .reversed();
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
