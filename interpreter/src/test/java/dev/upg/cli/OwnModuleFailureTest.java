package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failure names the innermost line of the user's modules, also if the library is below it. */
class OwnModuleFailureTest {
  @ParameterizedTest
  @CsvSource({"store.send(kv[0]), lib/store.upg:4:27", "store.own(kv[0]), lib/store.upg:5:26",
      "store.nested(kv[0]), lib/inner.upg:3:27", "with store.sent(kv[0]) { say \"in\" }, lib/store.upg:8:11"})
  void inTheSummaryInShowAndInTheReport(String call, String line, @TempDir Path folder) throws IOException {
    var send = "package.send(node, \"missing\", to: \"sent\")";
    Files.writeString(Files.createDirectory(folder.resolve("lib")).resolve("store.upg"), """
        module store
        use package
        use "./inner.upg" as inner
        action send(node: node) { SEND }
        action own(node: node) { remote node "false" }
        action nested(node: node) { inner.send(node) }
        scope sent(node: node) {
          enter { SEND }
          leave { remote node "true" }
        }
        """.replace("SEND", send));
    Files.writeString(folder.resolve("lib/inner.upg"),
        "module inner\nuse package\naction send(node: node) { " + send + " }\n");
    Files.writeString(folder.resolve("a.upg"),
        "playbook \"a\"\nuse \"./lib/store.upg\" as store\ninventory { group kv { nodes 1 } }\n" + call + "\n");
    Files.writeString(folder.resolve("hosts.ini"), "[kv]\nkv-1 ansible_connection=local\n");
    for (var command : new String[]{"run a.upg -i hosts.ini", "show", "report --format junit --out -"}) {
      var seen = new Session(folder).with("PATH", System.getenv("PATH")).run(command.split(" ")).seen();
      assertTrue(seen.contains(line + ", called from a.upg:4:"), seen);
    }
  }
}
