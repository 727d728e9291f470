package dev.upg.lsp;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Mark;
import dev.upg.language.diagnostic.Code;
import dev.upg.language.parse.Lexeme;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Block;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.language.type.Type;
import dev.upg.lint.Edit;
import dev.upg.lint.LibraryFacts;
import dev.upg.lint.flow.Functions;
import dev.upg.lint.flow.Undoing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** "Make this a scope": moves a temporary change into a {@code with} statement, so that it is always undone. */
final class ScopeRewrite {
  private final Document document;
  private final SourceFile file;
  private final CheckedModule module;
  /** From the file down to the statement that makes the change. */
  private final List<Node> path;
  private final Statement.Evaluate change;
  private final List<Statement> following = new ArrayList<>();

  private ScopeRewrite(Document document, CheckedModule module, List<Node> path) {
    this.document = document;
    this.file = document.source();
    this.module = module;
    this.path = path;
    this.change = (Statement.Evaluate) path.getLast();
    Children.each(path.get(path.size() - 2), node -> {
      if (node instanceof Statement statement && statement.span().start() > change.span().start()) {
        following.add(statement);
      }
    });
  }

  /** Empty unless the result passes the checker. */
  static Optional<List<Edit>> of(Document document, Code code, Span at) {
    if (code != Code.USE_SCOPE && code != Code.MISSED_UNDO) {
      return Optional.empty();
    }
    var module = document.compilation().module().orElseThrow();
    var path = Document.nodesAt(module.unit(), at.file(), at.start()).stream()
        .takeWhile(node -> !(node instanceof Expression)).toList();
    if (!(path.getLast() instanceof Statement.Evaluate statement) || !statement.expression().span().equals(at)
        || path.stream().anyMatch(node -> node instanceof Block block
            && block.statements().stream().anyMatch(Statement.Env.class::isInstance))) {
      // Moving code past a block's `env` would change the environment of its commands.
      return Optional.empty();
    }
    var rewrite = new ScopeRewrite(document, module, path);
    return (code == Code.USE_SCOPE ? rewrite.existingScope() : rewrite.newScope())
        .filter(edits -> document.withText(Edit.apply(at.file().text(), List.of(edits))).firstError().isEmpty());
  }

  /** Uses the scope that the function's {@code @scope} mark names. It replaces the next call that sets the same thing. */
  private Optional<List<Edit>> existingScope() {
    if (following.isEmpty() || !(change.expression() instanceof Expression.Call call
        && call.callee() instanceof Expression.Member member)) {
      return Optional.empty();
    }
    var reset = following.stream().filter(next -> next instanceof Statement.Evaluate(var span, Expression.Call other)
        && setting(other).equals(setting(call))).findFirst();
    var name = member.name().span();
    return module.called(call).flatMap(function -> function.marks().get(Mark.Kind.SCOPE)).map(mark -> wrap(
        file.text().substring(call.span().start(), name.start()) + mark.rest()
            + file.text().substring(name.end(), call.span().end()),
        reset));
  }

  /** A setter's call without its last argument, the value. */
  private String setting(Expression.Call call) {
    return call.arguments().isEmpty()
        ? call.span().text()
        : file.text().substring(call.span().start(), call.arguments().getLast().span().start());
  }

  /** Declares a scope from the change and the later statement that undoes it. */
  private Optional<List<Edit>> newScope() {
    var undoing = new Undoing(new Functions(LibraryFacts.NONE), module, (any, key) -> true);
    var open = undoing.after(change.expression(), Map.of());
    return following.stream().filter(next -> next instanceof Statement.Evaluate step
        && !undoing.after(step.expression(), open).keySet().containsAll(open.keySet())).findFirst().map(undo -> {
          var name = Stream.iterate(1, n -> n + 1).map(n -> "temporary_change" + (n == 1 ? "" : "_" + n))
              .filter(one -> !file.text().contains(one)).findFirst().orElseThrow();
          var locals = Stream.concat(locals(change), locals(undo)).distinct().toList();
          var declaration = String.join(Formatting.newline(file),
              "scope " + name + locals.stream().map(this::parameter).collect(Collectors.joining(", ", "(", ") {")),
              "  enter { " + change.span().text() + " }", "  leave { " + undo.span().text() + " }", "}", "");
          var edits = wrap(name + locals.stream().map(Span::text).collect(Collectors.joining(", ", "(", ")")),
              Optional.of(undo));
          var insertion = Formatting.insertAbove(path.get(1).span(), declaration);
          edits.addFirst(insertion.span().start() == change.span().start()
              ? new Edit(change.span(), insertion.text() + edits.removeFirst().text())
              : insertion);
          return edits;
        });
  }

  /** The declarations of the local variables that a statement reads. */
  private Stream<Span> locals(Statement statement) {
    return document.index().occurrences().stream().filter(one -> statement.span().contains(one.span()))
        .flatMap(one -> one.symbol().declared().filter(declared -> switch (one.symbol().kind()) {
          case VARIABLE -> !statement.span().contains(declared);
          case PARAMETER -> path.get(1).span().contains(declared);
          default -> false;
        }).stream());
  }

  private String parameter(Span variable) {
    var inspection = document.index().inspection();
    var type = inspection.variables().get(variable);
    var owner = inspection.owner(type).filter(any -> type instanceof Type.RecordOf);
    var prefix = inspection.module().uses().entrySet().stream().filter(use -> owner.equals(Optional.of(use.getValue())))
        .findFirst().map(use -> use.getKey() + ".").orElse("");
    return variable.text() + ": " + prefix + type;
  }

  /** The block ends in place of {@code undo}, or else after the last statement. */
  private List<Edit> wrap(String scope, Optional<Statement> undo) {
    var edits = new ArrayList<>(List.of(new Edit(change.span(), "with " + scope + " {")));
    int last = following.getLast().span().end();
    int end = undo.map(one -> file.lineStart(one.span().line())).orElse(last);
    for (var token : document.tokens()) {
      int start = token.span().end();
      if (token.kind() == Lexeme.Kind.NEWLINE && change.span().end() < start && start < end
          && !file.lineText(file.line(start)).isBlank()) {
        edits.add(new Edit(new Span(file, start, start), "  "));
      }
    }
    edits.add(undo.map(one -> new Edit(one.span(), "}")).orElse(
        new Edit(new Span(file, last, last), Formatting.newline(file) + Formatting.indentation(change.span()) + "}")));
    return edits;
  }
}
