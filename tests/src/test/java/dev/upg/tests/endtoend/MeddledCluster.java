package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.clusters.script.ScriptFiles;
import dev.upg.practice.ClusterControl;
import dev.upg.practice.PracticeCluster;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeShape;
import dev.upg.practice.PracticeState;
import dev.upg.run.clock.Clock;
import dev.upg.tests.check.Programs;
import dev.upg.tests.crash.Rehearsal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.ObjectMapper;

/**
 * A practice cluster and its operator, who upgrades it with a file and a command, and changes servers by hand between two commands of upg. Each
 * of those fails the test if it has run {@code command} or {@code undo_command} under a running server.
 */
final class MeddledCluster implements AutoCloseable {
  static final int REFUSED = 2;
  static final int FAILED = 3;
  /** It runs in a server's home. Its Nth call fails if there is a file {@code fails-N}. */
  private static final String COMMAND = """
      log=$(dirname "$0") home=$(pwd -P)
      for pid in $(pgrep -x 'pegasus_server|dolphindb|openmldb|etcd|redis-server'); do
        case $(readlink /proc/$pid/cwd)/ in "$home"/*) ps -o args= -p $pid | grep -v sentinel >> "$log/live" ;; esac
      done
      echo "$home" >> "$log/homes"
      [ ! -e "$log/fails-$(wc -l < "$log/homes")" ]
      """;

  final ClusterControl control;
  private final PracticeCluster cluster;
  private final Path playbook;
  private final Path folder;
  private final Clock clock;
  private final PracticeState before;
  private final StringBuilder transcript = new StringBuilder();
  private String screen = "";

  MeddledCluster(String database, Clock clock, Path folder) throws IOException {
    this(database, new PracticeOptions(clock, List.of(), PracticeShape.USUAL), folder);
  }

  MeddledCluster(String database, PracticeOptions options, Path folder) throws IOException {
    this.playbook = Programs.ROOT.resolve("playbooks/" + database + "/upgrade.upg");
    this.folder = folder;
    this.clock = options.clock();
    Files.writeString(folder.resolve("command"), COMMAND);
    Files.writeString(folder.resolve("live"), "");
    cluster = UpgOverSsh.start(new Rehearsal(playbook.toString(), Map.of()).database().plan(options));
    control = cluster.control();
    before = control.state();
  }

  /** Makes {@code command} fail in this turn, counted from 1. That leaves the server stopped, with the new files. */
  void failCommand(int turn) throws IOException {
    Files.writeString(folder.resolve("fails-" + turn), "");
  }

  /** Starts an upgrade of these nodes, which must fail. */
  void failUpgrade(String nodes, String... settings) throws IOException {
    var parameters = folder.resolve("parameters.json");
    new ObjectMapper().writeValue(parameters.toFile(), UpgOverSsh.parameters(playbook, cluster));
    var command = "sh " + folder.resolve("command");
    var arguments = new ArrayList<>(List.of("run", playbook.toString(), "--limit", nodes, "-i",
        cluster.inventory().toString(), "--ssh-config", cluster.sshConfig().toString(), "--set-file",
        parameters.toString()));
    Stream.concat(Stream.of("files=" + Files.writeString(folder.resolve("note"), "new") + "=note", "command=" + command,
        "undo_command=" + command), Stream.of(settings)).forEach(one -> arguments.addAll(List.of("--set", one)));
    run(FAILED, arguments);
  }

  /** Types the command with this verb that the last screen offers. */
  void follow(String verb, int status, String... texts) throws IOException {
    var offer = Pattern.compile("(?m)^\\w+ +upg (" + verb + "\\b.*?)(?: {3}.*)?$").matcher(screen).results().findFirst()
        .orElseThrow(() -> new AssertionError("no `upg " + verb + "` is offered:\n" + this));
    run(status, List.of(offer.group(1).split(" ")));
    Stream.of(texts).forEach(text -> assertTrue(screen.replaceAll("\\s+", " ").contains(text), this::toString));
  }

  private void run(int status, List<String> arguments) throws IOException {
    var result = AuditedJournal.session(folder).on(clock)
        .run(Stream.concat(arguments.stream(), Stream.of("--yes")).toArray(String[]::new));
    screen = result.seen();
    transcript.append("$ upg ").append(String.join(" ", arguments)).append('\n').append(screen);
    assertEquals("", Files.readString(folder.resolve("live")), () -> "a command ran under these servers\n" + this);
    assertEquals(status, result.code(), this::toString);
  }

  private List<String> servers(String node) {
    return control.nodes().keySet().stream().filter(server -> node.equals(control.nodes().get(server))).toList();
  }

  void kill(String node) throws IOException {
    for (var server : servers(node)) {
      control.crash(server);
    }
  }

  /** A tablet of OpenMLDB exits while its former session lasts. */
  void start(String node) throws IOException, InterruptedException {
    if (control.features().contains(ClusterControl.Feature.SIMULATION)) {
      clock.sleepAtWork(Duration.ofMinutes(1));
    }
    control.start(servers(node));
    for (var server : servers(node)) {
      assertTrue(control.server(server).running(), () -> server + " didn't start\n" + this);
    }
  }

  /** Only on a model. */
  void downgrade(String node) throws IOException, InterruptedException {
    kill(node);
    control.install(servers(node).getFirst(), false);
    start(node);
    assertRunsOld(node);
  }

  /** The homes in which a command has run, in that order. */
  private List<Path> homes() throws IOException {
    return Files.readAllLines(folder.resolve("homes")).stream().map(Path::of).toList();
  }

  /** Shows that the command's check for a server can fail. Call it while one runs where a command ran last. */
  void assertCommandSeesServer() throws IOException {
    ScriptFiles.run("sh", "-c", "cd \"$0\" && sh \"$1\"", homes().getLast().toString(),
        folder.resolve("command").toString());
    assertFalse(Files.readString(folder.resolve("live")).isEmpty(), this::toString);
  }

  void assertRunsOld(String node) throws IOException {
    for (var server : servers(node)) {
      assertRuns(server, before.server(server).version());
    }
  }

  void assertRunsNew(String node) throws IOException {
    for (var server : servers(node)) {
      assertRuns(server, cluster.parameters().get("version"));
    }
  }

  private void assertRuns(String name, String version) throws IOException {
    var server = control.state().server(name);
    assertEquals(version, server.running() ? server.version() : "down", () -> name + "\n" + this);
  }

  void assertUpgraded(String node) throws IOException {
    assertRunsNew(node);
    assertIntact(true);
  }

  void assertUndone() throws IOException {
    for (var node : control.nodes().values()) {
      assertRunsOld(node);
    }
    assertIntact(false);
  }

  private void assertIntact(boolean hasFile) throws IOException {
    for (var home : homes()) {
      assertEquals(hasFile, Files.exists(home.resolve("note")), () -> "the file in " + home + "\n" + this);
    }
    var after = control.state();
    assertTrue(after.healthy(), this::toString);
    assertEquals(before.settings(), after.settings(), this::toString);
    assertEquals(Optional.empty(), control.lostWrites(), this::toString);
  }

  @Override
  public String toString() {
    return transcript.toString();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
