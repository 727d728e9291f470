package dev.upg.clusters.hosted;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The faults that one practice cluster was asked for, and which of them have struck. Guarded by the model's monitor. */
public final class ActiveFaults {
  private final List<FaultKind> kinds;
  private final Map<FaultKind, String> active = new ConcurrentHashMap<>();
  private final Set<FaultKind> struck = new HashSet<>();

  ActiveFaults(List<FaultKind> kinds) {
    this.kinds = kinds;
  }

  /** One of the faults that every database has. */
  FaultKind named(String name) {
    return kinds.stream().filter(kind -> kind.name().equals(name)).findFirst().orElseThrow();
  }

  void add(FaultKind fault, String argument) {
    active.put(fault, argument);
  }

  void remove(FaultKind fault) {
    active.remove(fault);
  }

  public boolean has(FaultKind fault) {
    return active.containsKey(fault);
  }

  /** Of a fault that was asked for; empty text where it takes none. */
  public Optional<String> argument(FaultKind fault) {
    return Optional.ofNullable(active.get(fault));
  }

  /** Whether the fault was asked for with this node, partition or whatever it takes. */
  public boolean concerns(FaultKind fault, String name) {
    return name.equals(active.get(fault));
  }

  /** To be called when the fault's moment has come. Returns whether it was asked for, and then records that it has struck. */
  public boolean strikes(FaultKind fault) {
    if (has(fault)) {
      struck.add(fault);
    }
    return has(fault);
  }

  /** The same, if it was asked for with this server. */
  public boolean strikes(FaultKind fault, String server) {
    return concerns(fault, server) && strikes(fault);
  }

  public boolean strikesOnce(FaultKind fault) {
    return has(fault) && struck.add(fault);
  }

  public boolean strikesOnce(FaultKind fault, String server) {
    return concerns(fault, server) && struck.add(fault);
  }

  boolean hasStruck(FaultKind fault) {
    return struck.contains(fault);
  }

  /** A line for each fault that was asked for and hasn't struck, with why. */
  public List<String> idle() {
    return kinds.stream().filter(kind -> has(kind) && !hasStruck(kind) && !kind.occasion().isEmpty())
        .map(kind -> "the fault `" + kind.name() + (active.get(kind).isEmpty() ? "" : "=" + active.get(kind))
            + "` was not triggered: " + kind.occasion())
        .toList();
  }
}
