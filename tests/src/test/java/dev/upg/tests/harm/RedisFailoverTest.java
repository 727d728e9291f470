package dev.upg.tests.harm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which replicas a failover waits for. A script stands in for the client. */
@Thorough
class RedisFailoverTest {
  private static final LibraryScript FAILOVER = new LibraryScript("redis/failover.upg", """
      action promote(cluster: Cluster, node: Server) {
        _fail_over(cluster, node)
        say "promoted"
      }
      """, "# pause writes and fail over");
  private static final String PLAYBOOK = """
      playbook "Failover"
      use redis
      inventory {
        group servers: redis.Server { nodes 3; port: int = 1; cli_options: string = "" }
        group sentinels from "servers": redis.Sentinel { nodes 3; sentinel_port: int = 9; cli_options: string = "" }
      }
      redis.promote(redis.Cluster(servers, sentinels, "m"), servers[0])
      """;
  private static final String CLIENT = """
      case $* in
        *'info replication')
          printf 'role:master\\r\\nmaster_repl_offset:100\\r\\n'
          printf 'slave0:ip=127.0.0.1,port=%s,state=online,offset=%s,lag=0\\r\\n' $(cat replicas) ;;
        *'info server') echo run_id:a ;;
        *'info sentinel') echo sentinel_tilt:0 ;;
        *'sentinel master m') printf '%s\\n' runid a flags master down-after-milliseconds 3000 ;;
        *get-master-addr-by-name*) echo 127.0.0.1; if [ -e promoted ]; then echo 2; else echo 1; fi ;;
        *'client pause'*) cp paused replicas ;;
        *'sentinel failover m') touch promoted ;;
      esac
      """;

  @TempDir
  private Path home;

  /** The ports and offsets of the replicas once writes are paused. The inventory has those on 2 and 3. */
  @ParameterizedTest
  @CsvSource(textBlock = """
      2 100 3 100 4 100 0 0, true
      2 100 3 99 4 100, false
      2 100 4 100, false
      2 100 3 100 4 99, false
      """)
  void everyReplicaThatCanBePromotedMustHaveTheLastWrite(String replicas, boolean promotes) throws IOException {
    LibraryScript.program(home.resolve("bin/valkey-cli"), CLIENT);
    Files.writeString(home.resolve("replicas"), "2 100 3 100");
    Files.writeString(home.resolve("paused"), replicas);
    Files.writeString(home.resolve("hosts.ini"),
        "[servers]\na\nb port=2\nc port=3\n[all:vars]\nansible_connection=local\naddress=127.0.0.1\nhome=" + home);
    var outcome = FAILOVER.run(home, PLAYBOOK, "");
    assertTrue(outcome.contains(promotes ? "promoted" : "the replicas didn't catch up"), outcome);
    assertEquals(promotes, Files.exists(home.resolve("promoted")), outcome);
  }
}
