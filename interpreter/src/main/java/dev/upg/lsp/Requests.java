package dev.upg.lsp;

import org.eclipse.lsp4j.DocumentFormattingParams;
import org.eclipse.lsp4j.DocumentRangeFormattingParams;
import org.eclipse.lsp4j.Hover;
import org.eclipse.lsp4j.HoverParams;
import org.eclipse.lsp4j.ServerCapabilities;
import org.eclipse.lsp4j.TextDocumentIdentifier;
import org.eclipse.lsp4j.TextDocumentPositionParams;
import org.eclipse.lsp4j.TextEdit;
import org.eclipse.lsp4j.jsonrpc.services.JsonRequest;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** Routes each request to the class that implements the feature. Public because LSP4J calls it by reflection. */
public final class Requests {
  private final Queue queue;
  private final Workspace workspace;
  private final Problems problems;
  private final Tools tools;

  interface Queue { <T> CompletableFuture<T> submit(Supplier<T> handler); }

  Requests(Queue queue, Workspace workspace, Problems problems, Tools tools) {
    this.queue = queue;
    this.workspace = workspace;
    this.problems = problems;
    this.tools = tools;
  }

  static ServerCapabilities capabilities() {
    var all = new ServerCapabilities();
    all.setHoverProvider(true);
    all.setDocumentFormattingProvider(true);
    all.setDocumentRangeFormattingProvider(true);
    return all;
  }

  @JsonRequest("textDocument/hover")
  public CompletableFuture<Hover> hover(HoverParams params) {
    return at(params, (document, offset) -> Hovers.at(document, offset, tools).orElse(null));
  }

  @JsonRequest("textDocument/formatting")
  public CompletableFuture<List<TextEdit>> formatting(DocumentFormattingParams params) {
    return in(params.getTextDocument(), document -> Positions.edits(Formatting.file(document.source())));
  }

  @JsonRequest("textDocument/rangeFormatting")
  public CompletableFuture<List<TextEdit>> rangeFormatting(DocumentRangeFormattingParams params) {
    return in(params.getTextDocument(),
        document -> Positions.edits(Formatting.range(Positions.span(document.source(), params.getRange()))));
  }

  private <T> CompletableFuture<T> in(TextDocumentIdentifier file, Function<Document, T> handler) {
    return queue.submit(() -> handler.apply(workspace.document(file.getUri())));
  }

  private <T> CompletableFuture<T> at(TextDocumentPositionParams params, BiFunction<Document, Integer, T> handler) {
    return in(params.getTextDocument(),
        document -> handler.apply(document, Positions.offset(document.source(), params.getPosition())));
  }
}
