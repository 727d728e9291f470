package dev.upg.lsp;

import dev.upg.language.compile.ModuleLock;
import dev.upg.language.parse.Lexeme;
import dev.upg.language.source.SourceFile;
import dev.upg.lint.Edit;
import org.eclipse.lsp4j.TextEdit;
import org.eclipse.lsp4j.WorkspaceEdit;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;

/** Renames a symbol in all files, or refuses if that could miss a use or break a file. */
final class Renaming {
  private final Workspace workspace;
  private final Navigation navigation;

  Renaming(Workspace workspace) {
    this.workspace = workspace;
    this.navigation = new Navigation(workspace);
  }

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
    var changes = new LinkedHashMap<String, List<TextEdit>>();
    var texts = new LinkedHashMap<Path, String>();
    for (var file : navigation.candidates(document, symbol)) {
      var edits = navigation.occurrences(file, symbol).map(one -> new Edit(one.span(), replacement(file, one, name)))
          .toList();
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

  /** A group keeps its name in the inventory, and a module its name in the library. */
  private static String replacement(Document file, Index.Occurrence occurrence, String name) {
    var span = occurrence.span();
    if (file.groups().stream().anyMatch(group -> group.name().span().equals(span) && group.source().isEmpty())) {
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
