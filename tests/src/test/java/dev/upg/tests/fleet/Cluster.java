package dev.upg.tests.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.Sshd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Three servers of the tutorial's toy database behind one OpenSSH server. They log each change, and a test can block a restart. */
final class Cluster implements AutoCloseable {
  static final List<String> UPGRADE = List.of("kv-1 balancer off", "kv-1 install 2.0", "kv-1 restart",
      "kv-2 install 2.0", "kv-2 restart",
      "kv-3 install 2.0", "kv-3 restart", "kv-1 balancer on");
  private static final List<String> NODES = List.of("kv-1", "kv-2", "kv-3");

  final String name;
  private final Path folder;
  private final Sshd sshd;

  Cluster(Path site, String name) throws Exception {
    this.name = name;
    folder = site.resolve(name);
    for (var node : NODES) {
      Site.writeScript(file(node + "/kv"), """
          case $* in install* | restart | 'balancer '*) echo "%s $*" >> ../changes ;; esac
          while [ "$1" = restart ] && [ -e blocked ]; do sleep 0.1; done
          exec sh '%s/playbooks/tutorial/practice/kv' "$@"
          """.formatted(node, System.getProperty("upg.root")));
      Files.writeString(file(node + "/running"), "1.0\n");
      Files.writeString(file(node + "/lag"), "0\n");
    }
    Files.writeString(file("balancer"), "on\n");
    sshd = new Sshd(folder, """
        HostKey %1$s/host
        AuthorizedKeysFile %1$s/user.pub
        SetEnv HOME=%2$s TMPDIR=%2$s UPG_LOCK_DIR=%2$s
        """.formatted(site, folder));
  }

  int port() {
    return sshd.port();
  }

  Path file(String path) {
    return folder.resolve(path);
  }

  String inventory() {
    return NODES.stream().map(node -> "%s ansible_host=127.0.0.1 ansible_port=%d ansible_user=%s home=%s\n"
        .formatted(node, port(), System.getProperty("user.name"), file(node)))
        .collect(Collectors.joining("", "[kv]\n", ""));
  }

  /** Makes the restart of kv-2 wait for {@link #unblock}. */
  void block() throws IOException {
    Files.createFile(file("kv-2/blocked"));
  }

  void unblock() throws IOException {
    Files.delete(file("kv-2/blocked"));
  }

  boolean reachedBlock() {
    return changes().contains("kv-2 restart");
  }

  boolean isUpgraded(String node) {
    return Golden.read(file(node + "/running")).equals("2.0\n");
  }

  boolean wasContacted() {
    return Golden.read(file("log")).contains("Accepted publickey");
  }

  List<String> changes() {
    return Golden.read(file("changes")).lines().toList();
  }

  /** A run that stops restores the balancer, and turns it off again when it resumes. Nothing else may be repeated. */
  void assertUpgradedOnce() {
    var whileOff = new ArrayList<String>();
    boolean off = false;
    for (var change : changes()) {
      if (change.contains("balancer")) {
        off = change.endsWith("off");
      } else {
        assertTrue(off, name + " changed with the balancer on: " + changes());
        whileOff.add(change);
      }
    }
    assertEquals(UPGRADE.subList(1, UPGRADE.size() - 1), whileOff, name);
    assertFalse(off, name + " still has the balancer off");
    assertTrue(NODES.stream().allMatch(this::isUpgraded), name);
  }

  @Override
  public void close() {
    sshd.close();
  }
}
