package dev.upg.cli.files;

import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.parse.Parser;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.TypeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Replaces the file imports of a ready-made playbook with the declarations that it uses. Nothing is renamed, and no top-level {@code env} is
 * copied: the ready-made playbooks are written for that.
 */
public final class SingleFile {
  private SingleFile() {}

  public static String of(Path playbook) throws IOException {
    var text = Files.readString(playbook);
    for (var use : parse(text, playbook).uses()) {
      if (use.path().isPresent()) {
        var imported = playbook.resolveSibling(use.path().get());
        text = inline(parse(text, playbook), use.shownName().text(), parse(of(imported), imported));
      }
    }
    return text;
  }

  private static SourceUnit parse(String text, Path file) throws IOException {
    return Parser.parse(new SourceFile(file.toString(), text), new Diagnostics())
        .orElseThrow(() -> new IOException(file + " has a syntax error"));
  }

  private static String inline(SourceUnit playbook, String alias, SourceUnit imported) {
    var text = new StringBuilder(playbook.span().file().text());
    var wanted = new HashSet<String>();
    for (var reference : references(playbook, alias).reversed()) {
      text.delete(reference.prefix().start(), reference.name().span().start());
      wanted.add(reference.name().text());
    }
    var needed = withDependencies(wanted, imported);
    needed.forEach(declaration -> text.append('\n').append(withComment(declaration.span())).append('\n'));

    var uses = new TreeSet<String>();
    playbook.uses().stream().filter(use -> !use.shownName().text().equals(alias))
        .forEach(use -> uses.add(use.span().text()));
    imported.uses().stream()
        .filter(use -> needed.stream().anyMatch(one -> !references(one, use.shownName().text()).isEmpty()))
        .forEach(use -> uses.add(use.span().text()));
    return text.replace(playbook.uses().getFirst().span().start(), playbook.uses().getLast().span().end(),
        String.join("\n", uses)).toString();
  }

  /** {@code prefix.name}. */
  private record Reference(Span prefix, Name name) {}

  /** In the order of the text. */
  private static List<Reference> references(Node code, String module) {
    var found = new ArrayList<Reference>();
    Children.walk(code, node -> {
      if (node instanceof Expression.Member member) {
        found.add(new Reference(member.target().span(), member.name()));
      } else if (node instanceof TypeName.Named type) {
        type.module().ifPresent(prefix -> found.add(new Reference(prefix.span(), type.name())));
      }
    });
    return found.stream().filter(reference -> reference.prefix().text().equals(module))
        .sorted(Comparator.comparingInt(reference -> reference.prefix().start())).toList();
  }

  private static List<Declaration> withDependencies(Set<String> wanted, SourceUnit imported) {
    var declarations = imported.declarations().stream().filter(one -> wanted.contains(one.name().text())).toList();
    var all = new HashSet<>(wanted);
    for (var declaration : declarations) {
      Children.all(declaration, Expression.Call.class).forEach(call -> all.add(call.callee().span().text()));
      Children.all(declaration, TypeName.Named.class).forEach(type -> all.add(type.span().text()));
    }
    return all.equals(wanted) ? declarations : withDependencies(all, imported);
  }

  private static String withComment(Span declaration) {
    var file = declaration.file();
    int line = declaration.line();
    while (line > 1 && file.lineText(line - 1).startsWith("#")) {
      line--;
    }
    return file.text().substring(file.lineStart(line), declaration.end());
  }
}
