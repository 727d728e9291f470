package dev.upg.run.execute;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.library.Library;
import dev.upg.language.source.SourceFile;
import dev.upg.language.source.Span;
import dev.upg.language.tree.Children;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Node;
import dev.upg.run.journal.Entry.Intent.Impact;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the {@code @gate} and {@code @disrupts} marks of a program. They decide what a run reports, never which changes it sends. */
final class Marks {
  static final String GATE = "@gate";
  static final String NODE_GATE = "@gate node";
  private static final String DISRUPTS = "@disrupts";

  /** For what only probes. */
  static final Marks NONE = new Marks();

  private final List<CheckedFunction> disrupting = new ArrayList<>();
  private final Set<CheckedModule> modules = new HashSet<>();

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

  /** Whether it calls a function with this mark, directly or not. */
  static boolean reaches(Node part, CheckedModule module, String mark) {
    return Children.any(part, node -> node instanceof Expression.Call call && module.resolution(call).function()
        .filter(function -> has(function, mark) || reaches(function.declaration(), function.module(), mark))
        .isPresent());
  }

  static boolean isInLibrary(SourceFile file) {
    return file.name().startsWith(Library.PREFIX);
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
