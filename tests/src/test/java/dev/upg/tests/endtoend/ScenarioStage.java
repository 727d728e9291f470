package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.practice.ClusterControl;
import dev.upg.practice.PracticeCluster;
import dev.upg.practice.PracticeClusters;
import dev.upg.practice.PracticeFolders;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeShape;
import dev.upg.practice.PracticeState;
import dev.upg.run.clock.Clock;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The cluster of one of the {@link Scenarios}, and the upg commands that work on it. */
final class ScenarioStage implements AutoCloseable {
  private static final int HEALTH_CHECKS = 30;
  private static final Duration HEALTH_INTERVAL = Duration.ofSeconds(5);

  private final String database;
  private final Path folder;
  private final PracticeCluster cluster;
  private final ClusterControl control;
  private final PracticeState before;
  private final UpgOverSsh upg;
  private final StringBuilder output = new StringBuilder();

  private ScenarioStage(String database, Path folder, PracticeCluster cluster) throws IOException {
    this.database = database;
    this.folder = folder;
    this.cluster = cluster;
    control = cluster.control();
    before = control.state();
    upg = new UpgOverSsh(folder);
  }

  /** Starts real servers from the archives {@code -Dfrom}, {@code -Dto} and {@code -Dtools}, or else the model. */
  static ScenarioStage start(String database, Path folder) throws IOException {
    var shape = new PracticeShape(property("from"), property("to"), property("tools"), Optional.empty());
    var context = new PracticeFolders.Context(Programs.ROOT, name -> Optional.ofNullable(System.getenv(name)), _ -> {});
    var practice = shape.equals(PracticeShape.USUAL)
        ? PracticeClusters.of(database)
        : PracticeClusters.in(Path.of("playbooks", database, "practice", PracticeFolders.REAL), context);
    var cluster = UpgOverSsh.start(practice.plan(new PracticeOptions(Clock.system(), List.of(), shape)));
    try {
      return new ScenarioStage(database, folder, cluster);
    } catch (IOException e) {
      cluster.close();
      throw e;
    }
  }

  private static Optional<String> property(String name) {
    return Optional.ofNullable(System.getProperty(name));
  }

  PracticeCluster cluster() {
    return cluster;
  }

  List<String> servers() {
    return List.copyOf(control.nodes().keySet());
  }

  /** All that upg has printed so far. */
  String output() {
    return output.toString();
  }

  Path playbook(String job) {
    return Programs.ROOT.resolve("playbooks").resolve(database).resolve(job + ".upg");
  }

  /** The arguments that run a ready-made playbook. */
  List<String> job(String name, String... options) {
    return run(playbook(name), options);
  }

  /** The arguments that run a playbook with this text. */
  List<String> own(String text, String... options) throws IOException {
    return run(Files.writeString(folder.resolve("own.upg"), text), options);
  }

  private List<String> run(Path playbook, String... options) {
    var run = UpgOverSsh.run(playbook, cluster, UpgOverSsh.parameters(playbook, cluster));
    return Stream.concat(run.stream(), Stream.of(options)).toList();
  }

  /** Asserts the exit status, and returns the command's output. */
  String expect(int status, List<String> arguments) throws Exception {
    var ended = keep(arguments, upg.attempt(arguments));
    assertEquals(status, ended.status(), this::output);
    return ended.output();
  }

  UpgOverSsh.Ended disturb(List<String> arguments, Pattern logged, UpgOverSsh.Disturbance disturbance)
      throws Exception {
    return keep(arguments, upg.disturb(arguments, logged, disturbance));
  }

  private UpgOverSsh.Ended keep(List<String> arguments, UpgOverSsh.Ended ended) {
    output.append("$ upg ").append(String.join(" ", arguments)).append('\n').append(ended.output());
    return ended;
  }

  /** The fault of a real cluster also keeps the crash itself from losing writes. */
  void crash(String server) throws IOException {
    if (control.faults(server).contains("down")) {
      control.inject("down", server);
    } else {
      control.crash(server);
    }
  }

  void start(String server) throws Exception {
    control.start(List.of(server));
    assertTrue(control.server(server).running(), () -> server + " didn't start");
  }

  /** Compares the settings that can be read now. A real server that is down has none. */
  void assertSettingsRestored() throws IOException {
    control.state().settings()
        .forEach((name, value) -> assertEquals(before.settings().get(name), value, name + "\n" + output));
  }

  /** The cluster must become healthy by itself, with its former settings and every acknowledged write on every replica. */
  void conclude(String scenario, List<String> upgraded) throws Exception {
    var check = upg.attempt(job("check"));
    for (int count = 1; check.status() != 0 && count < HEALTH_CHECKS; count++) {
      Thread.sleep(HEALTH_INTERVAL);
      check = upg.attempt(job("check"));
    }
    assertEquals(0, keep(job("check"), check).status(), this::output);
    var after = control.state();
    for (var server : before.servers()) {
      var version = upgraded.contains(server.name()) ? cluster.parameters().get("version") : server.version();
      assertEquals(version, after.server(server.name()).version(), () -> server.name() + "\n" + output);
    }
    assertEquals(before.settings(), after.settings(), this::output);
    assertEquals(Optional.empty(), control.lostWrites(), this::output);
    var measured = cluster.measurements().stream()
        .map(one -> String.format(Locale.ROOT, "%s: %.1f s.", one.title(), one.total().toMillis() / 1e3));
    System.out.println("RESULT " + database + ", " + scenario + ": "
        + String.join(" ", Stream.concat(cluster.remarks().stream(), measured).toList()));
  }

  /** The screens are worth reading before a release. */
  @Override
  public void close() {
    System.out.print(output);
    cluster.close();
  }
}
