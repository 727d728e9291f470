package dev.upg.lsp;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.library.Library;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Parameter;
import dev.upg.language.tree.TypeName;

import java.util.Optional;

/**
 * Something that has a name.
 *
 * @param declared the name in its declaration; empty if it is built in
 * @param detail its declaration without the body
 * @param function present if it can be called
 */
record Symbol(Kind kind, String name, Optional<Span> declared, String detail, String doc,
    Optional<CheckedFunction> function) {
  /** A {@code PARAM} belongs to the playbook, a {@code PARAMETER} to a function. */
  enum Kind {
    MODULE, TYPE, FUNCTION, PARAM, GROUP, PARAMETER, VARIABLE, FIELD, NODE_VARIABLE
  }

  Symbol(Kind kind, String name, Optional<Span> declared, String detail, String doc) {
    this(kind, name, declared, detail, doc, Optional.empty());
  }

  static Symbol of(Declaration declaration, CheckedModule module) {
    var name = declaration.name();
    return new Symbol(kind(declaration), name.text(), Optional.of(name.span()), Library.header(declaration, module),
        declaration.doc(), module.function(name.text()));
  }

  static Symbol of(CheckedFunction function) {
    return of(function.declaration(), function.module());
  }

  /** The function that a module has under this name. A re-export is a symbol of its own. */
  static Optional<Symbol> function(CheckedModule module, String name) {
    return Optional.ofNullable(module.exports().get(name)).map(CheckedModule.Export::declaration)
        .filter(Declaration.Export.class::isInstance).map(export -> of(export, module))
        .or(() -> module.function(name).map(Symbol::of));
  }

  /** What a module itself declares under this name. */
  static Optional<Symbol> declared(CheckedModule module, String name) {
    return module.unit().declarations().stream().filter(one -> one.name().text().equals(name)).findFirst()
        .map(one -> of(one, module));
  }

  /** @param owner the function, record, group or node type that declares it */
  static Symbol of(Parameter parameter, Node owner) {
    var kind = switch (owner) {
      case Declaration.RecordDeclaration ignored -> Kind.FIELD;
      case Declaration.Group ignored -> Kind.NODE_VARIABLE;
      case TypeName.NodeWith ignored -> Kind.NODE_VARIABLE;
      default -> Kind.PARAMETER;
    };
    var doc = owner instanceof Declaration.RecordDeclaration record
        ? record.fieldDocs().get(record.fields().indexOf(parameter))
        : "";
    return new Symbol(kind, parameter.name().text(), Optional.of(parameter.name().span()), parameter.span().text(),
        doc);
  }

  static Kind kind(Declaration declaration) {
    return switch (declaration) {
      case Declaration.Param ignored -> Kind.PARAM;
      case Declaration.ParamSet ignored -> Kind.PARAM;
      case Declaration.Export ignored -> Kind.FUNCTION;
      case Declaration.Group ignored -> Kind.GROUP;
      case Declaration.Alias ignored -> Kind.TYPE;
      case Declaration.RecordDeclaration ignored -> Kind.TYPE;
      case Declaration.Function ignored -> Kind.FUNCTION;
      case Declaration.Scope ignored -> Kind.FUNCTION;
    };
  }
}
