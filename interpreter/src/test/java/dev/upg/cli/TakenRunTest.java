package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A run failed half-way; meanwhile another one, begun in another folder, changed its nodes. */
final class TakenRunTest extends CommandsInFolder {
  private String first;
  private String second;

  @BeforeEach
  void upgradeTwice() throws IOException {
    write("hosts.ini", """
        [kv]
        n1 ansible_connection=local
        n2 ansible_connection=local
        n3 ansible_connection=local
        """);
    write("a.upg", """
        playbook "kv upgrade"

        param to: string

        param folder: path

        inventory { group kv { nodes 1.. } }

        scope drained(server: node) {
          enter { remote server "true" }
          leave { remote server "test ! -e ${folder}/stuck" }
        }

        foreach node in kv {
          with drained(node) {
            remote node "test ! -e ${folder}/stuck || test ${node.name} = n1"
            remote node "echo ${to} > ${folder}/${node.name}"
          }
        }
        """);
    write("stuck", "");
    assertEquals(Exit.STOPPED, run("run", "a.upg", "-i", "hosts.ini", "--set", "to=2", "--set", "folder=" + folder)
        .code());
    Files.delete(folder.resolve("stuck"));
    first = latest(folder);
    var other = Files.createDirectories(folder.resolve("other"));
    var taken = new Session(other).with("UPG_LOCK_DIR", folder.toString()).run("run", "../a.upg", "-i", "../hosts.ini",
        "--set", "to=3", "--set", "folder=" + folder, "--take-over", first);
    assertEquals(Exit.FINE, taken.code(), taken.toString());
    second = latest(other);
    assertEquals("3 3 3", versions());
  }

  @Test
  void itIsNotResumedBlindly() throws IOException {
    var refused = run("resume");
    assertEquals(Exit.REFUSED, refused.code(), refused.toString());
    assertTrue(refused.err().contains("Other runs changed this cluster after run " + first + " started:\n  run "
        + second + " by "), refused.err());
    assertTrue(refused.err().contains(" (kv upgrade: to=3, folder=" + folder + ") changed n1, n2, n3, "), refused
        .err());
    assertTrue(refused.err().contains("`--accept-changes`"), refused.err());
    assertEquals("3 3 3", versions());
    assertEquals(Exit.REFUSED, run("abort").code(), "an abort restores settings, which the other run may have changed");

    var no = new Session(folder).answering("no").run("resume");
    assertEquals(Exit.REFUSED, no.code(), no.toString());
    assertTrue(no.out().contains("Continue anyway?"), no.toString());
    try (var locks = Files.list(folder.resolve("upg-lock"))) {
      assertTrue(locks.allMatch(file -> file.toString().endsWith(".last")), "the other run had given the cluster back");
    }
  }

  @Test
  void aPersonMayResumeIt() throws IOException {
    var resumed = new Session(folder).answering("yes").run("resume");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertEquals("3 2 2", versions());
  }

  @Test
  void whatIsAcceptedIsStillTold() throws IOException {
    var resumed = run("resume", "--accept-changes");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertTrue(resumed.err().contains("run " + second + " by "), resumed.err());
    assertEquals("3 2 2", versions());
  }

  /** As on a machine that clears its temporary files. */
  @Test
  void whereNothingIsKnownItGoesOn() throws IOException {
    try (var files = Files.list(folder.resolve("upg-lock"))) {
      for (var file : files.toList()) {
        Files.delete(file);
      }
    }
    var resumed = run("resume");
    assertEquals(Exit.FINE, resumed.code(), resumed.toString());
    assertFalse(resumed.err().contains("Other runs"), resumed.err());
  }

  private String versions() throws IOException {
    return Files.readString(folder.resolve("n1")).strip() + " " + Files.readString(folder.resolve("n2")).strip() + " "
        + Files.readString(folder.resolve("n3")).strip();
  }

  private static String latest(Path folder) throws IOException {
    try (var runs = Files.list(folder.resolve(".upg/runs"))) {
      return runs.map(run -> run.getFileName().toString()).max(String::compareTo).orElseThrow();
    }
  }
}
