package dev.upg.tests.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.Golden;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.parse.Parser;
import dev.upg.language.source.Lines;
import dev.upg.language.source.SourceFile;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.WaitUntil;
import dev.upg.tests.check.Programs;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The library and the shipped playbooks never make a run print their source, and {@code --approve} can name each of their questions. */
final class ScreenTextsTest {
  @Test
  void everyWaitScopeScriptAndQuestionIsNamed() {
    assertEquals(List.of(), Stream.of("stdlib/src/main/resources", "playbooks", "interpreter/src/main/resources/new")
        .flatMap(folder -> Golden.files(Programs.ROOT.resolve(folder), ".upg").stream())
        .flatMap(file -> unnamed(Programs.ROOT.relativize(file).toString(), Golden.read(file)).stream()).toList());
  }

  @Test
  void eachKindOfOmissionIsFound() {
    assertEquals(List.of("a.upg:2", "a.upg:3", "a.upg:4", "a.upg:5", "a.upg:6"), unnamed("a.upg", """
        playbook "a"
        scope first() { enter as "on" { say "on" }; leave { say "off" } }
        scope second() { enter { say "on" }; leave as "off" { say "off" } }
        wait until true timeout 1s
        confirm "continue?"
        remote kv[0] \"""
          true
          \"""
        """));
  }

  private static List<String> unnamed(String name, String text) {
    var places = new ArrayList<String>();
    var diagnostics = new Diagnostics();
    var unit = Parser.parse(new SourceFile(name, text), diagnostics);
    assertEquals("", Programs.rendered(diagnostics.sorted()));
    Children.walk(unit.orElseThrow(), node -> {
      if (isUnnamed(node)) {
        places.add(name + ":" + node.span().line());
      }
    });
    return places;
  }

  private static boolean isUnnamed(Node node) {
    return switch (node) {
      case WaitUntil wait -> wait.text().isEmpty();
      case Declaration.Scope scope -> !scope.enter().statements().isEmpty()
          && (scope.enterText().isEmpty() || scope.leaveText().isEmpty());
      case Statement.Confirm confirm -> confirm.name().isEmpty();
      case Expression.RemoteCommand remote -> remote.changes() && isUntitledScript(remote.command().span().text());
      default -> false;
    };
  }

  private static boolean isUntitledScript(String source) {
    return source.contains("\n") && Lines.openingComment(source.substring(source.indexOf('\n'))).isEmpty();
  }
}
