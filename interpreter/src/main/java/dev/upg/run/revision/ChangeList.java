package dev.upg.run.revision;

import dev.upg.language.check.CheckedModule;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** What a person reads of changed sources: the statements that are new, changed and removed. */
final class ChangeList {
  private static final int LONGEST = 100;

  private final BiFunction<List<Statement>, List<Statement>, Matching> matching;
  private final List<String> added = new ArrayList<>();
  private final List<String> changed = new ArrayList<>();
  private final List<String> removed = new ArrayList<>();

  ChangeList(BiFunction<List<Statement>, List<Statement>, Matching> matching) {
    this.matching = matching;
  }

  List<String> lines() {
    return Stream.of(added, changed, removed).flatMap(List::stream).toList();
  }

  /** A function or scope that a module has before and now; what is new or gone as a whole shows where it is called. */
  void compare(CheckedModule before, CheckedModule now) {
    var old = bodies(before);
    bodies(now).forEach((name, present) -> {
      var was = old.getOrDefault(name, List.of());
      for (int i = 0; i < Math.min(was.size(), present.size()); i++) {
        compare(was.get(i), present.get(i));
      }
    });
  }

  private static Map<String, List<List<Statement>>> bodies(CheckedModule module) {
    var bodies = new LinkedHashMap<String, List<List<Statement>>>();
    module.functions().forEach((name, function) -> {
      if (!Revision.isOfLibrary(function)) {
        bodies.put(name, function.declaration() instanceof Declaration.Scope scope
            ? List.of(scope.before(), scope.enter().statements(), scope.leave().statements())
            : Revision.body(function).stream().toList());
      }
    });
    return bodies;
  }

  void compare(List<Statement> before, List<Statement> now) {
    var found = matching.apply(before, now);
    found.matches().forEach(match -> {
      if (!match.before().isScope() && !Wording.head(match.before().node()).equals(Wording.head(match.now().node()))) {
        changed.add("Changed: " + shown(match.now().node()));
      }
      if (match.before().node() instanceof Foreach was && match.now().node() instanceof Foreach is) {
        compare(was.body().statements(), is.body().statements());
      }
    });
    outermost(found.added()).forEach(part -> added.add("New: " + shown(part.node())));
    outermost(found.gone()).forEach(part -> removed.add("Removed: " + shown(part.node())));
  }

  private static List<Part> outermost(List<Part> parts) {
    return parts.stream().filter(part -> !part.isScope() && parts.stream().noneMatch(other -> other.contains(part)))
        .toList();
  }

  static String shown(Node node) {
    var line = node.span().text().lines().findFirst().orElse("").strip();
    return (line.length() > LONGEST ? line.substring(0, LONGEST) + "…" : line) + " (" + node.span().file().name() + ":"
        + node.span().line() + ")";
  }
}
