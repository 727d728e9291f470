package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GroupOptionTest extends CommandsInFolder {
  private static final String HOSTS = """
      [my_kv]
      a
      b
      [web]
      c
      d
      [one]
      b
      [all:vars]
      ansible_connection=local
      """;

  @BeforeEach
  void files() throws IOException {
    write("hosts.ini", HOSTS);
    write("go", "");
    write("p.upg", """
        playbook "Groups"
        inventory {
          group members from "kv" { nodes 2.. }
          group spare { nodes 0.. }
        }
        foreach node in members + spare {
          require (probe node accept [0, 1] "test -e FOLDER/go").code == 0 else "not yet"
          remote node timeout 5s "printf %s ${node.name} >> FOLDER/log"
        }
        """.replace("FOLDER", folder.toString()));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      --group members=my_kv                   | ab
      --group kv=web                          | cd
      --group members=web,my_kv,one           | cdab
      --group members=web --group spare=one   | cdb
      --group members=all --limit members     | abcd
      """)
  void onlyTheMappedNodesAreChanged(String options, String changed) throws IOException {
    expect(Exit.FINE, "", "run p.upg -i hosts.ini " + options);
    assertEquals(changed, log());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      -v                                        | Pass `--group members=my_kv`
      -v                                        | Its groups: `my_kv` (2 nodes), `web` (2 nodes), `one` (1 node).
      --group members=mykv                      | did you mean `my_kv`?
      --group members=web --group spare=none    | The inventory has no group `none`
      --group members=one                       | The group `one` has 1 node
      --group my_kv=members                     | where NAME is `members` or `spare`
      --group members=web --group spares=one    | did you mean `spare`?
      --group members=web --group kv=my_kv      | map the same group
      --group members=web --group members=my_kv | is given twice
      --group members=                          | expects NAME=GROUP
      """)
  void aMistakeIsExplained(String options, String advice) {
    expect(Exit.REFUSED, advice, "run p.upg -i hosts.ini " + options);
  }

  @Test
  void aResumeKeepsIt() throws IOException {
    Files.delete(folder.resolve("go"));
    expect(Exit.STOPPED, "not yet", "run p.upg -i hosts.ini --group members=web");
    expect(Exit.STOPPED, "not yet", "resume");
    write("go", "");
    expect(Exit.REFUSED, "was `c d`, is now `a b`", "resume --group members=my_kv");
    write("hosts.ini", HOSTS.replace("web", "renamed"));
    expect(Exit.REFUSED, "no group `web`", "resume");
    expect(Exit.FINE, "", "resume --group members=renamed");
    assertEquals("cd", log());
  }

  @Test
  void aSavedPlanKeepsIt() throws IOException {
    expect(Exit.FINE, "Saved", "plan p.upg -i hosts.ini --group members=web --out p.upgplan");
    expect(Exit.REFUSED, "already includes", "run p.upgplan --group members=my_kv");
    expect(Exit.FINE, "", "run p.upgplan");
    assertEquals("cd", log());
  }

  @Test
  void lintAndInventoryTakeIt() {
    expect(Exit.PROBLEMS, "--group members=my_kv", "lint p.upg -i hosts.ini");
    expect(Exit.FINE, "", "lint p.upg -i hosts.ini --group members=web");
    expect(Exit.FINE, "meets the requirements", "inventory p.upg -i hosts.ini --group members=web");
  }

  @Test
  void aPlainHostListIsTheOnlyRequiredGroup() throws IOException {
    write("plain", "a ansible_connection=local\nb ansible_connection=local\n");
    expect(Exit.FINE, "", "run p.upg -i plain");
    assertEquals("ab", log());
    write("mixed", "a\nb\n[web]\nc\n");
    expect(Exit.REFUSED, "--group members=GROUP", "run p.upg -i mixed");
    write("two.upg", "playbook \"Two\"\ninventory {\n group x { nodes 1.. }\n group y { nodes 1.. }\n}\n");
    expect(Exit.REFUSED, "needs several groups", "run two.upg -i plain");
  }

  private String log() throws IOException {
    return Files.readString(folder.resolve("log"));
  }

  private void expect(int code, String text, String command) {
    var result = run(command.split(" "));
    assertEquals(code, result.code(), result.seen());
    assertTrue(result.seen().contains(text), result.seen());
  }
}
