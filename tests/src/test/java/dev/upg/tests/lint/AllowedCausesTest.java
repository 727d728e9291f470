package dev.upg.tests.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.language.compile.Compilation;
import dev.upg.lint.LibraryFacts;
import dev.upg.lint.LibraryFactsWriter;
import dev.upg.lint.Linter;
import dev.upg.lint.Profile;
import dev.upg.lint.rule.Rules;
import dev.upg.tests.check.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An {@code # upg: allow} at the cause of a finding, inside a function, also applies where the function is called. */
final class AllowedCausesTest {
  private static final String PAUSE = "remote node \"kv pause\"\n";
  private static final String STOP = "remote node \"kv stop\"\n";
  private static final String CHECK = "require (probe kv[0] \"kv health\").lines.size() == 3 else \"unhealthy\"\n";
  private static final String CALL = "store.change(kv[0])\n";
  private static final String LOOP = "foreach node in kv { store.change(node) }\n";

  @TempDir
  Path folder;
  private LibraryFacts facts = LibraryFacts.NONE;

  @Test
  void missedUndo() throws IOException {
    allowable("missed-undo", PAUSE, CALL);
  }

  @Test
  void noGate() throws IOException {
    allowable("no-gate", STOP, CHECK + LOOP);
  }

  @Test
  void noPrecondition() throws IOException {
    allowable("no-precondition", STOP + "confirm \"Continue?\"\n" + STOP, CALL);
  }

  @Test
  void batchTooLarge() throws IOException {
    allowable("batch-too-large", STOP + "confirm \"Continue?\"\n", CHECK + LOOP.replace("{", "batch 2 {"));
  }

  @Test
  void scopeEndsEarly() throws IOException {
    allowable("scope-ends-early", STOP,
        "scope quiet() {\nenter { say \"a\" }\nleave { say \"b\" }\n}\n" + CHECK + "with quiet() {\n" + CALL + "}\n");
  }

  @Test
  void backWhileDown() throws IOException {
    var scope = "scope drained(node: node) {\nenter {\n%sremote node \"lb drain\"\n}\nleave { remote node \"lb undrain\" }\n}\n";
    var use = CHECK + "let node = kv[0]\nwith store.drained(node) {\n" + STOP + "confirm \"Healthy?\"\n}\n";
    module(scope.formatted(""));
    assertEquals(List.of("back-while-down"), playbook(use));
    assertEquals(List.of(), module(scope.formatted(allow("back-while-down"))));
    assertEquals(List.of(), playbook(use));
  }

  @Test
  void aMarkedFunctionIsItselfTheCause() throws IOException {
    var marked = "## @disrupts\n" + change("remote node \"kv bounce\"\n");
    module(marked);
    assertEquals(List.of("no-gate"), playbook(CHECK + LOOP));
    assertEquals(List.of(), module(allow("no-gate") + marked));
    assertEquals(List.of(), playbook(CHECK + LOOP));
  }

  @Test
  void appliesThroughOtherModules() throws IOException {
    Files.writeString(folder.resolve("inner.upg"), "module inner\n" + change(allow("missed-undo") + PAUSE));
    module("use \"./inner.upg\" as inner\n" + change("inner.change(node)\n"));
    assertEquals(List.of(), playbook(CALL));
  }

  @Test
  void hidesNoOtherCauseAndNoOtherRule() throws IOException {
    module(change(allow("missed-undo") + PAUSE + PAUSE));
    assertEquals(List.of("missed-undo"), playbook(CALL));
    module(change(allow("missed-undo") + PAUSE + "remote node \"kv lock\"\n"));
    assertEquals(List.of("missed-undo"), playbook(CALL));
    module(change(allow("missed-undo") + PAUSE));
    assertEquals(List.of("missed-undo"), playbook(CALL + "let node = kv[0]\n" + PAUSE));
    module(change(allow("no-gate") + STOP));
    assertEquals(List.of("no-precondition"), playbook(LOOP));
    assertEquals(List.of("no-gate"), playbook(CHECK + LOOP.replace("}", "\n" + STOP + "}")));
  }

  @Test
  void needsAReasonAndExpires() throws IOException {
    assertEquals(List.of("bad-allowance"), module(change("# upg: allow missed-undo\n" + PAUSE)));
    assertEquals(List.of("missed-undo"), playbook(CALL));
    assertEquals(List.of("allowance-over"), module(change(allow("missed-undo until 2020-01-01") + PAUSE)));
    assertEquals(List.of("missed-undo"), playbook(CALL));
  }

  @Test
  void isUnusedWhereNothingReachesTheCaller() throws IOException {
    assertEquals(List.of("unused-allowance"), module(change(allow("missed-undo") + STOP + PAUSE)));
    assertEquals(List.of("unused-allowance"), module(change(allow("no-gate") + STOP + "confirm \"Healthy?\"\n")));
  }

  /** Lint knows the library's functions from precomputed facts, not from their bodies. */
  @Test
  void appliesToPrecomputedModules() throws IOException {
    precompute(change(PAUSE));
    assertEquals(List.of("missed-undo"), playbook(CALL));
    assertEquals(List.of(), playbook("try {\n" + CALL + "} always { remote kv[0] \"kv resume\" }\n"));
    precompute(change(allow("missed-undo") + PAUSE));
    assertEquals(List.of(), playbook(CALL));
  }

  private void precompute(String text) throws IOException {
    module(text);
    var module = Programs.compile(folder.resolve("store.upg")).module().orElseThrow();
    facts = LibraryFacts.read(LibraryFactsWriter.write(List.of(module)));
  }

  private void allowable(String rule, String body, String statements) throws IOException {
    module(change(body));
    assertEquals(List.of(rule), playbook(statements));
    for (var allowed : List.of(change(allow(rule) + body), allow(rule) + change(body))) {
      assertEquals(List.of(), module(allowed));
      assertEquals(List.of(), playbook(statements));
    }
  }

  private static String allow(String rule) {
    return "# upg: allow " + rule + " because it is safe here\n";
  }

  private static String change(String body) {
    return "action change(node: node) {\n" + body + "}\n";
  }

  private List<String> module(String text) throws IOException {
    return rules(Programs.compile(Files.writeString(folder.resolve("store.upg"), "module store\n" + text)));
  }

  private List<String> playbook(String statements) throws IOException {
    return rules(Programs.compile(Files.writeString(folder.resolve("kv.upg"),
        "playbook \"kv\"\nuse \"./store.upg\" as store\ninventory { group kv { nodes 3.. } }\n" + statements)));
  }

  private List<String> rules(Compilation compilation) {
    assertEquals("", Programs.rendered(compilation.diagnostics()));
    return new Linter(Rules.ALL, Linted.TODAY, facts)
        .lint(Linted.subject(compilation.module().orElseThrow(), compilation.program()),
            Linted.settings(Profile.STRICT))
        .stream().map(finding -> finding.diagnostic().code().word()).toList();
  }
}
