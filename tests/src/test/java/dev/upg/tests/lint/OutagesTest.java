package dev.upg.tests.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Gate;
import dev.upg.lint.Profile;
import dev.upg.Golden;
import dev.upg.tests.check.Programs;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The mistakes in {@code lint/outages.txt} and the tables beside it are found, and their correct neighbors pass. The first describes the format. */
@Gate
final class OutagesTest {
  @Test
  void drainingIsNoHealthCheck() {
    var playbook = Programs.compile("""
        playbook "Drained"
        use haproxy
        inventory { group db { nodes 3.. } }
        with haproxy.drained(haproxy.Backend(db[0], "db"), "db2") {
          remote db[1] timeout 1m "systemctl restart db"
          wait until (probe db[1] accept [0, 1] timeout 5s "ceph health").stdout.trim() == "HEALTH_OK" timeout 5m
        }
        """, Programs.RESOURCES.resolve("lint/drained.upg"));
    assertEquals(List.of("UPG7107"),
        Linted.all(playbook, Profile.STANDARD).stream().map(one -> one.code().id()).toList());
  }

  @ParameterizedTest
  @CsvSource({"restart, ''", "stop, 'no-gate, step-out-of-order'"})
  void aMonitorThatIsAskedAboutTheNodeCountsOnlyAfterAStart(String verb, String expected) {
    var playbook = Programs.compile("""
        playbook "Monitored"
        use prometheus
        inventory { group db { nodes 3.. }; group monitor { nodes 1 } }
        let metrics = prometheus.Server(node: monitor[0])
        foreach node in db {
          wait until metrics.problems().is_empty() timeout 5m
          remote node timeout 1m "systemctl %s db"
          wait until metrics.holds("up{instance='${node.name}'}", value -> value == 1.0) timeout 5m
        }
        """.formatted(verb), Programs.RESOURCES.resolve("lint/monitored.upg"));
    assertEquals(expected, Linted.all(playbook, Profile.STANDARD).stream().map(one -> one.code().word())
        .collect(Collectors.joining(", ")));
  }

  @Test
  void findingsThatNothingReadsAreKnownByTheirType() {
    var playbook = Programs.compile("""
        playbook "Unread"
        use report
        inventory { group db { nodes 3.. } }
        probe inspect() -> list<report.Finding> { return [] }
        let found = inspect()
        remote db[0] timeout 1m "dbctl compact"
        """, Programs.RESOURCES.resolve("lint/unread.upg"));
    assertEquals(List.of("UPG7112"),
        Linted.all(playbook, Profile.STANDARD).stream().map(one -> one.code().id()).toList());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '~', textBlock = """
      accept [0, 1, 2] "mysqldump --result-file=all.sql"   ~ error result-ignored
      "apt-get install -y db=${target} || true"            ~ error error-swallowed
      "sha256sum -c db.sha256; chown -R db /opt/db"        ~ error lines-without-set-e
      accept [0, 24] "rsync -a /etc/db /backup"            ~ warning result-ignored
      "rmdir /tmp/staging || true"                         ~ warning error-swallowed
      "systemctl daemon-reload; systemctl enable db"       ~ warning lines-without-set-e
      "docker stop -t 0 db"                                ~ error kill-9
      "pg_ctl stop -m immediate"                           ~ error kill-9
      "nohup pg_dump -f a.dump a > dump.log 2>&1 &"        ~ error error-swallowed
      "etcdctl snapshot save s.db > save.log 2>&1 &"       ~ error error-swallowed
      """)
  void productionFailsOnlyOnWhatAnUpgradeReliesOn(String command, String expected) {
    var playbook = Programs.compile("""
        playbook "Hidden"
        param target: string = "1.2"
        inventory { group db { nodes 1 } }
        confirm "Install ${target}?"
        remote db[0] timeout 1h\s""" + command + "\n", Programs.RESOURCES.resolve("lint/hidden.upg"));
    assertEquals(List.of(expected), Linted.all(playbook, Profile.PRODUCTION).stream()
        .map(one -> one.severity().word() + " " + one.code().word()).toList());
  }

  @ParameterizedTest
  @CsvSource({"cluster.metas, true", "cluster.metas order by cluster.leads(node), false", "cluster.collectors, false"})
  void aLoopInAModuleHasTheRoleOfItsField(String items, boolean isReported) {
    var module = Programs.compile("""
        module steps
        use pegasus
        use service
        action roll(cluster: pegasus.Cluster, rollout: service.Rollout) {
          foreach node in %s { cluster.stop(node, rollout) }
        }
        """.formatted(items), Programs.RESOURCES.resolve("lint/steps.upg"));
    assertEquals(isReported,
        Linted.all(module, Profile.STANDARD).stream().anyMatch(one -> one.code().word().equals("leader-not-last")));
  }

  @ParameterizedTest
  @CsvSource({"undo_command, false", "undo, true"})
  void aRollbackIsOnlyForDeclaredParameters(String name, boolean isReported) {
    var playbook = Programs.compile("""
        ## @rollback back.upg for files, %s
        playbook "Undone"
        use service
        param changes from service.Changes
        inventory { group db { nodes 1 } }
        """.formatted(name), Programs.RESOURCES.resolve("lint/undone.upg"));
    assertEquals(isReported,
        Linted.all(playbook, Profile.STANDARD).stream().anyMatch(one -> one.code().word().equals("bad-mark")));
  }

  @TestFactory
  List<DynamicTest> commands() {
    return cases("lint/outages.txt");
  }

  @TestFactory
  List<DynamicTest> libraryCalls() {
    return cases("lint/library-calls.txt");
  }

  @TestFactory
  List<DynamicTest> names() {
    return cases("lint/names.txt");
  }

  @TestFactory
  List<DynamicTest> data() {
    return cases("lint/data.txt");
  }

  @TestFactory
  List<DynamicTest> protections() {
    return cases("lint/protections.txt");
  }

  private static List<DynamicTest> cases(String name) {
    var file = Programs.RESOURCES.resolve(name);
    var sections = List.of(Golden.read(file).split("\n== "));
    var tests = new ArrayList<DynamicTest>();
    for (var section : sections.subList(1, sections.size())) {
      var groups = List.of(section.split("\n-- "));
      for (var group : groups.subList(1, groups.size())) {
        var lines = group.lines().toList();
        lines.stream().skip(1).filter(line -> !line.isBlank())
            .forEach(line -> tests.add(DynamicTest.dynamicTest(line, () -> {
              var text = groups.getFirst();
              for (var part : line.split(" ~ ", -1)) {
                text = text.substring(0, text.indexOf('…')) + part + text.substring(text.indexOf('…') + 1);
              }
              var found = Linted.all(Programs.compile(sections.getFirst() + text + "\n", file), Profile.STANDARD)
                  .stream()
                  .filter(one -> !one.code().id().matches("UPG7[57](?!05).*")).toList();
              assertEquals(lines.getFirst(),
                  found.isEmpty()
                      ? "nothing"
                      : found.stream().map(one -> one.severity().word() + " " + one.code().word())
                          .collect(Collectors.joining(", ")),
                  () -> line + "\n" + Programs.rendered(found));
            })));
      }
    }
    return tests;
  }
}
