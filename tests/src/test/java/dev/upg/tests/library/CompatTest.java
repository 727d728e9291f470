package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.upg.Golden;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.library.Library;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Docs;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.TypeName;
import dev.upg.tests.check.Programs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

/** What is in {@code compat/} serves playbooks of earlier releases, and nothing else. */
class CompatTest {
  private static final Library LIBRARY = Library.standard();

  @Test
  void currentCodeOfTheLibraryDoesNotUseIt() {
    assertEquals(List.of(), modules().flatMap(module -> uses(module).stream()).toList());
  }

  @Test
  void listedPlaybooksDoNotUseIt() {
    assertEquals(List.of(), playbooks(true).flatMap(module -> uses(module).stream()).toList());
  }

  @Test
  void hiddenPlaybooksShowThatAUseIsFound() {
    assertFalse(playbooks(false).allMatch(module -> uses(module).isEmpty()));
  }

  @Test
  void nothingInItIsListed() {
    assertEquals(List.of(), modules().flatMap(CheckedModule::offered)
        .filter(one -> isCompat(one.span()) && Docs.isListed(one.doc())).map(one -> one.name().text()).toList());
  }

  private static Stream<CheckedModule> modules() {
    return LIBRARY.libraryModules().stream().map(LIBRARY::load);
  }

  private static Stream<CheckedModule> playbooks(boolean listed) {
    return Golden.files(Programs.ROOT.resolve("playbooks"), ".upg").stream()
        .map(file -> Programs.compile(file).module().orElseThrow())
        .filter(module -> Docs.isListed(module.unit().doc()) == listed);
  }

  /** The places outside {@code compat/} that name a module, a function or a type from there. */
  private static List<String> uses(CheckedModule module) {
    var found = new ArrayList<Span>();
    for (var use : module.unit().uses()) {
      if (isCompat(owner(module, Optional.of(use.shownName())).unit().span())) {
        found.add(use.span());
      }
      use.bindings().orElse(List.of()).stream().map(SourceUnit.Binding::target)
          .filter(name -> isDeclaredInCompat(module, name)).forEach(name -> found.add(name.span()));
    }
    Children.walk(module.unit(), node -> {
      boolean isOld = switch (node) {
        case Expression.Call call -> module.called(call).filter(function -> isCompat(function.declaration().span())
            || isOldName(call, module, function.module())).isPresent();
        case TypeName.Named type -> isDeclaredInCompat(owner(module, type.module()), type.name());
        case Declaration.Export export -> isDeclaredInCompat(owner(module, export.module()), export.target());
        default -> false;
      };
      if (isOld) {
        found.add(node.span());
      }
    });
    return found.stream().filter(span -> !isCompat(span))
        .map(span -> span.file().name() + ":" + span.line() + " " + span.text().lines().findFirst().orElse(""))
        .toList();
  }

  /** A re-export in {@code compat/} resolves to a current function. */
  private static boolean isOldName(Expression.Call call, CheckedModule caller, CheckedModule target) {
    var name = call.callee() instanceof Expression.Member member ? member.name().text() : call.callee().span().text();
    return Stream.concat(Stream.of(caller, target), caller.uses().values().stream())
        .flatMap(module -> Stream.ofNullable(module.exports().get(name)))
        .anyMatch(export -> isCompat(export.declaration().span())
            && caller.called(call).equals(Optional.of(export.function()))
            && !export.function().signature().name().equals(name));
  }

  private static CheckedModule owner(CheckedModule module, Optional<Name> prefix) {
    return prefix.map(name -> module.uses().get(name.text())).orElse(module);
  }

  private static boolean isDeclaredInCompat(CheckedModule module, Name name) {
    return module.unit().declarations().stream()
        .anyMatch(one -> one.name().text().equals(name.text()) && isCompat(one.span()));
  }

  private static boolean isCompat(Span span) {
    return span.file().name().startsWith(Library.PREFIX + "compat/");
  }
}
