package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Seed;
import dev.upg.practice.ClusterControl;
import dev.upg.practice.PracticeCluster;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.ObjectMapper;

/** An upgrade with hooks and a file, whose new version doesn't start on one server. The operator types the screen's rollback. */
record WayBack(PracticeCluster cluster, Path playbook, Path folder, Upg upg) {
  private static final List<String> POSITIONS = List.of("first", "middle", "last");
  private static final Pattern OFFER = Pattern.compile("(?m)^rollback +upg (rollback\\b.*?)(?: {3}.*)?$");

  /** Runs a command that must end with this status, and returns its output. */
  @FunctionalInterface
  interface Upg { String expect(int status, List<String> arguments) throws Exception; }

  /** @param wanted {@code first}, {@code middle} or {@code last}; without it, {@code -Dposition} or else the seed decides */
  void prove(Optional<String> wanted) throws Exception {
    var database = playbook.getParent().getFileName().toString();
    var position = wanted.orElse(
        System.getProperty("position",
            POSITIONS.get(Math.floorMod(Seed.VALUE + database.hashCode(), POSITIONS.size()))));
    var control = cluster.control();
    var before = control.state();
    var options = options();
    var order = servers(upg.expect(0, Stream.concat(Stream.of("plan", "-v"), options.stream()).toList()));
    var broken = order.get(switch (position) {
      case "first" -> 0;
      case "middle" -> order.size() / 2;
      case "last" -> order.size() - 1;
      default -> throw new AssertionError("expected one of " + POSITIONS + ", found " + position);
    });
    control.inject(ClusterControl.NEVER_STARTS, broken);
    var failure = upg.expect(3, Stream.concat(Stream.of("run", "--yes"), options.stream()).toList());
    assertFalse(control.server(broken).running(), failure);
    assertFalse(notes().isEmpty(), failure);
    assertTrue(Files.exists(folder.resolve("drained")), failure);
    var offer = OFFER.matcher(failure).results().findFirst().orElseThrow(() -> new AssertionError(failure)).group(1);

    var rollback = upg.expect(0, List.of((offer + " --yes").split(" ")));
    var output = failure + rollback;
    assertTrue(rollback.contains("health check passes") && !rollback.contains("not responding\n"), output);
    var after = control.state();
    for (var server : before.servers()) {
      assertEquals(server.version(), after.server(server.name()).version(), output);
      assertTrue(after.server(server.name()).running(), output);
    }
    assertTrue(after.healthy(), output);
    assertEquals(List.of(), notes(), output);
    assertFalse(Files.exists(folder.resolve("drained")), output);
    assertEquals(before.settings(), after.settings(), output);
    var runs = upg.expect(0, List.of("runs"));
    assertTrue(runs.lines().allMatch(line -> line.matches("\\S+ +(succeeded|aborted) .*")), runs);
    control.heal(ClusterControl.NEVER_STARTS, broken);
    System.out.println("RESULT " + database + ": rolled back from " + broken + ", the " + position + " server");
  }

  /** Secrets come from a file, as the rollback needs them again. */
  private List<String> options() throws IOException {
    var parameters = folder.resolve("parameters.json");
    new ObjectMapper().writeValue(parameters.toFile(), UpgOverSsh.parameters(playbook, cluster));
    return List.of(playbook.toString(), "-i", cluster.inventory().toString(), "--ssh-config",
        cluster.sshConfig().toString(),
        "--set-file", parameters.toString(), "--set",
        "files=" + Files.writeString(folder.resolve("note"), "new") + "=note",
        "--set", "before_each_local=touch " + folder.resolve("drained"), "--set",
        "after_each_local=rm -f " + folder.resolve("drained"));
  }

  private List<File> notes() {
    return cluster.homes().values().stream().flatMap(host -> notes(host.toFile(), 3)).toList();
  }

  /** Unlike {@code Files.walk}, this tolerates the servers' files that vanish. */
  private static Stream<File> notes(File file, int depth) {
    var children = depth > 0 ? file.listFiles() : null;
    return children == null
        ? Stream.of(file).filter(one -> one.getName().equals("note"))
        : Stream.of(children).flatMap(child -> notes(child, depth - 1));
  }

  /** Those that can have the fault, in the order in which the plan stops them. */
  private List<String> servers(String plan) throws IOException {
    var control = cluster.control();
    return Pattern.compile("(?m)^ *version of (\\S+):").matcher(plan).results().map(found -> found.group(1)).distinct()
        .flatMap(node -> control.nodes().keySet().stream().sorted()
            .filter(server -> node.equals(control.nodes().get(server))
                && control.faults(server).contains(ClusterControl.NEVER_STARTS))
            .limit(1))
        .toList();
  }
}
