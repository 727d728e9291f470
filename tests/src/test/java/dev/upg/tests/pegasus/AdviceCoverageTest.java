package dev.upg.tests.pegasus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.tests.check.Programs;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Notices a new command or option in a message. Follow it in {@code PegasusAdviceTest}, {@code PegasusPreflightAdviceTest} or {@code PegasusJobsTest}, then list it here. */
final class AdviceCoverageTest {
  private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");
  private static final Set<String> TRIED = Set.of("upg resume", "upg resume --accept-changes", "upg resume --rerun",
      "upg abort", "--limit", "--limit ${node.name}", "pegasus/compact", "pegasus/configuration",
      "pegasus/restart-meta-servers",
      "pegasus/scale-in", "pegasus/settings",
      "stopped", "finish", "full", "flushed", "room", "live_percentage", "lower", "gone",
      "--set gone=${(cluster.gone + leaving).join(\",\")}", "stop_command", "start_command", "unit",
      "sudo systemctl stop pegasus-{role}",
      "sudo systemctl start pegasus-{role}", "min_live_node_count_for_unfreeze",
      "node_live_percentage_threshold_for_update", "ls -d", "ddd_diagnose", "use TABLE",
      "set_app_envs rocksdb.usage_scenario normal", "${pegasus_server.start_command(pegasus_server.bin(node), role)}",
      "pegasus/upgrade", "pegasus/rollback", "allow_low_replication", "allow_freeze", "carry", "packages",
      "install_command",
      "mkdir -p build/latest/output && ln -s ../../../bin ../../../lib build/latest/output");
  /** Names of input that is wrong, and quoted facts. */
  private static final Set<String> NO_COMMANDS = Set.of("address", "address:port", "container", "home", "port", "tools",
      "archive", "version", "shell_on", "collector_config", "config", "files", "prepare", "roll", "meta_level",
      "restart_window", "bulk_load", "meta.live_percentage", "ALIVE", "UNALIVE", ".packages", "balance_cluster",
      "blind", "freezed", "pegasus_meta", "pegasus_replica", "unlisted-server",
      "${old}", "${line}", "package.previous", "server_list", "config.ini", "pegasus_server -v", "sha256sum",
      "${settings.join(\"",
      "\")}");

  @Test
  void everyAdvisedCommandIsTried() throws IOException {
    var quoted = new TreeSet<String>();
    for (var directory : List.of("playbooks/pegasus", "stdlib/src/main/resources/upg/pegasus",
        "stdlib/src/main/resources/upg/package", "stdlib/src/main/resources/upg/proc")) {
      try (var files = Files.list(Programs.ROOT.resolve(directory))) {
        for (var file : files.filter(path -> path.toString().endsWith(".upg")).toList()) {
          QUOTED.matcher(Files.readString(file).replaceAll("(?m)(^| )##? .*", "")).results()
              .forEach(found -> quoted.add(found.group(1)));
        }
      }
    }
    assertEquals(Stream.concat(TRIED.stream(), NO_COMMANDS.stream()).collect(Collectors.toCollection(TreeSet::new)),
        quoted);
  }
}
