package dev.upg.lsp;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Label;
import dev.upg.language.diagnostic.Note;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.Statement;
import dev.upg.lint.Edit;
import dev.upg.lint.Finding;
import dev.upg.lint.rule.Rules;

import org.eclipse.lsp4j.CodeAction;
import org.eclipse.lsp4j.CodeActionKind;
import org.eclipse.lsp4j.WorkspaceEdit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The code actions for the findings in a range. */
final class QuickFixes {
  static final String FIX_ALL = "source.fixAll.upg";
  private static final Set<Code> ABOUT_EXCEPTIONS = Set.of(Code.BAD_ALLOWANCE, Code.UNUSED_ALLOWANCE,
      Code.ALLOWANCE_OVER);
  private static final Pattern SUGGESTION = Pattern.compile("(?:[dD]id you mean|upg calls it) `([^`…]+)`\\??");
  private static final Pattern IMPORT = Pattern.compile("Add `use (\\w+)`.*");
  private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");

  private final Document document;
  private final SourceFile file;
  private final Workspace workspace;
  private final Problems problems;
  private final List<CodeAction> actions = new ArrayList<>();

  QuickFixes(Document document, Workspace workspace, Problems problems) {
    this.document = document;
    this.file = document.source();
    this.workspace = workspace;
    this.problems = problems;
  }

  /** @param only the kinds of action that the editor asks for; null for all */
  List<CodeAction> in(Span range, List<String> only) {
    Predicate<String> requested = kind -> only == null
        || only.stream().anyMatch(one -> (kind + ".").startsWith(one + "."));
    if (requested.test(CodeActionKind.QuickFix)) {
      for (var finding : document.findings()) {
        finding.diagnostic().at().filter(at -> at.span().file() == file && at.span().line() <= file.line(range.end())
            && range.line() <= file.line(at.span().end())).ifPresent(at -> offer(finding, at));
      }
    }
    // Editors ask after every cursor movement, and fixing the file checks it several times.
    if (requested.test(FIX_ALL) && (only != null || !actions.isEmpty())
        && document.findings().stream().anyMatch(Finding::isSafe)) {
      var fixed = document.imports().lint().fixed(file);
      if (!fixed.equals(file.text())) {
        add("Apply all safe fixes", FIX_ALL, List.of(new Edit(new Span(file, 0, file.text().length()), fixed)));
      }
    }
    return actions;
  }

  private void offer(Finding finding, Label at) {
    var diagnostic = finding.diagnostic();
    var span = at.span();
    if (!finding.fix().isEmpty() && finding.fix().stream().allMatch(edit -> edit.span().file() == file)) {
      add("Fix: " + diagnostic.title(), finding, finding.fix()).setIsPreferred(finding.isSafe());
    }
    for (var text : Stream.concat(Stream.of(at.text()), diagnostic.notes().stream().map(Note::text)).toList()) {
      var suggestion = SUGGESTION.matcher(text);
      var missing = IMPORT.matcher(text);
      if (suggestion.matches()) {
        correction(diagnostic, span, suggestion.group(1))
            .ifPresent(edit -> add("Change to `" + suggestion.group(1) + "`", finding, List.of(edit)));
      } else if (missing.matches() && workspace.library().libraryModules().contains(missing.group(1))) {
        add("Add `use " + missing.group(1) + "`", finding, List.of(use(missing.group(1))));
      }
    }
    ScopeRewrite.of(document, diagnostic.code(), span).ifPresent(edits -> add("Make this a scope", finding, edits));
    if (!ABOUT_EXCEPTIONS.contains(diagnostic.code())
        && Rules.ALL.stream().anyMatch(rule -> rule.code() == diagnostic.code())) {
      add("Allow `" + diagnostic.code().word() + "` here because …", finding, List.of(allow(diagnostic.code(), span)));
    }
  }

  private Optional<Edit> correction(Diagnostic diagnostic, Span span, String suggestion) {
    if (diagnostic.code() == Code.UNKNOWN_FUNCTION && suggestion.endsWith(")")) {
      return plainCall(span, suggestion.substring(0, suggestion.indexOf('(')));
    }
    if (Renaming.isName(span.text())) {
      return Optional.of(new Edit(span, suggestion));
    }
    if (span.text().matches("\"[^\"]*\"")) {
      return Optional.of(new Edit(span, suggestion.startsWith("\"") ? suggestion : '"' + suggestion + '"'));
    }
    // The span is a whole directive or `use`, and the title quotes the misspelled part.
    return QUOTED.matcher(diagnostic.title()).results().map(match -> match.group(1)).filter(span.text()::contains)
        .findFirst().map(wrong -> {
          int start = span.start() + span.text().indexOf(wrong);
          return new Edit(new Span(file, start, start + wrong.length()), suggestion);
        });
  }

  /** Turns {@code a.f(b)} into {@code f(a, b)}. */
  private Optional<Edit> plainCall(Span name, String function) {
    for (var node : document.nodesAt(name.start())) {
      if (node instanceof Expression.Call call && call.callee() instanceof Expression.Member member
          && member.name().span().equals(name)) {
        return Optional
            .of(new Edit(call.span(), Stream.<Node>concat(Stream.of(member.target()), call.arguments().stream())
                .map(argument -> argument.span().text()).collect(Collectors.joining(", ", function + "(", ")"))));
      }
    }
    return Optional.empty();
  }

  private Edit use(String module) {
    var uses = document.unit().uses();
    var after = !uses.isEmpty() ? uses.getLast().span() : switch (document.unit()) {
      case SourceUnit.Playbook playbook -> playbook.title().orElseThrow().span();
      case SourceUnit.Module own -> own.name().span();
    };
    int line = file.line(after.end());
    int end = file.lineStart(line) + file.lineText(line).length();
    return new Edit(new Span(file, end, end),
        Formatting.newline(file).repeat(uses.isEmpty() ? 2 : 1) + "use " + module);
  }

  /** The reason is left to the author, and the exception has no effect until there is one. */
  private Edit allow(Code rule, Span span) {
    var owner = document.nodesAt(span.start()).reversed().stream()
        .filter(node -> node instanceof Statement || node instanceof Declaration).findFirst().map(Node::span)
        .orElse(span);
    return Formatting.insertAbove(owner, Formatting.indentation(owner) + "# upg: allow " + rule.word() + " because ");
  }

  private CodeAction add(String title, Finding finding, List<Edit> edits) {
    var action = add(title, CodeActionKind.QuickFix, edits);
    action.setDiagnostics(List.of(problems.convert(finding)));
    return action;
  }

  private CodeAction add(String title, String kind, List<Edit> edits) {
    var action = new CodeAction(title);
    action.setKind(kind);
    action.setEdit(new WorkspaceEdit(Map.of(workspace.uri(document.path()), Positions.edits(edits))));
    actions.add(action);
    return action;
  }
}
