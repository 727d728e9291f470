package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Thorough;
import dev.upg.cli.files.Git;
import dev.upg.language.compile.ModuleLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The project in {@code folder} imports modules from a local git repository. */
class SharedModulesTest extends CommandsInFolder {
  @TempDir
  Path origin;

  @BeforeEach
  void aFetchedRepository() throws Exception {
    Files.createDirectory(origin.resolve("lib"));
    Files.writeString(origin.resolve("lb.upg"), """
        module lb
        use "./lib/words.upg" as words
        action greet() { say words.greeting() }
        """);
    Files.writeString(origin.resolve("escape.upg"), "module escape\nuse \"../x.upg\" as x\n");
    git(origin, "init");
    release("v1", "first");
    want("v1");
    Files.createDirectory(folder.resolve("db"));
    write("db/a.upg", "playbook \"a\"\nuse \"@ops/lb.upg\" as lb\nconfirm \"Continue?\"\nlb.greet()\n");
    expect("fetch", 0, "pinned in .upg.lock");
  }

  private static void git(Path directory, String arguments) throws Exception {
    var answer = new Git(directory, "This test", "")
        .run(("-c user.name=t -c user.email=t@example.com -c commit.gpgSign=false -c tag.gpgSign=false " + arguments)
            .split(" "));
    assertEquals(0, answer.code(), answer.err());
  }

  private void release(String tag, String word) throws Exception {
    Files.writeString(origin.resolve("lib/words.upg"),
        "module words\nprobe greeting() -> string { return \"" + word + " edition\" }\n");
    git(origin, "add .");
    git(origin, "commit -m " + word);
    git(origin, "tag -f -m release " + tag);
  }

  private void want(String tag) throws IOException {
    write(".upg.yml", "modules:\n  ops:\n    git: " + folder.relativize(origin) + "\n    tag: " + tag + "\n");
  }

  private void remove(Path path) throws IOException {
    Files.move(path, Files.createTempDirectory(folder, ".removed").resolve("it"));
  }

  private String expect(String command, int code, String said) {
    var result = run(command.split(" "));
    assertEquals(code, result.code(), result.seen());
    assertTrue(result.seen().contains(said), result.seen());
    return result.seen();
  }

  @Test
  void lintResolvesANameInEachFilesOwnProject() throws IOException {
    Files.createDirectory(folder.resolve("other"));
    write("other/.upg.yml", "");
    Files.copy(folder.resolve("db/a.upg"), folder.resolve("other/a.upg"));
    var seen = expect("lint --format concise db other", 1, "other/a.upg:2:1");
    assertEquals(1, seen.lines().filter(line -> line.contains("`ops` is not defined")).count(), seen);
  }

  @Test
  void docShowsAFetchedModule() {
    expect("doc @ops/lb.upg", 0, "action greet()");
    expect("doc @ops/lb.upg greet", 0, "`use \"@ops/lb.upg\" as lb`");
    expect("doc @ops/lib/word.upg", 2, "words.upg");
  }

  @Test
  void worksOfflineAndResumesWithoutTheCache() throws IOException {
    remove(origin.resolve(".git"));
    expect("fetch --locked", 0, "already fetched");
    expect("run db/a.upg", 3, "Continue?");
    remove(folder.resolve(".upg/modules"));
    expect("lint db/a.upg", 1, "has not been fetched");
    expect("fetch", 2, "can't be fetched from");
    expect("resume --yes", 0, "first edition");
  }

  @Test
  @Thorough
  void aMovedTagIsFollowedOnlyOnRequest() throws Exception {
    release("v1", "second");
    remove(folder.resolve(".upg/modules"));
    expect("fetch --locked", 0, "has moved to");
    expect("run db/a.upg --yes", 0, "first edition");
    expect("fetch --update ops", 0, "pinned");
    expect("run db/a.upg --yes", 0, "second edition");
    remove(origin.resolve(".git"));
    remove(folder.resolve(".upg/modules"));
    git(origin, "init");
    release("v1", "third");
    expect("fetch", 2, "the pinned commit can't be fetched");
  }

  @ParameterizedTest
  @CsvSource({"resume --yes, first edition", "resume --yes --accept-changes, second edition", "abort, Aborted"})
  @Thorough
  void aRunKeepsItsVersion(String command, String said) throws Exception {
    expect("plan db/a.upg --out a.upgplan", 0, "a.upgplan");
    expect("run db/a.upg", 3, "Continue?");
    want("v2");
    expect("fetch", 2, "tag v2 of `ops` can't be fetched");
    release("v2", "second");
    expect("lint db/a.upg", 1, "doesn't pin `ops` to v2");
    expect("fetch --locked", 2, "doesn't match");
    expect("fetch", 0, "v2");
    expect(command, 0, said);
    expect("run a.upgplan --yes", 2, "@ops/lib/words.upg changed");
  }

  @Test
  @Thorough
  void editedFilesAreRefused() throws IOException {
    write(".upg/modules/ops/lib/words.upg", "module words\nprobe greeting() -> string { return \"edited\" }\n");
    expect("run db/a.upg --yes", 2, "don't match `.upg.lock`");
    expect("fetch", 0, "fetched");
    var lock = Files.readString(folder.resolve(".upg.lock"));
    write(".upg.lock", "\uFEFF" + lock.replace("\n", "\r\n"));
    expect("run db/a.upg --yes", 0, "first edition");
    write(".upg.lock", lock.replaceAll("sha256:.*", "sha256:" + "0".repeat(64)));
    expect("fetch", 2, "doesn't have the checksum");
    write(".upg.lock", lock + "<<<<<<< HEAD\n");
    expect("lint db/a.upg", 1, "`.upg.lock`, line 3");
  }

  @Test
  @Thorough
  void mistakesAreNamed() throws IOException {
    for (var use : Map.of("@opz/lb.upg", "Did you mean `@ops`", "@ops/lb", "`@ops/lb.upg`?", "@ops/../x.upg",
        "outside the shared", "@ops/escape.upg", "outside the shared").entrySet()) {
      write("b.upg", "playbook \"b\"\nuse \"" + use.getKey() + "\" as m\nm.greet()\n");
      expect("lint b.upg", 1, use.getValue());
    }
    for (var url : List.of("https://me:hunter2@127.0.0.1/x", "https://hunter2@127.0.0.1/x",
        "ssh://me:hunter2/a@127.0.0.1/x", "https://127.0.0.1/x?token=hunter2")) {
      write(".upg.yml", "modules: {ops: {git: '" + url + "', tag: v1}}");
      assertFalse(expect("lint db/a.upg", 1, "credential helper").contains("hunter2"));
    }
    for (var module : List.of("ops: x", "ops: {git: x}", "ops: {git: x, tag: v1, branch: y}", "a/b: {git: x, tag: v1}",
        "ops: {git: x, tag: 'v*'}")) {
      write(".upg.yml", "modules: {" + module + "}");
      expect("fetch", 2, "`.upg.yml`, line 1");
    }
  }

  @Test
  @Thorough
  void aNewVersionCountsAsAChangeForLint() throws Exception {
    write("db/a.upg", "playbook \"a\"\nuse \"@ops/lb.upg\" as lb\nlb.gret()\n");
    git(folder, "init");
    git(folder, "add .");
    git(folder, "commit -m all");
    assertEquals(0, run("lint", "--changed-since", "HEAD", "db").code());
    release("v1", "second");
    expect("fetch --update ops", 0, "pinned");
    expect("lint --changed-since HEAD db", 1, "`greet`");
  }

  @Test
  @Thorough
  void aLocalDirectoryOfThatNameWins() throws IOException {
    Files.createDirectory(folder.resolve("db/@ops"));
    write("db/@ops/lb.upg", "module lb\naction greet() { say \"local edition\" }\n");
    expect("run db/a.upg --yes", 0, "local edition");
  }

  @Test
  void aRepositoryWithSha256IsPinned() throws Exception {
    remove(origin.resolve(".git"));
    git(origin, "init --object-format=sha256");
    release("v2", "second");
    want("v2");
    assertTrue(expect("fetch", 0, "pinned").matches("(?s).* \\p{XDigit}{64} .*"));
    remove(folder.resolve(ModuleLock.CACHE));
    expect("fetch --locked", 0, "ops");
    expect("run db/a.upg --yes", 0, "second edition");
  }
}
