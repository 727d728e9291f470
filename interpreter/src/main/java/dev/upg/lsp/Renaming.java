package dev.upg.lsp;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.compile.ModuleLock;
import dev.upg.language.parse.Lexeme;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.SourceUnit;
import dev.upg.lint.Edit;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.eclipse.lsp4j.TextEdit;
import org.eclipse.lsp4j.WorkspaceEdit;

/** Renames a symbol in all files, or refuses if that could miss a use or break a file. */
record Renaming(Workspace workspace) {
  static boolean isName(String text) {
    var tokens = Lexeme.of(new SourceFile("", text), text.length());
    return tokens.size() == 1 && tokens.getFirst().isIdentifier() && tokens.getFirst().text().equals(text);
  }

  Index.Occurrence target(Document document, int offset) {
    var target = document.occurrenceAt(offset).orElseThrow(() -> new RequestFailure("There is no name to rename here"));
    var symbol = target.symbol();
    if (symbol.kind() == Symbol.Kind.NODE_VARIABLE) {
      throw new RequestFailure(
          "Can't rename `" + symbol.name() + "`: inventories and modules match node variables by name");
    }
    if (symbol.declared().filter(span -> !workspace.bundled().contains(workspace.path(span.file()))).isEmpty()) {
      throw new RequestFailure("Can't rename `" + symbol.name() + "`: it is part of upg");
    }
    if (ModuleLock.isFetched(workspace.path(symbol.declared().orElseThrow().file()))) {
      throw new RequestFailure("Can't rename `" + symbol.name() + "`: it belongs to a shared repository");
    }
    return target;
  }

  WorkspaceEdit rename(Document document, int offset, String name) {
    var symbol = target(document, offset).symbol();
    if (!isName(name)) {
      throw new RequestFailure(
          "`" + name + "` is not a valid name. Use letters, digits and `_`, and no reserved word.");
    }
    var home = workspace.path(symbol.declared().orElseThrow().file());
    var navigation = new Navigation(workspace);
    var changes = new LinkedHashMap<String, List<TextEdit>>();
    var texts = new LinkedHashMap<Path, String>();
    for (var file : navigation.candidates(document, symbol)) {
      requireNoReplacedField(file, symbol, home);
      var edits = Stream.concat(
          navigation.occurrences(file, symbol).map(one -> new Edit(one.span(), replacement(file, one, name))),
          file.unit().uses().stream().flatMap(use -> keptBinding(file, use, symbol, name).stream())).toList();
      if (!edits.isEmpty() || file.imports().include(home)) {
        requireNoErrors(file, "Fix this error first, so that no use is missed");
      }
      if (!edits.isEmpty() && !name.equals(symbol.name())) {
        changes.put(workspace.uri(file.path()), Positions.edits(edits));
        texts.put(file.path(), Edit.apply(file.source().text(), List.of(edits)));
      }
    }
    texts.keySet().forEach(
        path -> requireNoErrors(workspace.preview(path, texts), "Renaming to `" + name + "` would cause an error"));
    return new WorkspaceEdit(changes);
  }

  /** A member is bound by its name, unless the block of {@code implements} binds it. So renaming either side adds a line there. */
  private Optional<Edit> keptBinding(Document file, SourceUnit.Use use, Symbol symbol, String name) {
    var own = file.index().inspection().module();
    var implemented = use.bindings().flatMap(any -> file.index().inspection().module(use.shownName().text()));
    if (implemented.isEmpty() || name.equals(symbol.name())) {
      return Optional.empty();
    }
    Predicate<CheckedModule> declares = module -> Symbol.declared(module, symbol.name())
        .filter(one -> new Navigation(workspace).isSame(one, symbol)).isPresent();
    Predicate<String> isBoundByName = word -> implemented.get().unit().members().stream()
        .anyMatch(member -> member.name().text().equals(word))
        && use.bindings().orElseThrow().stream().noneMatch(binding -> binding.member().text().equals(word));
    if (declares.test(own) && (isBoundByName.test(name) || own.exports().containsKey(name))) {
      throw new RequestFailure(
          "Can't rename to `" + name + "`: it would replace that function of `" + use.name().text() + "`");
    }
    if (!isBoundByName.test(symbol.name()) || Symbol.declared(own, symbol.name()).isEmpty()
        || !declares.test(own) && !declares.test(implemented.get())) {
      return Optional.empty();
    }
    var binding = declares.test(own) ? symbol.name() + " = " + name : name + " = " + symbol.name();
    var first = use.bindings().orElseThrow().stream().findFirst().map(one -> one.member().span().start());
    boolean hasBlock = use.span().text().endsWith("}");
    int at = first.orElse(use.span().end() - (hasBlock ? 1 : 0));
    return Optional.of(new Edit(new Span(use.span().file(), at, at),
        first.isPresent() ? binding + "; " : hasBlock ? binding : " { " + binding + " }"));
  }

  /** A playbook's {@code param} replaces the field of a set by having its name. */
  private static void requireNoReplacedField(Document file, Symbol symbol, Path home) {
    boolean isEither = symbol.kind() == Symbol.Kind.PARAM
        || symbol.kind() == Symbol.Kind.FIELD && (file.imports().include(home) || file.path().equals(home));
    boolean hasParam = file.unit().declarations().stream()
        .anyMatch(one -> one instanceof Declaration.Param && one.name().text().equals(symbol.name()));
    if (isEither && hasParam
        && file.compilation().program().filter(program -> program.isInSet(symbol.name())).isPresent()) {
      throw new RequestFailure("Can't rename `" + symbol.name() + "`: in " + file.path().getFileName()
          + ", a `param` replaces the field of that name in a set");
    }
  }

  /** A group keeps its name in the inventory, and a module its name in the library. */
  private static String replacement(Document file, Index.Occurrence occurrence, String name) {
    var span = occurrence.span();
    if (file.unit().groups().stream().anyMatch(group -> group.name().span().equals(span) && group.source().isEmpty())) {
      return name + " from \"" + span.text() + "\"";
    }
    return file.unit().uses().stream().anyMatch(use -> use.name().span().equals(span) && use.alias().isEmpty())
        ? span.text() + " as " + name
        : name;
  }

  private static void requireNoErrors(Document file, String message) {
    file.firstError().ifPresent(error -> {
      throw new RequestFailure(
          message + ": " + error.title() + error.at().map(at -> " (" + at.span() + ")").orElse(""));
    });
  }
}
