package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

class InventoryCommandTest {
  @TempDir
  private Path folder;

  @BeforeEach
  void files() throws IOException {
    Files.writeString(folder.resolve("hosts.ini"), """
        [web]
        web-1 ansible_host=10.0.0.1 ansible_user=ops ansible_port=2222 home=/srv/web
        web-2 ansible_connection=local home=/srv/web ansible_password=geheim api_token=geheim
        [web:vars]
        ansible_become=true
        ansible_become_user=www
        """);
    Files.writeString(folder.resolve("more.ini"), "[db]\ndb-1\n");
    Files.writeString(folder.resolve("a.upg"), """
        playbook "Web"
        param version: version
        inventory { group web { nodes 3..; home: path; port: int } }
        say "${version}"
        """);
  }

  @Test
  void eachNodeIsShownWithWhereItsVariablesComeFrom() {
    var result = run("inventory", "-i", "hosts.ini", "-i", "more.ini");
    assertEquals(Exit.FINE, result.code(), result.err());
    Golden.compare(Path.of("src/test/resources/cli/inventory.txt"), masked(result.out()));
  }

  @Test
  void jsonHasTheSame() throws IOException {
    var result = run("inventory", "-i", "hosts.ini", "--format", "json");
    var node = new ObjectMapper().readTree(result.out()).get("nodes").get(0);
    assertEquals("web-1", node.get("name").asString());
    assertEquals("ops@10.0.0.1:2222", node.get("address").asString());
    assertEquals("www", node.get("become").asString());
    assertTrue(node.get("variables").get("home").get("origin").asString().endsWith("hosts.ini:2"));
    assertFalse(result.out().contains("geheim"), result.out());
  }

  @Test
  void aPlaybookIsHeldAgainstIt() {
    var result = run("inventory", "-i", "hosts.ini", "a.upg");
    assertEquals(Exit.REFUSED, result.code());
    assertTrue(result.err().contains("UPG6003") && result.err().contains("UPG6004"), result.err());
    assertFalse(result.err().contains("UPG6007"), "parameters are no matter of the inventory");
  }

  @Test
  void aNodeOfTwoFilesIsOneNode() throws IOException {
    Files.writeString(folder.resolve("more.ini"), "[db]\nweb-1 weight=1\n");
    var result = run("inventory", "-i", "hosts.ini", "-i", "more.ini");
    assertEquals(Exit.FINE, result.code(), result.err());
    assertEquals(1, result.out().lines().filter("web-1"::equals).count(), result.out());
    assertTrue(result.out().contains("all, web, db\n") && result.out().contains("weight"), result.out());
  }

  @Test
  void whatThePlaybookDeclaresAsSecretIsHidden() throws IOException {
    Files.writeString(folder.resolve("b.ini"),
        "[web]\nweb-1 pin=geheim code=geheim lock=geheim home=/srv keys='[\"geheim\"]'\n");
    Files.writeString(folder.resolve("b.upg"),
        """
            playbook "Web"
            inventory { group web { nodes 1..; pin: secret; code: secret?; door: secret from "lock"; keys: list<secret>; home: path } }
            foreach node in web { say node.home }
            """);
    for (var format : List.of("text", "json")) {
      var result = run("inventory", "-i", "b.ini", "b.upg", "--format", format);
      assertEquals(Exit.FINE, result.code(), result.err());
      assertTrue(result.out().contains("<hidden>") && result.out().contains("/srv"), result.out());
      assertFalse(result.out().contains("geheim"), result.out());
    }
  }

  @Test
  void nothingIsShownBesideAPlaybookThatDoesNotCheck() throws IOException {
    Files.writeString(folder.resolve("b.upg"), "playbook \"Web\"\ninventory { group web { nodes 1..; pin: secret }\n");
    var result = run("inventory", "-i", "hosts.ini", "b.upg");
    assertEquals(Exit.REFUSED, result.code());
    assertEquals("", result.out());
  }

  @Test
  void whatOnlyAnsibleCanWorkOutIsAnErrorOnlyWhereItIsWanted() throws IOException {
    Files.writeString(folder.resolve("b.yml"), """
        web:
          hosts:
            web-1:
              home: "{{ base }}/web"
              port: 80
              ansible_become_password: !vault |
                $ANSIBLE_VAULT;1.1;AES256
                6162
        """);
    Files.writeString(folder.resolve("b.upg"), """
        playbook "Web"
        inventory { group web { nodes 1..; port: int } }
        foreach node in web { say "${node.port}" }
        """);
    var unused = run("inventory", "-i", "b.yml", "b.upg");
    assertEquals(Exit.FINE, unused.code(), unused.err());
    assertTrue(unused.out().contains("home                     not evaluated: its template needs `base`"),
        unused.out());
    Files.writeString(folder.resolve("b.upg"),
        Files.readString(folder.resolve("b.upg")).replace("port: int", "port: int; home: path?"));
    var wanted = run("inventory", "-i", "b.yml", "b.upg");
    assertEquals(Exit.REFUSED, wanted.code());
    assertTrue(wanted.err().contains("UPG6005") && wanted.err().contains("its template needs `base`")
        && wanted.err().contains("b.yml:4:13"), wanted.err());
  }

  @Test
  void aNodeThatCannotBeReachedKeepsNobodyFromTheOthers() throws IOException {
    Files.writeString(folder.resolve("all.ini"), "[web]\nweb-1 home=/srv\n[reports]\nwin-1 ansible_connection=winrm\n");
    Files.writeString(folder.resolve("b.upg"),
        "playbook \"Web\"\ninventory { group web { nodes 1.. } }\nsay web[0].name\n");
    var shown = run("inventory", "-i", "all.ini");
    assertEquals(Exit.FINE, shown.code(), shown.err());
    assertTrue(shown.out().contains("address    none: `ansible_connection` can't be \"winrm\"\n"), shown.out());
    assertTrue(shown.err().contains("warning[UPG6005]"), shown.err());
    var unused = run("inventory", "-i", "all.ini", "b.upg");
    assertEquals("The inventory meets the requirements of `b.upg`.\n", unused.err());
    assertEquals(Exit.FINE, run("lint", "-i", "all.ini", "b.upg").code());
    Files.writeString(folder.resolve("b.upg"), Files.readString(folder.resolve("b.upg")).replace("web", "reports"));
    var wanted = run("inventory", "-i", "all.ini", "b.upg");
    assertEquals(Exit.REFUSED, wanted.code());
    assertTrue(wanted.err().contains("error[UPG6005]") && wanted.err().contains("all.ini:4:"), wanted.err());
    assertEquals(Exit.PROBLEMS, run("lint", "-i", "all.ini", "b.upg").code());
  }

  @Test
  void variablesBesideThePlaybookCount() throws IOException {
    Files.createDirectories(folder.resolve("prod"));
    Files.writeString(folder.resolve("prod/hosts"), "[web]\nweb-1 ansible_connection=local\n");
    Files.createDirectories(folder.resolve("books/group_vars"));
    Files.writeString(folder.resolve("books/group_vars/web.yml"), "port: 7100\n");
    Files.writeString(folder.resolve("books/b.upg"),
        "playbook \"Web\"\ninventory { group web { nodes 1..; port: int } }\nsay \"port ${web[0].port}\"\n");
    var run = run("run", "-i", "prod/hosts", "books/b.upg");
    assertTrue(run.out().contains("port 7100"), run.seen());
    assertEquals(Exit.FINE, run("lint", "-i", "prod/hosts", "books/b.upg").code());
    assertTrue(run("inventory", "-i", "prod/hosts", "books/b.upg").out().contains("books/group_vars/web.yml:1"));
    assertFalse(run("inventory", "-i", "prod/hosts").out().contains("port"), "beside no playbook that was named");
  }

  private Session.Result run(String... arguments) {
    return new Session(folder).run(arguments);
  }

  private String masked(String text) {
    return text.replace(folder + "/", "");
  }
}
