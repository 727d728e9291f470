package dev.upg.tests.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.tests.ci.Checkout.Result;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** GitHub's action, GitLab's job and pre-commit's hooks: their own scripts and entries, without the services around them. */
@Thorough
class ServicesTest {
  private static final String NEAT = "playbook \"Neat\"\n\nsay \"x\"\n";

  @TempDir
  private Path folder;

  private Checkout checkout;

  @BeforeEach
  void files() throws Exception {
    checkout = new Checkout(folder);
    checkout.write("good/neat.upg", NEAT);
    checkout.write("good/loose.upg", "playbook \"Loose\"\n\nsay   \"x\"\n");
    checkout.write("bad/my file.upg", "playbook \"Bad\"\n\nsay texd\n");
  }

  @Test
  void theActionAnnotatesWritesSarifAndFails() throws Exception {
    var bad = checkout.action(
        Map.of("UPG_FILES", "bad good", "UPG_SARIF", "upg.sarif", "UPG_ARGUMENTS", "--profile\nessential"));
    assertEquals(1, bad.code(), bad.toString());
    assertTrue(
        bad.out().startsWith("::error file=bad/my file.upg,line=3,endLine=3,col=5,endColumn=9,title=UPG2001%3A "),
        bad.out());
    var sarif = Files.readString(checkout.work().resolve("upg.sarif"));
    assertTrue(sarif.contains("\"uri\":\"bad/my%20file.upg\""), sarif);
    assertEquals(0, checkout.action(Map.of("UPG_FILES", "good/neat.upg", "UPG_FMT", "true")).code());
  }

  @Test
  void theActionLooksAtTheLayoutWhenAsked() throws Exception {
    var loose = checkout.action(Map.of("UPG_FILES", "good/*.upg", "UPG_FMT", "true"));
    assertEquals(1, loose.code(), loose.toString());
    assertTrue(loose.out().contains("would change: good/loose.upg"), loose.out());
    assertEquals(0, checkout.action(Map.of("UPG_FILES", "good")).code());
  }

  @Test
  void noInputOfTheActionIsACommand() throws Exception {
    var wrong = checkout.action(Map.of("UPG_FILES", "$(touch${IFS}made) ;touch made; `touch made`"));
    assertEquals(2, wrong.code(), wrong.toString());
    assertEquals(2, checkout.action(Map.of("UPG_FMT", "yes")).code());
    assertEquals(2, checkout.action(Map.of("UPG_FILES", "good", "UPG_CHANGED_SINCE", "main; touch made")).code());
    assertTrue(Files.notExists(checkout.work().resolve("made")));
  }

  @Test
  void theHooksTakeFilesAsPreCommitGivesThem() throws Exception {
    List<Map<String, Object>> hooks = new Yaml()
        .load(Files.readString(checkout.upg().resolve(".pre-commit-hooks.yaml")));
    var codes = new HashMap<String, Integer>();
    for (var hook : hooks) {
      assertEquals("script", hook.get("language"));
      assertTrue("a/b.upg".matches(".*" + hook.get("files")) && !"b.upg.txt".matches(".*" + hook.get("files")));
      // A hook of language `script` is a path in the hooks' repository, and words.
      var command = new ArrayList<>(List.of(hook.get("entry").toString().split(" ")));
      command.set(0, checkout.upg().resolve(command.getFirst()).toString());
      for (var file : List.of("good/neat.upg", "good/loose.upg", "bad/my file.upg")) {
        var given = new ArrayList<>(command);
        given.add(file);
        codes.put(hook.get("id") + " " + file, checkout.run(Map.of(), given).code());
      }
    }
    assertEquals(Map.of("upg-lint good/neat.upg", 0, "upg-lint good/loose.upg", 0, "upg-lint bad/my file.upg", 1,
        "upg-fmt good/neat.upg", 0, "upg-fmt good/loose.upg", 0, "upg-fmt bad/my file.upg", 0), codes);
    // pre-commit itself fails a hook that changes files.
    assertEquals(NEAT.replace("Neat", "Loose"), Files.readString(checkout.work().resolve("good/loose.upg")));
  }

  @Test
  void bothFetchPinnedModulesAndTakeAProfile() throws Exception {
    checkout.write(".library/lb.upg", "module lb\n\nfun name() -> string { return \"lb\" }\n");
    checkout.write("my project/.upg.yml",
        "modules:\n  ops:\n    git: " + checkout.work().resolve(".library") + "\n    tag: v1\n");
    checkout.write("my project/flush.upg", """
        playbook "Flush"
        use "@ops/lb.upg" as lb
        inventory { group db { nodes 1 } }
        remote db[0] "redis-cli -h ${lb.name()} flushall"
        """);
    shell("cd .library && git init -q && git add . && git -c user.name=a -c user.email=a@example.org commit -qm a"
        + " && git tag v1 && cd '../my project' && \"$0\" fetch && rm -r .upg");
    var action = checkout.action(Map.of("UPG_FILES", "my*/*.upg"));
    assertEquals(0, action.code(), action.toString());
    assertEquals(1, checkout.action(Map.of("UPG_FILES", "my*/*.upg", "UPG_PROFILE", "production")).code());

    shell("rm -r 'my project/.upg' bad");
    Files.createSymbolicLink(checkout.work().resolve(".upg-tool"), checkout.upg());
    var job = checkout.job(Map.of("UPG_PROFILE", "production"));
    assertEquals(1, job.code(), job.toString());
    assertTrue(job.out().contains("error[UPG7606]") && !job.out().contains("UPG2005"), job.out());
  }

  @Test
  void theHookLintsWhatImportsAChangedOrDeletedModule() throws Exception {
    checkout.write("lib/db.upg", "module db\n\nfun new_name() -> string { return \"db\" }\n");
    checkout.write("lib/all.upg",
        "module all\n\nuse \"./db.upg\" as db\n\nfun name() -> string { return db.new_name() }\n");
    checkout.write("restart.upg", "playbook \"Restart\"\n\nuse \"./lib/all.upg\" as all\n\nsay all.old_name()\n");
    var hook = new ArrayList<>(List.of(checkout.upg().resolve("upg").toString(), "lint", "--with-importers"));
    shell("git init -q && git add . && git -c user.name=a -c user.email=a@example.org commit -qm a");
    assertEquals(0, checkout.run(Map.of(), hook).code());

    hook.add("lib/db.upg");
    var changed = checkout.run(Map.of(), hook);
    assertEquals(1, changed.code(), changed.toString());
    assertTrue(changed.out().contains("old_name") && !changed.out().contains("texd"), changed.out());

    shell("git rm -q lib/db.upg");
    hook.removeLast();
    var deleted = checkout.run(Map.of(), hook);
    assertTrue(deleted.code() == 1 && deleted.out().contains("lib/all.upg"), deleted.toString());
  }

  /** {@code $0} is upg. */
  private void shell(String script) throws Exception {
    var result = checkout.run(Map.of(), List.of("sh", "-c", script, checkout.upg().resolve("upg").toString()));
    assertEquals(0, result.code(), result.toString());
  }

  @Test
  void theJobOfGitlabKeepsItsReportsAndFails() throws Exception {
    Files.createSymbolicLink(checkout.work().resolve(".upg-tool"), checkout.upg());
    var result = checkout.job(Map.of("UPG_FILES", "bad good", "UPG_REPOSITORY", "none"));
    assertEquals(1, result.code(), result.toString());
    assertTrue(result.out().contains("1 error"), result.out());
    for (var report : ((Map<?, ?>) ((Map<?, ?>) checkout.jobDefinition().get("artifacts")).get("reports")).values()) {
      assertTrue(Files.readString(checkout.work().resolve(report.toString())).contains("bad/my file.upg"), "" + report);
    }
  }
}
