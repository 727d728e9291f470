package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.run.session.NodeChanges;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

final class NodeChangesTest {
  @Test
  void aNodeThatStaysIsNotTold() {
    assertEquals(List.of(), told(Map.of("node a", "10.0.0.1 {home=/srv}"), Map.of("node a", "10.0.0.1 {home=/srv}")));
  }

  @Test
  void aNewNameAtTheSameAddressIsTheSameMachine() {
    assertEquals(List.of("node a was renamed to b (10.0.0.1) and counts as a new node"), told(Map.of("node a",
        "10.0.0.1 {}"), Map.of("node b", "10.0.0.1 {}")));
    assertEquals(List.of("node a was removed", "node b is new"), told(Map.of("node a", "localhost {}"), Map.of("node b",
        "localhost {}")), "all nodes of this machine have that address");
  }

  @Test
  void aNewAddressAndNewVariablesAreTwoThings() {
    assertEquals(List.of("node a has a new address: was `10.0.0.1`, is now `10.0.0.2:2222`",
        "node a was `{home=/srv}`, is now `{home=/opt}`"),
        told(Map.of("node a", "10.0.0.1 {home=/srv}"), Map.of("node a",
            "10.0.0.2:2222 {home=/opt}")));
  }

  private static List<String> told(Map<String, String> before, Map<String, String> now) {
    return new NodeChanges(before, now, List.of(), List.of()).told();
  }
}
