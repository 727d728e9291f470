package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.Mutations;
import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** No damaged file is reported as a bug of upg. None of these commands connects to a node. */
final class FuzzTest {
  private static final Map<String, String> FILES = Map.of("a.upg", """
      playbook "kv"

      use json

      param names: list<string> = ["a"]

      inventory { group db { nodes 1..; home: path = "/kv"; port: int = 1; peers: string = "" } }

      record Status { role: string; lag: int? }

      probe status(node: node) -> Status {
        let answer = json.parse((probe node accept [0, 3] "kv status ${names} | cat").stdout)
        return Status(role: answer.get("role").text(), lag: if answer.has("lag") then answer.get("lag").int() else none)
      }

      scope paused(node: node) {
        enter { remote node "cat <<E\\n${node.name}\\nE" }
        leave { remote node "kv resume $((${1 + 1}))" }
      }

      foreach node in db where node.name matches "db-[0-9]+" {
        with paused(node) { remote node in node.home timeout 1m "kv restart" }
        wait until (status(node).lag ?? 0) < 5 every 1s timeout 10s
      }
      """, "a.case", """
      playbook a.upg
      inventory one.ini
      param names=x,y
      fails UPG9003

      on db-1: cat <<E
        out paused
      on db-1: kv restart
        $ kv ...
        took 5s
      on db-1: kv resume
      on db-1: kv status
        fail lost
        times 2
      always *: kv status
        out {"role": "leader", "lag": 9, "more": [1.5e3, {"a": null}]}
        exit 3
      """, "one.ini", "[db]\ndb-1\n", "hosts.ini", """
      [east]
      db-[01:03]:2222 ansible_host=10.0.0.1 tags="['a', {'b': (1, 2.5)}]" # rack 1
      [db:children]
      east
      [db:vars]
      ansible_ssh_common_args='-o ProxyJump=me@gate:22 -F none'
      """, "hosts.yml", """
      all:
        vars: &shared {port: 0x10, when: 2026-01-02, list: [1, "two", ~]}
        children:
          db:
            hosts:
              db-[a:c]: {<<: *shared, ansible_user: !unsafe ops, ansible_become: yes}
      """, "group_vars/db.yml",
      """
          home: "/opt/{{ (name | default('kv-1')).split('-')[0] ~ '%02d' % (2 ** 3 - 1) if 'db' in group_names else {'a': [1]}.a }}"
          peers: "{% for h in groups.db if h is match('d+') -%} {{ h | regex_replace('^(d)', '\\\\1x') }}{% if not loop.last %},{% endif %}{% endfor %}"
          """,
      "ansible.cfg", """
          [defaults]
          remote_user = "deploy" ; for now
          remote_port: 22
          private_key_file = ~/$USER/id
          inventory_ignore_patterns = ^old.*,
            \\.tmp$
          [privilege_escalation]
          become = True
          become_flags = -H -S -n
          """, ".upg-lint.yml", """
          profile: strict
          max-warnings: 3
          rules: {kill-9: error}
          paths: [{files: "old/**", rules: {UPG7501: off}}]
          commands: {harmless: ["kv status *"]}
          """);

  @Property(tries = 200)
  void playbooks(@ForAll long seed) throws IOException {
    fuzz("a.upg", seed, "lint a.upg -i one.ini", "fmt --check a.upg", "test a.case");
  }

  @Property(tries = 200)
  void inventories(@ForAll long seed, @ForAll boolean isYaml) throws IOException {
    var file = isYaml ? "hosts.yml" : "hosts.ini";
    fuzz(file, seed, "inventory a.upg -i " + file);
  }

  @Property(tries = 200)
  void templates(@ForAll long seed) throws IOException {
    fuzz("group_vars/db.yml", seed, "inventory a.upg -i one.ini");
  }

  @Property(tries = 200)
  void cases(@ForAll long seed) throws IOException {
    fuzz("a.case", seed, "test a.case");
  }

  @Property(tries = 200)
  void ansibleSettings(@ForAll long seed) throws IOException {
    fuzz("ansible.cfg", seed, "inventory -i one.ini");
  }

  @Property(tries = 100)
  void lintSettings(@ForAll long seed) throws IOException {
    fuzz(".upg-lint.yml", seed, "lint a.upg");
  }

  /** Otherwise the damage would never reach the later stages. */
  @Test
  void theUndamagedFilesAreValid() throws IOException {
    for (var result : run(FILES, "test a.case", "inventory a.upg -i hosts.ini", "inventory a.upg -i hosts.yml")) {
      assertEquals(Exit.FINE, result.code(), result.seen());
    }
  }

  private static void fuzz(String file, long seed, String... commands) throws IOException {
    var files = new HashMap<>(FILES);
    files.compute(file, (name, text) -> Mutations.of(text, seed));
    for (var result : run(files, commands)) {
      assertFalse(result.code() == Exit.BUG || result.seen().contains("bug in upg"), result::seen);
    }
  }

  private static List<Session.Result> run(Map<String, String> files, String... commands) throws IOException {
    var folder = Files.createTempDirectory("upg-fuzz");
    try {
      Files.createDirectory(folder.resolve("group_vars"));
      for (var file : files.entrySet()) {
        Files.write(folder.resolve(file.getKey()), file.getValue().getBytes(StandardCharsets.UTF_8));
      }
      return Stream.of(commands).map(command -> new Session(folder).run(command.split(" "))).toList();
    } finally {
      try (var all = Files.walk(folder)) {
        for (var file : all.toList().reversed()) {
          Files.delete(file);
        }
      }
    }
  }
}
