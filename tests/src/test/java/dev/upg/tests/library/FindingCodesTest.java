package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Golden;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.diagnostic.FindingCode;
import dev.upg.language.library.Library;
import dev.upg.language.source.Resources;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.tests.check.Programs;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code findings.txt} lists exactly the codes in use. A code is a string for a parameter, field or variable named {@code code}. */
class FindingCodesTest {
  private static final String OF_INTERPRETER = "may-be-down";

  private final List<String> listed = FindingCode.all().stream().map(FindingCode::name).toList();

  @Test
  void theListHasTheCodesInUse() {
    var used = usedCodes();
    assertAll(
        () -> assertEquals(List.of(), used.stream().filter(code -> !listed.contains(code)).toList(), "not listed"),
        () -> assertEquals(List.of(), listed.stream().filter(code -> !used.contains(code)).toList(), "not in use"));
  }

  @Test
  void eachCodeAndEachConditionStandsOnce() {
    assertEquals(List.copyOf(new TreeSet<>(listed)), listed);
    assertEquals(listed.size(), FindingCode.all().stream().map(FindingCode::condition).distinct().count());
    assertEquals(List.of(), listed.stream().filter(code -> listed.contains(code + "s")).toList());
    assertEquals(List.of(), listed.stream().filter(code -> FindingCode.named(code).size() > 1).toList());
  }

  @Test
  void everyReleasedCodeIsStillKnown() {
    var released = Resources.text("/released-findings.txt").lines().filter(line -> !line.startsWith("#"));
    assertEquals(List.of(), released.filter(code -> FindingCode.named(code).isEmpty()).toList());
  }

  private static Set<String> usedCodes() {
    var library = Library.standard();
    var playbooks = Golden.files(Programs.ROOT.resolve("playbooks"), ".upg").stream()
        .map(file -> Programs.compile(file).module().orElseThrow());
    var used = new TreeSet<>(Set.of(OF_INTERPRETER));
    for (var module : Stream.concat(library.libraryModules().stream().map(library::load), playbooks).toList()) {
      Children.walk(module.unit(), node -> codeIn(node, module).ifPresent(code -> addStrings(code, used)));
    }
    return used;
  }

  private static Optional<Expression> codeIn(Node node, CheckedModule module) {
    return switch (node) {
      case Expression.Call call -> codeArgument(call, module);
      case Statement.Let let when let.name().text().equals("code") -> Optional.of(let.value());
      case Declaration.RecordDeclaration type -> type.fields().stream()
          .filter(field -> field.name().text().equals("code")).flatMap(field -> field.defaultValue().stream())
          .findFirst();
      default -> Optional.empty();
    };
  }

  private static Optional<Expression> codeArgument(Expression.Call call, CheckedModule module) {
    for (var argument : call.arguments()) {
      if (argument.name().filter(name -> name.text().equals("code")).isPresent()) {
        return Optional.of(argument.value());
      }
    }
    if (call.callee().span().text().matches("(report\\.)?Finding")) {
      return Optional.of(call.arguments().getFirst().value());
    }
    var parameters = module.called(call).stream().flatMap(function -> function.signature().parameters().stream());
    int index = parameters.map(parameter -> parameter.name()).toList().indexOf("code");
    return index < 0 ? Optional.empty() : module.resolution(call).arguments().get(index);
  }

  /** A string with an interpolation is added as written, so it is never listed. */
  private static void addStrings(Expression code, Set<String> found) {
    if (code instanceof Expression.Conditional choice) {
      addStrings(choice.then(), found);
      addStrings(choice.otherwise(), found);
    } else if (code instanceof Expression.Template) {
      found.add(code.span().text().replace("\"", ""));
    }
  }
}
