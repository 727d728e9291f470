package dev.upg.tests.benchmark;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.upg.clusters.host.WorkFolder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The CPU time of a health check or a preflight whose recorded responses were extended to many partitions, shards or slot ranges. */
record GeneratedResponses(Path root) {
  private static final Pattern SLOTS = Pattern.compile("(?m)(?<= connected )(\\d+)-(\\d+)");
  private static final String KAFKA = """
      playbook "Kafka"
      use kafka
      inventory {
        group servers {
          nodes 3; home: path; port: int; address: string?; config: path = "server.properties"; client_config: path?
          unit: string?; start_command: string?; stop_command: string?; log: path?
        }
      }
      let members = servers.map(node -> kafka.Member(node: node, id: node.name.after("k"), roles: ["broker", "controller"]))
      let found = kafka.problems(kafka.Cluster(members: members))
      require found == ["partition last-0 is under-replicated (out of sync: broker 3)"] else "${found}"
      """;

  double opensearch(String name, int shards) throws IOException, InterruptedException {
    var table = new ObjectMapper().readTree(recorded("opensearch/answers/shards-2.19.1.json").toFile());
    var indexes = (ObjectNode) table.path("routing_table").path("indices");
    var index = indexes.path("practice");
    for (int i = 0; i < shards / index.path("shards").size(); i++) {
      indexes.set("index-" + i, index);
    }
    return test("opensearch", name, text -> text.contains("routing_table") ? table.toString() : text);
  }

  /** Each of the three primaries gets a third of the ranges. */
  double redisCluster(String name, int ranges) throws IOException, InterruptedException {
    return test("redis_cluster", name, text -> SLOTS.matcher(text).replaceAll(found -> {
      int first = Integer.parseInt(found.group(1)) / 5460;
      return IntStream.range(0, ranges / 3).mapToObj(i -> Integer.toString(first + 3 * i))
          .collect(Collectors.joining(" "));
    }));
  }

  /** Runs a recorded test, with each of its responses edited. */
  private double test(String database, String name, UnaryOperator<String> edit)
      throws IOException, InterruptedException {
    try (var work = new WorkFolder()) {
      for (var file : List.of(name, "preamble.txt", "hosts.ini")) {
        Files.copy(recorded(database + "/" + file), work.path().resolve(file));
      }
      var answers = Files.createDirectory(work.path().resolve("answers"));
      for (var line : Files.readAllLines(work.path().resolve(name))) {
        if (line.startsWith("  out-file ")) {
          var file = line.substring("  out-file ".length());
          Files.writeString(answers.resolve(file),
              edit.apply(Files.readString(recorded(database + "/answers/" + file))));
        }
      }
      return Watched.run(work.path(), List.of(root.resolve("upg").toString(), "test", name)).cpu();
    }
  }

  /** The node summarizes the partitions, so it is this machine here, and its processes count. */
  double kafka(int partitions) throws IOException, InterruptedException {
    try (var work = new WorkFolder(); var port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      var home = work.path();
      var topics = IntStream.range(0, partitions).mapToObj(i -> topic("topic-" + i, "1,2,3"))
          .collect(Collectors.joining());
      Files.writeString(home.resolve("topics"), topics + topic("last", "1,2"));
      Files.createDirectory(home.resolve("bin"));
      tool(home.resolve("bin/kafka-topics.sh"), "cat topics");
      tool(home.resolve("bin/kafka-log-dirs.sh"), "true");
      Files.writeString(home.resolve("hosts.ini"), """
          [servers]
          k[1:3] ansible_connection=local address=127.0.0.1 home=%s port=%d
          """.formatted(home, port.getLocalPort()));
      Files.writeString(home.resolve("check.upg"), KAFKA);
      return Watched.run(home, List.of(root.resolve("upg").toString(), "run", "check.upg", "-i", "hosts.ini")).cpu();
    }
  }

  private static String topic(String name, String inSync) {
    return "Topic: " + name + "\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n"
        + "\tTopic: " + name
        + "\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: " + inSync + "\n";
  }

  private static void tool(Path file, String command) throws IOException {
    Files.writeString(file, "#!/bin/sh\n" + command + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private Path recorded(String name) {
    return root.resolve("tests/src/test/resources/stdlib").resolve(name);
  }
}
