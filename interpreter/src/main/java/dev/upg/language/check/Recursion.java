package dev.upg.language.check;

import dev.upg.language.diagnostic.Code;
import dev.upg.language.diagnostic.Diagnostic;
import dev.upg.language.diagnostic.Diagnostics;
import dev.upg.language.diagnostic.Names;
import dev.upg.language.source.Span;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A program always ends, so nothing may call itself. Modules can't use each other in a circle, so a circle of calls lies
 * within one file and the interfaces that it implements.
 */
final class Recursion {
  private final CheckedModule module;
  private final Diagnostics diagnostics;
  /** For each function the functions of this file that it calls, and where it does so first. */
  private final Map<CheckedFunction, Map<CheckedFunction, Span>> calls = new HashMap<>();
  private final Set<CheckedFunction> finished = new LinkedHashSet<>();

  private Recursion(CheckedModule module, Diagnostics diagnostics) {
    this.module = module;
    this.diagnostics = diagnostics;
    var modules = new ArrayList<>(module.implemented());
    modules.addFirst(module);
    modules.forEach(one -> collect(one, modules));
  }

  /** Returns the functions, each after those that it calls. */
  static Set<CheckedFunction> check(CheckedModule module, Diagnostics diagnostics) {
    var recursion = new Recursion(module, diagnostics);
    module.functions().values().forEach(recursion::follow);
    return recursion.finished;
  }

  /** Goes along all chains of calls that begin at a function. They may be longer than Java's stack is deep. */
  private void follow(CheckedFunction first) {
    // Caller to the place of its call.
    var path = new LinkedHashMap<CheckedFunction, Span>();
    var ahead = new ArrayDeque<Visit>();
    ahead.push(visit(first));
    while (!ahead.isEmpty()) {
      var visit = ahead.peek();
      path.remove(visit.function);
      if (finished.contains(visit.function) || !visit.calls.hasNext()) {
        finished.add(visit.function);
        ahead.pop();
        continue;
      }
      var call = visit.calls.next();
      path.put(visit.function, call.getValue());
      if (path.containsKey(call.getKey())) {
        report(call.getKey(), path);
      } else {
        ahead.push(visit(call.getKey()));
      }
    }
  }

  private record Visit(CheckedFunction function, Iterator<Map.Entry<CheckedFunction, Span>> calls) {}

  private Visit visit(CheckedFunction function) {
    return new Visit(function, calls.getOrDefault(function, Map.of()).entrySet().iterator());
  }

  private void report(CheckedFunction repeated, LinkedHashMap<CheckedFunction, Span> path) {
    var circle = new ArrayList<>(path.entrySet().stream().dropWhile(step -> !step.getKey().equals(repeated)).toList());
    circle.forEach(step -> finished.add(step.getKey()));
    // The error belongs in the file that is checked, not in its interface.
    while (circle.getLast().getKey().module() != module
        && circle.stream().anyMatch(step -> step.getKey().module() == module)) {
      Collections.rotate(circle, 1);
    }
    var last = circle.getLast();
    var names = circle.stream().map(step -> step.getKey().signature().name()).toList();
    var name = names.getFirst();
    var error = Diagnostic.error(Code.RECURSION, "`" + name + "` calls itself"
        + (circle.size() > 1 ? " through " + Names.quoted(names.subList(1, names.size())) : ""),
        last.getValue(), "calls `" + name + "` again");
    for (var step : circle.subList(0, circle.size() - 1)) {
      error = error.related(step.getValue(), "called from `" + step.getKey().signature().name() + "`");
    }
    diagnostics
        .add(error
            .help("Recursion is not allowed, so that every run finishes. Use `foreach` or `wait until … timeout`."));
  }

  /** Sorts each call, in the order written, to the function that it stands in; those of a playbook's statements to none. */
  private void collect(CheckedModule caller, List<CheckedModule> callees) {
    var written = new ArrayList<>(caller.resolutions().keySet());
    written.sort(Comparator.comparingInt(call -> call.span().start()));
    for (var call : written) {
      caller.called(call).filter(called -> callees.contains(called.module()))
          .ifPresent(called -> caller.functionAt(call.span()).ifPresent(
              around -> calls.computeIfAbsent(around, any -> new LinkedHashMap<>()).putIfAbsent(called, call.span())));
    }
  }
}
