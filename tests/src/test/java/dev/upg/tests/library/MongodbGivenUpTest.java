package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.language.compile.Compiler;
import dev.upg.language.library.Library;
import dev.upg.language.source.SourceFile;
import dev.upg.language.value.Value;
import dev.upg.run.builtin.Natives;
import dev.upg.run.clock.Clock;
import dev.upg.transport.ssh.MachineConnector;
import dev.upg.transport.ssh.SshOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A recorded case can't give up a node. */
final class MongodbGivenUpTest {
  private static final String ENTRY = """
      probe check_parts(nodes: list<Member>) -> list<report.Finding> {
        return _check_sharded(Cluster(nodes, Access()), service.Rollout(service.Release(version("8.0.23"))), nodes)
      }
      """;
  private static final String PLAYBOOK = """
      playbook "Given up"
      use mongodb
      inventory { group members: mongodb.Member { nodes 2; home: path = "/opt/mongodb"; port: int = 27017 } }
      foreach found in mongodb.check_parts(members) { say "${found.node?.name ?? ""} ${found.code} ${found.acceptable}" }
      """;

  @Test
  void aShardedClusterIsRefused(@TempDir Path folder) throws IOException {
    var inventory = Files.writeString(folder.resolve("hosts.ini"),
        "[members]\na-1 ansible_connection=local\na-2 ansible_connection=local\n");
    var files = new HashMap<>(Library.standard().files());
    files.merge(Library.PREFIX + "mongodb/sharded_preflight.upg", ENTRY, String::concat);
    var compilation = new Compiler(Library.of(files)).compile(new SourceFile("case.upg", PLAYBOOK),
        folder.resolve("case.upg"));
    var program = compilation.program().orElseThrow(() -> new AssertionError(compilation.diagnostics()));
    var natives = new HashMap<>(Natives.all());
    natives.put("service.is_given_up", call -> Value.bool(call.node(0).name().equals("a-2")));
    try (var connector = new MachineConnector(SshOptions.ofUser())) {
      var told = LibraryCase.run(LibraryCase.bind(program, inventory, Map.of()), natives, connector, Clock.leaping());
      assertEquals(List.of("a-2 given-up false"), told.said(), told::toString);
    }
  }
}
