package dev.upg.lsp;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Inspection;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Parameter;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.TypeName;
import dev.upg.language.type.Type;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Maps each name in a file to the symbol that it refers to. */
final class Index {
  private static final Pattern MARK = Pattern
      .compile(
          "\\s*## *@(?:(?:undo|scope|leader-last|deprecated +use) +(\\S+)|(?:after|needs) +(.+)|(?:least|keeps|versions|excuses|current) +(\\S+))");
  private static final Pattern MARK_NAME = Pattern.compile("[^\\s,]+");

  private final SourceUnit unit;
  private final Inspection inspection;
  private final CheckedModule module;
  private final Map<Span, Symbol> declared = new LinkedHashMap<>();
  /** Null until needed; completion works without it. */
  private TreeMap<Integer, Occurrence> occurrences;

  record Occurrence(Span span, Symbol symbol) {
    boolean isDeclaration() {
      return symbol.declared().filter(span::equals).isPresent();
    }
  }

  Index(SourceUnit unit, Inspection inspection) {
    this.unit = unit;
    this.inspection = inspection;
    this.module = inspection.module();
    Children.walk(unit, this::declare);
    inspection.variables().forEach((name, type) -> declared.computeIfAbsent(name,
        any -> new Symbol(Symbol.Kind.VARIABLE, name.text(), Optional.of(name), name.text() + ": " + type, "")));
  }

  private TreeMap<Integer, Occurrence> byOffset() {
    if (occurrences == null) {
      occurrences = new TreeMap<>();
      declared.forEach(this::add);
      unit.uses().forEach(this::imported);
      Children.walk(unit, this::resolve);
      unit.declarations().forEach(declaration -> module.function(declaration.name().text()).ifPresent(this::marks));
    }
    return occurrences;
  }

  Inspection inspection() {
    return inspection;
  }

  /** In source order. */
  Collection<Occurrence> occurrences() {
    return byOffset().values();
  }

  Optional<Occurrence> at(int offset) {
    return Optional.ofNullable(byOffset().floorEntry(offset)).map(Map.Entry::getValue)
        .filter(one -> offset <= one.span.end());
  }

  Symbol variable(Span declaration) {
    return declared.get(declaration);
  }

  Optional<Symbol> module(String name) {
    var use = unit.uses().stream().map(SourceUnit.Use::shownName).filter(one -> one.text().equals(name)).findFirst();
    return inspection.module(name).map(
        found -> new Symbol(Symbol.Kind.MODULE, name, use.map(Name::span), "module " + found.name(),
            found.unit().doc()));
  }

  Optional<Symbol> field(Type receiver, String name) {
    if (receiver instanceof Type.RecordOf record) {
      return inspection.owner(record).flatMap(owner -> owner.function(record.name()))
          .flatMap(constructor -> parameter(constructor, name));
    }
    boolean isVariable = receiver instanceof Type.NodeWith node && node.variables().containsKey(name);
    return Optional.ofNullable(Inspection.fields(receiver).get(name))
        .map(type -> new Symbol(isVariable ? Symbol.Kind.NODE_VARIABLE : Symbol.Kind.FIELD, name,
            isVariable ? nodeVariable(receiver, name) : Optional.empty(), name + ": " + type, ""));
  }

  /** Node types are structural, so this prefers the group that the node came from and falls back to the first declaration. */
  private Optional<Span> nodeVariable(Type node, String name) {
    return unit.groups().stream()
        .filter(
            group -> inspection.variables().get(group.name().span()) instanceof Type.ListOf(var item) && item == node)
        .flatMap(group -> group.variables().stream()).map(Parameter::name).filter(one -> one.text().equals(name))
        .map(Name::span).findFirst()
        .or(() -> declared.values().stream()
            .filter(one -> one.kind() == Symbol.Kind.NODE_VARIABLE && one.name().equals(name))
            .findFirst().flatMap(Symbol::declared));
  }

  private static Optional<Symbol> parameter(CheckedFunction function, String name) {
    return function.parameters().stream().filter(one -> one.name().text().equals(name)).findFirst()
        .map(one -> Symbol.of(one, function.declaration()));
  }

  private void declare(Node node) {
    if (node instanceof Declaration declaration) {
      declared.put(declaration.name().span(), Symbol.of(declaration, module));
    }
    if (node instanceof Declaration || node instanceof TypeName.NodeWith) {
      Children.each(node, child -> {
        if (child instanceof Parameter parameter) {
          declared.put(parameter.name().span(), Symbol.of(parameter, node));
        }
      });
    }
  }

  private void resolve(Node node) {
    if (node instanceof Expression.Call call) {
      module.called(call).ifPresent(function -> call(call, function));
    } else if (node instanceof Expression.NameUse use) {
      inspection.declaration(use).ifPresentOrElse(name -> add(use.span(), variable(name)), () -> addModule(use.span()));
      Symbol.function(module, use.name()).ifPresent(symbol -> add(use.span(), symbol));
    } else if (node instanceof Expression.Member member) {
      var name = member.name();
      field(inspection.receiver(member), name.text()).or(() -> function(member))
          .ifPresent(symbol -> add(name.span(), symbol));
    } else if (node instanceof Declaration.Export export) {
      export.module().ifPresent(prefix -> addModule(prefix.span()));
      export.module().map(prefix -> inspection.module(prefix.text())).orElse(Optional.of(module))
          .flatMap(owner -> Symbol.function(owner, export.target().text()))
          .ifPresent(symbol -> add(export.target().span(), symbol));
    } else if (node instanceof TypeName.Named type) {
      type(type);
    }
  }

  private void imported(SourceUnit.Use use) {
    addModule(use.shownName().span());
    for (var binding : use.bindings().orElse(List.of())) {
      inspection.module(use.shownName().text()).flatMap(found -> Symbol.declared(found, binding.member().text()))
          .ifPresent(symbol -> add(binding.member().span(), symbol));
      Symbol.declared(module, binding.target().text()).ifPresent(symbol -> add(binding.target().span(), symbol));
    }
  }

  private Optional<Symbol> function(Expression.Member member) {
    return inspection.module(member.target()).or(() -> inspection.owner(inspection.receiver(member)))
        .flatMap(owner -> Symbol.function(owner, member.name().text()));
  }

  /** The name in a call may be a re-export, the member of an interface or {@code with}, and not that of the function that runs. */
  private void call(Expression.Call call, CheckedFunction function) {
    var written = call.callee() instanceof Expression.Member member ? member.name().span() : call.callee().span();
    var named = call.callee() instanceof Expression.Member member
        ? function(member)
        : Symbol.function(module, written.text());
    named.or(() -> Optional.of(Symbol.of(function))).filter(symbol -> symbol.name().equals(written.text()))
        .ifPresent(symbol -> add(written, symbol));
    for (var argument : call.arguments()) {
      argument.name().ifPresent(name -> parameter(function, name.text()).ifPresent(symbol -> add(name.span(), symbol)));
    }
  }

  private void type(TypeName.Named type) {
    var name = type.name().text();
    type.module().ifPresent(prefix -> addModule(prefix.span()));
    var owner = type.module().isPresent() ? inspection.module(type.module().get().text()) : Optional.of(module);
    add(type.name().span(), owner.flatMap(found -> found.unit().declarations().stream()
        .filter(one -> one.name().text().equals(name) && Symbol.kind(one) == Symbol.Kind.TYPE).findFirst()
        .map(one -> Symbol.of(one, found)))
        .orElseGet(() -> new Symbol(Symbol.Kind.TYPE, name, Optional.empty(), name, "")));
  }

  /** Marks in a doc comment name other functions, or parameters of this one. */
  private void marks(CheckedFunction function) {
    var file = function.declaration().span().file();
    for (int line = function.declaration().span().line() - 1; line > 0
        && file.lineText(line).strip().startsWith("#"); line--) {
      var mark = MARK.matcher(file.lineText(line));
      if (mark.lookingAt()) {
        int start = file.lineStart(line);
        int names = start + Math.max(mark.start(1), Math.max(mark.start(2), mark.start(3)));
        MARK_NAME.matcher(file.text()).region(names, start + mark.end()).results().forEach(name -> {
          var symbol = mark.group(3) != null
              ? parameter(function, name.group())
              : Symbol.function(module, name.group());
          symbol.ifPresent(found -> add(new Span(file, name.start(), name.end()), found));
        });
      }
    }
  }

  private void addModule(Span name) {
    module(name.text()).ifPresent(symbol -> add(name, symbol));
  }

  /** The first meaning wins: a call is visited before its callee, which may also be the name of a variable or field. */
  private void add(Span span, Symbol symbol) {
    if (span.file() == unit.span().file()) {
      occurrences.putIfAbsent(span.start(), new Occurrence(span, symbol));
    }
  }
}
