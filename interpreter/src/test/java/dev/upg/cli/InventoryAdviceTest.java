package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InventoryAdviceTest extends InProject {
  /** In a row, {@code name=13} is a group of the hosts 1 to 3. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      kafka     | zookeeper=13 kafka_broker=46 kafka_connect=79 kafka_rest=79      | kafka_broker
      kafka     | kafka_controller=13 kafka_broker=47 schema_registry=89          | kafka_broker,kafka_controller
      kafka     | brokers=13 kafka_exporter=46                                    | brokers
      etcd      | etcd_cluster=13 etcd_exporter=13 postgres_cluster=46            | etcd_cluster
      patroni   | etcd_cluster=13 master=44 replica=56 postgres_cluster=46 pgbackrest=79 | postgres_cluster
      patroni   | pg-meta=13 pg-test=46 pgbouncer=79                              | pg-meta` or `--group servers=pg-test
      zookeeper | zookeeper_nodes=13 kafka_nodes=46                               | zookeeper_nodes
      zookeeper | ZK=13 web=46                                                    | ZK
      redis     | redis-master=11 redis-slave=23 redis-sentinel=46                | redis-slave,redis-master
      cassandra | cassandra_seeds=13 cassandra_nodes=16                           | cassandra_nodes
      kafka     | kafka_connect=13 kafka_exporter=46                              | GROUP
      cassandra | web=13 cache=46                                                 | GROUP
      """)
  void theHintNamesTheLikelyGroup(String database, String groups, String hint) throws IOException {
    write("a.upg", "playbook \"a\"\ninventory { group servers from \"" + database + "\" { nodes 3.. } }\nsay \"a\"\n");
    write("a.ini", groups.replaceAll("(\\S+)=(\\d)(\\d) *", "[$1]\nh[$2:$3]\n"));
    expect(Exit.REFUSED, "inventory a.upg -i a.ini", "Pass `--group servers=" + hint + "` to use");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      a.ini  | [db]¶h[01:12]                         | in `[db:vars]`
      a.yml  | db: {hosts: {"h[01:12]": }}           | under `vars:` of `db`
      a.json | {"db": {"hosts": {"h[01:12]": null}}} | in `group_vars/db.yml`
      a.ini  | [db]¶h[01:12]¶[db:vars]¶size=large    | is not a valid `int`
      """)
  void oneCauseIsOneError(String file, String text, String advice) throws IOException {
    playbook("size: int", "${node.size}");
    write(file, text.replace('¶', '\n'));
    var seen = expect(Exit.REFUSED, "inventory show.upg -i " + file, advice, "Also affects h02, h03, h04 and 8 more");
    assertEquals(1, seen.lines().filter(line -> line.startsWith("error")).count(), seen);
  }
}
