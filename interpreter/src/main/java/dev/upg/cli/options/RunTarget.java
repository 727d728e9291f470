package dev.upg.cli.options;

import dev.upg.inventory.HostServers;
import dev.upg.inventory.Inventory;
import dev.upg.practice.Measurement;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A playbook with the inventory, the defaults of parameters and the OpenSSH configuration that it is run with.
 *
 * @param measurements to be asked at the end of the run
 * @param remarks to be asked then, too
 */
public record RunTarget(Optional<Inventory> inventory, Map<String, Object> settings, Optional<Path> sshConfig,
    Optional<String> practice, Supplier<List<Measurement>> measurements, Supplier<List<String>> remarks) {
  public RunTarget with(Map<String, Object> parameters) {
    return new RunTarget(inventory, parameters, sshConfig, practice, measurements, remarks);
  }

  public RunTarget withServers(List<HostServers> servers) {
    return new RunTarget(inventory.map(hosts -> hosts.with(servers)), settings, sshConfig, practice, measurements,
        remarks);
  }
}
