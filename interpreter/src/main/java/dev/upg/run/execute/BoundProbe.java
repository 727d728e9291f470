package dev.upg.run.execute;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.Mark;
import dev.upg.language.type.Signature;
import dev.upg.language.tree.Declaration;
import dev.upg.language.value.Value;
import dev.upg.run.eval.Calls;
import dev.upg.run.eval.Frame;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A marked probe that upg itself calls at the end of a run, with its arguments. */
record BoundProbe(CheckedFunction function, Map<String, Value> arguments, Frame frame) {
  /** That of a module, if a call of one of its functions has all its arguments: those of the same name and type. */
  static Optional<BoundProbe> of(Mark.Kind mark, CheckedModule module, List<Signature.Parameter> parameters,
      List<Value> values, Frame frame) {
    if (!module.marks(mark)) {
      return Optional.empty();
    }
    var function = module.usableFunctions().filter(one -> one.marks().has(mark)).findFirst();
    if (function.isEmpty()) {
      return Optional.empty();
    }
    var wanted = function.get().signature().parameters();
    var arguments = new HashMap<String, Value>();
    for (int i = 0; i < parameters.size(); i++) {
      var given = parameters.get(i);
      if (wanted.stream().anyMatch(one -> one.name().equals(given.name()) && one.type().equals(given.type()))) {
        arguments.put(given.name(), values.get(i));
      }
    }
    return arguments.size() == wanted.size()
        ? Optional.of(new BoundProbe(function.get(), arguments, frame))
        : Optional.empty();
  }

  Value call(Frame readOnly) {
    return Calls.insideScope(function, arguments, readOnly).looking()
        .run(((Declaration.Function) function.declaration()).body().orElseThrow()).orElseThrow();
  }
}
