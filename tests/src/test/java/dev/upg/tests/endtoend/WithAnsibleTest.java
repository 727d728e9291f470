package dev.upg.tests.endtoend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.Thorough;
import dev.upg.clusters.script.ScriptFiles;
import dev.upg.practice.PracticeCluster;
import dev.upg.practice.PracticeClusters;
import dev.upg.practice.PracticeFolders;
import dev.upg.practice.PracticeOptions;
import dev.upg.practice.PracticeShape;
import dev.upg.practice.PracticeState;
import dev.upg.run.clock.Clock;
import dev.upg.tests.check.Programs;
import dev.upg.transport.host.ShellQuote;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples of {@code ansible-projects.md} as written, with the real Ansible, on real etcd servers. */
@Thorough
final class WithAnsibleTest {
  @TempDir
  private Path folder;
  private PracticeCluster cluster;

  @BeforeEach
  void createProject() throws IOException {
    var context = new PracticeFolders.Context(folder, name -> Optional.ofNullable(System.getenv(name)), line -> {});
    cluster = UpgOverSsh.start(PracticeClusters.in(Programs.ROOT.resolve("playbooks/etcd/practice"), context)
        .plan(new PracticeOptions(Clock.system(), List.of(), PracticeShape.USUAL)));
    Files.copy(cluster.inventory(), folder.resolve("hosts.ini"));
    write("ansible.cfg", """
        [defaults]
        gathering = explicit
        interpreter_python = /usr/bin/python3
        [ssh_connection]
        ssh_args = -F %s
        pipelining = true
        usetty = false
        """.formatted(cluster.sshConfig()));
    write("upg.sh", """
        #!/bin/sh
        exec %s %s -cp %s dev.upg.cli.Main "$@"
        """.formatted(ShellQuote.word(System.getProperty("java.home") + "/bin/java"),
        ShellQuote.words(UpgProcess.OPTIONS), ShellQuote.word(System.getProperty("java.class.path"))));
    ScriptFiles.run("install", folder.resolve("upg.sh").toString(), folder.resolve("upg").toString());
  }

  @AfterEach
  void removeCluster() {
    cluster.close();
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }

  private static String block(String heading, String language) {
    return Pattern.compile("(?s)## " + heading + "\n.*?```" + language + "\n(.*?)```")
        .matcher(Golden.read(Programs.ROOT.resolve("playbooks/docs/ansible-projects.md"))).results().findFirst()
        .orElseThrow().group(1);
  }

  private String shell(int status, String script, String... expected) throws Exception {
    var file = folder.resolve("output");
    var builder = new ProcessBuilder("sh", "-c", script).directory(folder.toFile()).redirectErrorStream(true)
        .redirectOutput(file.toFile());
    builder.environment().merge("PATH", folder.toString(), (usual, own) -> own + ":" + usual);
    builder.environment().put("LC_ALL", "C.UTF-8");
    var process = builder.start();
    process.getOutputStream().close();
    int code = process.waitFor();
    var output = Files.readString(file);
    assertEquals(status, code, output);
    List.of(expected).forEach(part -> assertTrue(output.contains(part), part + " in\n" + output));
    return output;
  }

  private List<String> runningVersions() throws IOException {
    return cluster.control().state().servers().stream().filter(PracticeState.Server::running)
        .map(PracticeState.Server::version).sorted().toList();
  }

  @Test
  void aRoleInstallsForAnUpgradeItsResumeAndItsRollback() throws Exception {
    var heading = "A role as the install step";
    write("install.yml", block(heading, "yaml"));
    // The programs are links into the download cache, so nothing may be written through them.
    write("roles/etcd/tasks/main.yml",
        "- shell: cp -P --remove-destination $(find {{ playbook_dir }}/releases/{{ etcd_version }} -name etcd -o -name etcdctl) {{ home }}\n");
    shell(0, "mkdir -p releases/3.4.23 && cp -P " + cluster.homes().get("etcd-1") + "/etcd* releases/3.4.23");

    shell(3, block(heading, "sh").strip() + " --limit etcd-1", "failed=1", "etcd-1: down");

    shell(0, "mkdir releases/3.5.16 && tar -C releases/3.5.16 -xf " + cluster.parameters().get("archive"));
    shell(0, "upg resume");
    assertEquals(List.of("3.4.23", "3.4.23", "3.5.16"), runningVersions());

    shell(0, "upg rollback --yes");
    assertEquals(List.of("3.4.23", "3.4.23", "3.4.23"), runningVersions());
    LastCheckRule.assertOnRuns(folder);
  }

  @Test
  void aHandlerRestartsOnceAndReportsTheResult() throws Exception {
    var heading = "A restart as a handler";
    var play = block(heading, "sh");
    write("site.yml", block(heading, "yaml"));
    // Several hosts notify the handler, but not the first.
    write("roles/etcd_config/tasks/main.yml", """
        - lineinfile: { path: "{{ home }}/etcd.yml", line: "# {{ edition }}" }
          when: inventory_hostname != "etcd-1"
          notify: restart etcd
        """);
    write("group_vars/etcd.yml", "edition: 1\n");
    shell(0, play, "changed: [etcd-1 -> localhost]");
    assertFalse(shell(0, play).contains("localhost"));
    assertEquals(1, shell(0, "upg runs", "succeeded", "3/3").lines().count());

    write("group_vars/etcd.yml", "edition: 2\n");
    cluster.control().crash("etcd-1");
    cluster.control().crash("etcd-2");
    shell(2, play, "FAILED! => {\"changed\": false", "\"rc\": 3", "preflight failed, nothing was changed");
  }
}
