package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.Parameter;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.Statement;
import dev.upg.language.tree.TypeName;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Signature;
import dev.upg.language.type.Signature.Kind;
import dev.upg.language.type.Type;
import dev.upg.language.type.Type.Simple;
import dev.upg.language.type.Types;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Checks what a file declares: first all names and signatures, then the bodies, so that the order doesn't matter. */
final class DeclarationChecker {
  /** A playbook may hide the other functions of {@code core}, so that adding one breaks no playbook. */
  private static final Set<String> RESERVED = Set.of("version", "text");

  private final SourceUnit unit;
  private final CheckedModule module;
  private final ModuleSource modules;
  private final Diagnostics diagnostics;
  private final List<DeclarationChecker> bindings = new ArrayList<>();
  private final TypeResolver types;
  /** The module's name in signatures. */
  private final String owner;

  private DeclarationChecker(CheckedModule module, String owner, ModuleSource modules, Diagnostics diagnostics) {
    this.unit = module.unit();
    this.module = module;
    this.owner = owner;
    this.modules = modules;
    this.diagnostics = diagnostics;
    this.types = new TypeResolver(module, diagnostics);
  }

  CheckedModule module() {
    return module;
  }

  Context context(Variables variables, Allowed allowed) {
    return new Context(module, modules, types, diagnostics, variables, allowed, Optional.empty());
  }

  /** Brings in the used modules and declares all records and functions by signature. */
  static DeclarationChecker declare(SourceUnit unit, ModuleSource modules, Diagnostics diagnostics) {
    var name = unit instanceof SourceUnit.Module file ? file.name().text() : "";
    var checker = new DeclarationChecker(new CheckedModule(name, unit, modules.isLibrary()), name, modules,
        diagnostics);
    checker.declare();
    return checker;
  }

  private void declare() {
    use();
    distinctNames();
    unit.members().stream().filter(SourceUnit.Member::isOpaque).map(member -> member.name().text())
        .forEach(name -> module.aliases().put(name, new Type.RecordOf(name)));
    types.declare();
    unit.uses().stream().filter(use -> use.bindings().isPresent())
        .forEach(use -> bind(use).ifPresent(module.members()::add));
    declareFunctions();
    Exports.declare(module, diagnostics);
    module.members().forEach(Members::bindFunctions);
    module.members().forEach(Members::exportProvided);
  }

  /** Replaces an interface with a copy in which its types are this file's. */
  private Optional<Members> bind(SourceUnit.Use use) {
    var name = use.shownName().text();
    var template = module.uses().get(name);
    if (template == null) {
      return Optional.empty();
    }
    var copy = new CheckedModule(template.name() + " for " + (owner.isEmpty() ? "the playbook" : owner),
        Members.reread(template), template.isLibrary());
    copy.uses().putAll(template.uses());
    copy.implementedBy(module);
    var bound = new Members(use, template, copy, module, diagnostics);
    bound.bindTypes(types::declared);
    var binding = new DeclarationChecker(copy, owner.isEmpty() ? template.name() : owner, modules, diagnostics);
    binding.types.declare();
    binding.declareFunctions();
    Exports.declare(copy, diagnostics);
    bindings.add(binding);
    module.uses().put(name, copy);
    return Optional.of(bound);
  }

  private void declareFunctions() {
    for (var declaration : unit.declarations()) {
      if (declaration instanceof Declaration.Function function && function.isNative() && !module.isLibrary()
          && unit.members().stream().noneMatch(member -> member.name().equals(function.name()))) {
        diagnostics.add(Diagnostic.error(Code.MISPLACED, "Only the standard library can declare `native` functions",
            function.name().span(), "no implementation")
            .help("Remove `native` and add a body: `{ … }`."));
      }
      var signature = signature(declaration);
      if (signature.isPresent() && isAvailable(declaration)) {
        module.declare(new CheckedFunction(signature.get(), declaration, module))
            .ifPresent(first -> diagnostics.add(twice(declaration.name(), first.declaration().name())));
      }
    }
  }

  /** A playbook's functions are called by bare name, as those of the language are. */
  private boolean isAvailable(Declaration declaration) {
    var name = declaration.name();
    boolean isReserved = unit instanceof SourceUnit.Playbook && !(declaration instanceof Declaration.RecordDeclaration)
        && RESERVED.contains(name.text()) && modules.prelude(name.text()).isPresent();
    if (isReserved) {
      diagnostics
          .add(Diagnostic.error(Code.ALREADY_DECLARED, "`" + name.text() + "` is a built-in function", name.span(),
              "this name is reserved").help("Choose another name, such as `own_" + name.text() + "`."));
    }
    return !isReserved;
  }

  private void use() {
    for (var use : unit.uses()) {
      var name = use.shownName();
      modules.find(use, diagnostics).filter(found -> PlaybookImports.isAllowed(use, module, found, diagnostics))
          .filter(found -> Members.isImportedRight(use, unit, found, diagnostics))
          .ifPresentOrElse(found -> {
            if (module.uses().putIfAbsent(name.text(), found) != null) {
              var first = unit.uses().stream().map(SourceUnit.Use::shownName)
                  .filter(other -> other.text().equals(name.text())).findFirst().orElseThrow();
              diagnostics.add(twice(name, first));
            }
          }, () -> module.missing().add(name.text()));
    }
  }

  /** Notes a name, and reports it if it was seen before. */
  static boolean isFirst(Name name, Map<String, Name> seen, Diagnostics diagnostics) {
    var first = seen.putIfAbsent(name.text(), name);
    if (first != null) {
      diagnostics.add(twice(name, first));
    }
    return first == null;
  }

  static Diagnostic twice(Name second, Name first) {
    return Diagnostic.error(Code.ALREADY_DECLARED, "`" + second.text() + "` is already declared", second.span(),
        "repeated here").related(first.span(), "first appears here").help("Rename one of them.");
  }

  private Optional<Signature> signature(Declaration declaration) {
    return switch (declaration) {
      case Declaration.Function function -> Optional.of(new Signature(owner, function.name().text(),
          Kind.valueOf(function.kind().name()),
          parameters(function.parameters(), written -> types.ofParameter(written, function.typeVariables())),
          function.result().map(result -> types.resolve(result, function.typeVariables())).orElse(Simple.NOTHING)));
      case Declaration.Scope scope -> Optional.of(new Signature(owner, scope.name().text(), Kind.SCOPE,
          parameters(scope.parameters(), written -> types.ofParameter(written, List.of())), Simple.NOTHING));
      case Declaration.RecordDeclaration record -> {
        var type = (Type.RecordOf) types.declared(record.name().text()).orElseThrow();
        type.fields(parameters(record.fields(), types::resolve));
        yield Optional.of(new Signature(owner, record.name().text(), Kind.RECORD, type.fields(), type));
      }
      default -> Optional.empty();
    };
  }

  private List<Signature.Parameter> parameters(List<Parameter> written, Function<TypeName, Type> typeOf) {
    var seen = new HashMap<String, Name>();
    var result = new ArrayList<Signature.Parameter>();
    for (var parameter : written) {
      if (isFirst(parameter.name(), seen, diagnostics)) {
        var type = typeOf.apply(parameter.type());
        result.add(new Signature.Parameter(parameter.name().text(), type, parameter.defaultValue().isPresent()));
      }
    }
    return result;
  }

  /** Checks the bodies. {@code globals} is what every function of the file sees: a playbook's parameters and groups. */
  void bodies(Variables globals) {
    RepeatedNames.check(unit, modules, diagnostics);
    allBodies(globals);
    // A member that doesn't fit would cause errors in the interface's file.
    if (!diagnostics.hasErrors()) {
      bindings.forEach(binding -> binding.allBodies(Variables.none()));
    }
    Recursion.check(module, diagnostics).forEach(function -> function.module().depths().put(function.signature().name(),
        Depth.of(List.of(function.declaration()), function.module(), diagnostics)));
  }

  private void allBodies(Variables globals) {
    moduleEnvironments();
    new ArrayList<>(module.functions().values()).forEach(function -> whole(function, globals));
  }

  /** Checks each body when somebody asks what is in it. What is found in it then is a mistake of whoever vouched for the file. */
  void bodiesLater() {
    bindings.forEach(DeclarationChecker::bodiesLater);
    moduleEnvironments();
    var begun = new HashSet<CheckedFunction>();
    module.later(place -> module.functionAt(place).filter(begun::add).ifPresent(function -> {
      whole(function, Variables.none());
      if (diagnostics.hasErrors()) {
        throw new IllegalStateException(function.qualifiedName() + ": " + diagnostics.sorted());
      }
    }), modules);
  }

  private void moduleEnvironments() {
    if (unit instanceof SourceUnit.Module file) {
      file.environments()
          .forEach(env -> CommandChecker.env(env, context(Variables.none(), Allowed.anything(env.span()))));
    }
  }

  private void whole(CheckedFunction function, Variables globals) {
    var span = function.declaration().name().span();
    var described = "the " + function.signature().kind().word() + " `"
        + function.signature().name() + "`";
    var context = context(globals.inner(),
        new Allowed(function.signature().kind().effect(), described, span, Allowed.Reason.FUNCTION));
    for (var parameter : function.parameters()) {
      var type = typeOf(function.signature(), parameter);
      ParameterChecker.checkDefault(parameter.name(), parameter.defaultValue(), type, context);
      if (function.signature().kind() != Kind.RECORD) {
        boolean standsForGlobal = globals.find(parameter.name().text())
            .filter(global -> Types.accepts(type, global.type())).isPresent();
        var visible = standsForGlobal && !isReadByEnv(parameter, function) ? Variables.none() : globals;
        StatementChecker.notDeclared(parameter.name(), context.with(visible));
        context.declare(parameter.name(), type);
      }
    }
    body(function, context);
  }

  /** The file's {@code env} is evaluated at each command, where it would get the function's value instead of the playbook's. */
  private static boolean isReadByEnv(Parameter parameter, CheckedFunction function) {
    return Children.all(function.declaration(), Expression.RemoteCommand.class).stream()
        .flatMap(command -> command.inherited().stream())
        .filter(env -> !function.declaration().span().contains(env.span()))
        .flatMap(env -> Children.all(env, Expression.NameUse.class).stream())
        .anyMatch(use -> use.name().equals(parameter.name().text()));
  }

  private static Type typeOf(Signature signature, Parameter parameter) {
    return signature.parameters().stream().filter(known -> known.name().equals(parameter.name().text())).findFirst()
        .map(Signature.Parameter::type).orElse(Simple.UNKNOWN);
  }

  private void body(CheckedFunction function, Context context) {
    if (function.declaration() instanceof Declaration.Scope scope) {
      scope(scope, context);
    } else if (function.declaration() instanceof Declaration.Function written && written.body().isPresent()) {
      var body = written.body().get();
      var result = function.signature().result();
      StatementChecker.statements(body.statements(), context.function(result));
      if (result != Simple.NOTHING && result != Simple.UNKNOWN && !StatementChecker.returns(body.statements())) {
        diagnostics.add(Diagnostic.error(Code.MISSING_RETURN,
            "`" + written.name().text() + "` doesn't always return a value of type `" + result + "`",
            new dev.upg.language.source.Span(body.span().file(), body.span().end() - 1, body.span().end()),
            "can reach this point without a `return`").help("End every branch with `return …` or `fail \"…\"`."));
      }
    }
  }

  private void scope(Declaration.Scope scope, Context context) {
    var before = context
        .with(new Allowed(Effect.PROBE, "the code before `enter` in the scope `" + scope.name().text() + "`",
            scope.name().span(), Allowed.Reason.SCOPE));
    for (var statement : scope.before()) {
      if (!isLook(statement)) {
        diagnostics
            .add(Diagnostic.error(Code.BAD_SCOPE, "This statement is not allowed before `enter`", statement.span(),
                "expected `let`, `require` or `env`").help("Move it into `enter { … }`."));
      }
      // What must be moved anyway isn't told again for what it does.
      StatementChecker.statements(List.of(statement), isLook(statement) ? before : context);
    }
    scope.condition().ifPresent(condition -> enterIf(condition, scope, context));
    var entering = context.inner();
    StatementChecker.statements(scope.enter().statements(), entering);
    var after = context.inner();
    // They are optional, because `leave` also runs if `enter` fails.
    EnterNames.of(scope).forEach(name -> entering.variables().find(name).ifPresent(
        variable -> after.variables().declare(name, Types.optional(variable.type()), variable.declared())));
    scope.reentry().flatMap(Declaration.Reentry::unless)
        .ifPresent(held -> StatementChecker.condition(held, "the condition of `enter on resume ensure`", context));
    scope.enterText().ifPresent(text -> WaitChecker.text(text, Set.of(), context));
    scope.leaveText().ifPresent(text -> WaitChecker.text(text, Set.of(), context));
    StatementChecker.block(scope.leave(), after);
  }

  /** Narrows only the scope's own values, which are saved. A parameter of the playbook may change before {@code leave}. */
  private static void enterIf(Expression condition, Declaration.Scope scope, Context context) {
    var where = "the condition of `enter if`";
    StatementChecker.condition(condition, where,
        context.with(new Allowed(Effect.PURE, where, condition.span(), Allowed.Reason.ENTER_IF)));
    var facts = new HashMap<>(Narrowing.of(condition, context).whenTrue());
    facts.keySet().removeIf(path -> context.variables().find(path.split("\\.", 2)[0])
        .filter(variable -> scope.span().contains(variable.declared())).isEmpty());
    context.variables().narrow(facts);
  }

  private static boolean isLook(Statement statement) {
    return statement instanceof Statement.Let || statement instanceof Statement.Require
        || statement instanceof Statement.Env;
  }

  /**
   * What a file names at its top has one meaning: modules, functions and records, and a playbook's parameters and groups.
   * Functions among themselves are compared where they are declared.
   */
  void distinctNames() {
    var names = new ArrayList<Name>();
    var functions = new HashSet<String>();
    for (var declaration : unit.declarations()) {
      if (declaration instanceof Declaration.Param || declaration instanceof Declaration.Alias
          || declaration instanceof Declaration.ParamSet || declaration instanceof Declaration.Export
          || functions.add(declaration.name().text())) {
        names.add(declaration.name());
      }
    }
    unit.groups().forEach(group -> names.add(group.name()));
    names.sort(Comparator.comparingInt(name -> name.span().start()));
    var seen = new HashMap<String, Name>();
    unit.uses().forEach(use -> seen.putIfAbsent(use.shownName().text(), use.shownName()));
    names.forEach(name -> isFirst(name, seen, diagnostics));
  }
}
