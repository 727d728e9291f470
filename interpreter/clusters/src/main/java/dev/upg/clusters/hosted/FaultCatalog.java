package dev.upg.clusters.hosted;

import dev.upg.practice.PracticeFault;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/** The faults of one database, in the order of the help. */
public final class FaultCatalog<L extends Layout> {
  /** A fault's argument: how the help shows it, which clusters can have the fault, and the valid values there. */
  public record Takes<L>(String help, Predicate<L> applies, Function<L, FaultArgument> values) {
    public Takes(String help, Function<L, FaultArgument> values) {
      this(help, layout -> true, values);
    }

    public static <L> Takes<L> nothing(Predicate<L> applies) {
      return new Takes<>("", applies, layout -> FaultArgument.NOTHING);
    }
  }

  private record Listed<L>(FaultKind kind, Takes<L> takes, String description) {}

  private final String cluster;
  private final Map<String, Listed<L>> faults = new LinkedHashMap<>();

  /** Messages name the {@code cluster}, as in {@code the practice Pegasus cluster}. */
  public FaultCatalog(String cluster) {
    this.cluster = cluster;
  }

  public FaultKind add(String name, Takes<L> takes, String description, String occasion) {
    var kind = new FaultKind(name, occasion);
    faults.put(name, new Listed<>(kind, takes, description));
    return kind;
  }

  /** Adds a fault that takes no argument. */
  public FaultKind add(String name, String description, String occasion) {
    return add(name, Takes.nothing(layout -> true), description, occasion);
  }

  public List<PracticeFault> help() {
    return faults.values().stream()
        .map(fault -> new PracticeFault(fault.kind().name(), fault.takes().help(), fault.description())).toList();
  }

  /**
   * Checks faults as given on the command line, {@code name} or {@code name=argument}.
   *
   * @throws IllegalArgumentException for a fault or argument that this cluster doesn't have; the message is for the user
   */
  public ActiveFaults parse(List<String> given, L layout) {
    var active = new ActiveFaults(faults.values().stream().map(Listed::kind).toList());
    for (var text : given) {
      var words = text.split("=", 2);
      var fault = faults.get(words[0]);
      if (fault == null) {
        throw new IllegalArgumentException(
            "Unknown fault `" + words[0] + "`; " + cluster + " has: " + String.join(", ", faults.keySet()));
      }
      if (!fault.takes().applies().test(layout)) {
        throw new IllegalArgumentException("The fault `" + words[0] + "` doesn't apply to the " + layout.description());
      }
      var values = fault.takes().values().apply(layout);
      active.add(fault.kind(), words.length > 1 ? values.checked(words[0], words[1]) : values.usual());
    }
    return active;
  }
}
