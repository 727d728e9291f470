package dev.upg.language.compile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.language.library.Library;
import dev.upg.language.source.SourceFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompilerTest {
  private final Compiler compiler = Compiler.forUnchangingFiles(Library.standard());

  @TempDir
  private Path folder;

  private Compilation compile(String name, String text) {
    var file = folder.resolve(name);
    return compiler.compile(new SourceFile(file.toString(), text), file);
  }

  @Test
  void playbooksOfSeveralFoldersShareOneCheckOfEachModule() throws IOException {
    Files.writeString(folder.resolve("types.upg"), "module types\nrecord Port { number: int }\n");
    Files.writeString(folder.resolve("ports.upg"), """
        module ports
        use "./types.upg" as types
        fun number(port: types.Port) -> int { return port.number }
        """);
    var all = IntStream.range(0, 16).parallel().mapToObj(i -> compile(i + "/a.upg", """
        playbook "a"
        use "%1$s/types.upg" as types
        use "%1$s/ports.upg" as ports
        say "${ports.number(types.Port(number: 1))}"
        """.formatted(folder))).toList();
    all.forEach(one -> assertEquals(List.of(), one.diagnostics()));
    assertEquals(1, all.stream().map(one -> one.module().orElseThrow().uses().get("ports")).distinct().count());
  }

  @Test
  void anErrorInAModuleFailsEveryFileThatImportsIt() throws IOException {
    Files.writeString(folder.resolve("bad.upg"), "module bad\nfun one() -> int { return missing }\n");
    for (var name : List.of("a.upg", "b.upg")) {
      assertFalse(
          compile(name, "playbook \"a\"\nuse \"./bad.upg\" as bad\nsay \"${bad.one()}\"\n").program().isPresent());
    }
  }

  @Test
  void anEditorKnowsTheParameterOfALambdaInADefaultValue() {
    var unit = compile("a.upg", """
        playbook "a"
        param ports: list<int> = [1, 2].map(number -> number + 8000)
        say "${ports}"
        """).parsed().orElseThrow();
    var variables = compiler.inspect(unit, folder.resolve("a.upg")).variables();
    assertEquals(List.of("number: int", "ports: list<int>"),
        variables.entrySet().stream().map(entry -> entry.getKey().text() + ": " + entry.getValue()).sorted().toList());
  }
}
