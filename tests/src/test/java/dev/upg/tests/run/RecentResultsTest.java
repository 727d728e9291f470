package dev.upg.tests.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.inventory.InventoryReader;
import dev.upg.language.check.CheckedFunction;
import dev.upg.language.compile.Compiler;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.library.Library;
import dev.upg.language.source.SourceFile;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Statement;
import dev.upg.language.type.Signature;
import dev.upg.run.bind.Binder;
import dev.upg.run.builtin.Natives;
import dev.upg.run.eval.Program;
import dev.upg.run.event.RunEvent;
import dev.upg.run.execute.Cluster;
import dev.upg.run.execute.Operator;
import dev.upg.run.execute.Run;
import dev.upg.run.state.Recording;
import dev.upg.tests.check.Programs;
import dev.upg.transport.host.Connector;
import dev.upg.transport.host.Host;
import dev.upg.transport.host.HostAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A function of the library is evaluated once for the same arguments, and nothing but the time shows that. */
final class RecentResultsTest {
  private static final String MODULE = """
      module sample
      fun words(output: string) -> list<string> {
        say "split"
        return output.words()
      }
      fun shout(words: list<string>) -> string {
        say "joined"
        return words.join("-").upper()
      }
      fun first_key(pairs: map<string, int>) -> string { return pairs.keys()[0] }
      fun first_field(document: json) -> string { return document.entries().keys()[0] }
      fun spelled(release: version) -> string { return "${release}" }
      fun port(node: node { port: int }) -> int { return node.port }
      fun called(function: () -> int) -> int { return function() }
      fun short(names: list<string>) -> list<string> { return names.where(name -> name.size() < 2) }
      """;
  private static final String HEAD = """
      playbook "Sample"
      use sample
      inventory {
        group servers from "kv" { nodes 1; port: int = 1 }
        group agents from "kv" { nodes 1; port: int = 2 }
      }
      """;

  @TempDir
  private Path folder;

  @Test
  void aChainOfFunctionsIsEvaluatedOnceForEachResponse() throws IOException {
    var many = "say \"${sample.shout(sample.words(\"" + "a ".repeat(50) + "\")).size()}\"\n";
    assertEquals(List.of("split", "joined", "99", "99", "split", "joined", "B"),
        messages(many + many + "say sample.shout(sample.words(\"b\"))"));
  }

  @Test
  void equalArgumentsThatAFunctionCanDistinguishAreNotTheSame() throws IOException {
    assertEquals(List.of("a b", "a b", "1.0 1.0.0", "1 2", "1 2"), messages("""
        say "${sample.first_key({ a: 1, b: 2 })} ${sample.first_key({ b: 2, a: 1 })}"
        say "${sample.first_field(json.of({ a: 1, b: 2 }))} ${sample.first_field(json.of({ b: 2, a: 1 }))}"
        say "${sample.spelled(version("1.0"))} ${sample.spelled(version("1.0.0"))}"
        say "${sample.port(servers[0])} ${sample.port(agents[0])}"
        say [1, 2].map(number -> "${sample.called(() -> number)}").join(" ")
        """));
  }

  @Test
  void aFailureNamesTheSameElementsAfterAnEarlierCall() throws IOException {
    var check = "\nrequire sample.short([\"a\", \"bb\"]).size() > 1";
    var alone = messages(check);
    assertEquals(1, alone.size());
    assertEquals(alone, messages("let earlier = sample.short([\"a\", \"bb\"])" + check));
    assertEquals(alone, messages("require sample.short([\"a\", \"bb\"]).size() == 1" + check));
  }

  @Test
  void noFunOfTheLibraryHasAMessageThatAReusedResultWouldOmit() {
    var library = Library.standard();
    assertEquals(List.of(), library.libraryModules().stream().map(library::load)
        .flatMap(module -> module.functions().values().stream())
        .filter(function -> function.signature().kind() == Signature.Kind.FUN
            && Children.any(function.declaration(), Statement.Say.class::isInstance))
        .map(CheckedFunction::qualifiedName).toList());
  }

  /** What the statements say, and their failure. */
  private List<String> messages(String statements) throws IOException {
    var program = new Compiler(Library.of(Map.of("stdlib/sample/sample.upg", MODULE)))
        .compile(new SourceFile("a.upg", HEAD + statements + "\n"), folder.resolve("a.upg")).program().orElseThrow();
    var diagnostics = new Diagnostics();
    var inventory = InventoryReader.read(Files.writeString(folder.resolve("hosts.ini"), "[kv]\nkv-1\n"), diagnostics);
    var bound = Binder.bind(program, inventory, Map.of(), List.of(), diagnostics).orElseThrow();
    var messages = new ArrayList<String>();
    new Run(new Program(bound, Natives.all()), Cluster.of(new NoHosts()), new HandClock(), event -> {
      if (event instanceof RunEvent.Said said) {
        messages.add(said.text());
      } else if (event instanceof RunEvent.Failed failed) {
        messages.add(Programs.rendered(List.of(failed.diagnostic())));
      }
    }, Operator.answering(question -> true), Recording.none()).execute();
    return messages;
  }

  private static final class NoHosts implements Connector {
    @Override
    public Host host(HostAddress address) {
      throw new AssertionError("these playbooks need no node");
    }

    @Override
    public void close() {
      // Nothing is open.
    }
  }
}
