package dev.upg.clusters.openmldb.model;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** A tablet's process with what it has loaded, and its disk. Changed by the model only. */
public final class Tablet {
  private final Component component;
  private final Map<PartitionId, Copy> copies = new TreeMap<>();
  private final Map<PartitionId, Long> disk = new HashMap<>();
  /** The term in each {@code table_meta.txt}. Only a load that names a term updates it. */
  private final Map<PartitionId, Long> storedTerms = new HashMap<>();
  private Duration extraLoading = Duration.ZERO;
  private boolean full;
  private boolean lagging;
  private boolean refusesWrites;

  Tablet(Component component) {
    this.component = component;
  }

  public Component component() {
    return component;
  }

  public String endpoint() {
    return component.endpoint();
  }

  /** What it has in memory, by tid and pid. */
  public Map<PartitionId, Copy> copies() {
    return copies;
  }

  public Optional<Copy> copy(PartitionId id) {
    return component.serves() ? Optional.ofNullable(copies.get(id)) : Optional.empty();
  }

  void put(PartitionId id, Copy copy) {
    copies.put(id, copy);
  }

  /** Loads a partition from its disk. */
  void load(PartitionId id, boolean leads, OptionalLong term, Instant loadedAt) {
    term.ifPresent(named -> storedTerms.put(id, named));
    long stored = storedTerms.getOrDefault(id, Partition.FIRST_TERM);
    put(id, new Copy(leads, onDisk(id).orElse(0L), leads ? stored : 0, loadedAt.plus(extraLoading)));
  }

  /** Whether its copy takes entries from this leader. In follower mode, a tablet accepts any term. */
  boolean accepts(PartitionId id, Copy leader) {
    return copy(id).filter(copy -> !copy.isStalled()).filter(copy -> refusesWrites || copy.term() <= leader.term())
        .isPresent();
  }

  void drop(PartitionId id) {
    storedTerms.remove(id);
    copies.remove(id);
    disk.remove(id);
  }

  /** The process is gone; what it has got is on its disk. */
  void end() {
    copies.forEach((id, copy) -> disk.put(id, copy.offset()));
    copies.clear();
    refusesWrites = false;
  }

  /** {@code SetMode}. */
  public void refuseWrites(boolean refuses) {
    refusesWrites = refuses;
  }

  public boolean refusesWrites() {
    return refusesWrites;
  }

  /** The largest offset on its disk; none: it has never had the partition, or lost it. */
  Optional<Long> onDisk(PartitionId id) {
    return Optional.ofNullable(disk.get(id));
  }

  /** A snapshot was sent to it. */
  void save(PartitionId id, long offset) {
    disk.put(id, offset);
  }

  /** It follows slowly: its copies are called alive long before they have all. */
  public void lag() {
    lagging = true;
  }

  /** How many rows of a partition it takes from the leader in a step of the model: ten thousand, or two a second. */
  long takes(Instant now) {
    return !lagging ? 10_000 : now.toEpochMilli() % 500 < 100 ? 1 : 0;
  }

  public void loseDisk() {
    disk.clear();
  }

  public void fill() {
    full = true;
  }

  /** Whether its memory has no room for another replica. */
  boolean isFull() {
    return full;
  }

  public void loadSlowly(Duration extra) {
    extraLoading = extra;
  }

  Duration extraLoading() {
    return extraLoading;
  }
}
