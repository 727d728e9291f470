package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Name;
import dev.upg.language.tree.SourceUnit;
import dev.upg.language.tree.TypeName;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Type;
import dev.upg.language.type.Types;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Checks a playbook's parameters, and expands its sets of them. */
final class ParameterChecker {
  private final Context context;
  private final Map<String, CheckedProgram.Parameter> own = new LinkedHashMap<>();
  private final Map<String, CheckedProgram.Parameter> all = new LinkedHashMap<>();
  private final Map<Declaration.ParamSet, Type> sets = new LinkedHashMap<>();

  ParameterChecker(SourceUnit.Playbook unit, Context context) {
    this.context = context;
    unit.declarations().stream().filter(Declaration.Param.class::isInstance).map(Declaration.Param.class::cast)
        .forEach(this::check);
    for (var declaration : unit.declarations()) {
      if (declaration instanceof Declaration.ParamSet set) {
        expand(set);
      } else if (declaration instanceof Declaration.Param param) {
        all.computeIfAbsent(param.name().text(), own::get);
      }
    }
  }

  private void check(Declaration.Param param) {
    var name = param.name();
    var type = context.types().resolve(param.type());
    requirePassable(type, param.type(), "this type");
    checkDefault(name, param.defaultValue(), type, context);
    own.putIfAbsent(name.text(), new CheckedProgram.Parameter(name.text(), type, param.defaultValue(), param.doc(),
        name.span(), Optional.empty()));
  }

  /** Checks the default of any parameter or variable: it is computed before anything is known. */
  static void checkDefault(Name name, Optional<Expression> defaultValue, Type wanted, Context context) {
    var purpose = "the default value of `" + name.text() + "`";
    defaultValue.ifPresent(value -> ExpressionChecker.require(value, wanted, purpose,
        context.with(Variables.none()).with(new Allowed(Effect.PURE, purpose, value.span(), Allowed.Reason.DEFAULT))));
  }

  private void expand(Declaration.ParamSet set) {
    var type = context.types().resolve(set.type());
    var record = type instanceof Type.RecordOf fields
        ? CallChecker.owner(type, context.module(), context.modules()).flatMap(owner -> owner.function(fields.name()))
        : Optional.<CheckedFunction>empty();
    sets.put(set, record.isPresent() ? type : Type.Simple.UNKNOWN);
    if (record.isPresent()) {
      record.get().signature().parameters().forEach(field -> add(field.name(), field.type(), record.get(), set));
    } else if (type != Type.Simple.UNKNOWN) {
      context.error(Code.WRONG_TYPE, "A set of parameters must be a record", set.type().span(),
          "this is " + TypeErrors.a(type),
          "For a single parameter, write `param " + set.name().text() + ": " + set.type().span().text() + "`.");
    }
  }

  private void add(String name, Type type, CheckedFunction record, Declaration.ParamSet set) {
    var declaration = (Declaration.RecordDeclaration) record.declaration();
    int at = declaration.fields().stream().map(field -> field.name().text()).toList().indexOf(name);
    var field = declaration.fields().get(at);
    requirePassable(type, set.type(), "the field `" + name + "`");
    var parameter = all.computeIfAbsent(set.parameter(name),
        typed -> own.getOrDefault(typed, new CheckedProgram.Parameter(typed, type, field.defaultValue(),
            declaration.fieldDocs().get(at), set.type().span(), Optional.of(record.module()))));
    if (!Types.accepts(type, parameter.type())) {
      context.report(Diagnostic
          .error(Code.WRONG_TYPE,
              "The parameter `" + parameter.name() + "` doesn't fit `" + record.qualifiedName() + "`",
              parameter.span(),
              TypeErrors.expected(type, parameter.type()))
          .related(field.span(), "this field takes its value"));
    }
  }

  private void requirePassable(Type type, TypeName at, String what) {
    if (Types.holds(type, part -> part instanceof Type.NodeWith || part == Type.Simple.JSON)) {
      context.error(Code.WRONG_TYPE, "A parameter can't be " + TypeErrors.a(type), at.span(),
          what + " can't be passed to a run",
          "Get nodes from a group in the `inventory` block. Pass JSON as a `string` and read it with `json.parse`.");
    } else if (Types.holds(type, Type.Simple.STRING_OR_SECRET::equals)) {
      context.error(Code.WRONG_TYPE, "A parameter can't be " + TypeErrors.a(type), at.span(),
          what + " doesn't say whether to mask the value", "Use `secret` or `string`.");
    }
  }

  /** The fields of a set are no variables, so a module can add one without breaking a playbook. */
  void declare() {
    own.values().forEach(parameter -> context.declare(new Name(parameter.span(), parameter.name()), parameter.type()));
    sets.forEach((set, type) -> context.declare(set.name(), type));
  }

  Map<String, CheckedProgram.Parameter> all() {
    return all;
  }

  /** Only for a playbook without errors. */
  Map<Declaration.ParamSet, Type.RecordOf> sets() {
    var records = new LinkedHashMap<Declaration.ParamSet, Type.RecordOf>();
    sets.forEach((set, type) -> records.put(set, (Type.RecordOf) type));
    return records;
  }
}
