package dev.upg.tests.adversary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.inventory.InventoryReader;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.run.bind.Binder;
import dev.upg.run.bind.Bound;
import dev.upg.run.builtin.Natives;
import dev.upg.run.session.Continuation;
import dev.upg.run.session.RunRequest;
import dev.upg.run.session.RunResult;
import dev.upg.run.session.RunSession;
import dev.upg.tests.check.Programs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps of {@code hosts/patch} for two clusters on the same hosts. Something happens at each change of a turn. */
@Gate
final class SharedHostsTest {
  private static final Path PLAYBOOK = Path.of("patch.upg");
  private static final String STEPS = """
      playbook "Patch"
      use host
      use service
      use "./app.upg" as app
      use "./store.upg" as store
      inventory { group servers { nodes 3 } }
      let found = [app.on_hosts(servers, "app", leader_cost: 100), store.on_hosts(servers, "store")]
      let job = host.survey(found, host.Options("none", "always"), service.Pace(heal_timeout: 20s, room: 0B))
      job.preflight()
      app.preflight(servers, app.rollout_on_hosts(servers, job))
      store.preflight(servers, store.rollout_on_hosts(servers, job))
      foreach node in job.machines() where job.is_due(node) order by job.leader_cost(node) {
        let turn = job.begin(node)
        app.require_host_spare(servers, turn)
        store.require_host_spare(servers, turn)
        app.hand_over_host(servers, turn)
        store.hand_over_host(servers, turn)
        with app.drained(servers, one, turn) foreach one in app.stopped_in(servers, turn),
          app.stopped(servers, one, turn) foreach one in app.stopped_in(servers, turn),
          store.stopped(servers, one, turn) foreach one in store.stopped_in(servers, turn) {
          turn.patch(() -> app.host_obstacles(servers, turn) + store.host_obstacles(servers, turn))
        }
        store.recover_host(servers, job, turn)
        app.recover_host(servers, job, turn)
        turn.finish()
      }
      """;

  private static final String DRAIN = """
      scope drained(cluster: Cluster, node: Member, turn: host.Turn) {
        let is_due = rolling.must_stop(cluster, node, turn)
        enter if is_due { remote node on resume rerun "kvctl drain" }
        leave { remote node on resume rerun "kvctl undrain" }
      }
      """;

  @TempDir
  static Path folder;
  private static Bound bound;
  private static List<Integer> changes;

  @BeforeAll
  static void runUndisturbed() throws IOException {
    for (var name : SharedHosts.CLUSTERS) {
      Files.writeString(folder.resolve(name + ".upg"),
          (Parts.MODULE + Parts.PROBLEMS + Parts.HAND_OVER + DRAIN)
              .replace("module kv", "module " + name + "\nuse host")
              .replace("\"kv\", \"/opt/kv\", [\"kv\"]", "\"%1$s\", \"/opt/%1$s\", [\"%1$s\"]".formatted(name))
              .replaceAll("(kvctl \\w+)", "$1 " + name));
    }
    var compilation = Programs.compile(Files.writeString(folder.resolve(PLAYBOOK), STEPS));
    assertEquals("", Programs.rendered(compilation.diagnostics()));
    var hosts = Files.writeString(folder.resolve("hosts.ini"), "[servers]\n" + String.join("\n", Cluster.NAMES));
    bound = Binder.bind(compilation.program().orElseThrow(), InventoryReader.read(hosts, new Diagnostics()), Map.of(),
        List.of(), new Diagnostics()).orElseThrow();
    var undisturbed = new SharedHosts(0, _ -> {});
    play(undisturbed, false);
    // The second host's turn: it follows a finished one, and has a hand-over.
    changes = undisturbed.changes.stream().filter(change -> change.host().equals(undisturbed.secondHost()))
        .map(SharedHosts.Change::request).toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aMemberOfEitherClusterDies(int cluster) throws IOException {
    for (int change : changes) {
      play(new SharedHosts(change + 1, hosts -> hosts.inflict(hosts.clusters.get(cluster), Fault.DIES)), false);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void upgIsKilled(boolean startsByHand) throws IOException {
    for (int change : changes) {
      play(new SharedHosts(change + (startsByHand ? 1 : 0), SharedHosts::killUpg), startsByHand);
    }
  }

  @Test
  void aStartFailsAfterTheReboot() throws IOException {
    var hosts = new SharedHosts(1, SharedHosts::failNextStart);
    play(hosts, false);
    assertTrue(hosts.adversary.transcript.toString().contains("FAILED"), hosts.adversary.transcript::toString);
  }

  /** Resumes until the run succeeds. After a start by hand, another member is down at the first resume. */
  private static void play(SharedHosts hosts, boolean startsByHand) throws IOException {
    var runs = new CopyOnWriteArrayList<Map<String, ByteArrayOutputStream>>();
    var transcript = hosts.adversary.transcript;
    var result = RunResult.FAILED;
    for (int process = 0; process < 3 && result != RunResult.SUCCEEDED; process++) {
      result = execute(hosts, new MemoryRuns(runs, hosts.launch()));
      transcript.add(hosts.isKilled() ? "killed" : result.name());
      if (!hosts.isKilled()) {
        assertEquals(List.of(), hosts.stopped(), transcript::toString);
        hosts.clusters.forEach(Cluster::repair);
      } else if (startsByHand) {
        var stopped = hosts.stopped();
        stopped.forEach(Member::start);
        var store = hosts.clusters.getLast();
        stopped.stream().limit(1)
            .forEach(own -> store.inflict(store.others(store.member(own.name)).getFirst(), Fault.DIES));
      }
    }
    assertEquals(RunResult.SUCCEEDED, result, transcript::toString);
    assertEquals(List.of(), hosts.violations, transcript::toString);
    assertEquals(List.of(1, 1, 1), List.copyOf(hosts.reboots.values()), transcript::toString);
  }

  private static RunResult execute(SharedHosts hosts, MemoryRuns store) throws IOException {
    var resumed = store.runs().isEmpty()
        ? Optional.<Continuation>empty()
        : Optional.of(Continuation.of(store.get(0), false, false, false));
    var request = new RunRequest(bound, folder, PLAYBOOK, List.of(Path.of("hosts.ini")), Map.of("title", "Patch"),
        Optional.empty(), Optional.empty(), List.of(), resumed, Optional.empty(), store, Optional.empty());
    return new RunSession(request, Natives.all(), () -> hosts, file -> file, hosts.adversary.clock,
        new Terminal(hosts.adversary)).execute();
  }
}
