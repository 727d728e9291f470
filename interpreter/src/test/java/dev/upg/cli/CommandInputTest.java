package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** What a command gets through {@code stdin}, and what is shown of it. */
final class CommandInputTest extends CommandsInFolder {
  private void playbook(String statements) throws IOException {
    write("hosts.ini", "[web]\nweb-1 ansible_connection=local key=sesame-of-node home=" + folder + "\n");
    write("a.upg", "playbook \"Input\"\ninventory { group web { nodes 1; home: path; key: secret } }\n" + statements);
  }

  @Test
  void secretsInJsonArriveAndStayHidden() throws IOException {
    playbook("""
        param token: secret
        record Login { node: node; keys: list<secret>; old: secret?; days: int }
        let node = web[0]
        let texts = [
          json.quote(token),
          json.write({ guest: { user: "a" }, admin: { user: "b", token: token } }),
          json.write(Login(node, [node.key], none, 7)),
          json.write(web.group_by(one -> one.key)),
          json.write(node),
        ]
        foreach text in texts {
          remote node in node.home stdin (text + "\\n") "tee -a log"
          remote node in node.home stdin text "cat; test -e fixed"
        }
        """);
    write("secrets.yml", "token: 'sesame\"\\ü'\n");
    var plan = run("plan", "a.upg", "-i", "hosts.ini", "--set-file", "secrets.yml", "-v", "--out", "a.upgplan");
    assertEnds(plan, Exit.FINE, "\"token\":\"<hidden>\"");
    var failed = run("run", "a.upg", "-i", "hosts.ini", "--set-file", "secrets.yml", "-vv");
    assertEnds(failed, Exit.STOPPED, "stdin:");
    write("fixed", "");
    var resumed = run("resume", "-vv");
    assertEnds(resumed, Exit.FINE);
    assertEquals("""
        "sesame\\"\\\\ü"
        {"guest":{"user":"a"},"admin":{"user":"b","token":"sesame\\"\\\\ü"}}
        {"node":"web-1","keys":["sesame-of-node"],"old":null,"days":7}
        {"sesame-of-node":["web-1"]}
        "web-1"
        """, Files.readString(folder.resolve("log")));
    var seen = plan.seen() + failed.seen() + resumed.seen() + Files.readString(folder.resolve("a.upgplan"));
    assertFalse(seen.contains("sesame"), seen);
    try (var files = Files.walk(folder.resolve(".upg"))) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        assertFalse(Files.readString(file, StandardCharsets.ISO_8859_1).contains("sesame"), file.toString());
      }
    }
  }

  @Test
  void longInputFollowsItsCommand() throws IOException {
    playbook("""
        foreach node in web {
          remote node stdin "yes" "cat"
          remote node stdin "%s" "grep -c missing"
        }
        """.formatted("name = value\\n".repeat(100)));
    var line = "grep -c missing < name = value; name";
    assertEnds(run("plan", "a.upg", "-i", "hosts.ini"), Exit.FINE, "yes | cat", line);
    assertEnds(run("run", "a.upg", "-i", "hosts.ini"), Exit.STOPPED, line, "command: grep -c missing");
    assertEnds(run("show", "-v"), Exit.FINE, line);
  }
}
