package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.cli.terminal.Exit;
import dev.upg.inventory.InventoryReader;
import dev.upg.inventory.InventoryUse;
import dev.upg.inventory.ansible.AnsibleConfig;
import dev.upg.inventory.vault.AnsibleSettings;
import dev.upg.language.compile.Compiler;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.library.Library;
import dev.upg.language.source.SourceFile;
import dev.upg.run.bind.Binder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProjectValuesTest extends InProject {
  private static final Path VAULT = Path.of("src/test/resources/cli/vault/group_vars/all/vault.yml");
  private static final Path PASSWORD = Path.of("src/test/resources/vault/password").toAbsolutePath();

  @ParameterizedTest
  @CsvSource({"string,3.10,3.10", "version,3.10,3.10", "string,0640,0640", "int,0640,416", "path,1_000,1_000",
      "string,22:22,22:22",
      "list<string>,[1.50],1.50", "bool,TRUE,true", "bool,\"Off\",false", "bool,n,false"})
  void theDeclaredTypeDecidesHowAValueIsRead(String type, String written, String expected) throws IOException {
    write("group_vars/db.yml", "value: '{{ other }}'\nother: " + written);
    playbook("value: " + type, type.startsWith("list") ? "${node.value[0]}" : "${node.value}");
    assertEquals(expected, shown("-i hosts.ini --limit db-1"));
  }

  @Test
  void aVersionThatHasLostItsSpellingIsRefused() throws IOException {
    write("group_vars/db.yml", "value: '{{ other | default(1) }}'\nother: 3.10");
    playbook("value: version", "${node.value}");
    expect(Exit.REFUSED, "run show.upg -i hosts.ini", "quote it");
  }

  @Test
  void aClosedVaultIsNamed() throws IOException {
    write("host_vars/db-2.yml", Files.readString(VAULT));
    playbook("port: int = 1", "${node.port}");
    expect(Exit.FINE, "plan show.upg -i hosts.ini", "Can't decrypt `host_vars/db-2.yml`");
  }

  @Test
  void aTypedPasswordOpensTheWholeFile() throws IOException {
    write("group_vars/db.yml", Files.readString(VAULT));
    write("group_vars/all.yml", "port: weaker\nurl: 'kv:{{ port }}/{{ admin_password | length > 0 }}'");
    playbook("port: secret; url: secret", "${node.name}");
    var password = Files.readString(PASSWORD).strip();
    var keys = new AnsibleSettings(name -> Optional.empty(), folder).keys(List.of(),
        Optional.of(question -> Optional.of(password.toCharArray())));
    var diagnostics = new Diagnostics();
    var inventory = InventoryReader.read(List.of(folder.resolve("hosts.ini")),
        new InventoryUse(Optional.empty(), keys, AnsibleConfig.NONE, InventoryUse.Purpose.RUN), diagnostics);
    var file = folder.resolve("show.upg");
    var program = new Compiler(Library.standard()).compile(new SourceFile("show.upg", Files.readString(file)), file)
        .program().orElseThrow();
    var bound = Binder.bind(program, inventory, Map.of(), List.of(), diagnostics);
    assertEquals(List.of(), diagnostics.sorted());
    assertEquals(Set.of("7100", "kv:7100/True"), bound.orElseThrow().secrets());
  }

  @Test
  void whatIsMadeFromASecretIsNotShown() throws IOException {
    write("group_vars/db.yml", Files.readString(VAULT));
    write("group_vars/all.yml",
        "url: 'kv:{{ port }}'\ndb_password: hunter22\nlogin: 'u:{{ db_password }}'\nheader: \"{{ lookup('env', 'API_TOKEN') }}\"");
    session.with("ANSIBLE_VAULT_PASSWORD_FILE", PASSWORD.toString()).with("API_TOKEN", "abcdef");
    expect(Exit.FINE, "inventory -i hosts.ini", "url <hidden>", "login <hidden>", "header <hidden>");
    playbook("url: string", "${node.url}");
    expect(Exit.REFUSED, "run show.upg -i hosts.ini", "declare it as `secret`");
  }

  @Test
  void theProjectsVariablesAreReadOrNamed() throws IOException {
    write("inventory/hosts.ini", "[db]\ndb-[1:3] ansible_connection=local\n[etcd:children]\ndb");
    write("group_vars/all.yml", "site: east");
    expect(Exit.FINE, "inventory -i inventory etcd/check", "site east group_vars/all.yml:1");
    write("plays/show.upg", Files.readString(folder.resolve("show.upg")));
    expect(Exit.FINE, "plan plays/show.upg -i inventory", "`group_vars` in the current directory isn't read");
    Files.createSymbolicLink(folder.resolve("plays/group_vars"), Path.of("../group_vars"));
    assertFalse(expect(Exit.FINE, "plan plays/show.upg -i inventory").contains("isn't read"));
  }

  @Test
  void aValuesFileMayHaveAliasesAndMergeKeys() throws IOException {
    write("show.upg",
        "playbook \"A\"\nparam a: list<map<string, bool>>\nparam b: bool\nsay \"<<${a.size()} ${b}>>\"\n");
    write("values.yml", "a: [&x {b: ON}" + ", *x".repeat(2000) + "]\n<<: *x");
    assertEquals("2001 true", shown("--set-file values.yml"));
  }

  @ParameterizedTest
  @CsvSource({"values.yml,plan show.upg -i hosts.ini --set-file values.yml",
      "group_vars/all.yml,inventory -i hosts.ini", ".upg-lint.yml,lint show.upg"})
  void endlessYamlIsRefused(String file, String command) throws IOException {
    write(file, "a: " + "[".repeat(500) + "]".repeat(500));
    expect(Exit.REFUSED, command, file, "nested deeper");
    write(file, chain(5000, "[*%s]"));
    expect(Exit.REFUSED, command, file, "nested deeper");
    write(file, chain(25, "{<<: [*%s, *%<s, *%<s]}"));
    expect(Exit.REFUSED, command, file, "expand to more than");
  }

  private static String chain(int length, String link) {
    return IntStream.range(1, length).mapToObj(i -> "a" + i + ": &a" + i + " " + link.formatted("a" + (i - 1)))
        .collect(Collectors.joining("\n", "a0: &a0 {x: 1}\n", ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-i ", "--set-file ", "--limit @"})
  void anEndlessDeviceIsRefused(String option) {
    expect(Exit.REFUSED, "plan show.upg -i hosts.ini " + option + "/dev/zero", "/dev/zero");
  }
}
