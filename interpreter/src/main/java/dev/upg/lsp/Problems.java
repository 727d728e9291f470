package dev.upg.lsp;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Label;
import dev.upg.language.source.Span;
import dev.upg.lint.Finding;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.DiagnosticCodeDescription;
import org.eclipse.lsp4j.DiagnosticRelatedInformation;
import org.eclipse.lsp4j.DiagnosticSeverity;
import org.eclipse.lsp4j.DiagnosticTag;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.Range;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Publishes lint findings, each on the file that it points to: an open file, a module, an inventory or the lint settings. */
final class Problems {
  private final Workspace workspace;
  private final Tools tools;
  private Map<Path, PublishDiagnosticsParams> published = Map.of();

  Problems(Workspace workspace, Tools tools) {
    this.workspace = workspace;
    this.tools = tools;
  }

  /** Sends what changed since the last call. */
  void publish(Consumer<PublishDiagnosticsParams> editor) {
    var byFile = new LinkedHashMap<Path, Set<Diagnostic>>();
    for (var document : workspace.openDocuments()) {
      byFile.putIfAbsent(document.path(), new LinkedHashSet<>());
      for (var finding : findings(document)) {
        var file = finding.diagnostic().at().map(at -> path(at.span(), document)).orElse(document.path());
        byFile.computeIfAbsent(file, any -> new LinkedHashSet<>()).add(convert(finding));
        if (!file.equals(document.path())) {
          fromRelated(finding, document).map(this::convert).ifPresent(byFile.get(document.path())::add);
        }
      }
    }
    var current = new LinkedHashMap<Path, PublishDiagnosticsParams>();
    byFile.forEach((file, found) -> current.put(file,
        new PublishDiagnosticsParams(workspace.uri(file), List.copyOf(found), workspace.version(file))));
    published.forEach((file, old) -> {
      if (!current.containsKey(file)) {
        editor.accept(new PublishDiagnosticsParams(old.getUri(), List.of()));
      }
    });
    current.forEach((file, message) -> {
      if (!message.equals(published.get(file))) {
        editor.accept(message);
      }
    });
    published = current;
  }

  /** A problem in another file also appears at the code here that it relates to, or this file would look clean. */
  private static Optional<Finding> fromRelated(Finding finding, Document document) {
    var found = finding.diagnostic();
    return found.related().stream().filter(label -> label.span().file() == document.source()).findFirst()
        .map(here -> new Finding(
            new dev.upg.language.diagnostic.Diagnostic(found.severity(), found.code(), found.title(),
                Optional.of(here), found.at().stream().toList(), found.notes())));
  }

  /** A bug that one file triggers must not stop the diagnostics of the others. */
  private List<Finding> findings(Document document) {
    try {
      return document.findings();
    } catch (RuntimeException | StackOverflowError bug) {
      tools.report(bug);
      return List.of(new Finding(dev.upg.language.diagnostic.Diagnostic
          .error(Code.BUG, "This file can't be checked because of a bug in upg")
          .help("See the language server's log.")));
    }
  }

  /** The lint settings next to a file have a relative name. */
  private Path path(Span span, Document document) {
    return document.path().resolveSibling(workspace.path(span.file()));
  }

  Diagnostic convert(Finding finding) {
    var found = finding.diagnostic();
    var message = new StringBuilder(found.title());
    found.at().map(Label::text).filter(text -> !text.isEmpty()).ifPresent(text -> message.append('\n').append(text));
    found.notes().forEach(note -> message.append('\n').append(note.label()).append(": ").append(note.text()));
    var range = found.at().map(at -> Positions.range(at.span())).orElse(new Range(new Position(), new Position()));
    var severity = switch (found.severity()) {
      case ERROR, FAILED -> DiagnosticSeverity.Error;
      case WARNING -> DiagnosticSeverity.Warning;
      case NOTE -> DiagnosticSeverity.Information;
    };
    var result = new Diagnostic(range, message.toString(), severity, "upg", found.code().id());
    workspace.bundled().page(found.code())
        .ifPresent(page -> result.setCodeDescription(new DiagnosticCodeDescription(page.toUri().toString())));
    result.setRelatedInformation(found.related().stream().flatMap(this::related).toList());
    if (found.code() == Code.UNUSED_NAME) {
      result.setTags(List.of(DiagnosticTag.Unnecessary));
    } else if (found.code() == Code.DEPRECATED) {
      result.setTags(List.of(DiagnosticTag.Deprecated));
    }
    return result;
  }

  private Stream<DiagnosticRelatedInformation> related(Label label) {
    try {
      return Stream.of(new DiagnosticRelatedInformation(workspace.location(label.span()), label.text()));
    } catch (RequestFailure libraryNotExtracted) {
      return Stream.empty();
    }
  }
}
