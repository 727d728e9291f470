package dev.upg.cli.options;

import dev.upg.practice.PracticeShape;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A checked command line of {@code upg run}.
 *
 * @param groups as {@link GroupOption#groups()}
 * @param settings of {@code --set}, by name
 * @param givenUp the reason for each node that is dead from the start
 * @param practice present: on a practice cluster
 * @param window as {@link WindowOptions#facts}; on a resume, only what overrides the run's
 */
public record RunOptions(Path playbook, List<Path> inventories, Map<String, List<String>> groups,
    Map<String, String> settings, Optional<Path> settingsFile, List<String> limit, Map<String, String> givenUp,
    Optional<Practice> practice, Access access, Map<String, String> window, RunPolicy policy) {
  public enum Format { text, json }

  public RunOptions with(RunPolicy other) {
    return new RunOptions(playbook, inventories, groups, settings, settingsFile, limit, givenUp, practice, access,
        window, other);
  }

  /** For the rollback of this run: the same way to the nodes, and no maintenance window. */
  public RunOptions rollingBack(Path rollback, Map<String, String> parameters, List<String> nodes,
      Map<String, String> dead, RunPolicy how) {
    return new RunOptions(rollback, inventories, groups, parameters, settingsFile, nodes, dead, practice, access,
        Map.of(), how);
  }

  /**
   * The way to the nodes.
   *
   * @param transport empty: nobody has said
   * @param vaultIds as {@link VaultOptions#ids()}
   */
  public record Access(Optional<Path> sshConfig, Optional<Transport> transport, List<String> vaultIds,
      boolean asksSudoPassword, boolean readsAnsibleConfig) {}

  /**
   * @param folder describes a cluster of real servers; empty for a built-in simulation, or for the servers of the archives in {@code shape}
   * @param speed how many times faster than real time a simulation runs; empty to skip waits
   * @param local where {@code this_machine()} runs commands; empty if it must not be used
   */
  public record Practice(Optional<Path> folder, Optional<Double> speed, List<String> faults, PracticeShape shape,
      Optional<Path> local) {
    public boolean isSimulated() {
      return folder.isEmpty() && !shape.namesArchive();
    }
  }
}
