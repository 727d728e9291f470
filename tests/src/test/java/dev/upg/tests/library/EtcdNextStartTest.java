package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What etcd's module refuses in the next start of a stopped member, in a real shell. Only {@code data} has a log. */
class EtcdNextStartTest {
  private static final OnThisMachine MACHINE = new OnThisMachine(
      """
          playbook "etcd"
          use etcd
          use service
          inventory {
            group host: etcd.Member { nodes 1; port: int = 0; etcdctl_options: string = ""; start_command: string? = "sh start" }
          }
          %s
          """);
  private static final String SHOW = """
      let found = etcd.check_next_start(host[0], service.Release(version("3.5.16")))
      say "refused [${found.map(one -> one.text.find("gets (\\\\S+)") ?? "").join(" ")}]"
      """;

  @TempDir
  private Path home;

  @ParameterizedTest(name = "{0} {1}")
  @CsvSource(delimiter = '|', textBlock = """
      ./etcd --data-dir data                                        |                                 |
      ./etcd --force-new-cluster --data-dir data                    |                                 | --force-new-cluster
      ./etcd -force-new-cluster=false                               |                                 |
      ETCD_FORCE_NEW_CLUSTER=1 ./etcd                               |                                 | ETCD_FORCE_NEW_CLUSTER
      ./etcd --config-file conf                                     | force-new-cluster: true # seed  | force-new-cluster
      ./etcd --config-file conf                                     | force-new-cluster: false        |
      ./etcd --config-file=conf                                     | {"force-new-cluster": true}     | force-new-cluster
      ./etcd --v2-deprecation write-only-drop-data                  |                                 | --v2-deprecation=write-only-drop-data
      ./etcd --data-dir lost                                        |                                 | --data-dir=lost
      ./etcd --data-dir data --config-file conf                     | data-dir: lost                  | data-dir=lost
      ./etcd --data-dir lost --initial-cluster-state existing       |                                 |
      """)
  void refuses(String start, String config, String refused) throws IOException {
    Files.createDirectories(home.resolve("data/member/wal"));
    Files.writeString(home.resolve("start"), start + "\n");
    Files.writeString(home.resolve("conf"), config == null ? "" : config + "\n");
    assertEquals("refused [" + (refused == null ? "" : refused) + "]", String.join("\n", MACHINE.said(home, SHOW)));
  }
}
