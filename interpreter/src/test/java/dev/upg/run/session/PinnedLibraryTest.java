package dev.upg.run.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.Gate;
import dev.upg.language.check.BuiltInModules;
import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.Mark;
import dev.upg.language.compile.Compiler;
import dev.upg.language.library.Library;
import dev.upg.language.source.SourceFile;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.type.Signature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PinnedLibraryTest {
  static List<String> releases() {
    return PinnedLibrary.RELEASES;
  }

  @Gate
  @ParameterizedTest
  @MethodSource("releases")
  void aReleasedLibraryStillCompilesAndItsNativesKeepTheirParameters(String release, @TempDir Path folder)
      throws IOException {
    var texts = PinnedLibrary.released(release);
    texts.values().removeIf(String::isEmpty);
    for (var file : texts.entrySet()) {
      Files.createDirectories(folder.resolve(file.getKey()).getParent());
      Files.writeString(folder.resolve(file.getKey()), file.getValue());
    }
    if (texts.containsKey("stdlib/modules.txt")) {
      Files.writeString(folder.resolve("stdlib/.upg-library"), "");
    }
    var compiler = new Compiler(Library.standard());
    // Each part has the errors of its whole module, so the first stands for all.
    var laterParts = texts.getOrDefault("stdlib/modules.txt", "").lines()
        .flatMap(line -> line.isBlank() ? Stream.empty() : Stream.of(line.split(" +")).skip(1))
        .map(name -> "stdlib/" + name).toList();
    texts.keySet().removeIf(name -> !name.endsWith(".upg")
        || BuiltInModules.ALL.stream().anyMatch(module -> name.equals("stdlib/core/" + module + ".upg")));
    texts.keySet().stream().filter(name -> !laterParts.contains(name)).forEach(name -> assertEquals(List.of(),
        compiler.compile(new SourceFile(name, texts.get(name)), folder.resolve(name)).diagnostics(), name));

    var missing = natives(Library.of(texts));
    missing.removeAll(natives(Library.standard()));
    assertEquals(Set.of(), missing);
  }

  @Test
  void aRunStoresEveryPartOfTheModulesThatItUses() {
    var library = Library.standard();
    var stored = new HashSet<String>();
    library.libraryModules().forEach(name -> stored.addAll(RunIdentity.files(library.load(name)).keySet()));
    assertEquals(List.of(), library.files().keySet().stream().filter(name -> !stored.contains(name)).toList());
  }

  @Test
  void aStoredRunSendsItsOwnCopyOfAScript() {
    var texts = new HashMap<>(Library.standard().files());
    texts.replaceAll((name, text) -> name.endsWith(".sh") ? "echo stored\n" : text);
    var stored = Library.of(texts);
    var commands = new ArrayList<String>();
    Children.walk(stored.load("proc").unit(), node -> {
      if (node instanceof Expression.RemoteCommand command) {
        commands.add(command.command().outline());
      }
    });
    assertTrue(commands.stream().anyMatch(command -> command.contains("echo stored")), commands::toString);
    assertTrue(stored.hasOtherLibrary());
  }

  @Test
  void aPlanOfAReadyMadePlaybookGetsTheReleasedTextAndNeverItsOwn() {
    var own = "playbook \"Other\"\n";
    Function<String, Optional<String>> planned = digest -> PinnedLibrary.playbook(
        new PlanFile(Map.of(), Map.of("file etcd/upgrade", digest), Map.of("etcd/upgrade", own), List.of()),
        "etcd/upgrade");
    var released = "4c9ea90ef429ddd2";
    assertEquals(Optional.of(released), planned.apply(released).map(RunIdentity::digest));
    assertEquals(Optional.empty(), planned.apply(RunIdentity.digest(own)));
  }

  @Test
  void theMembersThatTheFirstInterfaceLackedAreMarked() {
    var texts = PinnedLibrary.released("0.3.0");
    texts.keySet().removeIf(name -> !name.endsWith(".upg"));
    var released = Library.of(texts).load("rolling");
    assertEquals(List.of(), Library.standard().load("rolling").functions().values().stream()
        .filter(function -> function.isMember() && !function.marks().has(Mark.Kind.ADDED))
        .map(function -> function.signature().name())
        .filter(name -> released.function(name).filter(CheckedFunction::isMember).isEmpty()).toList());
  }

  private static Set<String> natives(Library library) {
    return library.libraryModules().stream().flatMap(name -> library.load(name).functions().values().stream())
        .filter(function -> !function.isMember())
        .filter(function -> function.declaration() instanceof Declaration.Function declared && declared.isNative())
        .map(function -> function.qualifiedName()
            + function.signature().parameters().stream().map(Signature.Parameter::name).toList())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
