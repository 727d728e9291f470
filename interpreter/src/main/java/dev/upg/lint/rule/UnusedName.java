package dev.upg.lint.rule;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Parameter;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.TypeName;
import dev.upg.lint.Edit;
import dev.upg.lint.Place;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A name that nothing uses: a left-over, or the wrong one was used. */
final class UnusedName {
  private final Place at;
  private final Set<String> all = new HashSet<>();
  private final Set<CheckedModule> modules = new HashSet<>();
  private final Set<String> qualified = new HashSet<>();

  private UnusedName(Place at) {
    this.at = at;
    Children.walk(at.module().unit(), this::note);
    at.module().functions().values().stream().filter(at.module()::passesOn)
        .forEach(function -> all.add(function.signature().name()));
    at.module().unit().uses().forEach(use -> use.bindings().ifPresent(bindings -> {
      qualified.add(use.shownName().text());
      bindings.forEach(binding -> all.add(binding.target().text()));
      at.module().implemented()
          .forEach(binding -> binding.unit().members().forEach(member -> all.add(member.name().text())));
    }));
  }

  static void file(Place at) {
    var uses = new UnusedName(at);
    var unit = at.module().unit();
    unit.uses().stream().filter(use -> !uses.module(use))
        .forEach(use -> report(use.shownName(), "module", List.of(Edit.removeLine(use.span())), at));
    // Other files may use a module's public names.
    Stream.concat(unit.declarations().stream(), unit.groups().stream())
        .filter(one -> at.program().isPresent() || one.name().text().startsWith("_"))
        .filter(one -> !uses.all.contains(one.name().text()) && !isCalledAtEnd(one, at) && !repeatsCheck(one, at))
        .forEach(one -> report(one.name(), kind(one), List.of(), at));
    var unused = new LinkedHashMap<Name, List<Edit>>();
    unit.declarations().forEach(declaration -> unused.putAll(uses.unusedIn(declaration)));
    if (unit instanceof SourceUnit.Playbook playbook) {
      unused.putAll(uses.unusedIn(playbook));
      MissingCheck.unenforced(playbook, at).forEach(unused::remove);
    }
    unused.forEach((name, fix) -> report(name, "name", fix, at));
  }

  /** upg itself calls such a probe. */
  private static boolean isCalledAtEnd(Declaration declaration, Place at) {
    return at.module().function(declaration.name().text()).filter(function -> function.marks().isCalledAtEnd())
        .isPresent();
  }

  /** upg itself calls a probe that a mark names, with all the parameters of that function. */
  private static boolean repeatsCheck(Declaration declaration, Place at) {
    return at.module().functions().values().stream()
        .anyMatch(function -> function.marks().probes().contains(declaration.name().text()));
  }

  private static void report(Name name, String kind, List<Edit> fix, Place at) {
    at.report("The " + kind + " `" + name.text() + "` is never used", name.span(), "declared here",
        "Remove it, or check whether another name was meant.").fix(fix, true);
  }

  private void note(Node node) {
    switch (node) {
      // A function's parameter may hide one of the playbook.
      case Expression.NameUse use when !at.module().isPlaybook()
          || !(at.term(use).declaration() instanceof Parameter) ->
        all.add(use.name());
      case Expression.Call call -> at.term(call).called().ifPresent(function -> {
        modules.add(function.module());
        if (function.module() == at.module()) {
          all.add(function.signature().name());
        }
      });
      case Declaration.Export export -> export.module().ifPresent(module -> qualified.add(module.text()));
      case Declaration.Param param when at.program().orElseThrow().isInSet(param.name().text()) ->
        all.add(param.name().text());
      case TypeName.Named named -> {
        all.add(named.name().text());
        named.module().ifPresent(module -> qualified.add(module.text()));
      }
      default -> {
      }
    }
  }

  boolean module(SourceUnit.Use use) {
    var name = use.shownName().text();
    return all.contains(name) || qualified.contains(name) || modules.contains(at.module().uses().get(name));
  }

  static String kind(Declaration declaration) {
    return switch (declaration) {
      case Declaration.Param ignored -> "parameter";
      case Declaration.ParamSet ignored -> "set of parameters";
      case Declaration.Export export -> export.kind().text();
      case Declaration.Alias ignored -> "type";
      case Declaration.RecordDeclaration ignored -> "record";
      case Declaration.Function function -> function.kind().word();
      case Declaration.Scope ignored -> "scope";
      case Declaration.Group ignored -> "group";
    };
  }

  /** The parameters, lets and loop variables of a body that it never uses, with the edit that takes one away where that is safe. */
  Map<Name, List<Edit>> unusedIn(Node body) {
    var used = new HashSet<String>();
    var declared = new LinkedHashMap<Name, List<Edit>>();
    if (body instanceof Declaration.Function function && function.isNative()
        || body instanceof Declaration.RecordDeclaration) {
      return Map.of();
    }
    // What a module offers to others may take what it doesn't need yet.
    if (body instanceof Declaration one && (at.program().isPresent() || one.name().text().startsWith("_"))
        && !repeatsCheck(one, at)) {
      CheckedFunction.parametersOf(one).forEach(parameter -> declared.put(parameter.name(), List.of()));
    }
    parts(body).forEach(part -> Children.walk(part, node -> {
      switch (node) {
        case Expression.NameUse use -> used.add(use.name());
        case Statement.Let let -> declared.put(let.name(),
            !Children.any(let.value(), UnusedName::canFail) && !let.span().text().contains("#")
                ? List.of(Edit.removeLine(let.span()))
                : List.of());
        case Statement.ScopeList list -> declared.put(list.variable(), List.of());
        case Foreach loop -> declared.put(loop.variable(), List.of());
        default -> {
        }
      }
    }));
    declared.keySet().removeIf(name -> used.contains(name.text()) || name.text().startsWith("_"));
    return declared;
  }

  private static List<? extends Node> parts(Node body) {
    return body instanceof SourceUnit.Playbook playbook ? playbook.statements() : List.of(body);
  }

  /** Even a value that nothing uses can stop a run. */
  private static boolean canFail(Node node) {
    return node instanceof Expression.Call || node instanceof Expression.RemoteCommand
        || node instanceof Expression.Index
        || node instanceof Expression.Binary || node instanceof Expression.Member;
  }
}
