package dev.upg.run.revision;

import dev.upg.language.check.CheckedFunction;
import dev.upg.language.check.CheckedModule;
import dev.upg.language.check.CheckedProgram;
import dev.upg.language.library.Library;
import dev.upg.language.tree.Declaration;
import dev.upg.language.tree.Expression;
import dev.upg.language.tree.Foreach;
import dev.upg.language.tree.Node;
import dev.upg.language.tree.Statement;
import dev.upg.run.history.History;
import dev.upg.run.journal.Entry;
import dev.upg.run.journal.Place;
import dev.upg.run.journal.Renumbering;
import dev.upg.run.journal.Step;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** A program before and after somebody changed its sources. */
public final class Revision {
  private final CheckedProgram before;
  private final CheckedProgram now;
  private final Set<String> replaced;
  private final int number;
  private final boolean withEdits;
  private final Map<List<Statement>, Map<List<Statement>, Matching>> matchings = new IdentityHashMap<>();

  /**
   * @param replaced files of the library that changed, too: what they said before isn't known
   * @param number of this revision in its run, from 1
   */
  public Revision(CheckedProgram before, CheckedProgram now, Set<String> replaced, int number) {
    this(before, now, replaced, number, true);
  }

  private Revision(CheckedProgram before, CheckedProgram now, Set<String> replaced, int number, boolean withEdits) {
    this.withEdits = withEdits;
    this.before = before;
    this.now = now;
    this.replaced = Set.copyOf(replaced);
    this.number = number;
  }

  /** Of sources that aren't known, or can't be read any more: a change counts where it was made, for the same command. */
  public static Renumbering unknown() {
    return new Renumbering(Map.of(), List.of(), List.of(Place.ROOT));
  }

  /** The statements that are new, changed and removed, a line each. */
  public List<String> changes() {
    var changes = new ChangeList(this::matching);
    changes.compare(before.unit().statements(), now.unit().statements());
    var old = modules(before.module());
    modules(now.module()).forEach((name, module) -> Optional.ofNullable(old.get(name))
        .ifPresent(was -> changes.compare(was, module)));
    return changes.lines();
  }

  /** By their files. */
  private static Map<String, CheckedModule> modules(CheckedModule from) {
    var modules = new TreeMap<String, CheckedModule>();
    from.reachableModules().forEach(module -> modules.putIfAbsent(module.unit().span().file().name(), module));
    modules.keySet().removeIf(file -> file.startsWith(Library.PREFIX));
    return modules;
  }

  /** Those that concern a change which has run, or may have. A choice can reveal more: inside a loop, say. */
  public List<Ambiguity> ambiguities(History history) {
    var found = new LinkedHashMap<Part, Ambiguity>();
    for (var change : Stream.concat(history.completed(), history.open().stream()).toList()) {
      var items = change.key().items();
      find(change.key().pattern()).miss.filter(miss -> !change.key().isOfScope()).ifPresent(miss -> {
        boolean isPending = items.stream().limit(items.size() - miss.innerItems).noneMatch(history::isDone);
        found.merge(miss.part, new Ambiguity(miss.matching, miss.part, isPending),
            (one, other) -> one.isPending() ? one : other);
      });
    }
    return found.values().stream().filter(ambiguity -> !ambiguity.candidates().isEmpty()).toList();
  }

  /**
   * Where things are now that a journal speaks of.
   *
   * @param since from the sources before an earlier revision, by its number, to those of now: what that one removed may be there again.
   *        Only the same statement counts: another one in its place is new
   */
  public Renumbering renumbering(List<Entry> entries, IntFunction<Optional<Revision>> since) {
    var earlier = new HashMap<Integer, Optional<Revision>>();
    Function<Place, Found> find = pattern -> pattern.around(Step.Removed.class::isInstance).stream()
        .reduce((outer, inner) -> inner)
        .flatMap(removed -> earlier.computeIfAbsent(((Step.Removed) removed.steps().getLast()).revision(),
            removing -> since.apply(removing).map(all -> new Revision(all.before, now, replaced, number, false)))
            .map(revision -> revision.find(pattern.after(removed.depth()))))
        .filter(found -> !found.place.isRemoved()).orElseGet(() -> find(pattern));
    var places = new HashMap<Place, Place>();
    var again = new TreeSet<Place>();
    var unsure = new TreeSet<Place>();
    var renumbering = new Renumbering(places, again, unsure);
    // An outer place first: what is inside of it often goes along.
    for (var pattern : Renumbering.patterns(entries).stream().sorted(Comparator.comparing(Place::depth)).toList()) {
      var found = find.apply(pattern);
      if (!renumbering.moved(pattern).equals(found.place)) {
        places.put(pattern, found.place);
      }
      if (found.isUnsure) {
        unsure.add(pattern);
      }
    }
    var looks = entries.stream().filter(Entry.Look.class::isInstance).toList();
    Renumbering.patterns(looks).stream().filter(pattern -> find.apply(pattern).isAskedAgain).forEach(again::add);
    var ends = entries.stream().filter(entry -> entry instanceof Entry.Done || entry instanceof Entry.Rescued
        || entry instanceof Entry.Skipped).toList();
    var withs = entries.stream().filter(Entry.ScopeLeaving.class::isInstance)
        .map(scope -> ((Entry.ScopeLeaving) scope).place().parent().pattern());
    Stream.concat(Renumbering.patterns(ends).stream(), withs).filter(pattern -> find.apply(pattern).isReopened)
        .forEach(again::add);
    return renumbering;
  }

  /**
   * @param isAskedAgain whether what was read there may be something else now
   * @param isReopened whether the statement there has to be entered again although it was completed
   */
  private record Found(Place place, boolean isAskedAgain, boolean isReopened, boolean isUnsure, Optional<Miss> miss) {
    Found(Place place, boolean isAskedAgain, boolean isReopened, boolean isUnsure) {
      this(place, isAskedAgain, isReopened, isUnsure, Optional.empty());
    }

    static Found as(Place place) {
      return new Found(place, false, false, false);
    }

    Found behind(Place prefix) {
      return new Found(prefix.then(place), isAskedAgain, isReopened, isUnsure, miss);
    }

    Found askedAgain() {
      return new Found(place, true, isReopened, isUnsure, miss);
    }
  }

  /**
   * A statement without a match.
   *
   * @param innerItems how many items of the place are inside it
   */
  private record Miss(Matching matching, Part part, int innerItems) {}

  /** The files in which two lists of statements stand, before and now. */
  private record Modules(CheckedModule before, CheckedModule now) {}

  private Found find(Place pattern) {
    var found = find(pattern, before.unit().statements(), now.unit().statements(), new Modules(before.module(), now
        .module()));
    return found.place.endsWith(new Step.Removed(number)::equals)
        ? new Found(found.place.then(pattern), false, false, false, found.miss)
        : found;
  }

  /** What was removed ends with a {@link Step.Removed}, behind what it stood in that is still there. */
  private Found find(Place path, List<Statement> old, List<Statement> present, Modules modules) {
    var matching = matching(old, present);
    var part = matching.before(path);
    if (part.isEmpty()) {
      return Found.as(path);
    }
    var match = matching.match(part.get());
    return match.isEmpty()
        ? removed(Optional.of(new Miss(matching, part.get(), path.items().size())))
        : inside(match.get(), path.after(part.get().path().depth()), matching, modules).behind(match.get().now()
            .path());
  }

  private Found removed(Optional<Miss> miss) {
    return new Found(Place.ROOT.then(new Step.Removed(number)), false, false, false, miss);
  }

  /** @param rest of the path, behind that of the part */
  private Found inside(Matching.Match match, Place rest, Matching matching, Modules modules) {
    if (rest.depth() == 0 || rest.steps().equals(List.of(Step.Part.RESCUE))) {
      return new Found(rest, match.isEdited(), isReopened(match, rest, matching, modules), false);
    }
    if (rest.depth() > 1 && rest.first(1).isItem() && match.before().node() instanceof Foreach was && match.now()
        .node() instanceof Foreach is) {
      return find(rest.after(1), was.body().statements(), is.body().statements(), modules)
          .behind(rest.first(1));
    }
    if (match.before().isScope()) {
      return inScope(match, rest, modules);
    }
    if (rest.first(1).endsWith(Step.Call.class::isInstance)) {
      var found = inCall(match, rest, modules);
      return match.isEdited() ? found.askedAgain() : found;
    }
    return Found.as(rest);
  }

  private Found inScope(Matching.Match match, Place rest, Modules modules) {
    var was = modules.before.resolution((Expression.Call) match.before().node()).function().orElseThrow();
    var is = modules.now.resolution((Expression.Call) match.now().node()).function().orElseThrow();
    if (isOfLibrary(was) || isOfLibrary(is)) {
      return new Found(rest, false, false, isReplaced(was));
    }
    var old = (Declaration.Scope) was.declaration();
    var present = (Declaration.Scope) is.declaration();
    var inner = new Modules(was.module(), is.module());
    if (rest.first(1).isOfScope()) {
      boolean isEnter = rest.first(1).isIn(Step.Part.ENTER);
      return find(rest.after(1), (isEnter ? old.enter() : old.leave()).statements(),
          (isEnter ? present.enter() : present.leave()).statements(), inner).behind(rest.first(1));
    }
    // What was read before the scope was entered is what it restores: it can't be read again.
    var found = find(rest, old.before(), present.before(), inner);
    return new Found(found.place, false, found.isReopened, found.isUnsure);
  }

  /** @param rest begins with the call */
  private Found inCall(Matching.Match match, Place rest, Modules modules) {
    var name = ((Step.Call) rest.steps().getFirst()).function();
    var was = called(match.before().node(), name, modules.before);
    var is = called(match.now().node(), name, modules.now);
    if (is.isEmpty()) {
      return removed(Optional.empty());
    }
    if (was.size() != 1 || is.size() != 1) {
      return new Found(rest, true, true, true);
    }
    var old = was.getFirst();
    var present = is.getFirst();
    if (rest.depth() == 1 || body(old).isEmpty() || body(present).isEmpty() || isOfLibrary(old)
        || isOfLibrary(present)) {
      return new Found(rest, false, false, isReplaced(old));
    }
    return find(rest.after(1), body(old).get(), body(present).get(), new Modules(old.module(), present
        .module())).behind(rest.first(1));
  }

  /** The functions of this name that a statement calls: one, unless two modules have the same. */
  private static List<CheckedFunction> called(Node node, String name, CheckedModule module) {
    return Wording.calls(node).stream().flatMap(call -> module.resolution(call).function().stream())
        .filter(function -> function.signature().name().equals(name)).distinct().toList();
  }

  static Optional<List<Statement>> body(CheckedFunction function) {
    return function.declaration() instanceof Declaration.Function declared
        ? declared.body().map(block -> block.statements())
        : Optional.empty();
  }

  static boolean isOfLibrary(CheckedFunction function) {
    return file(function).startsWith(Library.PREFIX);
  }

  private boolean isReplaced(CheckedFunction function) {
    return replaced.contains(file(function));
  }

  private static String file(CheckedFunction function) {
    return function.declaration().span().file().name();
  }

  /** A completed statement is entered again for what is new in it; a gate also when it was edited. */
  private boolean isReopened(Matching.Match match, Place rest, Matching matching, Modules modules) {
    if (rest.depth() > 0) {
      return match.before().node() instanceof Statement.Try was && match.now().node() instanceof Statement.Try is
          && !Wording.of(was.body()).equals(Wording.of(is.body()));
    }
    return match.isEdited() && (match.now().isGate() || match.now().acts())
        || hasNew(match, matching, modules);
  }

  /** Also what stood elsewhere is new here: it may not have been done. */
  private boolean hasNew(Matching.Match outer, Matching matching, Modules modules) {
    return matching.added().stream().anyMatch(part -> part.acts() && outer.now().contains(part))
        || matching.matches().stream().filter(match -> match.now() == outer.now() || outer.now().contains(match.now()))
            .anyMatch(match -> match.now().acts() && match.now() != outer.now() && !outer.before().contains(match
                .before()) || callsNew(match, modules));
  }

  /** Whether a function that a statement calls has something new in it. */
  private boolean callsNew(Matching.Match match, Modules modules) {
    return Wording.calls(match.now().node()).stream().map(call -> modules.now.resolution(call).function())
        .flatMap(Optional::stream).filter(function -> !isOfLibrary(function)).distinct().anyMatch(present -> {
          var old = called(match.before().node(), present.signature().name(), modules.before);
          if (old.size() != 1 || body(present).isEmpty() || body(old.getFirst()).isEmpty()) {
            return false;
          }
          var was = old.getFirst();
          var matching = matching(body(was).get(), body(present).get());
          var inner = new Modules(was.module(), present.module());
          return matching.added().stream().anyMatch(Part::acts)
              || matching.matches().stream().anyMatch(one -> callsNew(one, inner));
        });
  }

  private Matching matching(List<Statement> old, List<Statement> present) {
    return matchings.computeIfAbsent(old, key -> new IdentityHashMap<>()).computeIfAbsent(present,
        key -> new Matching(old, present, withEdits));
  }
}
