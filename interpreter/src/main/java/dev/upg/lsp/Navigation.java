package dev.upg.lsp;

import dev.upg.language.source.Span;
import dev.upg.language.tree.SourceUnit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.lsp4j.Location;

/** Definitions and references, across files. */
record Navigation(Workspace workspace) {
  Optional<Location> definition(Document document, int offset) {
    var symbol = document.occurrenceAt(offset).map(Index.Occurrence::symbol);
    var module = document.unit().uses().stream().filter(use -> Positions.touches(use.span(), offset)).findFirst()
        .filter(use -> symbol.stream().allMatch(one -> one.kind() == Symbol.Kind.MODULE))
        .map(use -> use.shownName().text())
        .or(() -> symbol.filter(one -> one.kind() == Symbol.Kind.MODULE).map(Symbol::name));
    return module.flatMap(document.index().inspection()::module)
        .map(found -> header(found.unit()))
        .or(() -> symbol.flatMap(Symbol::declared)).map(workspace::location);
  }

  private static Span header(SourceUnit unit) {
    return switch (unit) {
      case SourceUnit.Module module -> module.name().span();
      case SourceUnit.Playbook playbook -> playbook.title().orElseThrow().span();
    };
  }

  List<Location> references(Document document, int offset, boolean withDeclaration) {
    return document.occurrenceAt(offset).map(Index.Occurrence::symbol).stream().flatMap(symbol -> {
      var uses = candidates(document, symbol).stream().flatMap(file -> occurrences(file, symbol))
          .filter(one -> withDeclaration || !one.isDeclaration()).map(Index.Occurrence::span);
      return Stream.concat(symbol.declared().filter(any -> withDeclaration).stream(), uses);
    }).map(workspace::location).distinct().toList();
  }

  /** The files that may refer to a symbol. */
  List<Document> candidates(Document document, Symbol symbol) {
    var home = symbol.declared().map(span -> workspace.path(span.file()));
    if (home.isEmpty()
        || Set.of(Symbol.Kind.VARIABLE, Symbol.Kind.MODULE, Symbol.Kind.NODE_VARIABLE).contains(symbol.kind())) {
      return List.of(document);
    }
    var seen = new HashSet<Path>();
    var declaring = home.filter(path -> !workspace.bundled().contains(path)).flatMap(workspace::document);
    return Stream
        .of(Stream.of(document), workspace.openDocuments().stream(), declaring.stream(), workspace.allDocuments())
        .flatMap(files -> files)
        .filter(file -> file.source().text().contains(symbol.name()) && seen.add(real(file.path()))).toList();
  }

  Stream<Index.Occurrence> occurrences(Document document, Symbol symbol) {
    return document.index().occurrences().stream().filter(one -> isSame(one.symbol(), symbol));
  }

  /** Each file has its own copy of the modules that it imports, so symbols are compared by position. */
  boolean isSame(Symbol one, Symbol other) {
    return one.kind() == other.kind() && one.name().equals(other.name())
        && (one.kind() == Symbol.Kind.NODE_VARIABLE || position(one).equals(position(other)));
  }

  private Optional<Map.Entry<Path, Integer>> position(Symbol symbol) {
    return symbol.declared().map(span -> Map.entry(real(workspace.path(span.file())), span.start()));
  }

  private static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException notSavedYet) {
      return path;
    }
  }
}
