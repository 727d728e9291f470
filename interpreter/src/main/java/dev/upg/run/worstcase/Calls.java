package dev.upg.run.worstcase;

import static dev.upg.run.eval.Calls.named;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Declaration;
import dev.upg.language.type.Effect;
import dev.upg.language.type.Type;
import dev.upg.language.value.Value;
import dev.upg.run.eval.NativeCall;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What calls give, and how long they take. */
final class Calls {
  /** The parameter by which a native function says how long it may take. */
  private static final String TIMEOUT = "timeout";

  /** What was found before: a function that is called often is read once for the same arguments. */
  private record Key(CheckedFunction function, List<AbstractValue> arguments, Place.Around around) {}

  private final Analysis analysis;
  private final Map<Key, Evaluated> known = new HashMap<>();

  Calls(Analysis analysis) {
    this.analysis = analysis;
  }

  Evaluated call(CheckedFunction function, List<AbstractValue> arguments, Span at, Place.Around around) {
    return switch (function.declaration()) {
      case Declaration.RecordDeclaration record -> Evaluated.at(new AbstractValue.Fields(named(function, arguments)));
      case Declaration.Function declared when declared.isNative() -> nativeCall(function, arguments, at, around);
      case Declaration.Function declared -> {
        var key = new Key(function, arguments, around);
        var found = known.get(key);
        if (found == null) {
          found = body(function, declared, arguments, around);
          known.put(key, found);
        }
        yield found;
      }
      case Declaration other -> throw new IllegalStateException("not callable: " + function.qualifiedName());
    };
  }

  /** The native probes whose answers are known beforehand, in a run without a terminal. */
  static Optional<Evaluated> fixed(CheckedFunction function, List<AbstractValue> arguments, CheckedModule caller) {
    if (!function.module().isLibrary()) {
      return Optional.empty();
    }
    Optional<Boolean> answer = switch (function.qualifiedName()) {
      case "service.has_operator" -> Optional.of(false);
      case "service.declares" -> arguments.getFirst().only().map(member -> caller.declares(member.show(),
          arguments.getLast().only().filter(Value.Str.class::isInstance).map(Value::show)));
      default -> Optional.empty();
    };
    return answer.map(Value::bool).map(AbstractValue::of).map(Evaluated::at);
  }

  private Evaluated body(CheckedFunction function, Declaration.Function declared, List<AbstractValue> arguments,
      Place.Around around) {
    var place = inside(function, arguments, around);
    var time = analysis.statements.run(declared.body().orElseThrow().statements(), place);
    return new Evaluated(place.returned().isEmpty()
        ? AbstractValue.of(Value.NOTHING)
        : AbstractValue.either(place.returned()), time);
  }

  /** Where the body of a function or scope begins. */
  Place inside(CheckedFunction function, List<AbstractValue> arguments, Place.Around around) {
    var names = new HashMap<String, AbstractValue>();
    if (function.module() == analysis.program.module()) {
      names.putAll(analysis.globals);
    }
    names.putAll(named(function, arguments));
    return Place.of(function.module(), names, around);
  }

  /** A function value; where it is called decides whether a wait cuts its probes. */
  Evaluated apply(AbstractValue function, List<AbstractValue> arguments, Span at, Place.Around around) {
    return switch (function) {
      case AbstractValue.Function(var lambda, var module, var names) -> {
        var place = Place.of(module, names, around);
        for (int i = 0; i < lambda.parameters().size(); i++) {
          place.names().put(lambda.parameters().get(i).text(), arguments.get(i));
        }
        yield analysis.expressions.evaluate(lambda.body(), place);
      }
      case AbstractValue.Named(var text) -> new Evaluated(Texts.unknown(at),
          TimeBound.of(new TimeBound.Named("the time of " + text)));
      case AbstractValue other ->
        new Evaluated(Texts.unknown(at), TimeBound.of(new TimeBound.Unknown(Texts.told(at))));
    };
  }

  /** Each function of the library that takes a list and a function calls it once for each item at most. */
  private Evaluated nativeCall(CheckedFunction function, List<AbstractValue> arguments, Span at, Place.Around around) {
    var parameters = function.signature().parameters();
    var time = function.signature().kind().effect() == Effect.ACTION ? around.guards() : TimeBound.ZERO;
    for (int i = 0; i < parameters.size(); i++) {
      if (parameters.get(i).type() instanceof Type.FunctionOf) {
        return withEachItem(function, arguments.getFirst().asList(item -> true), arguments.get(i), at, around);
      }
      if (parameters.get(i).name().equals(TIMEOUT)) {
        var limit = arguments.get(i).asTime();
        time = time.plus(function.signature().isOneProbe() ? around.probe(limit) : limit);
      }
    }
    if (function.qualifiedName().equals("service.is_selected")) {
      return Evaluated.at(analysis.limited.isSelected(arguments.getFirst()).orElseGet(() -> Texts.unknown(at)));
    }
    return new Evaluated(computed(function, arguments).orElseGet(() -> function.qualifiedName().equals("list.distinct")
        ? analysis.limited.madeOf(arguments, at)
        : Texts.unknown(at)), time);
  }

  private Evaluated withEachItem(CheckedFunction function, AbstractValue.Listed list, AbstractValue each, Span at,
      Place.Around around) {
    var one = apply(each, List.of(list.item()), at, around);
    var value = switch (function.qualifiedName()) {
      case "list.map" -> new AbstractValue.Listed(list.count(), one.value());
      case "list.where" -> analysis.limited.filtered(list, item -> apply(each, List.of(item), at, around).value(), at);
      case "list.flat_map" -> analysis.limited.madeOf(List.of(one.value()), at);
      case "list.sort_by" -> list;
      default -> Texts.unknown(at);
    };
    return new Evaluated(value, one.time().times(list.count()));
  }

  private Optional<AbstractValue> computed(CheckedFunction function, List<AbstractValue> arguments) {
    var java = analysis.natives.get(function.qualifiedName());
    var values = new ArrayList<Value>();
    for (int i = 0; i < arguments.size(); i++) {
      boolean mayBeNone = function.signature().parameters().get(i).type() instanceof Type.OptionalOf;
      arguments.get(i).only().filter(value -> mayBeNone || value.parts().noneMatch(Value.None.class::isInstance))
          .ifPresent(values::add);
    }
    return function.signature().kind().effect() != Effect.PURE || java == null || values.size() < arguments.size()
        ? Optional.empty()
        : NativeCall.withoutRun(java, values).map(AbstractValue::of);
  }
}
