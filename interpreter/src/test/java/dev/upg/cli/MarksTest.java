package dev.upg.cli;

import static dev.upg.cli.CommandsInFolder.assertEnds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.language.meaning.ChangeMeaning.Kind;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.FolderStore;
import dev.upg.run.session.EarlierRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A change has the marks of the functions that led to it, whatever other functions have their names. */
final class MarksTest {
  @TempDir
  private Path root;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      UNKNOWN   | finish(node)
      FINALIZES | admin.finish(node)
      UNKNOWN   | halt(node)
      STOPS     | other.halt(node)
      UNKNOWN   | let _ = kv.map(one -> wipe(one))
      DRAINS    | with admin.away(node) {}
      UNKNOWN   | with admin.idle() { admin.send(node) }
      DRAINS    | store.work(node)
      """)
  void aChangeMeansWhatItsOwnCallersSay(Kind expected, String statement) throws Exception {
    run(statement);
    assertEquals(List.of(expected), meanings());
  }

  @Test
  void aNamesakeOfAFinalizingFunctionLeavesTheWayBackOpen() throws IOException {
    assertEnds(run("report.version(node, from: core.version(\"1.0\")); finish(node)"), 3, "upg rollback");
  }

  @ParameterizedTest
  @CsvSource({"UNKNOWN, hold(node)", "DRAINS, admin.hold(node)"})
  void aScopeThatIsLeftFromItsRecordKeepsItsCallers(Kind expected, String statement) throws Exception {
    run(statement);
    assertEnds(session().run("abort"), 3);
    assertEquals(List.of(expected, expected), meanings());
  }

  private Session.Result run(String statement) throws IOException {
    Files.writeString(root.resolve("hosts.ini"), "[kv]\nkv-1 ansible_connection=local\n");
    Files.writeString(root.resolve("admin.upg"), """
        module admin
        action send(node: node) { remote node "true" }
        action evict(node: node) { send(node) }
        ## @finalizes
        action finish(node: node) { send(node) }
        ## @destroys
        action wipe(node: node) { send(node) }
        ## @drains
        scope away(node: node) { enter { send(node) }; leave {} }
        ## @drains
        scope idle() { enter {}; leave {} }
        scope stuck(node: node) { enter {}; leave { remote node on resume rerun "false" } }
        ## @drains
        action hold(node: node) { with stuck(node) {} }
        """);
    Files.writeString(root.resolve("steps.upg"), """
        module steps
        ## @drains
        optional action move(node: node) {}
        action work(node: node) { move(node) }
        """);
    Files.writeString(root.resolve("store.upg"), """
        module store
        use "./admin.upg" as admin
        implements "./steps.upg" as steps
        action move = admin.evict
        """);
    Files.writeString(root.resolve("other.upg"), """
        playbook "Other"
        use "./admin.upg" as admin
        ## @disrupts
        action halt(node: node) { admin.send(node) }
        """);
    Files.writeString(root.resolve("p.upg"), """
        ## @rollback p.upg
        playbook "Marks"
        use report
        use "./admin.upg" as admin
        use "./other.upg" as other
        use "./store.upg" as store
        param version: version
        inventory { group kv { nodes 1.. } }
        action finish(node: node) { admin.send(node) }
        action halt(node: node) { admin.send(node) }
        action wipe(node: node) -> bool { admin.send(node); return true }
        action hold(node: node) { with admin.stuck(node) {} }
        foreach node in kv { %s; fail "the end" }
        """.formatted(statement));
    var result = session().run("run", "p.upg", "-i", "hosts.ini", "--set", "version=2.0");
    assertEnds(result, 3);
    return result;
  }

  private Session session() {
    return new Session(root).with("UPG_LOCK_DIR", root.toString());
  }

  private List<Kind> meanings() throws IOException, EarlierRuns.Unavailable {
    return new EarlierRuns(new FolderStore(root)).continuation(Optional.empty(), true, false, false).contents()
        .entries().stream().filter(Entry.Intent.class::isInstance)
        .map(intent -> ((Entry.Intent) intent).meaning().kind()).toList();
  }
}
