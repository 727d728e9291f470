package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.source.Span;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.type.Type;
import java.util.LinkedHashMap;
import java.util.Optional;

/** The entry: a tree in, a checked module or program out, and all mistakes told. */
public final class Checker {
  private Checker() {}

  /** Checks a module; the result is usable only when {@code diagnostics} has no errors after. */
  public static CheckedModule module(SourceUnit.Module unit, ModuleSource modules, Diagnostics diagnostics) {
    var declarations = new DeclarationChecker(unit, unit.name().text(), modules, diagnostics);
    declarations.declare();
    declarations.bodies(Variables.none());
    declarations.module().effects().report(diagnostics);
    return declarations.module();
  }

  /**
   * A module that is known to be right: what is in its functions is checked when somebody asks for it. Threads may share it.
   *
   * @param modules where it is from; one thread at a time looks into the modules of one source
   */
  public static CheckedModule outline(SourceUnit.Module unit, ModuleSource modules, Diagnostics diagnostics) {
    var declarations = new DeclarationChecker(unit, unit.name().text(), modules, diagnostics);
    declarations.declare();
    declarations.bodiesLater();
    return declarations.module();
  }

  /** @return the program, when there are no errors */
  public static Optional<CheckedProgram> program(SourceUnit.Playbook unit, ModuleSource modules,
      Diagnostics diagnostics) {
    return program(unit, new DeclarationChecker(unit, "", modules, diagnostics), Variables.none(), modules,
        diagnostics);
  }

  /** Checks a file that may have errors, and keeps what an editor needs to know about it. */
  public static Inspection inspect(SourceUnit unit, ModuleSource modules) {
    var ignored = new Diagnostics();
    var name = unit instanceof SourceUnit.Module module ? module.name().text() : "";
    var declarations = new DeclarationChecker(unit, name, modules, ignored);
    var inspection = new Inspection(declarations.module(), modules);
    declarations.module().recordInto(inspection);
    var globals = Variables.reportingTo(inspection::declare);
    if (unit instanceof SourceUnit.Playbook playbook) {
      program(playbook, declarations, globals, modules, ignored);
    } else {
      declarations.declare();
      declarations.bodies(globals);
    }
    return inspection;
  }

  private static Optional<CheckedProgram> program(SourceUnit.Playbook unit, DeclarationChecker declarations,
      Variables globals, ModuleSource modules, Diagnostics diagnostics) {
    declarations.declare();
    var top = new Context(declarations.module(), modules, declarations.types(), diagnostics, globals,
        Allowed.anything(unit.span()), Optional.empty());
    var parameters = new ParameterChecker(unit, top);
    var groups = new LinkedHashMap<String, CheckedProgram.Group>();
    unit.groups().forEach(group -> groups.putIfAbsent(group.name().text(), GroupChecker.group(group, top)));
    parameters.declareIn(globals);
    groups.values().forEach(group -> GroupChecker.discovery(group, top));
    groups.values().forEach(group -> globals.declare(group.name(), new Type.ListOf(group.type()), group.span()));
    declarations.bodies(globals);
    StatementChecker.statements(unit.statements(), top.with(globals.inner()));
    Depth.of(unit.statements(), declarations.module(), diagnostics);
    declarations.module().effects().report(diagnostics);
    if (unit.statements().isEmpty()) {
      diagnostics.add(Diagnostic.warning(Code.RESULT_UNUSED, "This playbook does nothing", end(unit.span()),
          "no statements"));
    }
    return diagnostics.hasErrors()
        ? Optional.empty()
        : Optional.of(new CheckedProgram(unit, declarations.module(), parameters.all(), parameters.sets(), groups,
            modules.hasOtherLibrary()));
  }

  private static Span end(Span span) {
    return new Span(span.file(), span.end(), span.end());
  }
}
