package dev.upg.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Golden;
import dev.upg.cli.commands.DocCommand;
import dev.upg.cli.running.Parts;
import dev.upg.cli.terminal.Exit;
import dev.upg.language.check.BuiltInModules;
import dev.upg.language.check.FunctionSignature;
import dev.upg.language.check.ModuleSignature;
import dev.upg.language.library.Library;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DocCommandTest {
  private static final List<ModuleSignature> MODULES = List.of(
      new ModuleSignature("text", "Functions of strings.", List.of(),
          List.of(new FunctionSignature("before", "fun before(text: string, mark: string) -> string", ""))),
      new ModuleSignature("pegasus", "Apache Pegasus. Needs a shell.\n\nMore of it.",
          List.of(new FunctionSignature("Cluster", "record Cluster { metas: list<node> }", "One cluster.")),
          List.of(new FunctionSignature("primaries", "probe primaries(cluster: Cluster, node: node) -> int",
              "Returns the primaries on a node, as 2.5 tells. Asks the leader.\nFails when nobody leads."))));

  @TempDir
  private Path folder;

  @Test
  void modulesAModuleAndAFunctionHavePages() {
    Golden.compare(Path.of("src/test/resources/cli/doc.txt"), Stream.of("doc", "doc pegasus", "doc text",
        "doc pegasus.primaries", "doc pegasus.Cluster", "doc text.before", "doc pegasos", "doc pegasus.primarys",
        "doc nothing.at.all").map(this::shown).collect(Collectors.joining("\n")));
  }

  @Test
  void theLibraryHasACommentOnEachModule() {
    var result = new Session(folder).run("doc");
    assertEquals(Exit.FINE, result.code());
    assertTrue(result.out().lines().allMatch(line -> line.matches("\\w+ +\\S.*\\.")), result.out());
  }

  @Test
  void whatIsInternalIsShownOnlyByItsName() {
    var library = Library.of(Map.of("stdlib/kv/kv.upg", """
        ## A store.
        module kv
        ## One.
        fun one() -> int { return 1 }
        ## @internal
        fun hidden() -> int { return 2 }
        ## @deprecated use one it is the same
        fun uno() -> int { return 1 }
        """, "stdlib/kv/superseded.upg", "## @internal\nmodule kv\n## Three.\ntype Three = int\n",
        "stdlib/older/older.upg", "## Older.\n## @internal\nmodule older\nfun four() -> int { return 4 }\n"));
    var modules = library.signatures().stream().filter(one -> !BuiltInModules.ALL.contains(one.name())).toList();
    Golden.compare(Path.of("src/test/resources/cli/doc-internal.txt"),
        Stream.of("doc", "doc kv", "doc kv.hidden", "doc kv.hiden", "doc kv.Three", "doc older", "doc older.four",
            "doc oldr").map(command -> shown(command, modules)).collect(Collectors.joining("\n")));
    assertEquals(List.of("kv"), library.listed().stream().filter(name -> !BuiltInModules.ALL.contains(name)).toList());
  }

  @Test
  void aFileHasPagesToo() throws IOException {
    Files.writeString(folder.resolve("store.upg"), """
        ## A store.
        module store
        ## One server.
        type Server = node { home: path }
        ## Returns the port. It is the same everywhere.
        fun port() -> int { return _base() }
        fun _base() -> int { return 7000 }
        """);
    Files.writeString(folder.resolve("wrong.upg"), "module wrong\nfun one() -> int { return two }\n");
    Files.writeString(folder.resolve("cycle.upg"), """
        module cycle
        required type Member: node
        optional fun verb() -> string { return "restart" }
        ## Restarts a member.
        action restart(node: Member) { remote node "${verb()}" }
        """);
    Files.writeString(folder.resolve("shop.upg"), """
        module shop
        implements "./cycle.upg" as cycle
        type Member = node
        ## The old name.
        action bounce = cycle.restart
        """);
    Files.writeString(folder.resolve("roll.upg"), "playbook \"Roll\"\n");
    Golden.compare(Path.of("src/test/resources/cli/doc-file.txt"),
        Stream.of("doc store.upg", "doc ./store.upg port", "doc store.upg.Server", "doc store.upg pord",
            "doc store.upg _base", "doc ./store", "doc store", "doc stor.upg", "doc roll.upg", "doc wrong.upg",
            "doc @ops/lb.upg",
            "doc text trim", "doc cycle.upg", "doc cycle.upg verb", "doc shop.upg")
            .map(command -> new Session(folder).run(command.split(" ")).shown(command))
            .collect(Collectors.joining("\n")));
  }

  private String shown(String command) {
    return shown(command, MODULES);
  }

  private String shown(String command, List<ModuleSignature> modules) {
    var out = new StringWriter();
    var err = new StringWriter();
    var line = new DocCommand(() -> modules)
        .line(new Session(folder).environment(new PrintWriter(out), new PrintWriter(err)), new Parts());
    var words = command.split(" ");
    int code = words.length == 1 ? line.execute() : line.execute(words[1]);
    return new Session.Result(code, out.toString(), err.toString()).shown(command);
  }
}
