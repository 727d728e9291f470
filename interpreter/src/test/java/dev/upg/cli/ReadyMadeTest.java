package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.cli.files.ReadyMade;
import dev.upg.cli.terminal.Exit;
import dev.upg.language.tree.Docs;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReadyMadeTest extends CommandsInFolder {
  private static final Path PLAYBOOKS = Path.of("../playbooks");

  @Test
  void allButTheInternalOnesAreListed() throws IOException {
    var listing = expect(Exit.FINE, "\netcd/upgrade ", "playbooks");
    try (var files = Files.walk(PLAYBOOKS)) {
      for (var file : files.filter(path -> path.toString().endsWith(".upg")).toList()) {
        var name = PLAYBOOKS.relativize(file).toString().replace(".upg", "");
        var text = Files.readString(file);
        boolean isExample = name.startsWith("fleet/") || name.startsWith("recipes/");
        boolean isInternal = text.substring(0, text.indexOf("playbook \"")).contains("## " + Docs.INTERNAL);
        assertEquals(!isExample && !isInternal, listing.lines().anyMatch(line -> line.startsWith(name + " ")), name);
        var printed = run("playbooks", name).out();
        if (!isExample && text.contains("\nuse \"./")) {
          assertFalse(printed.contains("\nuse \"./"), printed);
          write(name.replace('/', '-') + ".upg", printed);
        } else {
          assertEquals(isExample ? "" : text, printed);
        }
      }
    }
    assertEnds(run("fmt", "--check", "."), Exit.FINE);
    assertFalse(expect(Exit.FINE, "etcd/check ", "playbooks", "etcd").contains("kafka"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      run etcd/upgarde               | Did you mean the ready-made `etcd/upgrade`?
      plan ectd/upgrade              | Did you mean the ready-made `etcd/upgrade`?
      lint etcd/upgrade.upg          | Did you mean the ready-made `etcd/upgrade`?
      run playbooks/etcd/upgrade.upg | Did you mean the ready-made `etcd/upgrade`?
      rehearse etcd/backup           | The ready-made playbooks for etcd are etcd/check, etcd/restart
      run etcd                       | The ready-made playbooks for etcd are etcd/check, etcd/restart
      run mine/upgrade               | no such directory
      run etcd/../etcd/check         | no such directory
      new ours --from etcd/upgarde   | Did you mean the ready-made `etcd/upgrade`?
      playbooks oracle               | There is no ready-made playbook `oracle`
      etcd/check                     | did you mean `upg run etcd/check`?
      fmt etcd/check                 | can't be edited
      lint --fix etcd/check          | can't be edited
      """)
  void aMistakeIsExplained(String command, String advice) {
    expect(Exit.REFUSED, advice, command.split(" "));
  }

  @ParameterizedTest
  @CsvSource({"etcd/check", "etcd/check.upg"})
  void theUsersFileWins(String file) throws IOException {
    expect(Exit.FINE, "no problems in 1 file", "lint", "etcd/check");
    Files.createDirectory(folder.resolve("etcd"));
    write(file, "playbook \"Ours\"\nsay \"our own\"\n");
    expect(Exit.FINE, "our own", "run", "etcd/check");
    write(file, "playbook \"Ours\"\nsay unknown\n");
    expect(Exit.PROBLEMS, file + ":2", "lint", "etcd/check");
  }

  @ParameterizedTest
  @CsvSource({"new etcd/restart, etcd/restart", "new ours --from etcd/restart, ours"})
  void aCopyComesWithAnInventoryThatFits(String command, String stem) throws IOException {
    expect(Exit.FINE, "from the ready-made etcd/restart", command.split(" "));
    assertEquals(expect(Exit.FINE, "step \"stop\"", "playbooks", "etcd/restart")
        .replace("@rollback restart.upg for", "@rollback etcd/restart for"),
        Files.readString(folder.resolve(stem + ".upg")));
    expect(Exit.FINE, "meets the requirements of `" + stem + ".upg`", "inventory", "-i", stem + ".ini", stem + ".upg");
    expect(Exit.FINE, "meets the requirements of `etcd/check`", "inventory", "-i", stem + ".ini", "etcd/check");
    expect(Exit.REFUSED, "already exists", command.split(" "));
  }

  @Gate
  @ParameterizedTest
  @CsvSource({"kv/upgrade", "kv/restart"})
  void aRunIsResumedWithItsPlaybookAfterUpgWasUpgraded(String name) throws Exception {
    var playbooks = Files.createDirectories(folder.resolve("usr/share/upg/playbooks/kv"));
    var text = """
        ## @internal
        playbook "kv"
        inventory { group kv { nodes 1.. } }
        foreach node in kv { change(node) }
        action change(node: node) {
          remote node timeout 5s "echo first >> FOLDER/log"
          require (probe node accept [0, 1] "test -e FOLDER/go").code == 0 else "not yet"
          remote node timeout 5s "echo old >> FOLDER/log"
        }
        """.replace("FOLDER", folder.toString());
    Files.writeString(playbooks.resolve("upgrade.upg"), text);
    Files.writeString(playbooks.resolve("restart.upg"), """
        playbook "kv"
        use "./upgrade.upg" as upgrade
        inventory { group kv { nodes 1.. } }
        foreach node in kv { upgrade.change(node) }
        """);
    Files.writeString(playbooks.resolve("inventory.example.ini"), "");
    write("hosts", "a ansible_connection=local\n");
    assertEquals(Exit.STOPPED, installed("run", name, "-i", "hosts"), Files.readString(folder.resolve("out")));

    Files.writeString(playbooks.resolve("upgrade.upg"), text.replace("echo old", "echo new"));
    assertEquals(Exit.STOPPED, installed("resume", "--accept-changes"), Files.readString(folder.resolve("out")));
    write("go", "");
    // This upg has no such playbook at all.
    expect(Exit.FINE, "Succeeded", "resume");
    assertEquals("first\nold\n", Files.readString(folder.resolve("log")));
  }

  /** Runs a upg whose {@link ReadyMade} class is in {@code usr/lib/upg}, as in a package. */
  private int installed(String... arguments) throws Exception {
    var lib = folder.resolve("usr/lib/upg");
    try (var code = Objects.requireNonNull(ReadyMade.class.getResourceAsStream("ReadyMade.class"))) {
      Files.write(Files.createDirectories(lib.resolve("dev/upg/cli/files")).resolve("ReadyMade.class"),
          code.readAllBytes());
    }
    var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin/java").toString(),
        "-XX:TieredStopAtLevel=1", "-cp", lib + File.pathSeparator + System.getProperty("java.class.path"),
        Main.class.getName()));
    command.addAll(List.of(arguments));
    var process = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true)
        .redirectOutput(folder.resolve("out").toFile());
    process.environment().put("UPG_LOCK_DIR", folder.toString());
    return process.start().waitFor();
  }

  private String expect(int code, String text, String... arguments) {
    var result = run(arguments);
    assertEquals(code, result.code(), result.seen());
    assertTrue(result.seen().contains(text), result.seen());
    return result.seen();
  }
}
