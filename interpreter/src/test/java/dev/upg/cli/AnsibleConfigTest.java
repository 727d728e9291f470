package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AnsibleConfigTest extends InProject {
  private static final String CONFIG = """
      [defaults]
      inventory = remote.ini
      remote_user = deploy
      remote_port = 2222
      private_key_file = keys/id
      [privilege_escalation]
      become = True
      """;

  @BeforeEach
  void remoteNodes() throws IOException {
    write("remote.ini", "[db]\na\nb ansible_ssh_user=own ansible_become=no\nlocalhost\n");
  }

  @Test
  void theInventoryWinsOverTheEnvironmentAndThatOverTheFile() throws IOException {
    write("ansible.cfg", CONFIG);
    expect(Exit.FINE, "inventory", "deploy@a:2222\n key keys/id\n become root", "own@b:2222\n key keys/id\n variables",
        "this machine",
        "ansible_user deploy ansible.cfg:3", "Using inventory=remote.ini, remote_user=deploy");
    session.with("ANSIBLE_REMOTE_USER", "ci").with("ANSIBLE_BECOME_PASS", "hunter22");
    assertFalse(expect(Exit.FINE, "inventory", "ci@a", "own@b", "ci $ANSIBLE_REMOTE_USER").contains("hunter22"));
    assertFalse(expect(Exit.FINE, "inventory -i remote.ini --no-ansible-config", "address a\n").contains("root"));
  }

  @Test
  void readsOtherSpellingsAndPathsRelativeToTheFile() throws IOException {
    write("conf/ansible.cfg", """
        \uFEFF[DEFAULT]
        remote_port=23
        [defaults] # ours
          Inventory: ../hosts.ini,
            ../remote.ini
          REMOTE_USER = "deploy" ; for now
          #remote_user = root
          private_key_file=id
        """.replace("\n", "\r\n"));
    session.with("ANSIBLE_CONFIG", "conf");
    expect(Exit.FINE, "inventory", "db-1", "deploy@a:23\n key conf/id");
  }

  @ParameterizedTest
  @CsvSource({"privilege_escalation,become_method=su,`become_method`", "sudo_become_plugin,flags=-i,`flags`",
      "defaults,vars_plugins_enabled=community.sops.sops,`vars_plugins_enabled`",
      "defaults,hash_behaviour=deep,`hash_behaviour`",
      "privilege_escalation,become=maybe,`ansible_become`", "inventory,enable_plugins=yaml,`hosts.ini`",
      "defaults,remote_user=a # ours,starts with `;`", "defaults,remote_user,expected `key = value`"})
  void refusesWhatItCannotHonor(String section, String line, String message) throws IOException {
    write("ansible.cfg", "[" + section + "]\n" + line + "\n");
    expect(Exit.REFUSED, "run show.upg -i hosts.ini", message, "ansible.cfg:2");
    assertEquals("db-1 db-2 db-3", shown("-i hosts.ini --no-ansible-config"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"remote_user\u00a0= deploy", "remote_user =\u00a0deploy\u202f",
      "\u00a0remote_user = deploy\u00a0; ours"})
  void aNoBreakSpaceIsWhiteSpace(String line) throws IOException {
    write("ansible.cfg", "[defaults]\n\u00a0# a comment\n" + line + "\n");
    expect(Exit.FINE, "inventory -i remote.ini", "address deploy@a\n");
  }

  @Test
  void aBooleanInQuotesIsFalse() throws IOException {
    write("ansible.cfg", "[privilege_escalation]\nbecome = \"True\"\n");
    assertFalse(
        expect(Exit.FINE, "inventory -i remote.ini", "`become` is false, as in Ansible").contains("become root"));
  }

  @Test
  void warnsOfAFileThatIsNotRead() throws IOException {
    write("ansible.cfg", CONFIG);
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    session.with("ANSIBLE_CONFIG", "gone.cfg");
    expect(Exit.FINE, "inventory -i remote.ini", "address a\n", "world-writable", "`gone.cfg`, which doesn't exist");
    expect(Exit.REFUSED, "run show.upg", "world-writable");
  }

  @Test
  void theNoticeIsNoPartOfAPlanAsJson() throws IOException {
    write("ansible.cfg", "[defaults]\ninventory = hosts.ini");
    var plan = session.run("plan", "show.upg", "--format", "json");
    assertTrue(plan.err().startsWith("Using inventory=hosts.ini"), plan.seen());
    assertFalse(plan.out().contains("Using"), plan.out());
  }

  @Test
  void aTemplateSeesTheConfiguredLoginOfItsOwnNode() throws IOException {
    write("group_vars/all.yml",
        "who: '{{ ansible_ssh_user }}/{{ hostvars[inventory_hostname].ansible_user is defined }}'");
    playbook("who: string", "${node.who}");
    session.with("ANSIBLE_REMOTE_USER", "deploy");
    assertEquals("deploy/False", shown("-i hosts.ini --limit db-1:!localhost"));
  }

  @Test
  void mergesMapsIfAsked() throws IOException {
    write("group_vars/all.yml",
        "server: {ports: {client: 1, peer: 2}}\nport: '{{ server.ports.client | default(0) }}{{ server.ports.peer }}'");
    write("host_vars/db-2.yml", "server: {ports: {peer: 3}}");
    playbook("port: string", "${node.port}");
    assertEquals("12 03 12", shown("-i hosts.ini"));
    session.with("ANSIBLE_HASH_BEHAVIOUR", "merge");
    assertEquals("12 13 12", shown("-i hosts.ini"));
  }

  @Test
  void aResumeDoesNotBecomeAnotherUserUnasked() throws IOException {
    stoppedRun("");
    expect(Exit.REFUSED, "resume", "the sudo user was `none`, is now `root`", "Ansible's settings have changed");
    expect(Exit.FINE, "resume --no-ansible-config");
  }

  @Test
  void aRunThatStartedWithoutTheSettingsContinuesWithoutThem() throws IOException {
    stoppedRun(" --no-ansible-config");
    assertFalse(expect(Exit.FINE, "resume").contains("ANSIBLE_BECOME"));
  }

  private void stoppedRun(String options) throws IOException {
    write("a.upg",
        "playbook \"A\"\ninventory { group db { nodes 1.. } }\nremote db[0] \"test -e " + folder + "/there\"\n");
    expect(Exit.STOPPED, "run a.upg -i hosts.ini" + options);
    write("there", "");
    session.with("ANSIBLE_BECOME", "1");
  }
}
