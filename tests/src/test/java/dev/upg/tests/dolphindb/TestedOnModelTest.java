package dev.upg.tests.dolphindb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.Golden;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** No DolphinDB playbook has run on a real server, so each begins by saying that. */
class TestedOnModelTest {
  @Test
  void everyPlaybookSaysSoAfterItsInventory() {
    var playbooks = Golden.files(Path.of(System.getProperty("upg.root"), "playbooks/dolphindb"), ".upg");
    assertFalse(playbooks.isEmpty());
    assertEquals(List.of(), playbooks.stream()
        .filter(file -> !Golden.read(file).contains("}\n\nsay \"this playbook has been tested on a model only"))
        .toList());
  }
}
