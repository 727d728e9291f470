package dev.upg.lsp;

import dev.upg.inventory.Inventory;
import dev.upg.inventory.InventoryNode;
import dev.upg.language.check.BuiltInModules;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Inspection;
import dev.upg.language.library.Library;
import dev.upg.language.parse.Lexeme;
import dev.upg.language.source.Lines;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Docs;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Signature;
import dev.upg.language.type.Type;
import dev.upg.language.type.Types;
import dev.upg.lint.rule.Rules;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.lsp4j.CompletionItem;
import org.eclipse.lsp4j.CompletionItemKind;
import org.eclipse.lsp4j.CompletionList;
import org.eclipse.lsp4j.TextEdit;
import org.eclipse.lsp4j.jsonrpc.messages.Either;

/** What can be typed at the cursor, the most specific first. The editor filters by the prefix. */
final class Completions {
  private static final Pattern NUMBER = Pattern.compile("((?:\\d+[a-z]+(?=\\d))*+\\d+)[a-zA-Z]*");
  private static final Pattern ALLOW = Pattern.compile("# upg: allow (?:[\\w-]+, *)*+([\\w-]*)");
  private static final Set<String> BEFORE_NEW_NAME = Set.of("let", "foreach", "rescue", "param", "record", "fun",
      "action",
      "scope", "module", "playbook");
  private static final Set<String> IMPORTS = Set.of("use", "implements");

  private final Document document;
  private final Library library;
  private final Cursor cursor;
  private final Bracket bracket;
  private final Map<String, CompletionItem> items = new LinkedHashMap<>();
  private Span replaced;

  private Completions(Document document, int offset, Library library) {
    this.document = document;
    this.library = library;
    this.cursor = new Cursor(document, offset);
    this.bracket = cursor.bracket();
    this.replaced = cursor.prefix();
  }

  static CompletionList at(Document document, int offset, Library library) {
    var completions = new Completions(document, offset, library);
    completions.collect();
    // The units include the digits typed so far, so the editor must ask again after each one.
    return new CompletionList(completions.cursor.in(Lexeme.Kind.NUMBER).isPresent(),
        List.copyOf(completions.items.values()));
  }

  private void collect() {
    if (cursor.in(Lexeme.Kind.COMMENT).isPresent()) {
      rules(cursor.in(Lexeme.Kind.COMMENT).get());
    } else if (cursor.in(Lexeme.Kind.NUMBER).isPresent()) {
      units();
    } else if (bracket.kind() == Bracket.Kind.STRING) {
      string();
    } else if (bracket.isType() && !bracket.isAfterValue()) {
      types();
    } else if (bracket.kind() == Bracket.Kind.BINDINGS) {
      bindings();
    } else if (bracket.isExport()) {
      exported();
    } else if (bracket.isAfterDot()) {
      members();
    } else if (bracket.item().isEmpty()) {
      start();
    } else if (IMPORTS.contains(bracket.last()) && bracket.item().size() == 1) {
      library.listed().stream().sorted().filter(name -> !BuiltInModules.ALL.contains(name)
          && library.load(name).unit().members().isEmpty() == bracket.last().equals("use")).forEach(
              name -> add(new Symbol(Symbol.Kind.MODULE, name, Optional.empty(), "module " + name,
                  library.load(name).unit().doc())));
    } else if (bracket.kind() == Bracket.Kind.INVENTORY && bracket.item().size() == 1) {
      inventoryGroups().keySet().stream().filter(Renaming::isName)
          .forEach(name -> add(name, CompletionItemKind.Variable));
    } else if (!Keywords.phrase(bracket).isEmpty()) {
      keywords(Keywords.phrase(bracket));
    } else if (bracket.isAfterValue()) {
      keywords(Keywords.afterValue(bracket));
    } else if (!BEFORE_NEW_NAME.contains(bracket.last()) && !IMPORTS.contains(bracket.head())
        && !bracket.last().equals("..")) {
      values();
    }
  }

  private void start() {
    keywords(cursor.clausesOfLineAbove());
    keywords(Keywords.starting(cursor, document.unit()));
    boolean allowsValue = switch (bracket.kind()) {
      case BLOCK, CALL, EXPRESSION -> true;
      case FILE -> !bracket.earlier().isEmpty() && document.unit() instanceof SourceUnit.Playbook;
      default -> false;
    };
    if (allowsValue) {
      values();
    }
  }

  private void rules(Lexeme comment) {
    var allow = ALLOW.matcher(comment.text());
    if (allow.matches()) {
      replaced = new Span(replaced.file(), comment.span().start() + allow.start(1), replaced.end());
      Rules.ALL.forEach(rule -> add(rule.code().word(), CompletionItemKind.Value));
    }
  }

  private void units() {
    var number = NUMBER.matcher(replaced.text());
    if (number.matches() && !bracket.isAfterValue() && !bracket.last().equals("..")) {
      var expected = expected(cursor.repair(Cursor.PLACEHOLDER));
      for (var kind : List.of(Map.entry(Type.Simple.DURATION, "ms s m h d"),
          Map.entry(Type.Simple.SIZE, "B kB MB GB TB KiB MiB GiB TiB"), Map.entry(Type.Simple.PERCENT, "%"))) {
        if (Types.accepts(expected, kind.getKey())) {
          Stream.of(kind.getValue().split(" "))
              .forEach(
                  unit -> add(number.group(1) + unit, CompletionItemKind.Unit).setDetail(kind.getKey().toString()));
        }
      }
    }
  }

  private void string() {
    var outer = cursor.brackets().get(1);
    replaced = new Span(replaced.file(), bracket.opener().end(), replaced.end());
    if (!replaced.text().matches("[\\w.-]*")) {
      return;
    }
    if (outer.kind() == Bracket.Kind.INVENTORY) {
      inventoryGroups().keySet().forEach(name -> add(name, CompletionItemKind.Value));
    } else if (expected(cursor.repair("")) instanceof Type.Literals(var values)) {
      values.forEach(value -> add(escaped(value), CompletionItemKind.EnumMember));
    }
  }

  private static String escaped(String value) {
    return value.replaceAll("[\"\\\\$]", "\\\\$0").replace("\n", "\\n");
  }

  private Map<String, List<InventoryNode>> inventoryGroups() {
    return document.imports().lint().inventory().map(Inventory::groups).orElse(Map.of());
  }

  private void types() {
    var index = document.index();
    var own = index.inspection().module();
    var owner = bracket.isAfterDot() ? index.inspection().module(bracket.fromEnd(2)) : Optional.of(own);
    owner.ifPresent(module -> module.unit().declarations().stream()
        .filter(one -> Symbol.kind(one) == Symbol.Kind.TYPE).map(one -> Symbol.of(one, module))
        .filter(one -> module == own || isOffered(one)).forEach(this::add));
    if (!bracket.isAfterDot()) {
      Inspection.builtInTypes().forEach(name -> add(name, CompletionItemKind.Struct));
      own.uses().keySet().forEach(name -> index.module(name).ifPresent(this::add));
    }
  }

  /** In the block of {@code implements}: the members that it doesn't bind yet, or the file's declarations that are of the member's sort. */
  private void bindings() {
    var inspection = cursor.repair(Cursor.PLACEHOLDER).index().inspection();
    var own = inspection.module();
    var implemented = own.unit().uses().stream().filter(use -> Positions.touches(use.span(), replaced.start()))
        .findFirst().flatMap(use -> inspection.module(use.shownName().text()));
    if (bracket.item().isEmpty()) {
      implemented.ifPresent(module -> module.unit().members().stream().map(member -> member.name().text())
          .filter(name -> bracket.earlier().stream().noneMatch(binding -> binding.getFirst().text().equals(name)))
          .forEach(name -> Symbol.declared(module, name).filter(one -> Docs.isListed(one.doc())).ifPresent(this::add)));
    } else if (bracket.last().equals("=")) {
      implemented.flatMap(module -> Symbol.declared(module, bracket.head()))
          .ifPresent(member -> own.unit().declarations().stream().filter(one -> Symbol.kind(one) == member.kind())
              .forEach(one -> add(Symbol.of(one, own))));
    }
  }

  private void exported() {
    var index = document.index();
    var own = index.inspection().module();
    if (bracket.isAfterDot()) {
      index.inspection().module(bracket.fromEnd(2))
          .ifPresent(module -> offered(module, own).filter(this::isOfExportsKind).forEach(this::add));
    } else if (bracket.last().equals("=")) {
      own.functions().values().stream().map(Symbol::of).filter(this::isOfExportsKind).forEach(this::add);
      own.uses().keySet().forEach(name -> index.module(name).ifPresent(this::add));
    }
  }

  private boolean isOfExportsKind(Symbol symbol) {
    return symbol.function().orElseThrow().signature().kind().word().equals(bracket.head());
  }

  private void members() {
    var repaired = cursor.repair(Cursor.PLACEHOLDER);
    if (repaired.expressions().isEmpty() || !(repaired.expressions().getFirst() instanceof Expression.Member member)) {
      return;
    }
    var inspection = repaired.index().inspection();
    var receiver = inspection.receiver(member);
    Inspection.fields(receiver).keySet().forEach(name -> repaired.index().field(receiver, name).ifPresent(this::add));
    if (receiver instanceof Type.RecordOf && !needsScope()) {
      add("with", CompletionItemKind.Method).setDetail("a copy with other values for some fields");
    }
    inspection.module(member.target()).ifPresent(module -> functions(module, repaired, any -> true));
    inspection.owner(receiver)
        .ifPresent(module -> functions(module, repaired, function -> isMethod(function, receiver)));
  }

  private static boolean isMethod(Signature function, Type receiver) {
    if (function.kind() == Signature.Kind.RECORD || function.parameters().isEmpty()) {
      return false;
    }
    var first = function.parameters().getFirst().type();
    var bindings = new HashMap<String, Type>();
    Types.bind(first, receiver, bindings);
    return Types.accepts(Types.substitute(first, bindings), receiver);
  }

  private void values() {
    var repaired = cursor.repair(Cursor.PLACEHOLDER);
    var index = repaired.index();
    var inspection = index.inspection();
    if (expected(repaired) instanceof Type.Literals(var values)) {
      values.forEach(value -> add('"' + escaped(value) + '"', CompletionItemKind.EnumMember));
    }
    if (bracket.item().isEmpty()) {
      OpenCall.of(bracket, repaired).ifPresent(call -> call.remaining().forEach(
          parameter -> add(parameter.name().text() + ": ", CompletionItemKind.Property)
              .setDetail(parameter.span().text())));
    }
    // The checker skips an argument that it can't place, but not the call around it.
    repaired.expressions().stream().map(inspection::variablesAround).filter(names -> !names.isEmpty()).findFirst()
        .ifPresent(names -> names.forEach(name -> add(index.variable(name))));
    functions(inspection.module(), repaired, any -> true);
    Stream.concat(inspection.module().uses().keySet().stream(), BuiltInModules.ALL.stream())
        .forEach(name -> index.module(name).ifPresent(this::add));
    functions(library.builtIn("core"), repaired, any -> true);
    if (!(bracket.holdsStatements() && bracket.item().isEmpty()) && !needsScope()) {
      keywords(Keywords.VALUES);
    }
  }

  /** Leaves out what the checker would reject here: private functions, actions in a condition, scopes outside {@code with}. */
  private void functions(CheckedModule module, Cursor.Repaired repaired, Predicate<Signature> fits) {
    var inspection = repaired.index().inspection();
    var allowed = repaired.expressions().stream().findFirst().map(inspection::allowed).orElse(Effect.ACTION);
    offered(module, inspection.module()).filter(symbol -> {
      var signature = symbol.function().orElseThrow().signature();
      return (signature.kind() == Signature.Kind.SCOPE) == needsScope() && !signature.kind().effect().exceeds(allowed)
          && fits.test(signature);
    }).forEach(this::add);
  }

  /** A module's functions, its re-exports, and what it gets from interfaces. */
  private static Stream<Symbol> offered(CheckedModule module, CheckedModule to) {
    return Stream
        .concat(module.usableFunctions().map(function -> function.signature().name()),
            module.exports().keySet().stream())
        .flatMap(name -> Symbol.function(module, name).stream())
        .filter(symbol -> module == to && module.functions().containsKey(symbol.name()) || isOffered(symbol));
  }

  private static boolean isOffered(Symbol ofAnotherFile) {
    return !ofAnotherFile.name().startsWith("_") && Docs.isListed(ofAnotherFile.doc());
  }

  private boolean needsScope() {
    return bracket.isInScopeCall();
  }

  private static Type expected(Cursor.Repaired repaired) {
    return repaired.expressions().stream().findFirst().map(repaired.index().inspection()::expected).map(Types::present)
        .orElse(Type.Simple.UNKNOWN);
  }

  private void keywords(List<String> words) {
    words.forEach(word -> add(word, CompletionItemKind.Keyword));
  }

  private void add(Symbol symbol) {
    if (items.containsKey(symbol.name())) {
      return;
    }
    var item = add(symbol.name(), switch (symbol.kind()) {
      case MODULE -> CompletionItemKind.Module;
      case TYPE -> CompletionItemKind.Struct;
      case FUNCTION -> CompletionItemKind.Function;
      case PARAM, GROUP, PARAMETER, VARIABLE -> CompletionItemKind.Variable;
      case FIELD, NODE_VARIABLE -> CompletionItemKind.Field;
    });
    item.setDetail(Lines.oneLine(symbol.detail()));
    if (!symbol.doc().isBlank()) {
      item.setDocumentation(Hovers.markdown(symbol.doc()));
    }
  }

  private CompletionItem add(String text, CompletionItemKind kind) {
    return items.computeIfAbsent(text, any -> {
      var item = new CompletionItem(text.strip());
      item.setKind(kind);
      item.setSortText(String.valueOf(10_000 + items.size()));
      item.setTextEdit(Either.forLeft(new TextEdit(Positions.range(replaced), text)));
      return item;
    });
  }
}
