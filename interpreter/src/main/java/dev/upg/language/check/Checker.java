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
    var module = wholeModule(unit, modules, diagnostics);
    IdleMembers.check(module, diagnostics);
    return module;
  }

  private static CheckedModule wholeModule(SourceUnit.Module unit, ModuleSource modules, Diagnostics diagnostics) {
    var declarations = DeclarationChecker.declare(unit, modules, diagnostics);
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
    var declarations = DeclarationChecker.declare(unit, modules, diagnostics);
    declarations.bodiesLater();
    return declarations.module();
  }

  /** @return the program, when there are no errors */
  public static Optional<CheckedProgram> program(SourceUnit.Playbook unit, ModuleSource modules,
      boolean hasOtherLibrary, Diagnostics diagnostics) {
    var declarations = DeclarationChecker.declare(unit, modules, diagnostics);
    var program = program(unit, declarations, hasOtherLibrary);
    program.ifPresentOrElse(checked -> IdleMembers.check(checked, diagnostics),
        () -> IdleMembers.check(declarations.module(), diagnostics));
    program.ifPresent(checked -> UnavailableCalls.check(checked, diagnostics));
    return diagnostics.hasErrors() ? Optional.empty() : program;
  }

  /** Checks a file that another imports, and returns what that one gets of it. */
  public static CheckedModule imported(SourceUnit unit, ModuleSource modules, Diagnostics diagnostics) {
    return switch (unit) {
      case SourceUnit.Module module -> wholeModule(module, modules, diagnostics);
      case SourceUnit.Playbook playbook -> importablePart(playbook, modules, diagnostics);
    };
  }

  private static CheckedModule importablePart(SourceUnit.Playbook unit, ModuleSource modules, Diagnostics diagnostics) {
    var declarations = DeclarationChecker.declare(unit, modules, diagnostics);
    program(unit, declarations, false);
    var standalone = program(unit, DeclarationChecker.declare(unit, modules, new Diagnostics()), false);
    declarations.module().keepImportable(unit, standalone);
    return declarations.module();
  }

  /** Checks a file that may have errors, and keeps what an editor needs to know about it. */
  public static Inspection inspect(SourceUnit unit, ModuleSource modules) {
    var declarations = DeclarationChecker.declare(unit, modules, new Diagnostics());
    var inspection = new Inspection(declarations.module(), modules);
    declarations.module().recordInto(inspection);
    if (unit instanceof SourceUnit.Playbook playbook) {
      program(playbook, declarations, false);
    } else {
      declarations.bodies(Variables.none());
    }
    return inspection;
  }

  private static Optional<CheckedProgram> program(SourceUnit.Playbook unit, DeclarationChecker declarations,
      boolean hasOtherLibrary) {
    var top = declarations.context(Variables.none(), Allowed.anything(unit.span()));
    var parameters = new ParameterChecker(unit, top);
    var groups = new LinkedHashMap<String, CheckedProgram.Group>();
    unit.groups().forEach(group -> groups.putIfAbsent(group.name().text(), GroupChecker.group(group, top)));
    parameters.declare();
    groups.replaceAll((name, group) -> GroupChecker.discovery(group, top));
    groups.values().forEach(group -> top.declare(group.declaration().name(), new Type.ListOf(group.type())));
    declarations.bodies(top.variables());
    StatementChecker.statements(unit.statements(), top.inner());
    Depth.of(unit.statements(), top.module(), top.diagnostics());
    top.module().effects().report(top.diagnostics());
    if (unit.statements().isEmpty()) {
      var end = new Span(unit.span().file(), unit.span().end(), unit.span().end());
      top.report(Diagnostic.warning(Code.RESULT_UNUSED, "This playbook does nothing", end, "no statements"));
    }
    return top.diagnostics().hasErrors()
        ? Optional.empty()
        : Optional.of(new CheckedProgram(top.module(), parameters.all(), parameters.sets(), groups, hasOtherLibrary));
  }
}
