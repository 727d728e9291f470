package dev.upg.run.journal;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Where runs are kept. Lists are newest first. */
public interface RunStore extends AutoCloseable {
  RunFiles create(Instant now) throws IOException;

  /** The runs whose names start with the prefix. */
  List<RunFiles> list(String prefix) throws IOException;

  /** The runs that have neither succeeded nor been aborted. */
  List<RunFiles> unfinished() throws IOException;

  /** The path, or the URL without the password. */
  String location();

  /** See {@link RunFiles#storeOption}. */
  default String option() {
    return "";
  }

  /** Its credentials, to mask in output. */
  default List<String> secrets() {
    return List.of();
  }

  /** Whether other machines and clusters use it too. */
  default boolean isShared() {
    return false;
  }

  /** The cluster that new runs belong to, and that lists are limited to. */
  default Optional<String> cluster() {
    return Optional.empty();
  }

  /** The same store, for the cluster of one of its runs. Closing either closes both. */
  default RunStore ofCluster(RunFiles run) throws IOException {
    return this;
  }

  @Override
  default void close() {}
}
