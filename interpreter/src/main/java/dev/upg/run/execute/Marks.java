package dev.upg.run.execute;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.library.Library;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.language.value.Value;
import dev.upg.run.journal.Entry.Intent.Impact;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads the {@code @gate}, {@code @covers} and {@code @disrupts} marks of a program. They decide what a run reports and where a window may stop it, never which changes it sends. */
final class Marks {
  static final String GATE = "@gate";
  static final String NODE_GATE = "@gate node";
  private static final String COVERS = "@covers";
  static final String DISRUPTS = "@disrupts";

  /** For what only probes. */
  static final Marks NONE = new Marks();

  private final List<CheckedFunction> disrupting = new ArrayList<>();
  private final Set<CheckedModule> modules = new HashSet<>();
  /** By statement, the calls in progress. */
  private final Map<Place, String> targets = new ConcurrentHashMap<>();

  private Marks() {}

  Marks(CheckedModule playbook) {
    collect(playbook);
  }

  private void collect(CheckedModule module) {
    if (modules.add(module)) {
      module.functions().values().stream().filter(function -> has(function, DISRUPTS)).forEach(disrupting::add);
      module.uses().values().forEach(this::collect);
    }
  }

  static boolean has(CheckedFunction function, String mark) {
    var doc = function.declaration().doc();
    return doc.contains(mark) && doc.lines().anyMatch(mark::equals);
  }

  /** The arguments, or fields of them, that the function's {@code @covers} mark names. Empty if it has none. */
  static Optional<List<Value>> covered(CheckedFunction function, List<Value> arguments) {
    var named = new HashMap<String, Value>();
    for (int i = 0; i < arguments.size(); i++) {
      var parameter = function.parameters().get(i).name().text();
      named.put(parameter, arguments.get(i));
      if (arguments.get(i) instanceof Value.Fields fields) {
        fields.values().forEach((field, value) -> named.put(parameter + "." + field, value));
      }
    }
    return function.declaration().doc().lines().map(line -> List.of(line.split("[\\s,]+")))
        .filter(words -> words.indexOf(COVERS) == 0).findFirst()
        .map(words -> words.stream().flatMap(word -> Stream.ofNullable(named.get(word))).toList());
  }

  /** Whether it calls a function with this mark, directly or not. */
  static boolean reaches(Node part, CheckedModule module, String mark) {
    return reaches(part, module, function -> has(function, mark));
  }

  /** Whether it calls a check of a whole node, as opposed to one of its processes. */
  static boolean checksNode(Node part, CheckedModule module) {
    return reaches(part, module, function -> has(function, NODE_GATE) && !has(function, COVERS + " none"));
  }

  private static boolean reaches(Node part, CheckedModule module, Predicate<CheckedFunction> isWanted) {
    return Children.any(part, node -> node instanceof Expression.Call call && module.resolution(call).function()
        .filter(function -> isWanted.test(function) || reaches(function.declaration(), function.module(), isWanted))
        .isPresent());
  }

  static boolean isInLibrary(SourceFile file) {
    return file.name().startsWith(Library.PREFIX);
  }

  /** Runs the body of a function that is marked {@code @disrupts}. If it was given one node, that is the target of its changes. */
  Value disrupting(Place call, Set<String> given, Supplier<Value> body) {
    if (given.size() == 1) {
      targets.put(call, given.iterator().next());
    }
    try {
      return body.get();
    } finally {
      targets.remove(call);
    }
  }

  /** The node that the innermost marked call around this change was given. */
  Optional<String> target(Place key) {
    return targets.entrySet().stream().filter(call -> key.isUnder(call.getKey()))
        .max(Comparator.comparingInt(call -> call.getKey().depth())).map(Map.Entry::getValue);
  }

  /** Empty if nothing says whether the change takes its node down: neither the library nor its file marks the ones that do. */
  Optional<Impact> impact(Place key, Span at) {
    if (isDisrupting(key, at)) {
      return Optional.of(Impact.DISRUPTIVE);
    }
    boolean usesMarks = isInLibrary(at.file())
        || disrupting.stream().anyMatch(function -> function.declaration().span().file().equals(at.file()));
    return usesMarks ? Optional.of(Impact.HARMLESS) : Optional.empty();
  }

  /** Whether this is inside a call of a marked function. A place has only the function's name, so a namesake counts too. */
  boolean isDisrupting(Place place, Span at) {
    return disrupting.stream().anyMatch(function -> function.declaration().span().contains(at) || place.steps().stream()
        .anyMatch(step -> step instanceof Step.Call call && call.function().equals(function.signature().name())));
  }
}
