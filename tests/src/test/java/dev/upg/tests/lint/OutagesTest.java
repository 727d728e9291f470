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

/** The mistakes in {@code lint/outages.txt}, {@code data.txt} and {@code library-calls.txt} are found, and their correct neighbors pass. The first describes the format. */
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

  @TestFactory
  List<DynamicTest> commands() {
    return cases("lint/outages.txt");
  }

  @TestFactory
  List<DynamicTest> libraryCalls() {
    return cases("lint/library-calls.txt");
  }

  @TestFactory
  List<DynamicTest> data() {
    return cases("lint/data.txt");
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
