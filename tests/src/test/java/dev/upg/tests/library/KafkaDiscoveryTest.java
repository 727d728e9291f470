package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Thorough;
import dev.upg.clusters.script.ScriptFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code kafka.discover} reads from a server or its file. */
class KafkaDiscoveryTest {
  @TempDir
  private Path home;
  private KafkaStandIns kafka;

  @BeforeEach
  void install() throws IOException {
    kafka = new KafkaStandIns(home);
  }

  /** The last column has the address and the port. */
  @Thorough
  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', textBlock = """
      process.roles=broker;listeners=A://:9091,B://0.0.0.0:9092                          | none 9092
      process.roles=broker,controller;listeners = C://k:9093, \\;  A://k:9094             | k 9094
      process.roles=controller;#listeners=C://old:1;listeners=C://k:9093                 | k 9093
      process.roles=broker;listeners=A://192.0.2.1:9094;advertised.listeners=A://k:9094  | k 9094
      process.roles=broker;listeners=A://:9094;advertised.listeners=A://proxy:443        | none 9094
      process.roles=broker;listeners=SSL://k:9092,PLAINTEXT://k:9094                     | k 9094
      process.roles=broker                                                               | none none
      """)
  void theRunningServerTellsItsPathsAndItsListener(String properties, String listener) throws IOException {
    kafka.file("config/kraft.properties", "controller.listener.names=C\r\n" + properties.replace(";", "\r\n"));
    StandInServer.install(home, "4.1.0",
        "-cp $PWD/bin/../libs/a.jar:$PWD/bin/../libs/kafka_2.13-4.1.0.jar kafka.Kafka $PWD/bin/../config/kraft.properties");
    ScriptFiles.run("sh", "-c", "cd \"$0\" && sh start", home.toString());
    var machine = new OnThisMachine(
        "playbook \"Kafka\"\nuse kafka\ninventory { group host { nodes 1; home: path } }\n%s");
    assertEquals(List.of(home + " " + home + "/config/kraft.properties " + listener), machine.said(home, """
        let found = kafka.discover(host[0])
        say ["home", "config", "address", "port"].map(name -> found[name] ?? "none").join(" ")
        """));
  }

  @Test
  void theListenerOfAServerThatIsDownComesFromItsFile() throws IOException {
    kafka.file("config/server.properties", "process.roles=broker\nlisteners=A://k:9094,B://b:0\n");
    assertEquals("b", kafka.run("say kafka.discover(n4)[\"address\"] ?? \"none\""));
  }

  /** Only its port tells the server apart from those of other tests. */
  @Thorough
  @ParameterizedTest(name = "{0}")
  @CsvSource({"$PWD/bin/..", "bin/..", "./bin/.."})
  void homeComesFromTheClassPath(String base) throws IOException {
    StandInServer.install(home, "4.1.0",
        "-cp " + base + "/libs/kafka_2.13-4.1.0.jar kafka.Kafka config/server.properties");
    kafka.file("listen.py", """
        import os, socket
        server = socket.create_server(("127.0.0.1", 0))
        server.set_inheritable(True)
        print(server.getsockname()[1], end="", file=open("port", "w"), flush=True)
        os.execlp("sh", "sh", "start")
        """);
    ScriptFiles.run("sh", "-c", "cd \"$0\" && python3 listen.py", home.toString());
    var machine = new OnThisMachine(
        "playbook \"Kafka\"\nuse kafka\ninventory { group host { nodes 1; port: int = "
            + Files.readString(home.resolve("port")) + " } }\n%s");
    assertEquals(List.of(home + " config/server.properties"), machine.said(home, """
        let found = kafka.discover(host[0])
        say ["home", "config"].map(name -> found[name] ?? "none").join(" ")
        """));
  }
}
