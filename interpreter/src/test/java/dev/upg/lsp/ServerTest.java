package dev.upg.lsp;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.Sample;
import dev.upg.Sampled;
import dev.upg.cli.Session;
import dev.upg.language.compile.Compiler;
import dev.upg.language.compile.ModuleLock;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.library.Library;
import dev.upg.language.parse.Lexeme;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Docs;
import dev.upg.language.tree.Expression;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** One session with a real server, from {@code initialize} to {@code exit}. */
final class ServerTest {
  private static final Path ROOT = Path.of(System.getProperty("upg.root"));
  private static final Path RESOURCES = Path.of("src/test/resources/lsp").toAbsolutePath();
  private static final String PATH = System.getenv("PATH");
  private static final String UNUSED = "playbook \"p\"\nlet x = 1\nsay \"hi\"\n";
  private static final List<String> REQUESTS = List.of("completion", "hover", "signatureHelp", "definition",
      "codeAction",
      "documentSymbol", "foldingRange", "selectionRange", "semanticTokens/full", "inlayHint", "rangeFormatting");

  private static Client client;

  @TempDir
  Path folder;

  @BeforeAll
  static void start(@TempDir Path cache) throws IOException {
    client = Client.start(cache, PATH);
    assertEquals(-32002, client.response("workspace/symbol", Map.of("query", "")).at("/error/code").asInt());
    client.initialize(RESOURCES);
  }

  @AfterEach
  void reset() {
    client.closeFiles();
    inventory(List.of());
  }

  @AfterAll
  static void shutDown() throws InterruptedException {
    try (var editor = client) {
      editor.request("shutdown", List.of());
      assertEquals(-32600, editor.response("workspace/symbol", Map.of("query", "")).at("/error/code").asInt());
      editor.notify("exit", List.of());
      assertTrue(editor.process().waitFor(3, TimeUnit.MINUTES));
      assertEquals(0, editor.process().exitValue());
    }
  }

  @Test
  void followsAnImportedPlaybook() throws IOException {
    var steps = "playbook \"a\"\nparam word: string\nroll()\nown()\naction roll() { say \"hi\" }\naction own() { say word }\n";
    var imported = Files.writeString(folder.resolve("upgrade.upg"), steps);
    var text = "playbook \"b\"\nuse \"./upgrade.upg\" as upgrade\nupgrade.roll()\n";
    var file = Files.writeString(folder.resolve("restart.upg"), text);
    assertEquals("[]", client.edit(file, text).toString());
    for (int offset : List.of(text.indexOf("upgrade.upg"), text.indexOf("upgrade.roll"), text.indexOf("roll"))) {
      assertEquals(imported, Client.path(client.at("definition", file, offset, Map.of()).findValue("uri")));
      assertDoesNotThrow(() -> client.at("hover", file, offset, Map.of()));
    }
    assertEquals(List.of("roll"),
        client.at("completion", file, text.indexOf("roll"), Map.of()).findValuesAsString("label"));
    client.edit(imported, steps);
    assertEquals(3,
        client.at("rename", imported, steps.indexOf("roll"), Map.of("newName", "go")).findValues("newText").size());
    assertEquals(3,
        client.at("rename", file, text.indexOf("roll"), Map.of("newName", "go")).findValues("newText").size());
  }

  @Test
  void followsSharedModulesOnceTheyAreFetched() throws IOException {
    var file = folder.resolve("a.upg");
    var text = "playbook \"a\"\nuse \"@ops/lb.upg\" as lb\nsay lb.greeting()\n";
    Files.writeString(folder.resolve(".upg.yml"), "modules: {ops: {git: origin, tag: v1}}");
    assertTrue(client.edit(file, text).toString().contains("upg fetch"));
    var cache = Files.createDirectories(folder.resolve(".upg/modules/ops"));
    Files.writeString(cache.resolve("lb.upg"), "module lb\nprobe greeting() -> string { return \"hi\" }\n");
    Files.writeString(folder.resolve(".upg.lock"),
        "ops origin v1 " + "0".repeat(40) + " sha256:" + ModuleLock.checksum(cache));
    assertEquals("[]", client.edit(file, text + "\n").toString());
    assertEquals(cache.resolve("lb.upg"),
        Client.path(client.at("definition", file, text.indexOf("greeting"), Map.of()).findValue("uri")));
    var place = Map.of("textDocument", Map.of("uri", Client.uri(file)), "position", Map.of("line", 2, "character", 9));
    assertTrue(client.response("textDocument/prepareRename", place).toString().contains("shared repository"));
  }

  /**
   * Each case in {@code requests.txt} is a method, a text with the cursor at ‸, and the response. A text without a header line is
   * appended to {@code main.upg}.
   */
  @Test
  void respondsAsRecorded() {
    var file = RESOURCES.resolve("main.upg");
    var transcript = new StringBuilder();
    for (var one : Golden.read(RESOURCES.resolve("requests.txt")).substring(4).split("(?m)^=== ")) {
      var request = one.split("\n---\n")[0];
      var words = request.lines().findFirst().orElseThrow().split(" ");
      var body = request.substring(request.indexOf('\n') + 1) + "\n";
      var marked = body.matches("(?s)(play|module).*") ? body : Golden.read(file) + body;
      var text = marked.replace("‸", "");
      client.edit(file, text);
      transcript.append("=== ").append(request).append("\n---\n");
      try {
        var result = client.at(words[0], file, marked.indexOf('‸'), Map.of("newName", words[words.length - 1]));
        transcript.append(new Transcript(file, text).show(words[0], result));
      } catch (IllegalStateException refused) {
        transcript.append("refused: ").append(refused.getMessage().replace(RESOURCES + "/", ""));
      }
      transcript.append("\n\n");
    }
    Golden.compare(RESOURCES.resolve("requests.txt"), transcript.toString());
  }

  @Test
  void diagnosticsLinkToRelatedCodeAndTheirPage() {
    var file = folder.resolve("a b+c.upg");
    var found = client.edit(file, "playbook \"p\"\r\nlet x = 1\r\nsay \"升级😀\"; let x = 2\r\n").get(0);
    assertEquals("{\"line\":2,\"character\":16}", found.at("/range/start").toString());
    assertEquals(1, found.at("/relatedInformation/0/location/range/start/line").asInt());
    assertTrue(
        Golden.read(Client.path(found.at("/codeDescription/href"))).startsWith("# " + found.get("code").asString()));
    client.closeFiles();
    assertEquals(List.of(), codes(client.diagnostics(file)));
  }

  @Test
  void followsTheLintSettings() throws IOException {
    var file = folder.resolve("a.upg");
    assertEquals(2, client.edit(file, UNUSED).at("/0/severity").asInt());
    var settings = Files.writeString(folder.resolve(".upg-lint.yml"), "rules:\n  unused-name: error\n");
    assertEquals(1, client.edit(file, UNUSED).at("/0/severity").asInt());
    assertTrue(client.otherMessages().getFirst().contains("workspace/didChangeWatchedFiles"));
    Files.writeString(settings, "profile: lax\n");
    client.notify("workspace/didChangeWatchedFiles",
        Map.of("changes", List.of(Map.of("uri", Client.uri(settings), "type", 2))));
    assertEquals(List.of(Code.LINT_SETTINGS), codes(client.diagnostics(settings)));
    assertEquals(List.of(Code.UNUSED_NAME), codes(client.diagnostics(file)));
  }

  @Test
  void followsModulesOnDiskAndInTheEditor() throws IOException {
    var file = folder.resolve("a.upg");
    var text = "playbook \"p\"\nuse \"./m.upg\" as m\nsay m.f()\n";
    assertEquals(List.of(Code.UNKNOWN_MODULE), codes(client.edit(file, text)));
    var module = Files.writeString(folder.resolve("m.upg"), "module m\nfun f() -> string { return \"\" }\n");
    assertEquals(List.of(), codes(client.edit(file, text)));
    client.edit(module, "module m\n");
    assertEquals(List.of(Code.UNKNOWN_FUNCTION), codes(client.diagnostics(file)));
  }

  @Test
  void checksAnUnchangedModuleOnce() {
    var reads = new ArrayList<String>();
    var compiler = Compiler.incremental(Library.standard(), name -> {
      reads.add(name);
      return "module m\n";
    });
    for (var title : List.of("a", "ab")) {
      var source = new SourceFile("a.upg", "playbook \"" + title + "\"\nuse \"m.upg\" as m\n");
      assertTrue(compiler.compile(source, folder.resolve("a.upg")).program().isPresent());
    }
    assertEquals(List.of("m.upg"), reads);
  }

  @Test
  void usesTheInventory() {
    var file = RESOURCES.resolve("other.upg");
    var text = "playbook \"p\"\ninventory { group kv { nodes 1.. } }\nforeach node in kv { pause 4m }\n";
    inventory("hosts.ini");
    client.edit(file, text);
    assertContains("at most 12m", client.at("hover", file, text.indexOf("foreach"), Map.of()));
    assertContains("`kv1`, `kv2`, `kv3`", client.at("hover", file, text.indexOf("kv"), Map.of()));
    assertContains("proxies", client.at("completion", file, text.indexOf("kv"), Map.of()));
    assertContains("UPG6003", client.edit(file, text.replace("1..", "4..")));
    assertContains("UPG6003", client.diagnostics(RESOURCES.resolve("hosts.ini")));
    inventory("missing.ini");
    assertContains("missing.ini", client.diagnostics(file));
    inventory(7);
    client.diagnostics(file);
    assertContains("expected a path or a list of paths, found 7", client.otherMessages());
  }

  @Test
  void navigatesInsideTheLibrary() {
    var file = folder.resolve("a.upg");
    var text = "playbook \"p\"\nuse pegasus\nwith pegasus.meta_level(";
    client.edit(file, text);
    var library = Client.path(client.at("definition", file, text.indexOf("meta_level"), Map.of()).get("uri"));
    var source = Golden.read(library);
    assertEquals(List.of(), codes(client.edit(library, source)));
    assertContains("record Cluster", client.at("hover", library, source.indexOf("cluster: Cluster") + 10, Map.of()));
  }

  @Test
  void searchesClosedFilesAndShowsDocComments() {
    assertEquals(List.of("healthy"),
        client.request("workspace/symbol", Map.of("query", "Hlthy")).findValuesAsString("name"));
    var file = RESOURCES.resolve("main.upg");
    var text = Golden.read(file) + "store.";
    client.edit(file, text);
    assertContains("Whether the server responds.", client.at("completion", file, text.length(), Map.of()));
  }

  @Test
  void formattingKeepsTheEditorsLineEnds() {
    var file = folder.resolve("a.upg");
    var text = "playbook \"p\"\r\n\r\nsay   \"升级\"";
    client.edit(file, text);
    assertEquals("playbook \"p\"\r\n\r\nsay \"升级\"\r\n",
        Transcript.apply(text, client.at("formatting", file, 0, Map.of())));
  }

  @Test
  @Sampled
  void offersEveryFixOfLint() throws IOException {
    Files.writeString(folder.resolve(".upg-lint.yml"), "profile: strict\n");
    for (var fixed : Sample.of(1, Golden.files(ROOT.resolve("tests/src/test/resources/lint"), ".fixed"))) {
      for (var module : Golden.files(fixed.getParent(), ".upg")) {
        var copy = folder.resolve(fixed.getParent().relativize(module));
        Files.createDirectories(copy.getParent());
        Files.copy(module, copy, StandardCopyOption.REPLACE_EXISTING);
      }
      var file = folder.resolve(fixed.getFileName().toString().replace(".fixed", ".upg"));
      var text = Golden.read(file);
      client.edit(file, text);
      var actions = client.at("codeAction", file, 0, Map.of("context", Map.of("only", List.of("source.fixAll"))));
      new Session(folder).run("lint", "--fix", file.toString());
      assertEquals(Golden.read(file), Transcript.apply(text, actions.at("/0/edit/changes").path(Client.uri(file))),
          fixed.toString());
    }
  }

  /** Completion never fails, and at the start of a name that is in use it offers that name, unless the library leaves it out. */
  @Test
  @Sampled
  void completesAtEveryPositionOfEveryPlaybook() {
    var missing = new ArrayList<String>();
    var modules = Library.standard().signatures();
    for (var file : Sample.of(1, playbooks())) {
      var text = Golden.read(file);
      var unlisted = modules.stream().filter(module -> text.contains("\nuse " + module.name()))
          .flatMap(module -> module.members()).filter(member -> !Docs.isListed(member.doc()))
          .map(member -> member.name()).toList();
      var uses = new HashMap<Integer, Span>();
      Children.walk(Document.parse(new SourceFile(file.toString(), text)), node -> {
        if (node instanceof Expression.NameUse || node instanceof Expression.Member) {
          var name = node instanceof Expression.Member member ? member.name().span() : node.span();
          if (node instanceof Expression.NameUse || !unlisted.contains(name.text())) {
            uses.put(name.start(), name);
          }
        }
      });
      client.edit(file, text);
      var offsets = Sample.of(100, positions(text));
      var responses = assertDoesNotThrow(() -> client.atEach("completion", file, offsets), file.toString());
      for (int offset : offsets) {
        var offered = responses.get(offset);
        if (uses.containsKey(offset) && !offered.findValuesAsString("label").contains(uses.get(offset).text())) {
          missing.add(uses.get(offset) + " " + uses.get(offset).text());
        }
      }
      client.closeFiles();
    }
    assertEquals(List.of(), missing);
  }

  @Test
  @Sampled
  void agreesWithLintAfterRandomEdits() throws IOException {
    var originals = Stream.concat(playbooks().stream(), Stream.of(RESOURCES.resolve("store.upg"))).toList();
    var file = folder.resolve("edited.upg");
    for (int seed : Sample.of(2, IntStream.range(0, 50).boxed().toList())) {
      var random = new Random(seed);
      var text = new StringBuilder(Golden.read(originals.get(seed % originals.size())));
      for (int edits = 0; edits < 3; edits++) {
        int offset = mutate(text, random);
        Files.writeString(file, text);
        var expected = new Session(folder).with("PATH", PATH).run("lint", "--format", "concise", "edited.upg").out()
            .lines().toList();
        var found = Transcript.items(client.edit(file, text.toString())).map(ServerTest::concise).toList();
        assertEquals(expected.subList(0, expected.size() - 1), found, "seed " + seed);
        REQUESTS.forEach(
            method -> assertDoesNotThrow(() -> client.at(method, file, offset, Map.of()), method + ", seed " + seed));
      }
    }
  }

  /** Half of the edits change whole lines, which mostly leaves the syntax intact for the checker and the rules. */
  private static int mutate(StringBuilder text, Random random) {
    var tokens = Lexeme.of(new SourceFile("", text.toString()), text.length());
    var token = tokens.get(random.nextInt(tokens.size())).span();
    int line = token.file().lineStart(token.line());
    switch (random.nextInt(4)) {
      case 0 -> text.delete(token.start(), token.end());
      case 1 -> text.insert(token.start(), tokens.get(random.nextInt(tokens.size())).text());
      case 2 -> text.delete(line, line + token.file().lineText(token.line()).length());
      default -> text.append("\naction extra").append(line).append("(n: node) { remote n \"cd $x; kill -9 1\" }\n");
    }
    return Math.min(token.start(), text.length());
  }

  private static String concise(JsonNode diagnostic) {
    return "edited.upg:%d:%d: %s[%s]: %s".formatted(diagnostic.at("/range/start/line").asInt() + 1,
        diagnostic.at("/range/start/character").asInt() + 1,
        diagnostic.get("severity").asInt() == 1 ? "error" : "warning",
        diagnostic.get("code").asString(), diagnostic.get("message").asString().lines().findFirst().orElseThrow());
  }

  /** Both ends of every token. {@code -Dlsp.characters=true} adds the positions inside them, which takes minutes. */
  private static List<Integer> positions(String text) {
    return Boolean.getBoolean("lsp.characters")
        ? IntStream.rangeClosed(0, text.length()).boxed().toList()
        : Lexeme.of(new SourceFile("", text), text.length()).stream()
            .flatMap(token -> Stream.of(token.span().start(), token.span().end())).distinct().toList();
  }

  private static List<Path> playbooks() {
    return Golden.files(ROOT.resolve("playbooks"), ".upg");
  }

  private static void inventory(Object setting) {
    client.notify("workspace/didChangeConfiguration", Map.of("settings", Map.of("upg", Map.of("inventory", setting))));
  }

  private static List<Code> codes(JsonNode diagnostics) {
    return diagnostics.findValuesAsString("code").stream().map(id -> Code.of(id).orElseThrow()).toList();
  }

  private static void assertContains(String expected, Object found) {
    assertTrue(found.toString().contains(expected), found::toString);
  }
}
