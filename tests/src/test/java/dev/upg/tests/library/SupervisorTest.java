package dev.upg.tests.library;

import static dev.upg.tests.library.KafkaStandIns.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.clusters.script.ScriptFiles;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A real process below a shell that has a supervisor's name. */
class SupervisorTest {
  private static final String PLAYBOOK = """
      playbook "Supervisor"
      use service
      inventory { group host { nodes 1..; home: path } }
      let server = service.Service(node: host[0], name: "kv", home: host[0].home, programs: ["sleep"], start_command: "true")
      wait until server.running() every 1s timeout 1h
      %s
      """;

  @TempDir
  private Path home;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      supervisord | sh server             | server
      runsv       | sh -c 'sh server; :'  | server.with(pid_file: "pid")
      """)
  void itsServerGetsNoSignal(String name, String start, String server) throws IOException {
    var node = new StandInPrograms(home, PLAYBOOK);
    node.file("server", "echo $$ > pid; exec sleep 600");
    ScriptFiles.run("cp", "/bin/sh", home.resolve(name).toString());
    var supervisor = new ProcessBuilder("./" + name, "-c", start + "; :").directory(home.toFile()).start();
    try {
      assertContains("kv is managed by " + name, node.run("say server.check_control()[0].text"));
      assertContains("no signal was sent, because " + name, node.run("let one = " + server + "; one.stop()"));
      assertTrue(supervisor.isAlive());
      assertEquals("[]", node.run("""
          let one = server.with(stop_command: "kill $(cat pid)")
          say "${one.check_control().map(found -> found.code)}"
          one.stop()"""));
    } finally {
      supervisor.descendants().forEach(ProcessHandle::destroyForcibly);
      supervisor.destroyForcibly();
    }
  }
}
