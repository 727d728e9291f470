package dev.upg.tests.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.Executable;
import dev.upg.Thorough;
import dev.upg.language.library.Library;
import dev.upg.lsp.Client;
import dev.upg.run.store.postgres.PostgresServer;
import dev.upg.tests.hygiene.Links;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.ObjectMapper;

/** `.package/build`, in a copy of the tree without its build output. */
@Thorough
@Execution(ExecutionMode.CONCURRENT)
class InstallTest {
  private static final Path ROOT = Path.of(System.getProperty("upg.root"));
  private static final String PATH = System.getenv("PATH");

  @TempDir
  private static Path folder;

  private static Path packages;
  private static Path bundled;

  @BeforeAll
  static void build() throws Exception {
    var copy = Files.createDirectories(folder.resolve("copy of upg"));
    var shell = new Shell(ROOT, Map.of("PATH", PATH));
    shell.output("sh", "-c", "tar --exclude=target --exclude=.git --exclude=node_modules -cf - . | tar -C \"$0\" -xf -",
        copy.toString());
    packages = folder.resolve("packages");
    build(copy, packages, Map.of());
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    bundled = unpack("linux-");
  }

  private static void build(Path copy, Path out, Map<String, String> more) throws Exception {
    var variables = new HashMap<>(
        Map.of("PATH", PATH, "JAVA_HOME", System.getProperty("java.home"),
            "SOURCE_DATE_EPOCH", "1700000000"));
    variables.putAll(more);
    new Shell(copy, variables).output(copy.resolve(".package/build").toString(), out.toString());
  }

  /** Into a path with blanks, where nobody may write. */
  private static Path unpack(String kind) throws Exception {
    try (var files = Files.list(packages)) {
      var archive = files.filter(file -> file.toString().endsWith(".tar.gz") && file.toString().contains(kind))
          .findFirst().orElseThrow();
      var to = Files.createDirectories(folder.resolve("my tools"));
      var shell = new Shell(to, Map.of("PATH", PATH));
      shell.output("tar", "-xzf", archive.toString());
      var root = to.resolve(archive.getFileName().toString().replace(".tar.gz", ""));
      shell.output("chmod", "-R", "a-w", root.toString());
      return root;
    }
  }

  @Test
  void theOneWithItsRuntimeNeedsNoJava() throws Exception {
    var tools = Files.createDirectories(folder.resolve("no java"));
    for (var each : List.of("/usr/bin", "/bin")) {
      try (var files = Files.list(Path.of(each))) {
        for (var file : files.filter(file -> !file.getFileName().toString().startsWith("java")).toList()) {
          if (Files.notExists(tools.resolve(file.getFileName()), LinkOption.NOFOLLOW_LINKS)) {
            Files.createSymbolicLink(tools.resolve(file.getFileName()), file);
          }
        }
      }
    }
    var link = Files.createSymbolicLink(folder.resolve("upg-link"), bundled.resolve("bin/upg"));
    assertWorks(new Shell(work("bundled"), Map.of("PATH", tools.toString())), link,
        bundled.resolve("share/upg/playbooks"));
  }

  @Test
  void lintLoadsItsClassesFromTheStartupCache() throws Exception {
    var shell = new Shell(work("cache"), Map.of("PATH", PATH, "_JAVA_OPTIONS", "-Xlog:class+load:file=loaded"));
    shell.output(bundled.resolve("bin/upg").toString(), "lint", bundled.resolve("share/upg/playbooks").toString());
    var loaded = Files.readAllLines(shell.folder().resolve("loaded"));
    assertTrue(loaded.stream().anyMatch(line -> line.endsWith("UpgParser source: shared objects file")));
    assertEquals(List.of(), loaded.stream().filter(line -> line.endsWith(".jar")).toList());
  }

  @Test
  void theRuntimeLogsInToAStoreAndLoadsTheDriverOnlyThen() throws Exception {
    var shell = new Shell(work("store"), Map.of("PATH", PATH, "_JAVA_OPTIONS", "-Xlog:class+load"));
    Files.writeString(shell.folder().resolve("own.upg"), "playbook \"Own\"\nsay \"hello\"\n");
    var upg = bundled.resolve("bin/upg").toString();
    assertFalse(shell.output(upg, "run", "own.upg").contains("org.postgresql"));
    assertTrue(shell.output(upg, "run", "own.upg", "--store", PostgresServer.shared().newDatabase().url())
        .contains("org.postgresql"));
  }

  @Test
  void theRuntimeEvaluatesATemplateAndLoadsItsGrammarOnlyThen() throws Exception {
    var shell = new Shell(work("template"), Map.of("PATH", PATH, "_JAVA_OPTIONS", "-Xlog:class+load"));
    Files.writeString(shell.folder().resolve("own.upg"),
        "playbook \"Own\"\ninventory { group db { nodes 1 } }\nsay db[0].name\n");
    Files.writeString(shell.folder().resolve("hosts"), "localhost home='/opt/db{{ 6 * 7 }}'\n");
    var upg = bundled.resolve("bin/upg").toString();
    assertFalse(shell.output(upg, "plan", "own.upg", "-i", "hosts").contains("JinjaParser"));
    assertTrue(shell.output(upg, "inventory", "-i", "hosts").contains("/opt/db42"));
  }

  @Test
  void anotherUserRunsWhatRootUnpacked() throws Exception {
    assumeTrue("root".equals(System.getProperty("user.name")), "only root can become another user");
    var shell = new Shell(Path.of("/"), Map.of("PATH", PATH));
    assertTrue(shell.output("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups",
        bundled.resolve("bin/upg").toString(), "lint", bundled.resolve("share/upg/playbooks/pegasus").toString())
        .contains("no problems"));
  }

  @Test
  void thePlainOneTakesTheMachinesJava() throws Exception {
    var plain = unpack("plain");
    assertTrue(Files.notExists(plain.resolve("lib/upg/runtime")));
    var shell = new Shell(work("plain"), Map.of("PATH", PATH, "JAVA_HOME", System.getProperty("java.home")));
    assertWorks(shell, plain.resolve("bin/upg"), plain.resolve("share/upg/playbooks"));
    // No folder of this machine that may have a Java is looked at.
    var text = Files.readString(plain.resolve("bin/upg"));
    int start = text.indexOf("for folder in ");
    int end = text.indexOf("; do", start);
    var moved = Files.createDirectories(folder.resolve("empty/bin")).resolve("upg");
    Files.writeString(moved, text.substring(0, start) + "for folder in /nowhere" + text.substring(end));
    var none = new Shell(folder, Map.of("PATH", folder.resolve("empty").toString()))
        .run(List.of("/bin/sh", moved.toString(), "version"));
    assertEquals(2, none.code(), none.output());
    assertTrue(none.output().startsWith("upg: no Java of version 25 or newer found"), none.output());
    assertTrue(none.output().contains("openjdk-25-jre-headless"), none.output());
  }

  @Test
  void theDebIsInstalledAndLeavesNothing() throws Exception {
    assumeTrue(Files.exists(Path.of("/usr/bin/dpkg-deb")), "no dpkg-deb here");
    Path deb;
    try (var files = Files.list(packages)) {
      deb = files.filter(file -> file.toString().endsWith(".deb")).findFirst().orElseThrow();
    }
    var shell = new Shell(work("deb"), Map.of("PATH", PATH));
    boolean isInstalled = shell.run(List.of("dpkg", "-s", "upg")).code() == 0;
    if (!"root".equals(System.getProperty("user.name")) || isInstalled) {
      var root = folder.resolve("root");
      shell.output("dpkg", "-x", deb.toString(), root.toString());
      assertWorks(shell, root.resolve("usr/bin/upg"), root.resolve("usr/share/upg/playbooks"));
      return;
    }
    try {
      shell.output("dpkg", "-i", deb.toString());
      assertWorks(shell, Path.of("/usr/bin/upg"), Path.of("/usr/share/upg/playbooks"));
    } finally {
      shell.output("dpkg", "-P", "upg");
    }
    for (var left : List.of("/usr/bin/upg", "/usr/lib/upg", "/usr/share/upg", "/usr/share/man/man1/upg.1.gz")) {
      assertTrue(Files.notExists(Path.of(left)), left);
    }
  }

  @Test
  void theSameSourcesGiveTheSameBytes() throws Exception {
    var copy = folder.resolve("copy of upg");
    var shell = new Shell(copy, Map.of("PATH", PATH));
    shell.output("find", ".", "-exec", "touch", "-c", "-d", "2001-01-01", "{}", "+");
    // Whether the build machine has a working shellcheck must not matter either.
    var tools = Files.createDirectory(folder.resolve("other tools"));
    Executable.make(Files.writeString(tools.resolve("shellcheck"), "#!/bin/sh\nexit 3\n"));
    // The runtime is made once: making it takes longer than all the rest.
    build(copy, folder.resolve("again"), Map.of("UPG_RUNTIME", bundled.resolve("lib/upg/runtime").toString(), "PATH",
        tools + ":" + PATH));
    assertEquals(Files.readString(packages.resolve("SHA256SUMS")),
        Files.readString(folder.resolve("again/SHA256SUMS")));
    new Shell(packages, Map.of("PATH", PATH)).output("sha256sum", "-c", "SHA256SUMS");
  }

  @Test
  void thePagesAreThereAndTheirLinksWork() throws Exception {
    var pages = bundled.resolve("share/upg");
    assertTrue(Files.readString(pages.resolve("grammar/README.md")).startsWith("# The language"));
    assertEquals(List.of(), Links.broken(pages));
    for (var file : Library.standard().files().entrySet()) {
      assertEquals(file.getValue(), Files.readString(pages.resolve(file.getKey())), file.getKey());
    }
    assertEquals(Files.readString(pages.resolve("CHANGELOG.md")),
        Files.readString(bundled.resolve("share/doc/upg/CHANGELOG.md")));
  }

  @Test
  void theManualKeepsAllItsLinks() throws Exception {
    var pages = bundled.resolve("share/upg");
    try (var files = Files.walk(pages.resolve("playbooks"))) {
      var manual = files.map(file -> pages.relativize(file).toString())
          .filter(page -> page.endsWith(".md") && !page.equals("playbooks/docs/zh/README.md"));
      for (var page : Stream.concat(manual, Stream.of("grammar/README.md", "stdlib/README.md")).toList()) {
        assertEquals(Files.readString(ROOT.resolve(page)), Files.readString(pages.resolve(page)), page);
      }
    }
  }

  @Test
  void theFrontPagesAreThoseOfAPackage() throws Exception {
    for (var page : List.of("README.md", "playbooks/docs/zh/README.md")) {
      var text = Files.readString(bundled.resolve("share/upg").resolve(page));
      assertTrue(text.contains("`bin/upg`") && text.contains("    upg run pegasus/upgrade --practice\n")
          && text.contains("DolphinDB") && text.contains("Apache-2.0"), text);
      assertEquals(List.of(),
          Stream.of("./upg", "mvn ", "Clone", "克隆", "<!--", "\n-->").filter(text::contains).toList(), page);
    }
  }

  @Test
  void theNoticesAndTheSbomNameEveryLibrary() throws Exception {
    var notices = Files.readString(bundled.resolve("share/doc/upg/THIRD-PARTY-NOTICES")).replace(':', '-');
    var listed = new ObjectMapper().readTree(bundled.resolve("share/doc/upg/sbom.cdx.json").toFile()).path("components")
        .valueStream()
        .map(one -> one.path("name").asString() + "-" + one.path("version").asString())
        .collect(Collectors.joining(" "));
    var jars = Files.readAllLines(bundled.resolve("lib/upg/libraries")).stream().filter(jar -> !jar.startsWith("upg"))
        .map(jar -> jar.replace(".jar", ""));
    assertEquals(List.of(),
        Stream.concat(jars, Stream.of("picocli", "lsp4j.jsonrpc", "scram-client", "OpenJDK"))
            .filter(name -> !notices.contains(name) || !listed.contains(name)).toList());
    assertFalse(listed.contains("junit") || listed.contains("jspecify"), listed);
  }

  @Test
  void pagesOfManAreClean() throws Exception {
    assumeTrue(Files.exists(Path.of("/usr/bin/man")), "no man here");
    var shell = new Shell(folder, Map.of("PATH", PATH));
    try (var pages = Files.list(bundled.resolve("share/man/man1"))) {
      for (var page : pages.toList()) {
        var shown = shell.output("sh", "-c", "man --warnings -E UTF-8 -l -Tutf8 -Z \"$1\" 2>&1 > /dev/null", "sh",
            page.toString());
        assertEquals("", shown, page.toString());
      }
    }
    assertTrue(shell.output("man", "-l", bundled.resolve("share/man/man1/upg-run.1.gz").toString())
        .contains("--inventory FILE"));
  }

  private static Path work(String name) throws Exception {
    return Files.createDirectories(folder.resolve("work-" + name));
  }

  private static void assertWorks(Shell shell, Path upg, Path playbooks) throws Exception {
    var program = upg.toString();
    assertTrue(shell.output(program, "version").startsWith("upg "));
    assertTrue(shell.output(program, "version", "--verbose").contains("2023-11-14T22:13:20Z, with Java "));
    assertTrue(shell.output(program, "version", "--verbose")
        .contains("databases cassandra, dolphindb, elasticsearch, etcd, galera, kafka, mongodb, mysql, openmldb"));
    assertTrue(shell.output(program, "lint", playbooks.toString()).contains("no problems"));
    var run = shell.output(program, "run", playbooks.resolve("pegasus/collector.upg").toString(), "--practice");
    assertTrue(run.contains("Succeeded"), run);
    assertFalse(run.contains("Exception"), run);
    assertTrue(shell.output(program, "playbooks", "etcd").contains("etcd/upgrade "));
    var own = Files.writeString(shell.folder().resolve("own.upg"), "playbook \"Own\"\nsay \"hello\"\n");
    var scripted = shell.output(program, "run", "own.upg", "--practice",
        playbooks.resolve("tutorial/practice").toString());
    assertTrue(scripted.contains("acknowledged, 0 lost"), scripted);
    Files.delete(own);
    var server = new ProcessBuilder(program, "lsp");
    server.environment().clear();
    server.environment().putAll(shell.variables());
    server.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
    try (var editor = new Client(server)) {
      editor.initialize(shell.folder());
      assertEquals("UPG2001", editor.edit(own, "playbook \"Own\"\nsay hello\n").at("/0/code").asString());
      // An editor that crashes must not leave the server running.
      editor.process().getOutputStream().close();
      assertEquals(1, editor.process().waitFor());
    }
    assertEquals(List.of(".upg"), names(shell.folder()));
  }

  private static List<String> names(Path folder) throws Exception {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }
}
