package dev.upg.language.parse;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.format.Formatter;
import dev.upg.language.source.Lines;
import dev.upg.language.source.SourceFile;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.command.CommandText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;

final class ContinuedStringTest {
  private static final String TEXT = """
      module m
      action a(node: node) {
        remote node "./kv \\
          st\\
          op } \\
          \\"now\\" last\\\\"
      }
      fun b() -> int { return 1 }
      """;

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n"})
  void theBreakAndTheIndentationAreDropped(String newline) {
    var file = new SourceFile("m.upg", TEXT.replace("\n", newline));
    var commands = new ArrayList<CommandText>();
    Children.any(Parser.parse(file, new Diagnostics()).orElseThrow(),
        node -> node instanceof Expression.RemoteCommand command && commands.add(new CommandText(command)));
    var command = commands.getFirst();
    assertEquals("./kv stop } \"now\" last\\", command.text());
    int last = command.text().indexOf("last");
    assertEquals("last", command.span(last, last + 4).text());
    assertEquals("remote node \"./kv stop } \\\"now\\\" last\\\\\"", Lines.oneLine(command.command().span().text()));
    assertEquals(2, new FunctionBodies(file.text()).find().size());
    assertEquals(TEXT, Formatter.format(file, new Diagnostics()).orElseThrow());
  }

  @Test
  void mistakesAreExplained() {
    assertEquals(List.of("2: continued with `\\`, but not closed"), labels("say \"a \\\n  b\nsay \"c\"\n"));
    assertEquals(List.of("3: unknown escape"), labels("say \"a \\\n  \\q\"\n"));
    assertEquals(List.of("2: a space follows the `\\`"), labels("say \"a \\ \n  b\"\n").subList(0, 1));
  }

  private static List<String> labels(String statements) {
    var diagnostics = new Diagnostics();
    Parser.parse(new SourceFile("p.upg", "playbook \"p\"\n" + statements), diagnostics);
    return diagnostics.sorted().stream().map(one -> one.at().orElseThrow())
        .map(label -> label.span().line() + ": " + label.text()).toList();
  }
}
